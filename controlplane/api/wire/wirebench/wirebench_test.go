package wirebench

import (
	"encoding/xml"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/micacloud/mica/internal/test/require"
)

// The baseline must do the same work: the same elements with the same text. Only
// times differ in form.
func TestBaselineWritesTheSame(t *testing.T) {
	page := Page(3)
	ours := "<DescribeInstancesResult>" + string(page.AppendXML(nil)) + "</DescribeInstancesResult>"
	theirs, err := xml.Marshal(page)
	require.NoError(t, err)
	if ours = strings.ReplaceAll(ours, ".000Z<", "Z<"); ours != string(theirs) {
		t.Error(cmp.Diff(ours, string(theirs)))
	}
}

// The encoder is fast because it does not allocate for each element. `make bench` has the times.
func TestAllocatesLessThanEncodingXML(t *testing.T) {
	page := Page(1000)
	answer := page.AppendXML(nil)
	ours := testing.AllocsPerRun(3, func() { answer = page.AppendXML(answer[:0]) })
	baseline := testing.AllocsPerRun(3, func() { _, _ = xml.Marshal(page) })
	t.Logf("%.0f allocations, encoding/xml %.0f", ours, baseline)
	if ours > baseline/5 {
		t.Errorf("%.0f allocations are more than a fifth of encoding/xml's %.0f", ours, baseline)
	}
	if r, err := DescribeInstances(1000, 1); err != nil || r.Bytes < len(answer) {
		t.Errorf("the benchmark encodes %d bytes of %d: %v", r.Bytes, len(answer), err)
	}
}

func BenchmarkOurs(b *testing.B) {
	page := Page(1000)
	var answer []byte
	for b.Loop() {
		answer = page.AppendXML(answer[:0])
	}
}

func BenchmarkEncodingXML(b *testing.B) {
	page := Page(1000)
	for b.Loop() {
		if _, err := xml.Marshal(page); err != nil {
			b.Fatal(err)
		}
	}
}
