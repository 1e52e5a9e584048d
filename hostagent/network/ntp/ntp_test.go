package ntp

import (
	"context"
	"fmt"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/beevik/ntp"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The kernel's clock status is translated into NTP's fields.
func TestClockOf(t *testing.T) {
	for _, c := range []struct {
		state  int
		status int32
		synced bool
		leap   byte
	}{
		{unix.TIME_OK, unix.STA_PLL, true, leapNone},
		{unix.TIME_INS, unix.STA_INS, true, leapInsert},
		{unix.TIME_DEL, unix.STA_DEL, true, leapDelete},
		{unix.TIME_WAIT, 0, true, leapNone}, // it is over
		{unix.TIME_ERROR, unix.STA_UNSYNC, false, leapUnknown},
		{unix.TIME_INS, unix.STA_UNSYNC | unix.STA_INS, false, leapUnknown},
	} {
		if got := clockOf(c.state, c.status, 0); got.Synchronized != c.synced || got.leap != c.leap {
			t.Errorf("state %d, status %#x: %+v", c.state, c.status, got)
		}
	}
	if _, err := HostClock(); err != nil {
		t.Error(err)
	}
}

func TestOnlyClientsAreAnswered(t *testing.T) {
	for _, c := range []struct {
		name string
		b    []byte
		want bool
	}{
		{"version 4", append([]byte{4<<3 | modeClient}, make([]byte, 47)...), true},
		{"version 1", append([]byte{1<<3 | modeClient}, make([]byte, 47)...), true},
		{"with a signature that nobody here can check", append([]byte{4<<3 | modeClient}, make([]byte, 67)...), true},
		{"too short", append([]byte{4<<3 | modeClient}, make([]byte, 46)...), false},
		{"nothing", nil, false},
		{"a server's answer", append([]byte{4<<3 | modeServer}, make([]byte, 47)...), false},
		{"control", append([]byte{2<<3 | 6}, make([]byte, 47)...), false},
		{"version 7", append([]byte{7<<3 | modeClient}, make([]byte, 47)...), false},
	} {
		rep, ok := answer(c.b, Clock{Synchronized: true}, time.Now())
		if ok != c.want {
			t.Errorf("%s: answered %v", c.name, ok)
		}
		if ok && (rep.Mode>>3 != c.b[0]>>3 || len(rep.bytes(time.Now())) != packetLen) {
			t.Errorf("%s: %+v", c.name, rep)
		}
	}
}

// TestGuestsAsk queries the server with a third-party client, from a guest's namespace.
func TestGuestsAsk(t *testing.T) {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip")
	vpc := nstest.New(t, fmt.Sprintf("mt-ntp%d-v", os.Getpid()))
	guest := nstest.New(t, fmt.Sprintf("mt-ntp%d-g", os.Getpid()))
	require.NoError(t, nstest.Join(vpc, "tapa", guest, "02:00:00:00:00:05"))
	vpc.MustIP(t, "addr add 172.31.0.1/20 dev tapa", "addr add 169.254.169.123/32 dev lo")
	guest.MustIP(t, "addr add 172.31.0.5/20 dev eth0", "route add default via 172.31.0.1")

	var clock atomic.Pointer[Clock]
	s := New(Config{Clock: func() (Clock, error) { return *clock.Load(), nil }, InNamespace: func(_ string, fn func() error) error { return vpc.Do(fn) }})
	ask := func() (r *ntp.Response) {
		t.Helper()
		testkit.Wait(t, 10*time.Second, "an answer", func() (ok bool) {
			err := guest.Do(func() (err error) {
				r, err = ntp.QueryWithOptions(Address.Addr().String(), ntp.QueryOptions{Timeout: time.Second})
				return err
			})
			return err == nil
		})
		return r
	}
	for range 2 { // it can be started again at once
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan error, 1)
		go func() { done <- s.Serve(ctx, "vpc-1") }()
		clock.Store(&Clock{Synchronized: true, MaxError: 3 * time.Millisecond, leap: leapInsert})
		r := ask()
		if err := r.Validate(); err != nil {
			t.Errorf("%v: %+v", err, r)
		}
		if r.ClockOffset.Abs() > time.Second || r.Leap != ntp.LeapAddSecond || r.Stratum != stratumLocal || r.RootDispersion.Round(time.Millisecond) != 3*time.Millisecond {
			t.Errorf("%+v", r)
		}
		lost := clockOf(unix.TIME_ERROR, unix.STA_UNSYNC, 16*time.Second)
		clock.Store(&lost)
		if r := ask(); r.Leap != ntp.LeapNotInSync || r.Validate() == nil {
			t.Errorf("of a clock that nobody keeps: %+v", r)
		}
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
}
