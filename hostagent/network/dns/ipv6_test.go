package dns

import (
	"net/netip"
	"runtime"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"github.com/miekg/dns"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestIPv6Names(t *testing.T) {
	const balancer = "web.elb.test."
	v := newVPC(testVPC)
	v.Ipv6Cidrs = []string{"2001:db8::/56"}
	node := func(v4, v6, subnet string) *agentpb.Name {
		return &agentpb.Name{Ip: v4, PublicName: balancer, Ipv6Resource: balancer, Ipv6: []string{v6}, AffinityPercent: 100, AffinitySubnets: []string{subnet}}
	}
	v.Names = []*agentpb.Name{
		{Host: "ip-172-31-0-5", Ip: "172.31.0.5", Resource: "i-5", Ipv6: []string{"2001:db8::5"}},
		{Host: "ip-172-31-0-6", Ip: "172.31.0.6", Ipv6Resource: "i-6", Ipv6: []string{"2001:db8::6"}},
		{Ipv6Resource: "i-only", Ipv6: []string{"2001:db8::17"}},
		node("172.31.0.9", "2001:db8::9", "2001:db8::/64"), node("172.31.1.9", "2001:db8:0:1::9", "2001:db8:0:1::/64"),
	}
	if !slices.Contains(resolverAddresses(v), Address6) || slices.Contains(resolverAddresses(newVPC(testVPC)), Address6) {
		t.Error("the resolver must listen on IPv6 exactly if the VPC has a block")
	}
	h := newHandler(t, v, newResolver(t).addr)
	check := func(client, name string, kind uint16, want string) {
		t.Helper()
		m := h.answer(question(name, kind), guestENI)
		h.zones.preferZone(m, netip.MustParseAddr(client))
		got := []string{dns.RcodeToString[m.Rcode]}
		for _, rr := range m.Answer {
			got = append(got, dns.Field(rr, 1))
		}
		if strings.Join(got, " ") != want || !m.Authoritative {
			t.Errorf("%s %s from %s: got %q (authoritative: %v), want %q", name, dns.TypeToString[kind], client, got, m.Authoritative, want)
		}
	}
	reverse := func(a string) string { name, _ := dns.ReverseAddr(a); return name }
	const client, zone = "172.31.0.5", "." + domain + "."
	check(client, "i-5"+zone, dns.TypeA, "NOERROR 172.31.0.5")
	check(client, "i-5"+zone, dns.TypeAAAA, "NOERROR 2001:db8::5")
	check(client, "ip-172-31-0-5"+zone, dns.TypeAAAA, "NOERROR")
	check(client, "i-only"+zone, dns.TypeA, "NOERROR")
	check(client, "i-only"+zone, dns.TypeAAAA, "NOERROR 2001:db8::17")
	check(client, "i-6"+zone, dns.TypeA, "NOERROR")
	check(client, "i-6"+zone, dns.TypeAAAA, "NOERROR 2001:db8::6")
	check(client, reverse("2001:db8::5"), dns.TypePTR, "NOERROR i-5"+zone)
	check(client, reverse("2001:db8::77"), dns.TypePTR, "NXDOMAIN")
	check(client, balancer, dns.TypeAAAA, "NOERROR 2001:db8::9 2001:db8:0:1::9")
	check("2001:db8:0:1::5", balancer, dns.TypeAAAA, "NOERROR 2001:db8:0:1::9")
	check("2001:db8:0:1::5", balancer, dns.TypeA, "NOERROR 172.31.1.9")
	h.zones.current.addName(v.Names[1], -1)
	check(client, "i-6"+zone, dns.TypeAAAA, "NXDOMAIN")
	check(client, reverse("2001:db8::6"), dns.TypePTR, "NXDOMAIN")
}

// withoutIPv6 runs fn in an empty network namespace, on a thread whose IPv6 sockets fail as they do with ipv6.disable=1.
func withoutIPv6(_ string, fn func() error) error {
	const callNumber, firstArgument = 0, 16 // offsets in struct seccomp_data
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: callNumber},
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_SOCKET, Jf: 3},
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: firstArgument},
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.AF_INET6, Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EAFNOSUPPORT)},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
	}
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // the thread ends with the goroutine
		program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			done <- err
		} else if _, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, 0, uintptr(unsafe.Pointer(&program))); errno != 0 {
			done <- errno
		} else {
			done <- fn()
		}
	}()
	return <-done
}

func TestKernelWithoutIPv6(t *testing.T) {
	testkit.NeedRoot(t)
	servers, err := New(Config{InNamespace: withoutIPv6}).listen(testVPC, []netip.Addr{LinkLocal, Address6}, nil)
	defer closeAll(servers)
	if err != nil || len(servers) != 2 {
		t.Errorf("got %d sockets and %v, want the two for IPv4", len(servers), err)
	}
}
