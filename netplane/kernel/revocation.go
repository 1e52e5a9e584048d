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

// What becomes of open connections when rules change is as on EC2: those that it would track go
// on; the others stand still until a rule allows them, and end when none does for a while. All
// that changes besides rules (groups of an interface, routes, addresses) ends what is not
// allowed any more.

// pause is how long a connection may wait for its rule. Peers give up after some minutes.
const pause = 10 * time.Minute

// mostPaused bounds what is remembered of a VPC's waiting connections.
const mostPaused = 1 << 16

// paused is a connection that was ended because a rule went, and for no other reason.
type paused struct {
	at   time.Time
	what conntrack.Carried
	flow plan.Flow
	ends [2]string // interfaces: their addresses may have gone to others when the rule is back
}

// inForce notes that a VPC is as planned now, and the rules that it lost.
func (k *Kernel) inForce(n plan.Namespace) {
	if was, known := k.models[n.VPCID]; known && !k.cfg.EndRevoked {
		if gone := plan.Lapsed(was, n.VPC); len(gone)+len(k.lapsed[n.VPCID]) > 0 {
			k.lapsed[n.VPCID] = slices.DeleteFunc(append(k.lapsed[n.VPCID], gone...), func(l plan.LapsedRule) bool { return l.Restored(n.VPC) })
		}
	}
	k.models[n.VPCID], k.applied[n.VPCID] = n.VPC, n
}

// forget drops what is remembered of a VPC that is not here any more.
func (k *Kernel) forget(vpcID string) {
	delete(k.applied, vpcID)
	delete(k.revoked, vpcID)
	delete(k.models, vpcID)
	delete(k.lapsed, vpcID)
	delete(k.paused, vpcID)
}

// EndRevoked ends the connections that are not to go on after the last Update, if that took
// something away. The kernel's table of connections can only be walked as a whole, for
// all namespaces, however few it has: this is why it is apart from Update.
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
			continue // once it is in force all are looked at
		}
		err := netns.In(n.Name, func() error {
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

// endFlows deletes tracked connections of the calling thread's namespace that the model does
// not let go on. Their next packet is judged like a first one.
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
	if left := past.Used(); len(left) > 0 {
		k.lapsed[n.VPCID] = left
	} else {
		delete(k.lapsed, n.VPCID)
	}
	return nil
}

// silenced is how long the server of an ended TCP connection cannot send in it. Linux retransmits for about 15 minutes.
const silenced = 20 * time.Minute

// silenceServer adds a connection to plan.EndedSet.
func silenceServer(e conntrack.Entry) {
	if e.Orig.Protocol != unix.IPPROTO_TCP || !e.Answered() {
		return
	}
	server, client := e.Reply.Src.Addr(), e.Orig.Src

	// If the set is full, the connection must end all the same. The client's segments are blocked in any case.
	_ = netlink.IpsetAdd(plan.EndedSet(plan.FamilyOf(server)), &netlink.IPSetEntry{
		IP: server.AsSlice(), Protocol: &e.Orig.Protocol, Port: new(client.Port()), IP2: client.Addr().AsSlice(),
		Timeout: new(uint32(silenced.Seconds())), Replace: true,
	})
}

// relabel changes which interfaces have admitted a connection.
func (k *Kernel) relabel(e conntrack.Entry, state plan.State, namespace string) error {
	if state == e.State {
		return nil
	}
	return k.do(fmt.Sprintf("relabel connection %s%s", describe(e.Forwarded()), in(namespace)), func() error { return e.SetState(state) })
}

func describe(f plan.Flow) string {
	return fmt.Sprintf("%s -> %s protocol %d port %d", f.Src, f.Dst, f.Protocol, f.DstPort)
}

// resume has connections go on whose rule is back.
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

// lapsedFile keeps the rules that connections still rest on: it is gone when they are, by a
// restart of the host.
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
