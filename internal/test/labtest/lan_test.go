package labtest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/lantest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// lanLab is a lab whose two hosts are on a LAN, each through a device of another name.
type lanLab struct {
	*cluster
	lan *lantest.LAN
}

// TestGuestOnALAN follows a tiny guest on a LAN through a migration, a killed agent, a revocation and a hot-plug.
func TestGuestOnALAN(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	l := newLANLab(t)
	script := filepath.Join(l.tmp, "user-data")
	require.NoError(t, os.WriteFile(script, []byte("#!/bin/sh\necho 0 > /proc/sys/net/ipv4/icmp_echo_ignore_broadcasts\n"), 0o600))
	id := l.launchOnLAN(t, "web", "--user-data", script)
	address := l.lease(t, id, "dev=eth1 ", 1)
	l.awaitConsoleText(t, id, "MICA-TINY: listening tcp=7,80")
	hearsMulticast := func() {
		t.Helper()
		testkit.Wait(t, deadline, "an answer to multicast", func() bool { return l.lan.AnswersMulticast(address) })
	}
	hearsMulticast()
	conn, err := l.lan.Dial(address + ":7") // the instance's security group allows only port 22
	require.NoError(t, err)
	defer conn.Close()
	s := &stream{c: conn}
	require.NoError(t, s.say())

	from := l.onlyOn(t, id)
	to := l.other(from)
	l.refusesMigrationWithoutLAN(t, id, to)
	l.migrate(t, id, to)
	testkit.Wait(t, deadline, "the guest to be only on "+to, func() bool { return l.onlyOn(t, id) == to })
	require.NoError(t, s.say())
	hearsMulticast()
	l.awaitNoLANNamespace(t, from)

	require.NoError(t, l.Hold(to, "agent"))
	require.NoError(t, l.Kill(to, "agent"))
	testkit.Wait(t, deadline, "the agent to end", func() bool { return l.pid(to, "agent") == 0 })
	require.NoError(t, s.say())
	require.NoError(t, l.Release(to, "agent"))
	testkit.Wait(t, deadline, "the agent to explain the instance", func() bool {
		out, _ := l.Mica(t.Context(), l.leader(""), "explain", "instance", id) // it fails while the host is away
		return strings.Contains(out, "gets its address from the LAN home (macvlan")
	})
	require.NoError(t, s.say())

	account := member(l.ask(t, "DescribeLocalGateways"), "ownerId")
	l.mica(t, "lan", "revoke", "home", account)
	testkit.Wait(t, deadline, "the guest to lose the LAN", func() bool { return !l.lan.Reaches(address + ":7") })
	l.mica(t, "lan", "grant", "home", account)
	require.NoError(t, s.say())

	l.replug(t, id, address)
	appliance := l.launchOnLAN(t, "appliance", "--lan-only")
	own := l.lease(t, appliance, "", 1)
	testkit.Wait(t, deadline, "the appliance to answer", func() bool { return l.lan.Reaches(own + ":7") })
	l.awaitConsoleText(t, appliance, "MICA-TINY: metadata none")
	l.awaitStatusOK(t, appliance)

	l.mica(t, "rm", "web", "appliance", "--yes")
	l.awaitNoLANNamespace(t, "h1")
	l.awaitNoLANNamespace(t, "h2")
}

func newLANLab(t *testing.T) lanLab {
	need(t)
	l := lanLab{new(cluster), lantest.New(t)}
	t.Cleanup(func() {
		if err := l.end(); err != nil {
			t.Error(err)
		}
	})
	err := l.raiseEmpty(t, 2, 5*time.Minute)
	l.logsOf(t)
	require.NoError(t, err)
	l.mica(t, "image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1")
	t.Setenv("HOME", t.TempDir()) // mica launch creates an SSH key there
	l.lan.Plug(l.pid("h1", "agent"), "lan0")
	l.lan.Plug(l.pid("h2", "agent"), "home0")
	l.mica(t, "lan", "add", "home", "--device", "lan0", "--host", "h2=home0")
	testkit.Wait(t, deadline, "both hosts to have the LAN", func() bool { return strings.Contains(l.mica(t, "lan", "ls"), "2 of 2") })
	return l
}

// mica runs a command on the first server.
func (l lanLab) mica(t *testing.T, args ...string) string {
	t.Helper()
	out, err := l.Mica(t.Context(), "s1", args...)
	require.NoError(t, err)
	return out
}

func (l lanLab) launchOnLAN(t *testing.T, name string, flags ...string) (id string) {
	t.Helper()
	out := l.mica(t, append([]string{"launch", "tiny", name, "--type", smallest, "--lan", "home"}, flags...)...)
	t.Log(out)
	return regexp.MustCompile(`\bi-[0-9a-f]{17}`).FindString(out)
}

// lease waits until the LAN's DHCP server has given the guest an address for the nth time, and returns the address.
func (l lanLab) lease(t *testing.T, id, device string, nth int) string {
	t.Helper()
	pattern := regexp.MustCompile(`MICA-TINY: dhcp ` + device + `ip=(` + lantest.Leased + `)/24`)
	var found [][]string
	testkit.Wait(t, deadline, id+" to get an address from the LAN", func() bool {
		found = pattern.FindAllStringSubmatch(l.console(t, id), -1)
		return len(found) >= nth
	})
	return found[nth-1][1]
}

func (l lanLab) awaitConsoleText(t *testing.T, id, text string) {
	t.Helper()
	testkit.Wait(t, deadline, id+" to print "+text, func() bool { return strings.Contains(l.console(t, id), text) })
}

// refusesMigrationWithoutLAN takes a host's device down for one attempt to migrate there.
func (l lanLab) refusesMigrationWithoutLAN(t *testing.T, id, to string) {
	t.Helper()
	device := map[string]string{"h1": "lan0", "h2": "home0"}[to]
	set := func(state, listed string) {
		ip, err := l.Command(t.Context(), to, "ip", "link", "set", device, state)
		require.NoError(t, err)
		require.NoError(t, ip.Run())
		testkit.Wait(t, deadline, "mica lan ls to say "+listed, func() bool { return strings.Contains(l.mica(t, "lan", "ls"), listed) })
	}
	set("down", "home on "+to+": "+device+" is down")
	if _, err := l.tryMigrate(id, to); err == nil || !strings.Contains(err.Error(), "it needs the LAN home") {
		t.Errorf("a migration to a host without the LAN returned %v", err)
	}
	set("up", "2 of 2")
}

// replug detaches the running guest's LAN interface, and attaches it again.
func (l lanLab) replug(t *testing.T, id, address string) {
	t.Helper()
	second := []string{"Filter.1.Name", "attachment.device-index", "Filter.1.Value.1", "1"}
	described := l.ask(t, "DescribeNetworkInterfaces", second...)
	eni := member(described, "networkInterfaceId")
	leases := strings.Count(l.console(t, id), "MICA-TINY: dhcp dev=eth1")
	l.ask(t, "DetachNetworkInterface", "AttachmentId", member(described, "attachmentId"))
	testkit.Wait(t, deadline, eni+" to be detached", func() bool { return !strings.Contains(l.ask(t, "DescribeNetworkInterfaces", second...), eni) })
	if l.lan.Reaches(address + ":7") {
		t.Error("the guest answers on the LAN after its interface was detached")
	}
	l.ask(t, "AttachNetworkInterface", "NetworkInterfaceId", eni, "InstanceId", id, "DeviceIndex", "1")
	address = l.lease(t, id, "dev=eth1 ", leases+1)
	testkit.Wait(t, deadline, "the guest to answer on the LAN again", func() bool { return l.lan.Reaches(address + ":7") })
}

func (l lanLab) awaitNoLANNamespace(t *testing.T, host string) {
	t.Helper()
	testkit.Wait(t, deadline, host+" to remove its LAN namespace", func() bool {
		list, err := l.Command(t.Context(), host, "ip", "netns")
		require.NoError(t, err)
		out, err := list.Output()
		require.NoError(t, err)
		return !strings.Contains(string(out), "mica-lan")
	})
}
