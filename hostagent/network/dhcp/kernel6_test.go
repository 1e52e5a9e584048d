package dhcp

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

const routes, defaultRoute = "ip -6 route", "default via fe80::1 dev eth0 proto ra"

// serve6 serves IPv6 until the test's end.
func (w *world) serve6(t *testing.T) {
	w.guests.vpc.Dhcp = &agentpb.DHCPOptions{DomainName: w.guests.vpc.Domain, DomainNameServers: []string{"fd00:ec2::253"}}
	s := New(Config{Guests: w.guests, Boots: w.guests.all, MTU: 1400, InNamespace: func(_ string, fn func() error) error { return w.vpc.Do(fn) }})
	done := make(chan error, 1)
	go func() { done <- s.Serve6(t.Context(), segment6) }()
	t.Cleanup(func() {
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

// await repeats a command in the guest until its output is accepted, and returns that output.
func (w *world) await(t *testing.T, what, command string, ok func(shown string) bool) (shown string) {
	t.Helper()
	defer func() { t.Logf("%s: %s", command, shown) }()
	testkit.Wait(t, time.Minute, what, func() bool {
		out, err := w.guest.Command(t.Context(), strings.Fields(command)...).Output()
		shown = string(out)
		return err == nil && ok(shown)
	})
	return shown
}

// TestLinuxGetsIPv6 has a real kernel take its routes from advertisements, and dhclient its addresses from DHCPv6.
func TestLinuxGetsIPv6(t *testing.T) {
	w := newWorld(t)
	testkit.NeedProgram(t, "dhclient")
	w.serve6(t)
	shown := w.await(t, "the subnet's route", routes, func(shown string) bool { return strings.Contains(shown, segment6.CIDR.String()) })
	if strings.Contains(shown, "default") {
		t.Errorf("an interface without an address has a default route:\n%s", shown)
	}
	w.guests.assign6(first6, second6)
	w.await(t, "a default route for seven days", routes, func(shown string) bool {
		_, route, _ := strings.Cut(shown, defaultRoute)
		return strings.Contains(route, "expires 604")
	})
	w.await(t, "the MTU", "cat /proc/sys/net/ipv6/conf/eth0/mtu", func(shown string) bool { return shown == "1400\n" })
	shown = w.await(t, "a link-local address", "ip -6 addr show dev eth0 -tentative", func(shown string) bool { return strings.Contains(shown, "fe80::") })
	if strings.Contains(shown, "2001:db8") {
		t.Errorf("the guest made up an address:\n%s", shown)
	}

	dir := t.TempDir()
	hook := filepath.Join(dir, "script")
	text := fmt.Sprintf("#!/bin/sh\nenv > %[1]s/env.$$ && mv %[1]s/env.$$ %[1]s/x-$reason-$new_ip6_address\n", dir)
	require.NoError(t, os.WriteFile(hook, []byte(text), 0o700))
	start(t, w.guest.Command(context.Background(), "dhclient", "-d", "-1", "-6", "-sf", hook, "-cf", "/dev/null",
		"-lf", filepath.Join(dir, "leases"), "-pf", filepath.Join(dir, "pid"), "eth0"))
	for _, a := range []string{first6, second6} {
		expect(t, noted(t, dir, "BOUND6-"+a), map[string]string{
			"new_max_life": "604800", "new_renew": "1800", "new_dhcp6_name_servers": "fd00:ec2::253",
			"new_dhcp6_domain_search": "eu-central-1.compute.internal.",
		})
	}
	w.guests.assign6()
	w.await(t, "the default route to go", routes, func(shown string) bool { return !strings.Contains(shown, defaultRoute) })
}

// runNetworkd starts systemd-networkd with the settings that netplan writes for cloud-init's "dhcp6: true". Its own mounts
// hide the machine's configuration, state and D-Bus. With a read-only /sys, it does not wait for udev.
const runNetworkd = `set -e
mount -t tmpfs none /run
mount -t tmpfs none /etc/systemd
mount -o remount,bind,ro /sys
mkdir /etc/systemd/network /run/systemd
printf '[Match]\nName=eth0\n[Network]\nDHCP=ipv6\n[DHCPv6]\nDUIDType=link-layer\n' > /etc/systemd/network/eth0.network
SYSTEMD_LOG_TARGET=console SYSTEMD_LOG_LEVEL=debug exec /lib/systemd/systemd-networkd`

// TestNetworkdGetsIPv6 uses the client of Debian's and Ubuntu's cloud images. It reads advertisements itself, in place of the kernel.
func TestNetworkdGetsIPv6(t *testing.T) {
	w := newWorld(t)
	testkit.NeedProgram(t, "unshare", "/lib/systemd/systemd-networkd")
	if out, err := w.guest.Command(t.Context(), "sh", "-c", "echo 0 > /proc/sys/net/ipv6/conf/eth0/accept_ra").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	w.guests.assign6(first6, second6)
	w.serve6(t)
	networkd := w.guest.Command(context.Background(), "unshare", "--mount", "sh", "-c", runNetworkd)
	start(t, networkd)
	w.await(t, "both addresses", "ip -6 addr show dev eth0 -tentative", func(shown string) bool {
		return strings.Contains(shown, first6+"/128") && strings.Contains(shown, second6+"/128") && strings.Count(shown, "valid_lft 604") == 2
	})
	w.await(t, "the routes", routes, func(shown string) bool {
		return strings.Contains(shown, segment6.CIDR.String()) && strings.Contains(shown, "via fe80::1 dev eth0 proto ra")
	})
	resolvers := fmt.Sprintf("grep -rh ^DNS= /proc/%d/root/run/systemd/netif/links", networkd.Process.Pid)
	w.await(t, "the resolver", resolvers, func(shown string) bool { return strings.Contains(shown, "fd00:ec2::253") })
}
