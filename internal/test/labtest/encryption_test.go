package labtest

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
)

// TestEncryptionAndMirroring captures the traffic between two hosts while the operator turns encryption on, replaces the keys
// and turns it off. One connection between two guests lasts through all of it. It then mirrors one guest to the other.
//
//testrun:covers controlplane/compute/tunnels cmd/mica/cli/network
func TestEncryptionAndMirroring(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	testkit.NeedProgram(t, "tcpdump")
	c := shared(t)
	a, b := c.Guests[0], c.Guests[1]
	if a.Host == b.Host {
		t.Fatalf("both guests are on %s", a.Host)
	}
	mica := func(want string, args ...string) string {
		t.Helper()
		out, err := c.Mica(t.Context(), c.lead(t), args...)
		if err != nil || !strings.Contains(out, want) {
			t.Fatalf("mica %v: %v\n%s\nwant %q", args, err, out, want)
		}
		return out
	}
	const wait = "--wait=4m"
	wire := c.capture(t, b.Host, "eth0", "udp")
	connect := func() {
		a.prints(t, "rm -f /tmp/in /tmp/out; : >/tmp/in; (tail -f /tmp/in | nc "+c.privateIP(t, b.ID)+" 7 >/tmp/out) </dev/null >/dev/null 2>&1 & echo started", "started")
	}
	// say sends a text to the other guest and back, after enough padding to fill some packets.
	say := func(text string) {
		t.Helper()
		a.prints(t, "seq 3000 >>/tmp/in; yes "+text+" | head -n2 >>/tmp/in; echo sent", "sent")
		testkit.Wait(t, deadline, text+" to come back", func() bool {
			out, _ := a.sh("sleep 1; tail -n1 /tmp/out") // it is asked again
			return out == text
		})
	}
	connect()
	say("plain-at-first")

	// A LAN on the underlay's device is a reason to encrypt.
	mica("", "lan", "add", "underlay", "--device", "eth0")
	harness.CLI(func(args ...string) (string, error) { return c.Mica(t.Context(), c.lead(t), args...) }).
		FollowAdvice(t, "LAN isolation", "encryption on", wait)
	mica("", "lan", "rm", "underlay")

	before := mica("hosts: on.", "encryption", "status")
	say("secret-with-the-first-keys")
	mica("Encryption: on", "explain", "path", a.ID, b.ID, "--port", "7")
	after := mica("hosts: on.", "encryption", "rotate", wait)
	for word := range strings.FieldsSeq(before) {
		if strings.HasSuffix(word, "=") && strings.Contains(after, word) {
			t.Errorf("the key %s was not replaced", word)
		}
	}
	say("secret-with-new-keys")

	require.NoError(t, c.Hold(a.Host, "agent"))
	require.NoError(t, c.Kill(a.Host, "agent"))
	testkit.Wait(t, deadline, "the agent to end", func() bool { return c.pid(a.Host, "agent") == 0 })
	say("secret-without-an-agent")
	require.NoError(t, c.Release(a.Host, "agent"))
	c.whole(t)
	mica("hosts: off.", "encryption", "off", wait)
	say("plain-again")

	// The private keys exist only in the devices, so a host has new keys after a power cut.
	mica("hosts: on.", "encryption", "on", wait)
	boots := c.counted(a)
	c.cut(t, []string{a.Host})
	c.runsAgain(t, a, boots)
	if c.onlyOn(t, a.ID) != a.Host { // it was recovered on the other host
		c.migrate(t, a.ID, a.Host)
	}
	connect()
	say("secret-after-a-power-cut")
	c.mirrors(t, a, b, "secret-in-a-mirror")
	mica("hosts: off.", "encryption", "off", wait)
	say("plain-at-last")

	for _, text := range []string{"plain-at-first", "plain-again", "plain-at-last"} {
		testkit.Wait(t, deadline, "the capture to contain "+text, func() bool { return bytes.Contains(wire(), []byte(text)) })
	}
	if _, rest, found := bytes.Cut(wire(), []byte("secret-")); found {
		t.Errorf("the capture contains secret-%.24q", rest)
	}
}

// capture runs tcpdump on a node until the lab ends. The prefix comes before the command. The result returns
// what it has captured so far.
func (c *cluster) capture(t *testing.T, node, device, filter string, prefix ...string) func() []byte {
	file := filepath.Join(c.tmp, node+"-"+device+".pcap")
	c.shell(t, node, fmt.Sprintf("%s tcpdump -nU -i %s -w - '%s' >%s 2>%[4]s.log &", strings.Join(prefix, " "), device, filter, file))
	read := func(name string) []byte {
		data, _ := os.ReadFile(name) // callers wait for what they expect
		return data
	}
	testkit.Wait(t, deadline, "tcpdump to start", func() bool { return bytes.Contains(read(file+".log"), []byte("listening on")) })
	return func() []byte { return read(file) }
}

// mirrors creates a session from one guest to another, and waits until a text that the source receives reaches the target's tap.
func (c *cluster) mirrors(t *testing.T, source, target guest, text string) {
	field := func(name, action string, params ...string) string {
		return member(c.ask(t, action, params...), name)
	}
	of := func(g guest, name string) string { return field(name, "DescribeInstances", "InstanceId.1", g.ID) }
	filter := field("trafficMirrorFilterId", "CreateTrafficMirrorFilter")
	c.ask(t, "CreateTrafficMirrorFilterRule", "TrafficMirrorFilterId", filter, "TrafficDirection", "ingress", "RuleNumber", "1", "RuleAction", "accept",
		"SourceCidrBlock", "0.0.0.0/0", "DestinationCidrBlock", "0.0.0.0/0")
	receiver := of(target, "networkInterfaceId")
	session := field("trafficMirrorSessionId", "CreateTrafficMirrorSession", "NetworkInterfaceId", of(source, "networkInterfaceId"), "SessionNumber", "1",
		"TrafficMirrorFilterId", filter, "TrafficMirrorTargetId", field("trafficMirrorTargetId", "CreateTrafficMirrorTarget", "NetworkInterfaceId", receiver))
	copies := c.capture(t, target.Host, plan.TapName("", receiver), "udp dst port 4789", "ip netns exec", plan.NamespaceName("", of(target, "vpcId")))
	mirrored := func(text string) {
		t.Helper()
		testkit.Wait(t, deadline, "a copy of "+text, func() bool {
			source.prints(t, "sleep 1; echo "+text, text)
			return bytes.Contains(copies(), []byte(text))
		})
	}
	mirrored(text)
	for _, host := range []string{target.Host, source.Host} {
		c.migrate(t, source.ID, host)
		testkit.Wait(t, deadline, "the source to be only on "+host, func() bool { return c.onlyOn(t, source.ID) == host })
		mirrored(text + "-on-" + host)
	}
	c.ask(t, "DeleteTrafficMirrorSession", "TrafficMirrorSessionId", session)
	testkit.Wait(t, deadline, "the mirror's namespaces to go", func() bool {
		return !strings.Contains(c.shell(t, source.Host, "ip netns")+c.shell(t, target.Host, "ip netns"), "-mirror-")
	})
}
