package hostnet

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// planner computes network plans from snapshots of the host's assignments.
type planner struct {
	cfg  *Config
	last localState // the state that the previous plan was based on
	// checkIPv6 is Settings.CheckIPv6 on a real host, and otherwise nil.
	checkIPv6 func() error
	// supportsForwarders reports whether the kernel can return replies to a load balancer node that preserves client
	// addresses. It is nil on a simulated host.
	supportsForwarders func() bool
}

// localState holds the inputs of a plan other than the assignments.
type localState struct {
	env   environment
	ended map[string]bool // whether each boot (one run of an instance) had ended, by instance ID and epoch
}

// planResult is a network plan together with its input.
type planResult struct {
	input   plan.Host
	desired plan.Desired
	lans    []plan.LANInterface
	errs    []error // values that could not be parsed and were left out
}

// planUpdate holds the plans for one update. before and after cover only the changed part of the assignments, and full
// covers all of them. Either the pair or full can be nil.
type planUpdate struct{ before, after, full *planResult }

// next computes the plans for a snapshot. A caller that does not apply them must request a full snapshot next, because
// each partial snapshot builds on the previous snapshot.
func (p *planner) next(v assigned.View, env environment) (out planUpdate, err error) {
	now := localState{env, map[string]bool{}}
	if v.After != nil {
		if out.before, err = p.plan(v.Before, p.last); err != nil {
			return out, err
		}
		if out.after, err = p.plan(v.After, now); err != nil {
			return out, err
		}
	}

	if v.All != nil {
		if out.full, err = p.plan(v.All, now); err != nil {
			return out, err
		}
	}

	p.last = now
	return out, nil
}

// plan builds the plan for all or part of the assignments.
func (p *planner) plan(set *assigned.Set, s localState) (*planResult, error) {
	out := new(planResult)
	// Save in s whether each boot has ended, so that the next update can reproduce this plan as its "before" plan.
	bootEnded := func(b *agentpb.Boot) bool {
		key := fmt.Sprint(b.GetInstanceId(), " ", b.GetEpoch())
		if _, known := s.ended[key]; !known {
			s.ended[key] = p.cfg.BootEnded(b)
		}
		return s.ended[key]
	}

	out.input, out.errs = networkInput(set, p.cfg.Prefix, p.cfg.PublicPool, bootEnded)
	lans, lanTaps, lanErrs := lanInput(set, p.cfg.Prefix, bootEnded)
	out.lans, out.errs = lans, append(out.errs, lanErrs...)
	out.errs = append(out.errs, addMirrors(&out.input, set)...)
	logs := flowLogs(set)
	for i := range out.input.VPCs {
		out.input.VPCs[i].LogFlows = len(logs[out.input.VPCs[i].ID]) > 0
	}

	out.input.NoIPv6 = p.lacksIPv6(out.input.VPCs)
	p.omitForwarders(out.input.VPCs)
	if p.cfg.NetworkRates {
		addRateLimits(&out.input, set)
	}
	out.input.Admission = plan.Encryption{Accept: assignedEncryption(set).GetAccept()}.Admission()
	s.env.addTo(&out.input, p.cfg)
	addGuests6(&out.input.Outside6, set, bootEnded)

	var err error
	if out.desired, err = plan.Build(out.input); err != nil {
		return nil, err
	}

	out.desired.Host.KeepLinks = slices.Concat(out.desired.Host.KeepLinks, incomingTaps(set, p.cfg.Prefix), lanTaps)
	return out, nil
}

// incomingTaps returns the tap devices of guests that are migrating here. They must not be deleted: QEMU has them open
// before their interfaces appear in the plan.
func incomingTaps(set *assigned.Set, prefix string) (taps []string) {
	set.Each("boot/", func(i *agentpb.Item) {
		if b := i.GetBoot(); b.From != nil {
			for _, n := range b.Interfaces {
				taps = append(taps, plan.TapName(prefix, n.Id))
			}
		}
	})
	return taps
}
