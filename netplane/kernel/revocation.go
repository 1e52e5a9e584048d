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

// This file decides what happens to open connections after a change. The firewall lets a tracked connection pass
// without checking the rules again, so closing it means deleting its conntrack entry.
//
// When a security group rule is removed, Mica behaves like EC2. Connections that EC2 would track continue. The others
// are paused: they resume if a rule allows them again soon, and otherwise end. Any other change, such as to an
// interface's groups, routes or addresses, closes the connections that are no longer allowed.

// maxPause is how long a paused connection can still be resumed. Its endpoints give up after a few minutes anyway.
const maxPause = 10 * time.Minute

// maxPausedFlows limits the number of paused connections that are kept for each VPC.
const maxPausedFlows = 1 << 16

// pausedFlow is a connection whose conntrack entry was deleted only because a rule was removed.
type pausedFlow struct {
	pausedAt time.Time
	entry    conntrack.MigratedFlow
	flow     plan.Flow
	ends     [2]string // the IDs of the interfaces at both ends; the addresses may have other owners when the rule returns
}

// markApplied records that a VPC now matches its plan, and which security group rules this plan has removed.
func (k *Kernel) markApplied(n plan.Namespace) {
	if was, known := k.vpcModels[n.VPCID]; known && !k.cfg.EndRevoked {
		if gone := plan.RemovedRules(was, n.VPC); len(gone)+len(k.removedRules[n.VPCID]) > 0 {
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

// EndRevoked closes the connections that recent calls of Update and Amend have forbidden. It is a separate call because
// it is slow: to list the connections of one namespace, the kernel scans the conntrack table of all namespaces.
func (k *Kernel) EndRevoked() error {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.endRevoked()
}

func (k *Kernel) endRevoked() error {
	var errs []error
	for id := range k.pendingRevocations {
		n, ok := k.applied[id]
		if !ok {
			continue // checked again after the VPC has been applied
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
	judge, past, now := plan.Evaluator(n.VPC), plan.NewRuleHistory(n.VPC, k.removedRules[n.VPCID]), time.Now()
	for _, t := range list {
		flow := t.Forwarded()
		flow.Tracked = true
		v := judge(flow)
		byRule, tracked := false, false
		if !v.Allowed {
			byRule, tracked = past.Allows(flow)
		}
		if v.Allowed || tracked {
			if err := k.relabel(t, past.Remaining(flow), n.Name); err != nil {
				return err
			}
			continue
		}

		err := k.runStep(fmt.Sprintf("end connection %s%s: %s", describeFlow(flow), in(n.Name), v.Reason), func() error {
			if past.DeniedByGroups(flow) {
				silenceServer(t)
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

// serverBlockTime is how long the server of a closed TCP connection is blocked from sending on it. Linux retransmits
// for about 15 minutes.
const serverBlockTime = 20 * time.Minute

// silenceServer blocks the server's packets of a closed TCP connection, by adding the connection to the ipset
// plan.EndedSet. Otherwise the server's egress rules would let it keep sending.
func silenceServer(e conntrack.Entry) {
	if e.Orig.Protocol != unix.IPPROTO_TCP || !e.Answered() {
		return
	}
	server, client := e.Reply.Src.Addr(), e.Orig.Src

	// Ignore errors: the connection must be closed even if the set is full. The client's segments are blocked in any
	// case.
	_ = netlink.IpsetAdd(plan.EndedSet(plan.FamilyOf(server)), &netlink.IPSetEntry{
		IP: server.AsSlice(), Protocol: &e.Orig.Protocol, Port: new(client.Port()), IP2: client.Addr().AsSlice(),
		Timeout: new(uint32(serverBlockTime.Seconds())), Replace: true,
	})
}

// relabel updates a connection's conntrack labels, which record the interfaces that have admitted the connection.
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
// connections that waited too long, or whose addresses have changed owner.
func (k *Kernel) resumePaused(vpcID string) error {
	if len(k.paused[vpcID]) == 0 {
		return nil
	}

	k.mergeDeltas()
	n := k.applied[vpcID]
	judge := plan.Evaluator(n.VPC)
	var errs []error
	k.paused[n.VPCID] = slices.DeleteFunc(k.paused[n.VPCID], func(p pausedFlow) bool {
		if time.Since(p.pausedAt) > maxPause || n.VPC.LocalInterfaces(p.flow) != p.ends {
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

func (k *Kernel) saveRemovedRules() error {
	if reflect.DeepEqual(k.removedRules, k.savedRemovedRules) {
		return nil
	}

	b, err := json.Marshal(k.removedRules)
	if err != nil {
		return err
	}
	if err := k.writeState(k.removedRulesFile(), b); err != nil {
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
