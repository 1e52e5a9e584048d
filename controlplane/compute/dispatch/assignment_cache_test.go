package dispatch

import (
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// forms are how hosts take interfaces; others do with their VPCs.
var forms = map[string]interfaceForm{"host-1": formFlat, "host-2": formNone}

// fleet is a set of fake hosts that receive the updates that a store's changes cause.
type fleet struct {
	testing interface {
		Helper()
		Fatalf(string, ...any)
	}
	db  store.DB
	all *assignmentCache
	at  map[string]*hostAssignments
	had map[string]map[string]*agentpb.Item
}

func newFleet(t interface {
	Helper()
	Fatalf(string, ...any)
}, db store.DB, hosts ...string) *fleet {
	feed := db.Follow()
	f := &fleet{testing: t, db: db, all: newAssignmentCache(feed.View()), at: map[string]*hostAssignments{}, had: map[string]map[string]*agentpb.Item{}}
	f.all.feed = feed
	for _, host := range hosts {
		f.at[host], f.had[host] = f.all.addHost(host, forms[host]), map[string]*agentpb.Item{}
	}
	return f
}

// send applies a host's pending update, and compares the result with a full computation from the state.
func (f *fleet) send(host string) *agentpb.Update {
	f.testing.Helper()
	f.woken(host)
	u, _, err := f.all.nextUpdate(f.at[host])
	if err != nil {
		f.testing.Fatalf("%s: %v", host, err)
	}
	had := f.had[host]
	for _, item := range u.GetPut() {
		had[item.Key] = item
	}
	for _, key := range u.GetDel() {
		if had[key] == nil {
			f.testing.Fatalf("%s is to forget %s, which it has not", host, key)
		}
		delete(had, key)
	}
	f.compare(host)
	return u
}

// woken reports whether there may be something to send.
func (f *fleet) woken(host string) (yes bool) {
	for _, c := range []chan struct{}{f.at[host].wake, f.at[host].wakeLater} {
		select {
		case <-c:
			yes = true
		default:
		}
	}
	return yes
}

func (f *fleet) compare(host string) {
	f.testing.Helper()
	want := computeAssignments(f.all.view, host, forms[host])
	for _, key := range slices.Sorted(maps.Keys(want)) {
		if !proto.Equal(f.had[host][key], want[key]) {
			f.testing.Fatalf("%s has\n%v\nand should have\n%v", host, f.had[host][key], want[key])
		}
	}
	for _, key := range slices.Sorted(maps.Keys(f.had[host])) {
		if want[key] == nil {
			f.testing.Fatalf("%s should not have\n%v", host, f.had[host][key])
		}
	}
}

// some returns one of a few IDs, so that rows refer to each other, and often to missing rows.
func some(t *rapid.T, kind string) string {
	return fmt.Sprint(kind, "-", rapid.IntRange(1, 3).Draw(t, kind))
}

func address(t *rapid.T, net byte) netip.Addr {
	return netip.AddrFrom4([4]byte{net, 0, 0, byte(rapid.IntRange(1, 9).Draw(t, "address"))})
}

func maybe[T any](t *rapid.T, v T) (out T) {
	if rapid.Bool().Draw(t, "maybe") {
		return v
	}
	return out
}

// anyWrite writes or deletes a row in a table that hosts' sets are computed from.
func anyWrite(t *rapid.T, tx *store.Tx) error {
	block := netip.MustParsePrefix("10.0.0.0/16")
	i, host, vpc, subnet, group, eni := some(t, "i"), some(t, "host"), some(t, "vpc"), some(t, "subnet"), some(t, "sg"), some(t, "eni")
	gone := rapid.IntRange(0, 3).Draw(t, "delete") == 0
	switch rapid.IntRange(0, 19).Draw(t, "table") {
	case 0, 1:
		return write(tx, store.Instances, gone, i, &model.Instance{ID: i, VPCID: vpc, SubnetID: subnet, Interfaces: []string{eni}, RootVolume: some(t, "vol"), Epoch: int64(rapid.IntRange(1, 2).Draw(t, "epoch")),
			Desired: rapid.SampledFrom([]model.Desired{model.WantRunning, model.WantStopped, model.WantTerminated}).Draw(t, "desired"), Tags: maybe(t, model.Tags{"a": "b"}), Hostname: maybe(t, model.NameByResource), ARecord: maybe(t, true)})
	case 2, 3, 4:
		epoch := int64(rapid.IntRange(1, 2).Draw(t, "epoch"))
		b := &model.Boot{ID: model.BootID(i, epoch), Instance: i, Epoch: epoch, Host: host, Phase: model.Phase(rapid.IntRange(0, int(model.PhaseReleased)).Draw(t, "phase"))}
		b.Restart.Why, b.Move.From, b.Move.Ready = maybe(t, "crashed"), maybe(t, some(t, "host")), maybe(t, true)
		b.Move.Epoch = 1
		return write(tx, store.Boots, gone, b.ID, b)
	case 5, 6, 7:
		n := &model.Interface{ID: eni, VPC: vpc, Subnet: subnet, MAC: "02:00:00:00:00:0" + eni[4:], PrivateIP: address(t, 10), PublicIP: maybe(t, address(t, 100)), Groups: []string{group}, Instance: maybe(t, i)}
		if rapid.Bool().Draw(t, "second") {
			n.Secondary = []model.PrivateAddress{{IP: address(t, 10)}}
		}
		return write(tx, store.Interfaces, gone, eni, n)
	case 8:
		id := some(t, "vol")
		return write(tx, store.Volumes, gone, id, &model.Volume{ID: id, Host: host, From: maybe(t, some(t, "host")), Attachment: maybe(t, "vol-attach-1"), Arriving: maybe(t, true), Instance: i, SizeGiB: 8, State: rapid.SampledFrom([]model.VolumeState{model.VolumeCreating, model.VolumeInUse, model.VolumeDeleting}).Draw(t, "state"), DeleteOnTermination: maybe(t, true)})
	case 9:
		return write(tx, store.Hosts, gone, host, &model.Host{ID: host, Name: host, Up: maybe(t, true), FreeMiB: rapid.IntRange(0, 9).Draw(t, "free"), Underlay: maybe(t, address(t, 192)), Storage: maybe(t, "nfs"), Migration: maybe(t, "m:1")})
	case 10:
		return write(tx, store.VPCs, gone, vpc, &model.VPC{ID: vpc, CIDR: block, DNSSupport: maybe(t, true), DNSHostnames: maybe(t, true), DHCPOptions: maybe(t, "dopt-1"), Tags: maybe(t, model.Tags{"a": "b"})})
	case 11:
		return write(tx, store.Subnets, gone, subnet, &model.Subnet{ID: subnet, VPC: vpc, CIDR: block, ARecord: maybe(t, true)})
	case 12:
		return write(tx, store.SecurityGroups, gone, group, &model.SecurityGroup{ID: group, VPC: vpc, Name: group + maybe(t, "x")})
	case 13:
		id := some(t, "sgr")
		return write(tx, store.SecurityRules, gone, id, &model.SecurityRule{ID: id, Group: group, Protocol: "tcp", Source: maybe(t, some(t, "sg")), PrefixList: maybe(t, some(t, "pl"))})
	case 14:
		id := some(t, "pcx")
		one, two := model.PeeringSide{VPC: vpc, RemoteDNS: maybe(t, true)}, model.PeeringSide{VPC: some(t, "vpc"), RemoteDNS: maybe(t, true)}
		return write(tx, store.Peerings, gone || one.VPC == two.VPC, id, &model.Peering{ID: id, Requester: one, Accepter: two, State: rapid.SampledFrom([]string{model.PeeringActive, model.PeeringPending}).Draw(t, "state")})
	case 15:
		id := some(t, "nat")
		return write(tx, store.NATGateways, gone, id, &model.NetworkNode{ID: id, VPC: vpc, Subnet: subnet, Interface: "eni-" + id[4:], Host: host, State: rapid.SampledFrom([]string{model.NATAvailable, model.NATDeleting, model.NATDeleted}).Draw(t, "state")})
	case 16:
		s, err := toStray(host, &agentpb.KeptGuest{Phase: int32(rapid.IntRange(2, 5).Draw(t, "phase")), Boot: &agentpb.Boot{InstanceId: i, Interfaces: []*agentpb.Interface{{Id: eni, VpcId: "vpc-" + eni[4:], SubnetId: subnet, PrivateIp: "10.0.0.77", Groups: []string{group}}}}})
		return errors.Join(err, write(tx, store.Strays, gone, s.ID, s))
	case 17, 18:
		return anyTransitWrite(t, tx, gone, vpc, subnet, host)
	}
	id := some(t, "x")
	return errors.Join(
		write(tx, store.PrefixLists, gone, some(t, "pl"), &model.PrefixList{ID: some(t, "pl")}),
		write(tx, store.FlowLogs, gone, id, &model.FlowLog{ID: id, Resource: rapid.SampledFrom([]string{eni, subnet, vpc}).Draw(t, "resource")}),
		write(tx, store.RouteTables, gone, id, &model.RouteTable{ID: id, VPC: vpc, Main: true, Routes: []model.Route{{Destination: block, Target: some(t, rapid.SampledFrom([]string{"nat", "tgw"}).Draw(t, "target"))}}}),
		write(tx, store.DHCPOptions, gone, "dopt-1", &model.DHCPOptions{ID: "dopt-1", Values: map[string][]string{"domain-name": {id}}}),
		write(tx, store.Servers, gone, id, &model.Server{ID: id, Address: "10.9.9.9:" + id[2:]}),
	)
}

// write writes a row, unless that would violate a unique key.
// anyTransitWrite writes a transit gateway with its box and its table, and attaches or detaches a VPC.
func anyTransitWrite(t *rapid.T, tx *store.Tx, gone bool, vpc, subnet, host string) error {
	const gateway, table = "tgw-1", "tgw-rtb-1"
	leg := &model.Interface{ID: "eni-leg" + vpc[4:], VPC: vpc, Subnet: subnet, MAC: "02:00:00:00:01:0" + vpc[4:], Kind: model.KindTransit}
	leg.PrivateIP = netip.MustParseAddr("10.0.1." + vpc[4:])
	attachment := &model.TransitAttachment{
		ID: "tgw-attach-" + vpc[4:], Gateway: gateway, Resource: vpc, Table: maybe(t, table), Propagating: maybe(t, []string{table}),
		Subnets: []model.TransitSubnet{{Subnet: subnet, Interface: leg.ID}}, DNS: maybe(t, true), GroupReferences: true,
	}

	return errors.Join(
		store.TransitGateways.Put(tx, &model.TransitGateway{ID: gateway, DNS: true, GroupReferences: maybe(t, true)}),
		store.TransitTables.Put(tx, &model.TransitTable{ID: table, Gateway: gateway}),
		store.RouterBoxes.Put(tx, &model.RouterBox{ID: gateway, Host: host}),
		write(tx, store.Interfaces, gone, leg.ID, leg),
		write(tx, store.TransitAttachments, gone, attachment.ID, attachment),
	)
}

func write[R any](tx *store.Tx, table *store.Table[*R], gone bool, id string, row *R) error {
	if gone {
		return table.Delete(tx, id)
	}
	if err := table.Put(tx, row); !errors.Is(err, store.ErrExists) {
		return err
	}
	return nil
}

// TestSetsFollowTheState: after any writes, each host's incremental updates equal a full computation from the state. A
// host that is not woken needs no update.
func TestSetsFollowTheState(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		db := store.NewMemory()
		require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error { return tx.Raise(store.Schema) }))
		change := func(most int) {
			for range rapid.IntRange(1, most).Draw(t, "updates") {
				err := db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
					for range rapid.IntRange(1, 3).Draw(t, "rows") {
						if err := anyWrite(t, tx); err != nil {
							return err
						}
					}
					return nil
				})
				require.NoError(t, err)
			}
		}
		change(15)
		hosts := []string{"host-1", "host-2", "host-3"}
		f := newFleet(t, db, hosts...)
		for _, host := range hosts {
			f.send(host)
		}
		for range rapid.IntRange(1, 8).Draw(t, "turns") {
			change(3)
			f.all.advance()
			for _, host := range hosts {
				if len(f.at[host].wake)+len(f.at[host].wakeLater) == 0 {
					f.compare(host)
				} else if rapid.IntRange(0, 2).Draw(t, "behind") > 0 {
					f.send(host)
				}
			}
		}
		for _, host := range hosts {
			f.all.removeHost(f.at[host])
		}
		if s := f.all; len(s.readers)+len(s.shared)+len(s.vpcs)+len(s.hosts) > 0 {
			t.Fatalf("without hosts there are still %d rows read, %d shared items and %d VPCs", len(s.readers), len(s.shared), len(s.vpcs))
		}
	})
}
