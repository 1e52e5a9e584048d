package checksum

import (
	"crypto/rand"
	"testing"
)

func sumOf(a Algorithm, data []byte) Sum {
	h := a.New()
	h.Write(data)
	return a.Of(h)
}

// These are the published check values of the three CRCs.
func TestCRCs(t *testing.T) {
	for a, want := range map[Algorithm]string{"CRC32": "y/Q5Jg==", "CRC32C": "4waSgw==", Default: "rosUhgp5mIg="} {
		if got := sumOf(a, []byte("123456789")).Value; got != want {
			t.Errorf("%s is %s, want %s", a, got, want)
		}
	}
}

func TestJoinEqualsTheCRCOfTheWhole(t *testing.T) {
	sizes, data := []int64{70_001, 0, 1, 4096}, make([]byte, 74_098)
	_, _ = rand.Read(data)
	for a := range algorithms {
		if OfHeader(a.Header()) != a {
			t.Errorf("%s is not found by its header", a)
		}
		if !a.IsCRC() {
			continue
		}
		var parts []Sum
		for rest := data; len(parts) < len(sizes); rest = rest[sizes[len(parts)-1]:] {
			parts = append(parts, sumOf(a, rest[:sizes[len(parts)]]))
		}
		if got, want := a.Join(parts, sizes), sumOf(a, data); got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
