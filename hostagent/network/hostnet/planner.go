package hostnet

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// planner plans the network of views of the set.
type planner struct {
	cfg  *Config
	last situation
	// checkIPv6 is Settings.CheckIPv6 on a real host, and otherwise nil.
	checkIPv6 func() error
	// returnsReplies is kernel.ReturnsReplies on a real host, and otherwise nil.
	returnsReplies func() bool
}

// situation is what a plan is made of besides the set.
type situation struct {
	around surroundings
	ended  map[string]bool // boots, by instance and epoch, whether they were over
}

// planned is a plan, and what it was made of.
type planned struct {
	input   plan.Host
	desired plan.Desired
	lans    []plan.LANInterface
	errs    []error // of rows that cannot be read, and were left out
}

// step is what is to be done for a view: the difference between two plans of a share, or else a whole plan.
type step struct{ was, is, all *planned }

// next plans a view. Whoever does not put that into force has the next view be of the whole.
func (p *planner) next(v assigned.View, around surroundings) (out step, err error) {
	now := situation{around, map[string]bool{}}
	if v.Is != nil {
		if out.was, err = p.plan(v.Was, p.last); err != nil {
			return out, err
		}
		if out.is, err = p.plan(v.Is, now); err != nil {
			return out, err
		}
	}
	if v.All != nil {
		if out.all, err = p.plan(v.All, now); err != nil {
			return out, err
		}
	}
	p.last = now
	return out, nil
}

func (p *planner) plan(set *assigned.Set, s situation) (*planned, error) {
	out := new(planned)
	over := func(b *agentpb.Boot) bool {
		key := fmt.Sprint(b.GetInstanceId(), " ", b.GetEpoch())
		if _, known := s.ended[key]; !known {
			s.ended[key] = p.cfg.Over(b)
		}
		return s.ended[key]
	}
	out.input, out.errs = networkInput(set, p.cfg.Prefix, p.cfg.PublicPool, over)
	lans, lanTaps, lanErrs := lanInput(set, p.cfg.Prefix, over)
	out.lans, out.errs = lans, append(out.errs, lanErrs...)
	out.errs = append(out.errs, addMirrors(&out.input, set)...)
	logs := flowLogs(set)
	for i := range out.input.VPCs {
		out.input.VPCs[i].LogFlows = len(logs[out.input.VPCs[i].ID]) > 0
	}
	out.input.NoIPv6 = p.lacksIPv6(out.input.VPCs)
	p.omitForwarders(out.input.VPCs)
	if p.cfg.NetworkRates {
		bound(&out.input, set)
	}
	out.input.Admission = plan.Encryption{Accept: assignedEncryption(set).GetAccept()}.Admission()
	s.around.describe(&out.input, p.cfg)
	addGuests6(&out.input.Outside6, set, over)
	var err error
	if out.desired, err = plan.Build(out.input); err != nil {
		return nil, err
	}
	out.desired.Host.KeepLinks = slices.Concat(out.desired.Host.KeepLinks, incomingTaps(set, p.cfg.Prefix), lanTaps)
	return out, nil
}

// incomingTaps names the taps of guests that are migrating here: QEMU has them open before their interfaces are planned.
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
