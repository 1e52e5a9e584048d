package hostnet

import (
	"context"
	"fmt"
	"net"
	"reflect"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// lanInput returns the interfaces that connect this host's guests directly to a physical LAN. It leaves out guests that
// have not yet migrated here or have already left, so a MAC address is never on two hosts. The returned tap devices
// include those guests' taps.
func lanInput(set *assigned.Set, prefix string, bootEnded func(*agentpb.Boot) bool) (interfaces []plan.LANInterface, taps []string, errs []error) {
	set.Each("boot/", func(item *agentpb.Item) {
		b := item.GetBoot()
		for _, n := range b.GetInterfaces() {
			if n.Lan == nil || !boot.CarriesTraffic(n) {
				continue
			}
			taps = append(taps, plan.TapName(prefix, n.Id))
			if b.From != nil || bootEnded(b) {
				continue
			}

			mac, err := net.ParseMAC(n.Mac)
			if err != nil {
				errs = append(errs, fmt.Errorf("%s: %w", n.Id, err))
				continue
			}
			interfaces = append(interfaces, plan.LANInterface{ID: n.Id, MAC: mac, LAN: toLAN(n.Lan), SourceDestCheck: n.SourceDestCheck})
		}
	})
	return interfaces, taps, errs
}

func toLAN(l *agentpb.LAN) plan.LAN { return plan.LAN{Device: l.Device, VLAN: int(l.Vlan)} }

// appliedLANs remembers the LAN interfaces that were last applied.
type appliedLANs struct {
	valid      bool // false after an error, and when a full check is due
	interfaces []plan.LANInterface
}

// applyLANs applies the LAN interfaces. Between full checks, it skips a list that has not changed.
func (n *Network) applyLANs(ctx context.Context, interfaces []plan.LANInterface) error {
	if n.lans.valid && reflect.DeepEqual(n.lans.interfaces, interfaces) {
		return nil
	}
	err := n.kernel.ApplyLANs(ctx, interfaces)
	n.lans = appliedLANs{err == nil, interfaces}
	return err
}

// announceOnLAN tells the LAN's switches that an interface is now on this host. It repeats the announcement, because a
// new bridge port can lose its first frames.
func (n *Network) announceOnLAN(eni string) {
	for _, pause := range announceDelays {
		time.Sleep(pause)
		_ = n.kernel.AnnounceOnLAN(eni) // the guest's own frames have the same effect
	}
}

// describeLAN describes how a LAN interface is connected, for people to read.
func (n *Network) describeLAN(i *agentpb.Interface) string {
	connection := "not applied"
	if p, planned := n.kernel.LANPort(i.Id); planned {
		connection = p.Connection()
	}
	return fmt.Sprintf("%s gets its address from the LAN %s (%s)", i.Id, i.Lan.Name, connection)
}

// LANs checks the host's network device for each assigned LAN, and returns the problems and warnings.
func (n *Network) LANs() (out []*agentpb.LANStatus) {
	var links plan.HostLinks
	var linksErr error
	n.cfg.Set.Each("lan/", func(item *agentpb.Item) {
		if out == nil {
			links, linksErr = kernel.HostLinks()
		}

		status, lan := &agentpb.LANStatus{Id: item.GetLan().GetId()}, toLAN(item.GetLan())
		if linksErr != nil {
			status.Problem = "cannot list the network devices: " + linksErr.Error()
		} else if err := kernel.CheckLAN(lan, links); err != nil {
			status.Problem = err.Error()
		} else if (plan.Encryption{Accept: assignedEncryption(n.cfg.Set).GetAccept()}).Admission() != plan.AdmitEncrypted {
			status.Warning = lan.Exposure(links, n.cfg.Underlay)
		}
		out = append(out, status)
	})
	return out
}

// LANs reports that a simulated host has every device that it is assigned.
func (n *Simulated) LANs() (out []*agentpb.LANStatus) {
	n.cfg.Set.Each("lan/", func(item *agentpb.Item) { out = append(out, &agentpb.LANStatus{Id: item.GetLan().GetId()}) })
	return out
}
