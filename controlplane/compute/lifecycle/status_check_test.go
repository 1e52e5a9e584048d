package lifecycle

import (
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// enableProbes upgrades the agents of all hosts.
func (w *world) enableProbes() {
	w.update(func(tx *store.Tx) error {
		for _, h := range slices.Collect(store.Hosts.List(tx)) {
			next := *h
			next.Features = append(slices.Clone(h.Features), model.FeatureStatusChecks)
			if err := store.Hosts.Put(tx, &next); err != nil {
				return err
			}
		}
		return nil
	})
}

// probed reports a result for the instance "i" twice, and requires its status.
func (w *world) probed(result ProbeResult, want model.Status) {
	b := Boot(w.view(), w.instance("i"))
	report := BootReport{Epoch: b.Epoch, Phase: model.PhaseRunning, Probe: result}
	w.must(w.say(b.Host, report))

	version := w.view().Version()
	w.must(w.say(b.Host, report))
	if w.view().Version() != version {
		w.t.Fatalf("the result %d was written again", result)
	}

	_, check := StatusChecks(w.view(), Boot(w.view(), w.instance("i")))
	impaired := !ImpairedSince(w.view(), w.instance("i")).IsZero()
	if check.Status != want || impaired != (want == model.StatusImpaired) || impaired != (check.Reason != "") {
		w.t.Fatalf("after the result %d, the check is %+v, want %s", result, check, want)
	}
}

func (w *world) stopAndStart() {
	w.stop("i", false)
	w.reported("i", w.instance("i").Epoch, model.PhaseReleased, model.EndAsked)
	w.start("i")
}

func TestStatusFollowsTheProbes(t *testing.T) {
	w := newWorld(t)
	w.enableProbes()
	w.launch("i", nil)

	w.probed(ProbePending, model.StatusInitializing) // the agent was restarted during the boot
	w.probed(ProbeNeverAnswered, model.StatusImpaired)
	w.probed(ProbeAnswering, model.StatusOK)
	w.probed(ProbePending, model.StatusOK)
	w.probed(ProbeFellSilent, model.StatusImpaired)
	w.probed(ProbePending, model.StatusImpaired)
	w.probed(ProbeBooting, model.StatusInitializing)
	w.probed(ProbeNeverAnswered, model.StatusImpaired)

	w.stopAndStart()
	w.probed(ProbeBooting, model.StatusInitializing)
	w.probed(ProbeNeverAnswered, model.StatusImpaired)
	w.probed(NotProbed, model.StatusOK) // the agent was downgraded
}

func TestAGuestFromBeforeTheProbesNeedNotAnswer(t *testing.T) {
	w := newWorld(t)
	w.launch("i", nil)
	w.probed(NotProbed, model.StatusOK)

	w.enableProbes()
	w.probed(ProbePending, model.StatusOK)
	w.probed(ProbeNeverAnswered, model.StatusOK)
	for range 2 {
		w.stopAndStart()
		w.probed(ProbeBooting, model.StatusInitializing)
		w.probed(ProbeNeverAnswered, model.StatusOK)
	}

	// Its first answer ends the exemption.
	w.probed(ProbeAnswering, model.StatusOK)
	w.stopAndStart()
	w.probed(ProbeNeverAnswered, model.StatusImpaired)
}

func TestAMigrationKeepsTheStatus(t *testing.T) {
	for result, status := range map[ProbeResult]model.Status{
		ProbeBooting:       model.StatusInitializing,
		ProbeAnswering:     model.StatusOK,
		ProbeFellSilent:    model.StatusImpaired,
		ProbeNeverAnswered: model.StatusOK, // the guest is from before the probes
	} {
		w := movers(t)
		w.enableProbes()
		w.probed(result, status)

		_, err := w.migrate("")
		w.must(err)
		w.must(w.say("host-2", BootReport{Epoch: 2, Phase: model.PhasePreparing, Ready: true}))
		w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndMoved}))

		// The destination reports once more before it resumes the guest.
		w.must(w.say("host-2", BootReport{Epoch: 2, Phase: model.PhasePreparing}))
		w.probed(ProbePending, status)
	}
}
