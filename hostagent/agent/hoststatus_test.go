package agent

import (
	"context"
	"errors"
	"io/fs"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestOnlyWhatMattersIsTold checks that small changes are not reported. Free space changes constantly, and each report
// is written to the log.
func TestOnlyWhatMattersIsTold(t *testing.T) {
	r := newReports()
	told := func(free, growth int64, unready string, machines ...string) bool {
		r.setHost(&agentpb.HostStatus{DiskMib: 100000, FreeMib: free, GrowthMib: growth, Unready: unready, Machines: machines})
		return r.takeUnsent().GetHost() != nil
	}
	for _, c := range []struct {
		free, growth int64
		unready      string
		machine      string
		want         bool
	}{
		{50000, 1000, "", "a", true},
		{50000, 1000, "", "a", false},
		{46000, 1050, "", "a", false},
		{44000, 1000, "", "a", true}, // compared with 50000, the last reported value
		{44000, 2024, "", "a", true},
		{44000, 2024, "full", "a", true},
		{44000, 2024, "full", "b", true},
		{300, 2024, "full", "b", true},
		{230, 2024, "full", "b", true},
		{200, 2024, "full", "b", false},
	} {
		if got := told(c.free, c.growth, c.unready, c.machine); got != c.want {
			t.Errorf("%+v: told %v", c, got)
		}
	}
	r.markAllUnsent()
	if r.takeUnsent().GetHost() == nil {
		t.Error("a new session does not hear it")
	}
}

func TestOnlyChangedDrivesMatter(t *testing.T) {
	status := func(health string) *agentpb.HostStatus {
		return &agentpb.HostStatus{Drives: []*agentpb.Drive{{Device: "/dev/sda", Health: health}}}
	}
	if worthReporting(status("ok"), status("ok")) || !worthReporting(status("ok"), status("failing")) {
		t.Error("a report must follow a change of health, and nothing else")
	}
}

// TestAHypervisorThatStaysAway checks that a longer outage of the hypervisor is reported, but a restart is not.
func TestAHypervisorThatStaysAway(t *testing.T) {
	var s hostStatus
	now := time.Unix(1e9, 0)
	away := errors.Join(hypervisor.ErrUnavailable, errors.New("no socket"))
	s.recordHypervisorCall(away, now)
	if why := s.unreadyReason(now.Add(hypervisorGrace - 1)); why != "" {
		t.Errorf("after a moment: %s", why)
	}
	s.recordHypervisorCall(away, now.Add(10*time.Second))
	if why := s.unreadyReason(now.Add(hypervisorGrace)); !strings.Contains(why, "no socket") {
		t.Errorf("after a while: %q", why)
	}
	s.recordHypervisorCall(nil, now.Add(time.Minute))
	if why := s.unreadyReason(now.Add(time.Hour)); why != "" {
		t.Errorf("when it is back: %s", why)
	}
}

// TestImagesAreFetchedOnce checks that all boots wait for one download, even beyond a step's timeout, and fail if the
// image does not arrive.
func TestImagesAreFetchedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var f fetches
		f.setUp(t.Context())
		begun, slow := 0, func(context.Context, string) error { return nil }
		get := func(ctx context.Context, digest string) error { begun++; return slow(ctx, digest) }

		slow = func(context.Context, string) error { time.Sleep(5 * time.Minute); return nil }
		step, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		go func() { _ = f.waitOrFail(t.Context(), "a", get) }()
		if err := f.waitOrFail(step, "a", get); !errors.Is(err, boot.ErrNotYet) {
			t.Errorf("a step that ends before the image is there: %v", err)
		}
		if err := f.waitOrFail(t.Context(), "a", get); err != nil || begun != 1 {
			t.Errorf("%v after %d fetches", err, begun)
		}

		no := errors.New("connection refused")
		slow = func(context.Context, string) error { return no }
		began := time.Now()
		for {
			err := f.waitOrFail(t.Context(), "b", get)
			if failure, ok := errors.AsType[*boot.Failure](err); ok {
				if took := time.Since(began); took != fetchRetryLimit || !strings.Contains(failure.Message, no.Error()) {
					t.Errorf("given up after %v: %v", took, failure)
				}
				break
			}
			if !errors.Is(err, no) {
				t.Fatal(err)
			}
			time.Sleep(10 * time.Second)
		}
		if err := f.lastError("b"); !errors.Is(err, no) {
			t.Errorf("people read %v", err)
		}
		slow = func(context.Context, string) error { return nil }
		if err := f.waitOrFail(t.Context(), "b", get); err != nil || f.lastError("b") != nil {
			t.Errorf("when it comes again: %v", err)
		}

		// No server has the image, as after a restore. The launch must fail quickly.
		slow = func(context.Context, string) error { return fs.ErrNotExist }
		_ = f.waitOrFail(t.Context(), "c", get)
		time.Sleep(notFoundRetryLimit)
		if failure, ok := errors.AsType[*boot.Failure](f.waitOrFail(t.Context(), "c", get)); !ok || failure.Code != "Client.InvalidSnapshot.NotFound" {
			t.Errorf("an image that no server has: %v", failure)
		}
	})
}
