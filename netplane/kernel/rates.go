package kernel

import (
	"errors"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strings"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/plan"
)

// This file limits bandwidth with Linux traffic control (tc). A qdisc (queueing discipline) decides when a device sends
// its packets, and the tbf qdisc is a token bucket that delays them to a given rate.
//
// A guest's network card ends in a tap device, which is a port of its subnet's bridge. A tbf on the tap limits the
// traffic to the guest. Traffic from the guest arrives at the tap, where Linux can drop packets but not queue them. It
// is therefore redirected through an ifb (a virtual device that only queues packets), called a shaper here, which has
// its own tbf and then passes the packets on to the bridge.

// applyRate sets the bandwidth limits of a guest's tap. If the kernel lacks the required modules, it logs one warning
// and applies no limits.
func (k *Kernel) applyRate(link netlink.Link, p plan.Port, state portState, namespace string) error {
	err := k.applyShaping(link, p, state, namespace)
	if err == nil || (!errors.Is(err, unix.ENOENT) && !errors.Is(err, unix.EOPNOTSUPP)) {
		return err
	}
	if !k.warnedNoShaping {
		k.warnedNoShaping = true
		k.log.Warn("network bandwidth limits are not enforced: the kernel needs ifb, sch_tbf, sch_ingress, cls_u32 and act_mirred", "err", err)
	}
	return nil
}

// applyShaping writes a tap's qdiscs, and the filters that redirect its packets to shapers. If an instance has several
// taps, they share one limit, so both directions go through shapers that the taps have in common. Filters attach to the
// ingress qdisc, or to clsact if both directions need filters, as they do for a shared limit and for traffic mirroring.
func (k *Kernel) applyShaping(link netlink.Link, p plan.Port, state portState, namespace string) error {
	// No limit, but keep the clsact qdisc, which has the filters for traffic mirroring.
	if p.Rate == (plan.Rate{}) && p.Mirror.Active() {
		return errors.Join(k.removeQdiscs(link, state, namespace, "tbf", "ingress"), k.removeRedirects(link, state, namespace))
	}
	if p.Rate == (plan.Rate{}) {
		return k.removeQdiscs(link, state, namespace, "tbf", "ingress", "clsact")
	}

	up, err := k.applyShaper(plan.SendLimiterName(p.Shaper), p, state, namespace)
	if err != nil {
		return err
	}
	if !p.SharesRate && p.Mirror.Active() {
		if err := errors.Join(k.removeQdiscs(link, state, namespace, "ingress"), k.applyBucket(link.Attrs().Index, p.Name, p.Rate, state, namespace)); err != nil {
			return err
		}
		return k.applyRedirects(link, redirectSpec{"clsact", []redirectTarget{{netlink.HANDLE_MIN_INGRESS, up}}}, state, namespace)
	}

	if !p.SharesRate {
		if err := k.removeQdiscs(link, state, namespace, "clsact"); err != nil {
			return err
		}
		if err := k.applyBucket(link.Attrs().Index, p.Name, p.Rate, state, namespace); err != nil {
			return err
		}
		return k.applyRedirects(link, redirectSpec{"ingress", []redirectTarget{{netlink.MakeHandle(0xffff, 0), up}}}, state, namespace)
	}

	down, err := k.applyShaper(plan.ReceiveLimiterName(p.Shaper), p, state, namespace)
	if err != nil {
		return err
	}
	if err := k.removeQdiscs(link, state, namespace, "tbf", "ingress"); err != nil {
		return err
	}
	return k.applyRedirects(link, redirectSpec{"clsact", []redirectTarget{{netlink.HANDLE_MIN_INGRESS, up}, {netlink.HANDLE_MIN_EGRESS, down}}}, state, namespace)
}

// applyShaper creates or updates an ifb device that limits the rate of the packets redirected through it.
func (k *Kernel) applyShaper(name string, p plan.Port, state portState, namespace string) (netlink.Link, error) {
	ifb, err := netlink.LinkByName(name)
	if errors.As(err, &netlink.LinkNotFoundError{}) {
		err = k.runStep("create link "+name+in(namespace), func() error {
			return netlink.LinkAdd(&netlink.Ifb{LinkAttrs: netlink.LinkAttrs{Name: name, MTU: p.MTU, TxQLen: -1}})
		})
		if err == nil {
			ifb, err = netlink.LinkByName(name)
		}
	}
	if err != nil {
		return nil, err
	}

	if err := k.applyBucket(ifb.Attrs().Index, name, p.Rate, state, namespace); err != nil {
		return nil, err
	}
	return ifb, k.applyLink(ifb, nil, p.MTU, namespace)
}

// tokenBucket returns the tbf qdisc that enforces a rate on the device with the given index.
func tokenBucket(index int, r plan.Rate) *netlink.Tbf {
	b := r.Bucket()
	q := &netlink.Tbf{
		QdiscAttrs: netlink.QdiscAttrs{LinkIndex: index, Handle: netlink.MakeHandle(1, 0), Parent: netlink.HANDLE_ROOT},
		Rate:       b.Rate, Peakrate: b.Peak, Limit: uint32(b.Queue),
		Buffer: burstTicks(b.Burst, b.Rate),
	}
	if b.Peak > 0 {
		q.Minburst = uint32(max(b.Peak/1000, 128<<10)) // the most bytes that can be sent at once at the peak rate
	}
	return q
}

// burstTicks returns how long it takes to send burst bytes at rate bytes per second, in the kernel's ticks of 64 ns. It
// uses 128-bit arithmetic, because the product overflows 64 bits for a minute's burst on a fast interface.
func burstTicks(burst, rate uint64) uint32 {
	const second = 1e9 / 64
	hi, lo := bits.Mul64(burst, second)
	if hi >= rate {
		return math.MaxUint32
	}
	n, _ := bits.Div64(hi, lo, rate)
	return uint32(min(n, math.MaxUint32))
}

// applyBucket gives a device the tbf qdisc for a rate, unless it already has that qdisc.
func (k *Kernel) applyBucket(index int, name string, r plan.Rate, state portState, namespace string) error {
	want := tokenBucket(index, r)
	for _, q := range state.qdiscs[index] {
		have, ok := q.(*netlink.Tbf)
		if ok && have.Rate == want.Rate && have.Peakrate == want.Peakrate && have.Limit == want.Limit && have.Buffer == want.Buffer {
			return nil
		}
	}
	return k.runStep(fmt.Sprintf("limit %s to %s%s", name, r, in(namespace)), func() error { return netlink.QdiscReplace(want) })
}

// redirectSpec describes how a tap's packets are redirected to shapers.
type redirectSpec struct {
	kind    string           // the qdisc that holds the filters: ingress, or clsact for both directions
	targets []redirectTarget // one for each redirected direction
}

// redirectTarget sends the packets of one direction to a shaper.
type redirectTarget struct {
	parent uint32       // the ID of the qdisc's hook for that direction
	to     netlink.Link // the shaper
}

// String returns a text that identifies the redirects, for the cache in Kernel.redirects.
func (l redirectSpec) String() string {
	s := l.kind
	for _, w := range l.targets {
		s += fmt.Sprint(" ", w.to.Attrs().Index)
	}
	return s
}

// filterQdisc returns an ingress or clsact qdisc. These qdiscs queue nothing, and only provide a place to attach
// filters.
func filterQdisc(kind string, index int) netlink.Qdisc {
	attrs := netlink.QdiscAttrs{LinkIndex: index, Handle: netlink.MakeHandle(0xffff, 0), Parent: netlink.HANDLE_INGRESS}
	if kind == "clsact" {
		return &netlink.Clsact{QdiscAttrs: attrs}
	}
	return &netlink.Ingress{QdiscAttrs: attrs}
}

// applyRedirects adds the filters that send a tap's packets through shapers, unless they exist. Listing filters takes a
// request for each device, so each tap's filters are read only once, and then cached in k.redirects.
func (k *Kernel) applyRedirects(link netlink.Link, l redirectSpec, state portState, namespace string) error {
	index := link.Attrs().Index
	key := fmt.Sprint(namespace, " ", index)
	hooked := slices.ContainsFunc(state.qdiscs[index], func(q netlink.Qdisc) bool { return q.Type() == l.kind })

	if hooked && k.redirects[key] == l.String() {
		return nil
	}
	if hooked {
		same := l.kind != "clsact" || len(redirectedTo(link)) == len(l.targets)
		for _, w := range l.targets {
			filters, err := nlmsg.Retry(func() ([]netlink.Filter, error) { return netlink.FilterList(link, w.parent) })
			if err != nil {
				return fmt.Errorf("list the filters of %s: %w", link.Attrs().Name, err)
			}
			same = same && slices.ContainsFunc(filters, func(f netlink.Filter) bool {
				u, ok := f.(*netlink.U32)
				return ok && u.RedirIndex == w.to.Attrs().Index && (l.kind != "clsact" || u.Priority == redirectPriority)
			})
		}
		if same {
			k.redirects[key] = l.String()
			return nil
		}
	}

	err := k.runStep("lead "+link.Attrs().Name+" through "+l.shaperNames()+in(namespace), func() error {
		if hooked { // the qdisc exists but has the wrong filters; deleting it deletes them too
			if err := netlink.QdiscDel(filterQdisc(l.kind, index)); err != nil {
				return err
			}
		}

		if err := netlink.QdiscAdd(filterQdisc(l.kind, index)); err != nil {
			return err
		}
		for _, w := range l.targets {
			err := netlink.FilterAdd(&netlink.U32{
				FilterAttrs: netlink.FilterAttrs{LinkIndex: index, Parent: w.parent, Priority: redirectPriority, Protocol: unix.ETH_P_ALL},
				RedirIndex:  w.to.Attrs().Index,
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err == nil {
		k.redirects[key] = l.String()
	}
	return err
}

// redirectedTo returns the device indexes of the shapers to which a tap's clsact qdisc redirects. The result is a set,
// because the kernel can list the same filter under both directions.
func redirectedTo(link netlink.Link) map[int]bool {
	found := map[int]bool{}
	for _, parent := range []uint32{netlink.HANDLE_MIN_INGRESS, netlink.HANDLE_MIN_EGRESS} {
		// Ignore errors: a tap without the qdisc has no filters.
		filters, _ := nlmsg.Retry(func() ([]netlink.Filter, error) { return netlink.FilterList(link, parent) })
		for _, f := range filters {
			if u, ok := f.(*netlink.U32); ok {
				found[u.RedirIndex] = true
			}
		}
	}
	return found
}

// removeRedirects removes a tap's clsact qdisc if it still redirects to shapers.
func (k *Kernel) removeRedirects(link netlink.Link, state portState, namespace string) error {
	if len(redirectedTo(link)) == 0 {
		return nil
	}
	return k.removeQdiscs(link, state, namespace, "clsact")
}

// shaperNames returns the names of the shapers, for the log.
func (l redirectSpec) shaperNames() string {
	var names []string
	for _, w := range l.targets {
		names = append(names, w.to.Attrs().Name)
	}
	return strings.Join(names, " and ")
}

// removeQdiscs removes the qdiscs of the given kinds from a tap.
func (k *Kernel) removeQdiscs(link netlink.Link, state portState, namespace string, kinds ...string) error {
	for _, q := range state.qdiscs[link.Attrs().Index] {
		if !slices.Contains(kinds, q.Type()) {
			continue
		}
		err := k.runStep(fmt.Sprintf("remove qdisc %s from %s%s", q.Type(), link.Attrs().Name, in(namespace)), func() error { return netlink.QdiscDel(q) })
		if err != nil && !errors.Is(err, unix.ENOENT) {
			return err
		}
		if q.Type() != "tbf" {
			delete(k.redirects, fmt.Sprint(namespace, " ", link.Attrs().Index))
		}
	}
	return nil
}
