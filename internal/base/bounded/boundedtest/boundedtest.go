// Package boundedtest checks that a parser's cost stays in proportion to its input.
package boundedtest

import (
	"runtime/metrics"
	"testing"
)

// Limit returns how many bytes an input of some size may allocate.
func Limit(size int) int { return 16<<20 + 30*size }

// Allocated returns the bytes that the whole process allocates while fn runs. A test that calls it must not be parallel.
func Allocated(fn func()) int {
	samples := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(samples)
	before := samples[0].Value.Uint64()
	fn()
	metrics.Read(samples)
	return int(samples[0].Value.Uint64() - before)
}

// Check fails the test if parse allocates more than the Limit of size.
func Check(t testing.TB, size int, parse func()) {
	t.Helper()
	if n := Allocated(parse); n > Limit(size) {
		t.Errorf("an input of %d bytes allocated %d MiB", size, n>>20)
	}
}

// Fuzz fuzzes a parser of one text. It fails on a panic, and if parse allocates more than the Limit.
func Fuzz(f *testing.F, parse func(t *testing.T, text string), seeds ...string) {
	for _, seed := range seeds {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) { Check(t, len(text), func() { parse(t, text) }) })
}
