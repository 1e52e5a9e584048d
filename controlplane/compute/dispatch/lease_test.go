package dispatch

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// TestLeasesRestOnLeadership: a heartbeat is answered only after a leadership check that started after it. If the check
// fails, that heartbeat gets no answer, but the next one does.
func TestLeasesRestOnLeadership(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var questions atomic.Int32
		leads := atomic.Bool{}
		release := make(chan struct{})
		s := &Server{DB: store.NewMemory(), Log: slog.New(slog.DiscardHandler), Lease: 30 * time.Second, ConfirmLeadership: func(context.Context) error {
			questions.Add(1)
			<-release
			if leads.Load() {
				return nil
			}
			return errors.New("not the leader")
		}}
		ses := newSession("", t.Context().Done())
		other := newSession("", t.Context().Done())
		s.requestLease(ses, 1)
		synctest.Wait()
		// These heartbeats arrive during a leadership check, which must not count for them.
		s.requestLease(ses, 2)
		s.requestLease(other, 7)
		release <- struct{}{}
		synctest.Wait()
		if len(ses.outbox) != 0 || questions.Load() != 2 {
			t.Fatalf("%d leases without leadership, %d questions", len(ses.outbox), questions.Load())
		}
		leads.Store(true)
		release <- struct{}{}
		synctest.Wait()
		if l := (<-ses.outbox).GetLease(); l.GetNumber() != 2 || l.TtlMs != 30000 {
			t.Errorf("the lease is %v", l)
		}
		if l := (<-other.outbox).GetLease(); l.GetNumber() != 7 {
			t.Errorf("the other's is %v", l)
		}
		if len(ses.outbox) != 0 || questions.Load() != 2 {
			t.Errorf("%d more leases, %d questions", len(ses.outbox), questions.Load())
		}
	})
}

// TestFenced: a host is fenced only after this server has observed the whole lease and the margin.
func TestFenced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &Server{DB: store.NewMemory(), Log: slog.New(slog.DiscardHandler), Lease: 20 * time.Second}
		s.addSession(newSession(hostA, nil))
		time.Sleep(time.Hour)
		if s.Fenced(hostA) {
			t.Fatal("a server that does not watch takes a host for fenced")
		}
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan struct{})
		go func() { defer close(done); reconcile.Runner{DB: s.DB, Log: s.Log}.Run(ctx, s.LeaseLoop()) }()
		time.Sleep(29 * time.Second)
		if s.Fenced(hostA) {
			t.Fatal("before lease and margin have run out since the watch began")
		}
		time.Sleep(2 * time.Second)
		if !s.Fenced(hostA) {
			t.Fatal("after them it is not fenced")
		}
		s.addSession(newSession(hostA, nil)) // it is back
		if s.Fenced(hostA) {
			t.Fatal("a host that is heard is fenced")
		}
		time.Sleep(time.Hour)
		cancel()
		<-done
		if s.Fenced(hostA) {
			t.Fatal("a server that watches no more takes a host for fenced")
		}
	})
}

// TestAQuestionWithoutAnswerIsAskedAgain: the leader retries a failed leadership check, so a host gets its lease
// without waiting for its next heartbeat.
func TestAQuestionWithoutAnswerIsAskedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		questions, here := 0, true
		s := &Server{DB: store.NewMemory(), Log: slog.New(slog.DiscardHandler), Lease: 30 * time.Second, ConfirmLeadership: func(context.Context) error {
			questions++
			if questions < 3 {
				return context.DeadlineExceeded
			}
			return nil
		}, Leader: func() (bool, string, <-chan struct{}) { return here, "", nil }}
		ses := newSession(hostA, t.Context().Done())
		s.requestLease(ses, 4)
		time.Sleep(time.Second)
		synctest.Wait()
		if len(ses.outbox) != 1 || (<-ses.outbox).GetLease().GetNumber() != 4 || questions != 3 {
			t.Errorf("%d leases after %d questions", len(ses.outbox), questions)
		}
		// A deposed leader grants no lease, and stops retrying.
		questions, here = 0, false
		s.requestLease(ses, 5)
		time.Sleep(time.Second)
		synctest.Wait()
		if len(ses.outbox) != 0 || questions != 1 {
			t.Errorf("%d leases after %d questions of a server that does not lead", len(ses.outbox), questions)
		}
	})
}
