package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ProbeResult is the outcome of a host's probes of a guest, since the host's agent last started. A probe is an ARP or
// IPv6 neighbour discovery request, which any running kernel with a configured network answers.
type ProbeResult int

// The values of ProbeResult. They correspond to StatusCheck in guest_health.proto.
const (
	NotProbed          ProbeResult = iota // the host's agent is too old to send probes
	ProbePending                          // there is no result yet
	ProbeBooting                          // the guest has not answered, but may still be booting
	ProbeAnswering                        // the guest answers
	ProbeFellSilent                       // the guest has answered before, but no longer does
	ProbeNeverAnswered                    // the guest had enough time to boot, and has never answered
)

// The explanations that an instance's owner sees when the guest does not answer probes.
const (
	reasonFellSilent = "the guest has stopped answering ARP and neighbour discovery: its kernel hangs or has halted, " +
		"or its network is down; check its console output, or reboot the instance"
	reasonNeverAnswered = "the guest does not answer ARP or neighbour discovery: it has not booted, " +
		"or has not configured its network; check its console output"
)

// StatusChecks returns EC2's two status checks for b, the current run of an instance, which may be nil. The system
// check is about the host, and the instance check is about the guest.
func StatusChecks(r store.Reader, b *model.Boot) (system, instance model.Check) {
	if b == nil || b.Phase >= model.PhaseEnded {
		return model.Check{Status: model.StatusNotApplicable}, model.Check{Status: model.StatusNotApplicable}
	}

	unknown := model.Check{Status: model.StatusUnknown}
	switch h := store.Hosts.Get(r, b.Host); {
	case h == nil, h.Shutdown != "": // alarms must not act on a planned shutdown
		return unknown, unknown
	case !h.Up:
		return model.Check{Status: model.StatusImpaired, Since: h.UpChanged, Reason: "its host does not respond"}, unknown
	}

	return model.Check{Status: model.StatusOK}, b.InstanceCheck()
}

// ImpairedSince returns the time at which an instance began to fail a status check, or zero if it is not failing.
func ImpairedSince(r store.Reader, i *model.Instance) time.Time {
	system, instance := StatusChecks(r, Boot(r, i))
	if system.Status == model.StatusImpaired {
		return system.Since
	}
	return instance.Since
}

// firstStatusCheck returns the initial status check for a new run of an instance on the host h, which may be nil. epoch
// is the number of that run, starting at 1.
func firstStatusCheck(tx *store.Tx, i *model.Instance, epoch int64, h *model.Host) model.StatusCheck {
	if h == nil || !slices.Contains(h.Features, model.FeatureStatusChecks) || !tx.Knows(schema.StatusChecks) {
		return model.StatusCheck{}
	}

	check := model.StatusCheck{Status: model.StatusInitializing, Required: true}
	if epoch == 1 {
		return check
	}

	// An instance that was launched by a release without probes may be healthy and yet never answer them. So inherit
	// Required from the latest run: while it is false, a guest that has never answered is not reported as impaired.
	var latest int64
	for b := range store.BootsByInstance.All(tx, i.ID) {
		if b.Epoch > latest && !b.Migrating() {
			latest = b.Epoch
			check.Required = b.StatusCheck.Required || (b.IsFirst() && b.Cause == model.EndFailed)
		}
	}
	return check
}

// mergeProbe returns a running guest's status check after a probe result. Repeating a result changes nothing.
func mergeProbe(was model.StatusCheck, result ProbeResult, now time.Time) model.StatusCheck {
	impaired := func(reason string) model.StatusCheck {
		if was.Status == model.StatusImpaired {
			return was
		}
		return model.StatusCheck{Status: model.StatusImpaired, Since: now, Reason: reason, Required: true}
	}

	switch result {
	case NotProbed:
		return model.StatusCheck{} // clear the check: this host sends no probes, so an earlier result would stay forever
	case ProbeBooting:
		return model.StatusCheck{Status: model.StatusInitializing, Required: was.Required}
	case ProbeAnswering:
		return model.StatusCheck{Status: model.StatusOK, Required: true}
	case ProbeFellSilent:
		return impaired(reasonFellSilent)
	case ProbeNeverAnswered:
		if !was.Required {
			return model.StatusCheck{}
		}
		return impaired(reasonNeverAnswered)
	}

	return was // keep the status until a restarted agent, or the new host of a migrated guest, has a result
}

// reportProbe updates the status check in b from the probe result in a host's report, and returns whether it changed.
func reportProbe(tx *store.Tx, b *model.Boot, st BootReport) bool {
	if st.Phase != model.PhaseRunning || b.Phase != model.PhaseRunning || !tx.Knows(schema.StatusChecks) {
		return false
	}

	was := b.StatusCheck
	b.StatusCheck = mergeProbe(was, st.Probe, tx.Now())
	return b.StatusCheck != was
}
