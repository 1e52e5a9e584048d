package lab

import (
	"runtime"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestReserveSkipsRangesInUse(t *testing.T) {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip")
	runtime.LockOSThread() // the thread and its namespace end with the test
	require.NoError(t, unix.Unshare(unix.CLONE_NEWNET))
	require.NoError(t, new(Lab).run("ip", "route", "add", "blackhole", "10.128.1.0/24"))

	numbers := []int{0, 1, reservable - 1}
	for _, want := range []string{"10.128.2.0/23", "10.199.254.0/23"} {
		s := Spec{Servers: 1}
		reservation, err := s.reserveFirst(numbers)
		require.NoError(t, err)
		defer reservation.Close()
		if err := s.check("/lab"); err != nil || s.Range.String() != want {
			t.Errorf("reserved %s (%v), want %s", s.Range, err, want)
		}
	}

	if _, err := new(Spec).reserveFirst(numbers); err == nil {
		t.Error("a range was reserved although all are in use")
	}
}
