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
// have not yet migrated here or have already left, so a MAC address is never on two hosts. taps names the tap devices
// (QEMU's virtual network devices) of all LAN interfaces, even those left out, so that none is deleted.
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

// appliedLANs remembers which guest interfaces were last connected to physical LANs, so that unchanged ones need no
// work.
type appliedLANs struct {
	valid      bool // false forces the next applyLANs to run: after an error, and at each periodic check
	interfaces []plan.LANInterface
}

// applyLANs connects the given guest interfaces to their physical LANs. It does nothing if n.lans is valid and has the
// same list.
func (n *Network) applyLANs(ctx context.Context, interfaces []plan.LANInterface) error {
	if n.lans.valid && reflect.DeepEqual(n.lans.interfaces, interfaces) {
		return nil
	}
	err := n.kernel.ApplyLANs(ctx, interfaces)
	n.lans = appliedLANs{err == nil, interfaces}
	return err
}

// announceOnLAN tells the LAN's switches that the interface with the ID eni is now on this host. It repeats the
// announcement, because a device that was just added to a bridge can lose its first frames.
func (n *Network) announceOnLAN(eni string) {
	for _, pause := range announceDelays {
		time.Sleep(pause)
		_ = n.kernel.AnnounceOnLAN(eni) // harmless if it fails: switches also learn from the guest's own frames
	}
}

// describeLAN describes how a LAN interface is connected, for people to read.
func (n *Network) describeLAN(i *agentpb.Interface) string {
	connection := "not applied"
	if p, planned := n.kernel.LANPort(i.Id); planned {
		connection = p.DescribeConnection()
	}
	return fmt.Sprintf("%s gets its address from the LAN %s (%s)", i.Id, i.Lan.Name, connection)
}

// LANs returns a status for each physical LAN that this host should offer to guests. The status has a problem if the
// host's network device for the LAN is unusable, and a warning if guests on the LAN could reach the tunnels between
// hosts.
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
			status.Warning = lan.UnderlayWarning(links, n.cfg.Underlay)
		}
		out = append(out, status)
	})
	return out
}

// LANs reports each assigned physical LAN as usable, because a simulated host has no devices to check.
func (n *Simulated) LANs() (out []*agentpb.LANStatus) {
	n.cfg.Set.Each("lan/", func(item *agentpb.Item) { out = append(out, &agentpb.LANStatus{Id: item.GetLan().GetId()}) })
	return out
}
