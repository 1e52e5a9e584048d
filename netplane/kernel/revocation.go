package kernel

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// This file decides what happens to open connections after a change. The kernel records each connection in its
// connection tracker (conntrack), and the firewall lets the packets of a recorded connection pass without checking the
// rules again. Closing a connection therefore means deleting its conntrack entry.
//
// When a security group rule is removed, Mica behaves like EC2. Most connections that the rule admitted continue. The
// exception is TCP and UDP traffic that the rules allowed for all addresses in both directions, for which EC2 keeps no
// state. Those connections are paused: they resume if a rule allows them again soon, and otherwise end. Any other
// change, such as to an interface's groups, routes or addresses, closes the connections that are no longer allowed.

// maxPause is how long a paused connection can still be resumed. Its client and server give up after a few minutes
// anyway.
const maxPause = 10 * time.Minute

// maxPausedFlows limits the number of paused connections that are kept for each VPC.
const maxPausedFlows = 1 << 16

// pausedFlow is a connection whose conntrack entry was deleted because a security group rule was removed. It is
// restored if a rule allows it again.
type pausedFlow struct {
	pausedAt     time.Time
	entry        conntrack.MigratedFlow // a copy of the deleted conntrack entry, in a form that can be restored
	flow         plan.Flow              // the connection's addresses and ports, for checking it against the rules
	interfaceIDs [2]string              // the IDs of the interfaces at both ends, to notice if an address moves to another interface
}

// markApplied records that a VPC now matches its plan n. It also remembers the security group rules that were removed
// since the previous plan, because their connections may continue.
func (k *Kernel) markApplied(n plan.Namespace) {
	if was, known := k.vpcModels[n.VPCID]; known && !k.cfg.EndRevoked {
		if gone := plan.FindRemovedRules(was, n.VPC); len(gone)+len(k.removedRules[n.VPCID]) > 0 {
			k.removedRules[n.VPCID] = slices.DeleteFunc(append(k.removedRules[n.VPCID], gone...), func(l plan.RemovedRule) bool { return l.Restored(n.VPC) })
		}
	}
	k.vpcModels[n.VPCID], k.applied[n.VPCID] = n.VPC, n
}

// forgetVPC drops all cached state of a VPC that has left this host.
func (k *Kernel) forgetVPC(vpcID string) {
	delete(k.applied, vpcID)
	delete(k.pendingRevocations, vpcID)
	delete(k.vpcModels, vpcID)
	delete(k.removedRules, vpcID)
	delete(k.paused, vpcID)
}

// EndRevoked closes the connections that are no longer allowed after the changes that Update and Amend have applied. It
// is a separate call because it is slow: to list the connections of one namespace, the kernel scans the conntrack table
// of all namespaces.
func (k *Kernel) EndRevoked() error {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.endRevokedLocked()
}

// endRevokedLocked does the work of EndRevoked. The caller holds k.mu.
func (k *Kernel) endRevokedLocked() error {
	var errs []error
	for id := range k.pendingRevocations {
		n, ok := k.applied[id]
		if !ok {
			continue // the VPC stays pending until its plan has been applied
		}

		err := netns.In(n.Name, func() error {
			// Skip the slow scan if the namespace has no connections.
			count, err := os.ReadFile(sysctlDir + "net/netfilter/nf_conntrack_count")
			if err == nil && strings.TrimSpace(string(count)) == "0" {
				delete(k.removedRules, id)
			} else if err := k.endFlows(id); err != nil {
				return err
			}
			return k.resumePaused(id)
		})
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", n.Name, err))
			continue
		}

		delete(k.pendingRevocations, id)
	}
	return errors.Join(append(errs, k.saveRemovedRules())...)
}

// endFlows deletes the conntrack entries of the connections that may not continue. The firewall then treats their next
// packet as the start of a new connection. It runs in the VPC's namespace.
func (k *Kernel) endFlows(vpcID string) error {
	list, err := conntrack.List()
	if err != nil {
		return err
	}

	if of := k.pendingRevocations[vpcID]; of != nil && len(k.removedRules[vpcID]) == 0 {
		list = slices.DeleteFunc(list, func(t conntrack.Entry) bool { return !of[t.Orig.Src.Addr()] && !of[t.Reply.Src.Addr()] })
	}
	if len(list) == 0 && len(k.removedRules[vpcID]) == 0 {
		return nil
	}

	k.mergeDeltas()
	n := k.applied[vpcID]
	judge, past, now := plan.Evaluator(n.VPC), plan.NewRemovedRuleEvaluator(n.VPC, k.removedRules[n.VPCID]), time.Now()
	for _, t := range list {
		flow := t.Forwarded()
		flow.Tracked = true
		v := judge(flow)
		byRule, tracked := false, false
		if !v.Allowed {
			byRule, tracked = past.Allows(flow)
		}
		if v.Allowed || tracked {
			if err := k.relabel(t, past.RemainingLabels(flow), n.Name); err != nil {
				return err
			}
			continue
		}

		err := k.runStep(fmt.Sprintf("end connection %s%s: %s", describeFlow(flow), in(n.Name), v.Reason), func() error {
			if past.DeniedByGroups(flow) {
				blockServerPackets(t)
			}
			return t.Delete()
		})
		if err != nil {
			return err
		}

		if waiting := k.paused[n.VPCID]; byRule && len(waiting) < maxPausedFlows {
			if c, ok := t.MigratedFlow(); ok {
				k.paused[n.VPCID] = append(waiting, pausedFlow{now, c, flow, n.VPC.LocalInterfaces(flow)})
			}
		}
	}

	// Keep only the removed rules on which a connection still depends.
	if left := past.Used(); len(left) > 0 {
		k.removedRules[n.VPCID] = left
	} else {
		delete(k.removedRules, n.VPCID)
	}
	return nil
}

// serverBlockTime is how long the server of a closed TCP connection is blocked from sending on it. It outlasts Linux's
// retransmissions, which continue for about 15 minutes.
const serverBlockTime = 20 * time.Minute

// blockServerPackets blocks what the server still sends on a closed TCP connection, by adding the connection to an
// ipset (a kernel set) whose members the firewall drops. Otherwise the server's next packet would count as a new
// outgoing connection, which its security groups may allow.
func blockServerPackets(e conntrack.Entry) {
	if e.Orig.Protocol != unix.IPPROTO_TCP || !e.Answered() {
		return
	}
	server, client := e.Reply.Src.Addr(), e.Orig.Src

	// Ignore errors: the connection must be closed even if the set is full. The client's packets are blocked in any
	// case, because no rule admits them now.
	_ = netlink.IpsetAdd(plan.EndedSet(plan.FamilyOf(server)), &netlink.IPSetEntry{
		IP: server.AsSlice(), Protocol: &e.Orig.Protocol, Port: new(client.Port()), IP2: client.Addr().AsSlice(),
		Timeout: new(uint32(serverBlockTime.Seconds())), Replace: true,
	})
}

// relabel sets the labels of a conntrack entry to state. Labels are bits in the entry, in which Mica records the
// interfaces whose security groups have allowed the connection.
func (k *Kernel) relabel(e conntrack.Entry, state plan.State, namespace string) error {
	if state == e.State {
		return nil
	}
	return k.runStep(fmt.Sprintf("relabel connection %s%s", describeFlow(e.Forwarded()), in(namespace)), func() error { return e.SetState(state) })
}

func describeFlow(f plan.Flow) string {
	return fmt.Sprintf("%s -> %s protocol %d port %d", f.Src, f.Dst, f.Protocol, f.DstPort)
}

// resumePaused restores the conntrack entries of paused connections that a rule allows again. It forgets the
// connections that waited too long, or whose addresses now belong to other interfaces.
func (k *Kernel) resumePaused(vpcID string) error {
	if len(k.paused[vpcID]) == 0 {
		return nil
	}

	k.mergeDeltas()
	n := k.applied[vpcID]
	judge := plan.Evaluator(n.VPC)
	var errs []error
	k.paused[n.VPCID] = slices.DeleteFunc(k.paused[n.VPCID], func(p pausedFlow) bool {
		if time.Since(p.pausedAt) > maxPause || n.VPC.LocalInterfaces(p.flow) != p.interfaceIDs {
			return true
		}
		if !judge(p.flow).Allowed {
			return false
		}
		errs = append(errs, k.runStep(fmt.Sprintf("resume connection %s%s", describeFlow(p.flow), in(n.Name)), p.entry.Restore))
		return true
	})

	if len(k.paused[n.VPCID]) == 0 {
		delete(k.paused, n.VPCID)
	}
	return errors.Join(errs...)
}

// removedRulesFile returns the path of the file that stores k.removedRules across restarts of the agent. A reboot
// deletes the file, and also ends the connections that depend on it.
func (k *Kernel) removedRulesFile() string {
	return filepath.Join(k.cfg.StateDir, "lapsed-"+k.cfg.Prefix+".json")
}

// loadRemovedRules reads k.removedRules from its file. If that fails, the map is empty.
func (k *Kernel) loadRemovedRules() {
	b, err := os.ReadFile(k.removedRulesFile())
	if err == nil {
		err = json.Unmarshal(b, &k.removedRules)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		k.log.Warn("cannot load the removed rules; connections that they allowed will be closed", "err", err)
	}
	if err != nil || k.removedRules == nil {
		k.removedRules = map[string][]plan.RemovedRule{}
	}
	k.savedRemovedRules = cloneRemovedRules(k.removedRules)
}

// saveRemovedRules writes k.removedRules to its file, if it has changed.
func (k *Kernel) saveRemovedRules() error {
	if reflect.DeepEqual(k.removedRules, k.savedRemovedRules) {
		return nil
	}

	b, err := json.Marshal(k.removedRules)
	if err != nil {
		return err
	}
	if err := k.writeStateFile(k.removedRulesFile(), b); err != nil {
		return err
	}
	k.savedRemovedRules = cloneRemovedRules(k.removedRules)
	return nil
}

func cloneRemovedRules(m map[string][]plan.RemovedRule) map[string][]plan.RemovedRule {
	out := make(map[string][]plan.RemovedRule, len(m))
	for id, rules := range m {
		out[id] = slices.Clone(rules)
	}
	return out
}
