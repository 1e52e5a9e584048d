package ec2bench

import (
	"os"
	"strconv"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// This test only checks that everything can be measured. `make bench` checks the targets.
func TestMeasures(t *testing.T) {
	n := 4000
	if s := os.Getenv("MICA_BENCH_INSTANCES"); s != "" {
		n, _ = strconv.Atoi(s)
	}
	before := Heap()
	c, err := NewCloud(n)
	require.NoError(t, err)
	t.Logf("%.2f KiB an instance", float64(Heap()-before)/1024/float64(n))
	next, err := c.Pager(3)
	require.NoError(t, err)
	for range 4 { // the last call wraps around to the first page
		took, err := next()
		if err != nil || took <= 0 {
			t.Fatal(took, err)
		}
		t.Log("a page", took)
	}
	ours, read, bytes, err := c.Restore(t.TempDir())
	if err != nil || ours <= 0 || read <= 0 || bytes < int64(n)*100 {
		t.Fatal(ours, read, bytes, err)
	}
	t.Logf("restore %v, reading %d bytes %v", ours, bytes, read)
}
