package hostnet

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	shareVPC    = "vpc-0123456789abcdef0"
	shareSubnet = "subnet-0aaaaaaaaaaaaaaaa"
	shareVNI    = 0x5a4e1 // unique to this test, because the kernel allows each VNI only once
)

func shareGroup(n int) string { return fmt.Sprintf("sg-%017x", n) }

func shareAddress(n int) string {
	return netip.AddrFrom4([4]byte{10, 0, byte(n / 250), byte(4 + n%250)}).String()
}

func shareMAC(n int) string { return fmt.Sprintf("02:00:00:%02x:%02x:%02x", n>>16, n>>8&0xff, n&0xff) }

// fabric is a VPC on a host with two groups, a guest of each, and routes.
func fabric(routes ...*agentpb.Route) []*agentpb.Item {
	out := []*agentpb.Item{{Key: "vpc/" + shareVPC, Value: &agentpb.Item_Vpc{Vpc: &agentpb.VPC{
		Id: shareVPC, Cidrs: []string{"10.0.0.0/16"}, Flat: true, DnsSupport: true, InternetGateway: true, Domain: "compute.internal",
		Subnets: []*agentpb.Subnet{{Id: shareSubnet, Cidr: "10.0.0.0/16", Vni: shareVNI, Routes: append(routes, &agentpb.Route{Destination: "0.0.0.0/0", Target: "igw"})}},
	}}}}
	for n := range 2 {
		out = append(out, &agentpb.Item{Key: "group/" + shareGroup(n), Value: &agentpb.Item_Group{Group: &agentpb.Group{Id: shareGroup(n), VpcId: shareVPC, Rules: []*agentpb.Rule{
			{Id: "sgr-1", Protocol: 6, FromPort: 22, ToPort: 22, Group: shareGroup(1 - n)}, {Id: "sgr-2", Protocol: -1, FromPort: -1, ToPort: -1, Cidr: "0.0.0.0/0", Egress: true},
		}}}})
	}
	return append(out, guestHere(0, 1, ""), guestHere(1, 2, ""))
}

// guestHere is a guest of this host with the nth interface, in the group of its number's parity.
func guestHere(n, address int, public string) *agentpb.Item {
	id := fmt.Sprintf("i-%017x", n)
	return &agentpb.Item{Key: "boot/" + id, Value: &agentpb.Item_Boot{Boot: &agentpb.Boot{InstanceId: id, Epoch: 1, Interfaces: []*agentpb.Interface{{
		Id: eniOf(n), VpcId: shareVPC, SubnetId: shareSubnet, Mac: shareMAC(n), PrivateIp: shareAddress(address), PublicIp: public, Groups: []string{shareGroup(n % 2)}, SourceDestCheck: true,
	}}}}}
}

func eniOf(n int) string { return fmt.Sprintf("eni-%017x", n) }

// member returns an interface as all hosts know it. elsewhere returns the location of an interface on another host.
func member(n, address, group int) *agentpb.Item {
	ip := shareAddress(address)
	return &agentpb.Item{Key: "nic/" + eniOf(n), Value: &agentpb.Item_Neighbour{Neighbour: &agentpb.Neighbour{
		Id: eniOf(n), VpcId: shareVPC, Groups: []string{shareGroup(group)}, Addresses: []string{ip}, Names: []*agentpb.Name{{Host: fmt.Sprint("ip-", address), Ip: ip}},
	}}}
}

func elsewhere(n, address, host int) *agentpb.Item {
	return &agentpb.Item{Key: "remote/" + eniOf(n), Value: &agentpb.Item_Remote{Remote: &agentpb.Remote{
		Id: eniOf(n), VpcId: shareVPC, SubnetId: shareSubnet, Mac: shareMAC(n), PrivateIp: shareAddress(address), Host: fmt.Sprintf("192.168.7.%d", 2+host), Port: 4789,
	}}}
}

func newSet(t testing.TB) *assigned.Set {
	a, err := assigned.Open(assigned.Options{Path: assigned.File(t.TempDir())})
	require.NoError(t, err)
	t.Cleanup(a.Close)
	return a
}

func appended(a *assigned.Set) int64 {
	_, n := a.Cost()
	return n
}

func sharePlanner(t testing.TB) (*assigned.Set, *planner) {
	a := newSet(t)
	return a, &planner{cfg: &Config{Prefix: "t", BootEnded: func(*agentpb.Boot) bool { return false }, Settings: Settings{PublicPool: netip.MustParsePrefix("100.127.0.0/16"), Underlay: netip.MustParseAddr("192.168.7.1")}}}
}

func update(t testing.TB, a *assigned.Set, u *agentpb.Update) {
	t.Helper()
	u.Seq = a.Revision()
	if _, err := a.Apply(u); err != nil {
		t.Fatal(err)
	}
}

// full fills a set with a VPC of n members on ten hosts, beside the two guests here.
func full(t testing.TB, a *assigned.Set, n int) {
	u := &agentpb.Update{Complete: true, Put: append(fabric(), member(0, 1, 0), member(1, 2, 1))}
	for i := 2; i < n+2; i++ {
		u.Put = append(u.Put, member(i, i+1, i%2), elsewhere(i, i+1, i%10))
	}
	update(t, a, u)
}

// TestOneMemberReadsNoWholeVPC checks that the data read for a new member, a route, a local guest or a removal does not
// grow with the size of the VPC.
func TestOneMemberReadsNoWholeVPC(t *testing.T) {
	read := map[string][]int64{}
	for _, n := range []int{100, 5000} {
		a, p := sharePlanner(t)
		full(t, a, n)
		if s, err := p.next(a.NextView(true), environment{}); err != nil || s.full == nil || s.after != nil {
			t.Fatalf("the first plan is %+v, %v", s, err)
		}
		for _, c := range []struct {
			what string
			u    *agentpb.Update
		}{
			{"a member comes", &agentpb.Update{Put: []*agentpb.Item{member(n+2, n+3, 0), elsewhere(n+2, n+3, 3)}}},
			{"it gets another address", &agentpb.Update{Put: []*agentpb.Item{member(n+2, n+4, 0), elsewhere(n+2, n+4, 3)}}},
			{"it goes", &agentpb.Update{Del: []string{"nic/" + eniOf(n+2), "remote/" + eniOf(n+2)}}},
			{"a route comes", &agentpb.Update{Put: fabric(&agentpb.Route{Destination: "192.88.99.0/24", Target: eniOf(7)})[:1]}},
			{"a guest comes here", &agentpb.Update{Put: []*agentpb.Item{member(n+6, n+9, 0), guestHere(n+6, n+9, "100.127.0.5")}}},
		} {
			before, _ := a.Cost()
			update(t, a, c.u)
			s, err := p.next(a.NextView(false), environment{})
			if err != nil || s.full != nil || !plan.CanApplyDelta(s.before.desired, s.after.desired) {
				t.Fatalf("%s: the whole VPC of %d was planned again, %v", c.what, n, err)
			}
			after, _ := a.Cost()
			read[c.what] = append(read[c.what], after-before)
		}
		if log, most := appended(a), int64(4<<10); log > most {
			t.Errorf("five changes took %d bytes on disk, more than %d", log, most)
		}
	}
	for what, n := range read {
		if n[1] > 20 || n[1] > n[0]+2 {
			t.Errorf("%s: %d interfaces were read of 100, and %d of 5,000", what, n[0], n[1])
		}
	}
}

// TestDifferencesAddUp checks that, after any additions, removals and conflicts, the incremental changes add up to the
// plan of the whole set.
func TestDifferencesAddUp(t *testing.T) {
	small, steps := 0, 0
	rapid.Check(t, func(rt *rapid.T) {
		a, p := sharePlanner(t)
		full(t, a, 12)
		dualStack := rapid.Bool().Draw(rt, "dual-stack")
		if dualStack {
			update(t, a, &agentpb.Update{Complete: true, Put: withIPv6(slices.Collect(maps.Values(a.All())), func() int { return 0 })})
		}
		s, err := p.next(a.NextView(true), environment{})
		require.NoError(rt, err)
		have := s.full.desired
		for range rapid.IntRange(1, 8).Draw(rt, "updates") {
			u := new(agentpb.Update)
			for range rapid.IntRange(1, 3).Draw(rt, "items") {
				n := rapid.IntRange(0, 16).Draw(rt, "interface")
				address := n + 1
				if rapid.IntRange(0, 9).Draw(rt, "another's") == 0 {
					address = rapid.IntRange(1, 18).Draw(rt, "address")
				}
				group, host := rapid.IntRange(0, 1).Draw(rt, "group"), rapid.IntRange(0, 11).Draw(rt, "host")
				var put []*agentpb.Item
				switch rapid.IntRange(0, 7).Draw(rt, "kind") {
				case 0, 1, 2:
					put = []*agentpb.Item{member(n, address, group), elsewhere(n, address, host)}
					kind := rapid.SampledFrom([]string{"guest", "guest", "router", "NAT gateway"}).Draw(rt, "remote")
					put[1].GetRemote().Router, put[1].GetRemote().Nat = kind == "router", kind == "NAT gateway"
				case 3:
					put = []*agentpb.Item{member(n, address, group)}
				case 4:
					put = []*agentpb.Item{guestHere(n, address, rapid.SampledFrom([]string{"", fmt.Sprint("100.127.0.", 10+n)}).Draw(rt, "public"))}
				case 5:
					put = fabric(&agentpb.Route{Destination: "192.88.99.0/24", Target: eniOf(n)})[:1]
				default:
					for _, key := range []string{"nic/" + eniOf(n), "remote/" + eniOf(n), fmt.Sprintf("boot/i-%017x", n)} {
						if a.Item(key) != nil && !slices.Contains(u.Del, key) {
							u.Del = append(u.Del, key)
						}
					}
				}
				if dualStack {
					put = withIPv6(put, func() int { return rapid.IntRange(-30, 18).Draw(rt, "another's IPv6 address") })
				}
				for _, item := range put {
					if !slices.ContainsFunc(u.Put, func(i *agentpb.Item) bool { return i.Key == item.Key }) {
						u.Put = append(u.Put, item)
					}
				}
			}
			u.Del = slices.DeleteFunc(u.Del, func(key string) bool {
				return slices.ContainsFunc(u.Put, func(i *agentpb.Item) bool { return i.Key == key })
			})
			update(t, a, u)
			s, err := p.next(a.NextView(true), environment{})
			require.NoError(rt, err)
			steps++
			if s.after == nil || !plan.CanApplyDelta(s.before.desired, s.after.desired) {
				have = s.full.desired
				continue
			}
			small++
			have = have.WithDelta(s.before.desired, s.after.desired)
			if missed := plan.Differences(have, s.full.desired); len(missed) > 0 {
				rt.Fatalf("after\n%v\nthe differences\n%s\nto\n%s\nleft %q", u, s.before.desired, s.after.desired, missed)
			}
		}
	})
	if small < steps/10 {
		t.Errorf("only %d of %d changes were made by themselves", small, steps)
	}
}
