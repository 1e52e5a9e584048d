package hostnet

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// planner computes network plans, which list the devices, routes and firewall rules that the kernel should have. Its
// input is a snapshot of the assignments, the desired state that the control plane sends to this host.
type planner struct {
	cfg  *Config
	last localState // what the previous plan was based on, besides the assignments
	// checkIPv6 returns an error if this host cannot give guests IPv6. It is nil on a simulated host.
	checkIPv6 func() error
	// canPreserveClientIP reports whether the kernel supports load balancers that pass on a client's source address.
	// The target's replies must then be redirected to the load balancer. It is nil on a simulated host.
	canPreserveClientIP func() bool
}

// localState holds the inputs of a plan other than the assignments.
type localState struct {
	env   environment     // the host's uplinks and kernel features
	ended map[string]bool // whether each guest had stopped, by instance ID and epoch (the number of the instance's run)
}

// planResult is a network plan together with its input.
type planResult struct {
	input   plan.Host           // the parsed assignments
	desired plan.Desired        // what the kernel should have
	lans    []plan.LANInterface // the guest interfaces that connect directly to a physical LAN
	errs    []error             // values that could not be parsed and were left out
}

// planUpdate holds the plans for one update. before and after cover only the changed part of the assignments, in its
// old and new state; both are nil if no incremental update is possible. full covers all assignments, and is nil if it
// is not needed.
type planUpdate struct{ before, after, full *planResult }

// next computes the plans for the snapshot v. A partial snapshot has only the changes since the previous one, so a
// caller that does not apply the plans must request a full snapshot next time.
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
	// Save in s whether each guest has stopped, so that the next update can reproduce this plan as its "before" plan.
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
	out.input.TunnelAdmission = plan.Encryption{Accept: assignedEncryption(set).GetAccept()}.Admission()
	s.env.addTo(&out.input, p.cfg)
	addGuests6(&out.input.Outside6, set, bootEnded)

	var err error
	if out.desired, err = plan.Build(out.input); err != nil {
		return nil, err
	}

	out.desired.Host.KeepLinks = slices.Concat(out.desired.Host.KeepLinks, incomingTaps(set, p.cfg.Prefix), lanTaps)
	return out, nil
}

// incomingTaps returns the names of the tap devices (QEMU's virtual network devices) of guests that are migrating here.
// QEMU opens these devices before the plan lists their interfaces, so they must not be deleted as unused.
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
