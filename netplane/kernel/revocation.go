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
const pause = 10 * time.Minute

// maxPausedFlows limits the number of paused connections that are kept for each VPC.
const mostPaused = 1 << 16

// pausedFlow is a connection whose conntrack entry was deleted only because a rule was removed.
type paused struct {
	at   time.Time
	what conntrack.Carried
	flow plan.Flow
	ends [2]string // the IDs of the interfaces at both ends; the addresses may have other owners when the rule returns
}

// markApplied records that a VPC now matches its plan, and which security group rules this plan has removed.
func (k *Kernel) inForce(n plan.Namespace) {
	if was, known := k.models[n.VPCID]; known && !k.cfg.EndRevoked {
		if gone := plan.Lapsed(was, n.VPC); len(gone)+len(k.lapsed[n.VPCID]) > 0 {
			k.lapsed[n.VPCID] = slices.DeleteFunc(append(k.lapsed[n.VPCID], gone...), func(l plan.LapsedRule) bool { return l.Restored(n.VPC) })
		}
	}
	k.models[n.VPCID], k.applied[n.VPCID] = n.VPC, n
}

// forgetVPC drops all cached state of a VPC that has left this host.
func (k *Kernel) forget(vpcID string) {
	delete(k.applied, vpcID)
	delete(k.revoked, vpcID)
	delete(k.models, vpcID)
	delete(k.lapsed, vpcID)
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
	for id := range k.revoked {
		n, ok := k.applied[id]
		if !ok {
			continue // checked again after the VPC has been applied
		}

		err := netns.In(n.Name, func() error {
			// Skip the slow scan if the namespace has no connections.
			count, err := os.ReadFile(sysctlDir + "net/netfilter/nf_conntrack_count")
			if err == nil && strings.TrimSpace(string(count)) == "0" {
				delete(k.lapsed, id)
			} else if err := k.endFlows(id); err != nil {
				return err
			}
			return k.resume(id)
		})
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", n.Name, err))
			continue
		}

		delete(k.revoked, id)
	}
	return errors.Join(append(errs, k.saveLapsed())...)
}

// endFlows deletes the conntrack entries of the connections that may not continue. The firewall then treats their next
// packet as the start of a new connection. It runs in the VPC's namespace.
func (k *Kernel) endFlows(vpcID string) error {
	list, err := conntrack.List()
	if err != nil {
		return err
	}

	if of := k.revoked[vpcID]; of != nil && len(k.lapsed[vpcID]) == 0 {
		list = slices.DeleteFunc(list, func(t conntrack.Entry) bool { return !of[t.Orig.Src.Addr()] && !of[t.Reply.Src.Addr()] })
	}
	if len(list) == 0 && len(k.lapsed[vpcID]) == 0 {
		return nil
	}

	k.addUp()
	n := k.applied[vpcID]
	judge, past, now := plan.Judge(n.VPC), plan.NewPast(n.VPC, k.lapsed[n.VPCID]), time.Now()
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

		err := k.do(fmt.Sprintf("end connection %s%s: %s", describe(flow), in(n.Name), v.Reason), func() error {
			if past.DeniedByGroups(flow) {
				silenceServer(t)
			}
			return t.Delete()
		})
		if err != nil {
			return err
		}

		if waiting := k.paused[n.VPCID]; byRule && len(waiting) < mostPaused {
			if c, ok := t.Carried(); ok {
				k.paused[n.VPCID] = append(waiting, paused{now, c, flow, n.VPC.Ends(flow)})
			}
		}
	}

	// Keep only the removed rules on which a connection still depends.
	if left := past.Used(); len(left) > 0 {
		k.lapsed[n.VPCID] = left
	} else {
		delete(k.lapsed, n.VPCID)
	}
	return nil
}

// serverBlockTime is how long the server of a closed TCP connection is blocked from sending on it. Linux retransmits
// for about 15 minutes.
const silenced = 20 * time.Minute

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
		Timeout: new(uint32(silenced.Seconds())), Replace: true,
	})
}

// relabel updates a connection's conntrack labels, which record the interfaces that have admitted the connection.
func (k *Kernel) relabel(e conntrack.Entry, state plan.State, namespace string) error {
	if state == e.State {
		return nil
	}
	return k.do(fmt.Sprintf("relabel connection %s%s", describe(e.Forwarded()), in(namespace)), func() error { return e.SetState(state) })
}

func describe(f plan.Flow) string {
	return fmt.Sprintf("%s -> %s protocol %d port %d", f.Src, f.Dst, f.Protocol, f.DstPort)
}

// resumePaused restores the conntrack entries of paused connections that a rule allows again. It forgets the
// connections that waited too long, or whose addresses have changed owner.
func (k *Kernel) resume(vpcID string) error {
	if len(k.paused[vpcID]) == 0 {
		return nil
	}

	k.addUp()
	n := k.applied[vpcID]
	judge := plan.Judge(n.VPC)
	var errs []error
	k.paused[n.VPCID] = slices.DeleteFunc(k.paused[n.VPCID], func(p paused) bool {
		if time.Since(p.at) > pause || n.VPC.Ends(p.flow) != p.ends {
			return true
		}
		if !judge(p.flow).Allowed {
			return false
		}
		errs = append(errs, k.do(fmt.Sprintf("resume connection %s%s", describe(p.flow), in(n.Name)), p.what.Restore))
		return true
	})

	if len(k.paused[n.VPCID]) == 0 {
		delete(k.paused, n.VPCID)
	}
	return errors.Join(errs...)
}

// removedRulesFile returns the path of the file that stores k.removedRules across restarts of the agent. A reboot
// deletes the file, and also ends the connections that depend on it.
func (k *Kernel) lapsedFile() string {
	return filepath.Join(k.cfg.StateDir, "lapsed-"+k.cfg.Prefix+".json")
}

func (k *Kernel) loadLapsed() {
	b, err := os.ReadFile(k.lapsedFile())
	if err == nil {
		err = json.Unmarshal(b, &k.lapsed)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		k.log.Warn("cannot load the removed rules; connections that they allowed will be closed", "err", err)
	}
	if err != nil || k.lapsed == nil {
		k.lapsed = map[string][]plan.LapsedRule{}
	}
	k.savedLapsed = cloneLapsed(k.lapsed)
}

func (k *Kernel) saveLapsed() error {
	if reflect.DeepEqual(k.lapsed, k.savedLapsed) {
		return nil
	}

	b, err := json.Marshal(k.lapsed)
	if err != nil {
		return err
	}
	if err := k.writeState(k.lapsedFile(), b); err != nil {
		return err
	}
	k.savedLapsed = cloneLapsed(k.lapsed)
	return nil
}

func cloneLapsed(m map[string][]plan.LapsedRule) map[string][]plan.LapsedRule {
	out := make(map[string][]plan.LapsedRule, len(m))
	for id, rules := range m {
		out[id] = slices.Clone(rules)
	}
	return out
}
