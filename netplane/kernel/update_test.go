package kernel_test

import (
	"fmt"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
)

// draw makes one change to the VPC, of any kind that an API call or another host can make.
func draw(v *plan.VPC, r *rand.Rand, public func(int) netip.Addr) string {
	v.Interfaces, v.Remotes, v.Groups = slices.Clone(v.Interfaces), slices.Clone(v.Remotes), slices.Clone(v.Groups)
	v.Subnets, v.PrefixLists = slices.Clone(v.Subnets), slices.Clone(v.PrefixLists)
	group := func() string { return v.Groups[r.IntN(len(v.Groups))].ID }
	place := func(n int) (string, netip.Addr) {
		s := v.Subnets[n%len(v.Subnets)]
		a := s.CIDR.Addr().As4()
		a[3] = byte(10 + n)
		return s.ID, netip.AddrFrom4(a)
	}
	free := func() int {
		for {
			n := r.IntN(60)
			id := eniID(0x100 + n)
			if !slices.ContainsFunc(v.Interfaces, func(i plan.Interface) bool { return i.ID == id }) && !slices.ContainsFunc(v.Remotes, func(i plan.Remote) bool { return i.ID == id }) {
				return n
			}
		}
	}
	switch kind := r.IntN(14); {
	case len(v.Interfaces) > 20:
		v.Interfaces = v.Interfaces[10:]
		return "many end"
	case len(v.Remotes) > 20:
		v.Remotes = v.Remotes[10:]
		return "many end elsewhere"
	case kind < 3 || len(v.Interfaces) == 0:
		n := free()
		subnet, ip := place(n)
		v.Interfaces = append(v.Interfaces, plan.Interface{ID: eniID(0x100 + n), SubnetID: subnet, MAC: mac(0x100 + n), PrivateIP: ip, Groups: []string{group()}, SourceDestCheck: r.IntN(8) > 0})
		return "launch"
	case kind == 3:
		v.Interfaces = slices.Delete(v.Interfaces, 0, 1)
		return "terminate"
	case kind == 4:
		v.Interfaces[r.IntN(len(v.Interfaces))].Groups = []string{group()}
		return "groups of an interface"
	case kind == 5:
		g := &v.Groups[r.IntN(len(v.Groups))]
		g.Ingress = some(r, tcp(22, everywhere), tcpFrom(80, group()), ping(), plan.Rule{ID: "sgr-list", Protocol: plan.ProtocolTCP, FromPort: 1, ToPort: 2, PrefixList: plID(r.IntN(2))})
		return "rules"
	case kind == 6:
		n := free()
		subnet, ip := place(n)
		v.Remotes = append(v.Remotes, plan.Remote{ID: eniID(0x100 + n), SubnetID: subnet, MAC: mac(0x100 + n), PrivateIP: ip, Host: netip.AddrFrom4([4]byte{127, 9, 0, byte(2 + r.IntN(3))})})
		return "launch elsewhere"
	case kind == 7 && len(v.Remotes) > 0:
		v.Remotes[r.IntN(len(v.Remotes))].Host = netip.AddrFrom4([4]byte{127, 9, 0, byte(2 + r.IntN(3))})
		return "move elsewhere"
	case kind == 8 && len(v.Remotes) > 0:
		v.Remotes = slices.Delete(v.Remotes, 0, 1)
		return "terminate elsewhere"
	case kind == 9 && len(v.Remotes) > 0: // a remote interface moves to this host
		m := v.Remotes[0]
		v.Remotes = v.Remotes[1:]
		v.Interfaces = append(v.Interfaces, plan.Interface{ID: m.ID, SubnetID: m.SubnetID, MAC: m.MAC, PrivateIP: m.PrivateIP, Groups: []string{group()}, SourceDestCheck: true})
		return "move here"
	case kind == 10:
		i := r.IntN(len(v.Interfaces))
		if v.Interfaces[i].PublicIP.IsValid() {
			v.Interfaces[i].PublicIP = netip.Addr{}
			return "public address goes"
		}
		n := 1 + r.IntN(12)
		if !slices.ContainsFunc(v.Interfaces, func(o plan.Interface) bool { return o.PublicIP == public(n) }) {
			v.Interfaces[i].PublicIP = public(n)
		}
		return "public address"
	case kind == 11:
		v.PrefixLists = []plan.PrefixList{{ID: plID(0), CIDRs: some(r, prefix("10.1.0.0/16"), prefix("192.168.7.0/24"), everywhere)}}
		return "prefix list"
	case kind == 12:
		s := &v.Subnets[r.IntN(len(v.Subnets))]
		s.Routes = some(r, plan.ToInternet(), to("192.88.99.0/24", "nat-gone"), to("198.51.100.0/24", v.Interfaces[r.IntN(len(v.Interfaces))].ID))
		return "routes"
	case r.IntN(4) == 0:
		v.InternetGateway = !v.InternetGateway
		return "internet gateway"
	default:
		i := &v.Interfaces[r.IntN(len(v.Interfaces))]
		if i.Secondary == nil {
			a := i.PrivateIP.As4()
			a[3] += 100
			i.Secondary = []plan.PrivateAddress{{IP: netip.AddrFrom4(a)}}
		} else if r.IntN(2) == 0 {
			i.Secondary = nil
		} else {
			i.MAC = mac(0x1000 + r.IntN(0x1000)) // a new interface with the same ID
		}
		return "secondary address"
	}
}

// TestUpdateLeavesNothingForApply checks that after any change and an Update, a full Apply finds nothing to do. Some
// updates are interrupted by a crash. MICA_SEED repeats a run.
func TestUpdateLeavesNothingForApply(t *testing.T) {
	seed := testkit.Seed(t)
	r := rand.New(rand.NewPCG(seed, 0))
	w := newWorld(t)
	w.pair().InternetGateway = true
	w.host.Underlay = addr("127.9.0.1")
	for n := range w.host.VPCs[0].Subnets {
		w.host.VPCs[0].Subnets[n].VNI = 7000 + int(seed%1000)*2 + n
	}
	w.apply()
	var kinds []string
	for n := range 150 {
		what := draw(&w.host.VPCs[0], r, w.pool)
		kinds = append(kinds, what)
		for range r.IntN(3) { // some changes arrive together
			what += ", " + draw(&w.host.VPCs[0], r, w.pool)
		}
		d, err := plan.Build(w.host)
		require.NoError(t, err)
		if r.IntN(5) == 0 {
			w.k.CrashAfter(r.IntN(4))
			err := w.k.Update(t.Context(), d)
			w.k.CrashAfter(1 << 30)
			what = fmt.Sprintf("%s (broken off: %v)", what, err)
		}
		w.update()
		steps := w.k.LastSteps()
		w.apply()
		if missed := w.k.LastSteps(); len(missed) > 0 {
			t.Fatalf("change %d, %s: Update did\n%s\nand left\n%s", n, what, strings.Join(steps, "\n"), strings.Join(missed, "\n"))
		}
	}
	slices.Sort(kinds)
	if kinds = slices.Compact(kinds); len(kinds) < 12 {
		t.Errorf("only these changes were drawn: %q", kinds)
	}
}

// TestPublicAddressTakesNoProcess checks that adding and removing an instance with a public address starts no process.
// The written rules must work, and iptables must be able to read them.
func TestPublicAddressTakesNoProcess(t *testing.T) {
	w := newWorld(t)
	v := w.pair()
	v.InternetGateway = true
	v.Interfaces[0].PublicIP = w.pool(1)
	w.boot()
	before := w.k.Counts()
	v.Interfaces[1].PublicIP = w.pool(2)
	late := plan.Interface{ID: eniID(0xe), SubnetID: subnetID(1), MAC: mac(0xe), PrivateIP: addr("10.7.1.9"), PublicIP: w.pool(3), Groups: []string{sgID(1)}, SourceDestCheck: true}
	v.Interfaces = append(v.Interfaces, late)
	w.update()
	e := w.addGuest(v.ID, late)
	if n := execs(before, w.k.Counts()); n != 0 {
		t.Errorf("%d processes for two public addresses: %q", n, w.k.LastSteps())
	}
	e.listen(22)
	if !hostReaches(w.pool(3).String() + ":22") {
		t.Error("the new guest's public address does not lead to it")
	}
	want := w.snapshot(v.ID)
	w.again()
	w.apply()
	if steps := w.k.LastSteps(); len(steps) > 0 || w.snapshot(v.ID) != want {
		t.Errorf("a new process did %q to\n%s\n and got\n%s", steps, want, w.snapshot(v.ID))
	}
	if out := w.sh(v.ID, "iptables", "-t", "nat", "-S"); !strings.Contains(out, "-A inbound -d "+w.pool(3).String()+"/32 -j DNAT --to-destination 10.7.1.9\n") ||
		!strings.Contains(out, "-A outbound -s 10.7.1.9/32 -j SNAT --to-source "+w.pool(3).String()+"\n") {
		t.Errorf("iptables prints\n%s", out)
	}
	before = w.k.Counts()
	v.Interfaces = v.Interfaces[:1]
	w.update()
	if n := execs(before, w.k.Counts()); n != 0 {
		t.Errorf("%d processes for the end of two: %q", n, w.k.LastSteps())
	}
	w.apply()
	if steps := w.k.LastSteps(); len(steps) > 0 {
		t.Errorf("not at rest: %q", steps)
	}
	if hostReaches(w.pool(3).String() + ":22") {
		t.Error("the gone guest's address still leads somewhere")
	}
}

// TestManyPublicAddressesTakeNoProcess checks that adding a public address starts no process, however many the VPC has
// on this host, and that iptables reads them all.
func TestManyPublicAddressesTakeNoProcess(t *testing.T) {
	w := newWorld(t)
	v := w.pair()
	v.InternetGateway = true
	w.host.PublicPool = netip.PrefixFrom(w.host.PublicPool.Addr(), 20).Masked()
	const many = 1500
	v.Interfaces = nil
	for n := range many + 1 {
		v.Interfaces = append(v.Interfaces, plan.Interface{
			ID: eniID(0x1000 + n), SubnetID: subnetID(1), MAC: mac(0x1000 + n), Groups: []string{sgID(1)}, SourceDestCheck: true,
			PrivateIP: netip.AddrFrom4([4]byte{10, 7, byte(n / 200), byte(10 + n%200)}), PublicIP: w.pool(1 + n),
		})
	}
	v.Subnets = []plan.Subnet{{ID: subnetID(1), CIDR: prefix("10.7.0.0/20"), Routes: []plan.SubnetRoute{plan.ToInternet()}}}
	all := v.Interfaces
	v.Interfaces = all[:many]
	w.apply()
	before := w.k.Counts()
	v.Interfaces = all
	w.update()
	if n := execs(before, w.k.Counts()); n != 0 {
		t.Errorf("%d processes for one more public address: %q", n, w.k.LastSteps())
	}
	if out := w.sh(v.ID, "iptables", "-t", "nat", "-S"); strings.Count(out, "-j DNAT") != many+1 || strings.Count(out, "-j SNAT") != many+1 {
		t.Errorf("iptables reads %d and %d translations, want %d", strings.Count(out, "-j DNAT"), strings.Count(out, "-j SNAT"), many+1)
	}
}

// TestUpdateTrusts checks that Update inspects only what a change touches, and compares everything if it hits an error.
// Other differences wait for the next Apply.
func TestUpdateTrusts(t *testing.T) {
	w := newWorld(t)
	v := w.pair()
	w.boot()
	want := w.snapshot(v.ID)
	w.sh(v.ID, "ip", "neigh", "flush", "dev", plan.BridgeName(subnetID(2)), "nud", "permanent")
	v.Interfaces[0].Groups = []string{sgID(2)}
	w.update()
	if steps := w.k.LastSteps(); len(steps) != 2 || !strings.HasPrefix(steps[0], "add 10.7.1.5 to set "+sgID(2)) || !strings.HasPrefix(steps[1], "remove 10.7.1.5 from set "+sgID(1)) {
		t.Errorf("a change of groups did %q", steps)
	}
	w.sh(v.ID, "ipset", "del", sgID(2), "10.7.1.5") // the next change deletes this entry too
	v.Interfaces[0].Groups = []string{sgID(1)}
	w.update()
	if got := w.snapshot(v.ID); got != want {
		t.Errorf("after a step that failed: got\n%s\nwant\n%s\nsteps\n%s", got, want, strings.Join(w.k.LastSteps(), "\n"))
	}
	w.sh(v.ID, "iptables", "-I", "FORWARD", "-j", "ACCEPT")
	w.update() // always checks whether another program has written rules
	if got := w.snapshot(v.ID); got != want {
		t.Errorf("a foreign rule stayed: got\n%s\nwant\n%s", got, want)
	}
	w.sh(v.ID, "ipset", "flush", "local")
	w.update()
	if len(w.k.LastSteps()) > 0 {
		t.Errorf("nothing was to be done, and Update did %q", w.k.LastSteps())
	}
	w.apply()
	if got := w.snapshot(v.ID); got != want {
		t.Errorf("Apply left: got\n%s\nwant\n%s", got, want)
	}
}
