package testkit

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/filelock"
)

// ReserveHugePages adds pages of 2 MiB to a NUMA node until the test ends, or skips the test. Tests that call it run one at
// a time, also across processes.
func ReserveHugePages(t testing.TB, node, pages int) {
	t.Helper()
	NeedRoot(t)
	name := fmt.Sprintf("/sys/devices/system/node/node%d/hugepages/hugepages-2048kB/nr_hugepages", node)
	lock, err := filelock.Wait(name, os.O_RDONLY)
	if err != nil {
		Skip(t, "needs huge pages: "+err.Error())
	}
	t.Cleanup(func() { _ = lock.Close() })
	count := func() int {
		text, _ := os.ReadFile(name)
		n, _ := strconv.Atoi(strings.TrimSpace(string(text)))
		return n
	}
	before := count()
	if err = os.WriteFile(name, []byte(strconv.Itoa(before+pages)), 0o644); err == nil {
		t.Cleanup(func() {
			if err := os.WriteFile(name, []byte(strconv.Itoa(before)), 0o644); err != nil {
				t.Error(err)
			}
		})
	}
	if count() != before+pages {
		Skip(t, fmt.Sprintf("cannot reserve %d huge pages: %v", pages, err))
	}
}
