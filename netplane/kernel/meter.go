package kernel

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// A meter is a table in nftables, the kernel's packet filter, that counts a VPC's traffic for billing. These are the
// names of its byte counters.
const (
	// Traffic to the internet, from the internet, between Availability Zones, and through NAT gateways. The billing
	// ledger uses the same names.
	countOut, countIn, countZone, countNAT = "internet-out", "internet-in", "zone", "nat"
	meterGeneration                        = "generation" // not a count: a random ID that is chosen when the meter is created
)

// maxFinalReadings limits how many meter readings of deleted VPC namespaces are kept until they are reported.
const maxFinalReadings = 10_000

// emptyMeter has only the family and name of the meter's table, which identify it to the kernel.
var emptyMeter = nftTable{family: nftables.TableFamilyINet, name: "mica-meter"}

// Transfer has the bytes that a VPC's meter has counted since it was created.
type Transfer struct {
	VPC        string            // the VPC's ID
	Generation uint64            // a random ID that changes when the counters restart from zero
	Bytes      map[string]uint64 // by counter name
}

// meterTable returns the table that counts a VPC's traffic to and from the internet, through NAT gateways, and between
// Availability Zones.
func meterTable(m plan.Meter) nftTable {
	t := emptyMeter
	t.counters = map[string]uint64{countOut: 0, countIn: 0, countZone: 0, countNAT: 0, meterGeneration: rand.Uint64()}

	count := func(name string) []expr.Any {
		return []expr.Any{&expr.Objref{Type: int(nftables.ObjTypeCounter), Name: name}}
	}
	fromSubnet := deviceHasPrefix(expr.MetaKeyIIFNAME, "br-")
	notFrom := func(zone string) []expr.Any {
		if m.Zones[zone] == nil {
			return nil
		}
		return []expr.Any{&expr.Meta{Key: expr.MetaKeyIIFNAME, Register: 1}, &expr.Lookup{SourceRegister: 1, SetName: "zone-" + zone, Invert: true}}
	}

	const afterFilter = 100 // a chain priority that runs after the firewall, so that dropped packets are not counted
	forward := nftChain{name: "forward", hook: nftables.ChainHookForward, priority: afterFilter, rules: []nftRule{
		rule("to the internet", deviceHasPrefix(expr.MetaKeyOIFNAME, deviceKey(plan.GatewayLink)), count(countOut)),
		rule("from the internet", deviceHasPrefix(expr.MetaKeyIIFNAME, deviceKey(plan.GatewayLink)), count(countIn)),
		rule("to a peer", deviceHasPrefix(expr.MetaKeyOIFNAME, "px-"), fromSubnet, verdict(expr.VerdictJump, "peers")),
	}}

	for _, mac := range m.NATGatewayMACs {
		fromNAT := []expr.Any{load(1, expr.PayloadBaseLLHeader, 6, 6), equals(mac)}
		forward.rules = append(forward.rules, rule("from the NAT gateway "+mac.String(), fromSubnet, fromNAT, count(countNAT)))
	}

	for _, zone := range slices.Sorted(maps.Keys(m.Zones)) {
		set := nftSet{"zone-" + zone, nftables.TypeIFName, map[string]bool{}}
		for _, bridge := range m.Zones[zone] {
			set.keys[deviceKey(bridge)] = true
		}
		t.sets = append(t.sets, set)
		forward.rules = append(forward.rules, rule("into "+set.name, fromSubnet, deviceIn(expr.MetaKeyOIFNAME, set.name), notFrom(zone), count(countZone)))
	}

	peers := nftChain{name: "peers"}
	for _, p := range m.Peers {
		toPeer := deviceHasPrefix(expr.MetaKeyOIFNAME, deviceKey(p.Link))
		peers.rules = append(peers.rules, rule(fmt.Sprint(p), toPeer, destinationIn(p.Block), notFrom(p.Zone), count(countZone)))
	}
	t.chains = []nftChain{forward, peers}
	return t
}

// destinationIn returns the nftables expressions that match packets whose destination is in an IPv4 or IPv6 block.
func destinationIn(block netip.Prefix) []expr.Any {
	family := &expr.Meta{Key: expr.MetaKeyNFPROTO, Register: 1}
	if block.Addr().Is6() {
		return append([]expr.Any{family, equals([]byte{unix.NFPROTO_IPV6})}, addressIn(atDestination6, block)...)
	}
	return []expr.Any{
		family, equals([]byte{unix.NFPROTO_IPV4}), load(1, expr.PayloadBaseNetworkHeader, 16, 4),
		&expr.Bitwise{SourceRegister: 1, DestRegister: 1, Len: 4, Mask: net.CIDRMask(block.Bits(), 32), Xor: make([]byte, 4)}, equals(block.Addr().AsSlice()),
	}
}

// applyMeter writes the meter of the calling thread's namespace. If the kernel lacks a feature that the meter needs,
// metering is turned off, because the VPC must still work.
func (k *Kernel) applyMeter(n plan.Namespace) error {
	if k.cannotMeter {
		return nil
	}

	err := k.applyNFTables(n.Name, meterTable(n.Meter))
	for _, lack := range []error{unix.EOPNOTSUPP, unix.EAFNOSUPPORT, unix.ENOENT, unix.EINVAL} {
		if errors.Is(err, lack) {
			k.log.Warn("this kernel cannot count data transfer, so it is not charged; load the module nf_tables and restart the agent", "err", err)
			k.cannotMeter = true
			return nil
		}
	}
	return err
}

// readCounters returns the byte counts of a table's named counters, by name.
func readCounters(conn *nftables.Conn, table *nftables.Table) (map[string]uint64, error) {
	objects, err := conn.GetObjects(table)
	all := map[string]uint64{}
	for _, o := range objects {
		if c, ok := o.(*nftables.CounterObj); ok {
			all[c.Name] = c.Bytes
		}
	}
	return all, err
}

// readMeter returns the reading of a VPC's meter, or an empty list if the meter has counted nothing.
func (k *Kernel) readMeter(namespace string) (out []Transfer, err error) {
	t := Transfer{VPC: strings.TrimPrefix(namespace, k.cfg.Prefix+"-")}
	if k.cannotMeter || !strings.HasPrefix(t.VPC, "vpc-") || !netns.Exists(namespace) {
		return nil, nil
	}

	err = netns.In(namespace, func() (err error) {
		t.Bytes, err = readCounters(new(nftables.Conn), emptyMeter.libraryTable())
		return err
	})

	t.Generation = t.Bytes[meterGeneration]
	maps.DeleteFunc(t.Bytes, func(name string, n uint64) bool { return name == meterGeneration || n == 0 })
	if len(t.Bytes) > 0 {
		out = append(out, t)
	}
	return out, err
}

// saveFinalReading reads the meter of a namespace that is about to be deleted, and keeps the reading for Transfers.
func (k *Kernel) saveFinalReading(namespace string) {
	last, err := k.readMeter(namespace)
	if err != nil || len(k.finalReadings) == maxFinalReadings {
		k.log.Warn("the last data transfer of a VPC is not charged", "namespace", namespace, "err", err)
		return
	}
	k.finalReadings = append(k.finalReadings, last...)
}

// Transfers reads all meters. The list begins with the final readings of deleted namespaces, and final is how many of
// those there are. Every call returns them again until ForgetFinalReadings drops them.
func (k *Kernel) Transfers() (all []Transfer, final int, err error) {
	k.mu.Lock()
	defer k.mu.Unlock()

	all = slices.Clone(k.finalReadings)
	names, err := k.ownNamespaces()
	for _, name := range names {
		read, failure := k.readMeter(name)
		all, err = append(all, read...), errors.Join(err, failure)
	}
	return all, len(k.finalReadings), err
}

// ForgetFinalReadings drops the n oldest readings of deleted namespaces, after the caller has reported them.
func (k *Kernel) ForgetFinalReadings(n int) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.finalReadings = slices.Delete(k.finalReadings, 0, n)
}
