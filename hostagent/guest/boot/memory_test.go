package boot

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// memories simulates saved guest memory. Save and Restore run in the background, so they have no crash points.
type memories struct{ w *world }

func (m memories) Save(_ context.Context, b *agentpb.Boot) error {
	if m.w.saveErr == nil {
		m.w.memory = b.Memory
	}
	return m.w.saveErr
}

func (m memories) Has(b *agentpb.Boot) (bool, error) { return m.w.memory == b.Memory, nil }

func (m memories) Restore(ctx context.Context, _ *agentpb.Boot, spec hypervisor.Spec) error {
	return errors.Join(m.w.hyp.Start(ctx, spec), m.w.restoreErr)
}

func (m memories) Forget(*agentpb.Boot) error {
	return m.w.effect(func() error { m.w.memory = ""; return nil })
}

func (memories) OnResume(*agentpb.Boot) {}

// sleep hibernates a world's guest, and wake starts the next one.
func (w *world) sleep(t *testing.T) *agentpb.BootStatus {
	b := boot(1, ended)
	b.Memory, b.Hibernate = "first", true
	return mustSettle(t, w, b)
}

func (w *world) wake(t *testing.T, memory string) (timeline string) {
	b := boot(2, running)
	b.Memory = memory
	s := mustSettle(t, w, b)
	wantStatus(t, s, 2, PhaseRunning, "")
	return stepNames(s)
}

func TestHibernationWhereverTheAgentDies(t *testing.T) {
	for at := 0; ; at++ {
		w := newWorld(t.TempDir())
		mustSettle(t, w, boot(1, running))
		w.crashIn = at
		if s := w.sleep(t); s.ReasonCode != hibernatedEnding.Code {
			t.Fatalf("death at %d: %v", at, s)
		}
		if timeline := w.wake(t, "first"); !strings.Contains(timeline, StepRestored) || strings.Contains(timeline, StepNotRestored) {
			t.Fatalf("death at %d: %s", at, timeline)
		}
		if w.crashed == 0 {
			return
		}
	}
}

func TestAGuestThatCannotBeSavedIsShutDown(t *testing.T) {
	w := newWorld(t.TempDir())
	mustSettle(t, w, boot(1, running))
	w.saveErr = errors.New("the disk is full")
	if s := w.sleep(t); s.Phase != PhaseReleased || s.ReasonCode == hibernatedEnding.Code || !strings.Contains(s.ReasonMessage, "the disk is full") {
		t.Errorf("%v", s)
	}
}

func TestAGuestBootsWithoutItsMemory(t *testing.T) {
	for memory, err := range map[string]error{"another": nil, "first": errors.New("damaged")} {
		w := newWorld(t.TempDir())
		mustSettle(t, w, boot(1, running))
		w.sleep(t)
		w.restoreErr = err
		if timeline := w.wake(t, memory); !strings.Contains(timeline, StepNotRestored) || strings.Contains(timeline, StepRestored) {
			t.Errorf("%s: %s", memory, timeline)
		}
	}
}
