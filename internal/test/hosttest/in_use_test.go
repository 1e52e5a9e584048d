package hosttest

import (
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"strings"
	"testing"

	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// usedHost is a host on which the owner already runs a firewall, NetworkManager and a libvirt guest. See testdata/owner.sh.
type usedHost struct {
	*host
	firewall string
	reload   string        // the command that reloads the firewall
	paths    map[path]bool // whether the owner's paths are open
}

// path is a TCP connection. It starts in a namespace, or in "host" or "container".
type path struct{ from, to string }

// ownPaths are those of both hosts. Each closed path has an open one with the same destination, which proves its listener.
var ownPaths = map[path]bool{
	{"lan", "10.77.0.1:80"}:  true, // the host
	{"lan", "10.77.0.1:81"}:  false,
	{"host", "10.77.0.1:81"}: true,
	{"lan", "10.77.0.3:80"}:  true, // the libvirt guest
	{"host", "10.77.0.3:80"}: true,
	{"lan", "10.77.0.4:80"}:  true,  // across the bridge
	{"lan", "10.78.0.2:80"}:  false, // the private network
	{"host", "10.78.0.2:80"}: true,
}

// TestHostInUseWithUFW has no Docker, which would load br_netfilter before Mica does.
//
//testrun:takes 15m
func TestHostInUseWithUFW(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := &usedHost{host: openHost(t, "used-host"), firewall: "ufw", reload: "ufw reload", paths: ownPaths}
	h.runSteps(t, h.steps(step{"upgrade", h.upgradeFromLoadingPackage}))
}

//testrun:takes 25m
func TestHostInUseWithFirewalldAndDocker(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := &usedHost{host: openHost(t, "used-host"), firewall: "firewalld", reload: "firewall-cmd --reload", paths: map[path]bool{
		{"lan", "10.77.0.4:81"}:       false, // the owner filters the bridge
		{"host", "10.77.0.4:81"}:      true,
		{"private", "10.77.0.2:80"}:   true,
		{"lan", "10.77.0.1:8081"}:     true, // the container's published port
		{"lan", "172.17.0.2:81"}:      false,
		{"host", "172.17.0.2:81"}:     true,
		{"container", "10.77.0.2:80"}: true,
	}}
	maps.Copy(h.paths, ownPaths)
	h.runSteps(t, h.steps(step{"openvpn", func(t *testing.T) { appArmorFault.repair(t, h, packagedDoctor, func(string) {}) }}))
}

// steps returns the steps of both hosts, with some more before the reboot.
func (h *usedHost) steps(more ...step) []step {
	return slices.Concat([]step{
		{"boot", h.boot},
		{"owner", h.setUp},
		{"install", h.installBeside},
		{"start", h.startBeside},
		{"doctor", h.followDoctor},
		{"reload", h.reloadFirewall},
	}, more, []step{
		{"reboot", h.rebootBeside},
		{"purge", h.purgeBeside},
	})
}

// probe tries all paths at once, and returns those that are open.
func (h *usedHost) probe(t *testing.T, paths map[path]bool) map[path]bool {
	t.Helper()
	var script strings.Builder
	for p := range paths {
		enter := "ip netns exec " + p.from
		switch p.from {
		case "host":
			enter = ""
		case "container":
			enter = "nsenter --net --target $(pgrep -f '^httpd -f')"
		}
		fmt.Fprintf(&script, "{ %s busybox nc -w 10 %s -e true && echo '%v'; } 2> /dev/null &\n", enter, strings.Replace(p.to, ":", " ", 1), p)
	}

	out := h.run(t, "%swait", &script)
	open := map[path]bool{}
	for p := range paths {
		open[p] = strings.Contains(out, fmt.Sprint(p))
	}
	return open
}

// expectPaths checks the owner's paths and some of Mica's. It waits for the open ones, because services start and a busy host
// can be slow. A closed path must be closed in the attempt in which all open ones work.
func (h *usedHost) expectPaths(t *testing.T, ofMica map[path]bool) {
	t.Helper()
	want := maps.Clone(h.paths)
	maps.Copy(want, ofMica)

	var got map[path]bool
	var reported string
	wait(t, "the open paths to work", func() bool {
		got = h.probe(t, want)
		var cut []string
		for p, open := range want {
			if open && !got[p] {
				cut = append(cut, fmt.Sprint(p))
			}
		}
		slices.Sort(cut)
		if fmt.Sprint(cut) != reported && len(cut) > 0 {
			reported = fmt.Sprint(cut)
			t.Logf("waiting for %s", reported)
		}
		return len(cut) == 0
	})
	for p, open := range want {
		expect(t, fmt.Sprintf("the path from %s to %s is open", p.from, p.to), got[p], open)
	}
}

// micaPaths returns the paths to Mica, which work from the LAN only after doctor's fixes. The API over HTTP stays private.
func (h *usedHost) micaPaths(fixed bool) map[path]bool {
	paths := map[path]bool{
		{"host", h.Balancer + ":80"}: true,
		{"lan", h.Balancer + ":80"}:  fixed || h.firewall == "ufw", // Mica's rules precede ufw's
		{"lan", "10.77.0.1:8080"}:    false,
	}
	for _, port := range []string{"8443", "7443", "7446"} {
		paths[path{"host", "10.77.0.1:" + port}], paths[path{"lan", "10.77.0.1:" + port}] = true, fixed
	}
	return paths
}

func (h *usedHost) setUp(t *testing.T) {
	local(t, exec.Command("cp", "testdata/owner.sh", h.path(sharedDir)))
	h.run(t, "%s; bash /mnt/owner.sh %s", mountShared, h.firewall)
	h.expectPaths(t, nil)
}

const readForwarding = "cat /proc/sys/net/ipv4/ip_forward"

func (h *usedHost) installBeside(t *testing.T) {
	before := h.run(t, readForwarding)
	h.install(t)
	expect(t, "forwarding after the install", h.run(t, readForwarding), before)
	h.run(t, `printf '%%s\n' 'listen: 0.0.0.0:8443' 'cluster-listen: 10.77.0.1:7443' >> /etc/mica/mica.yaml`)
	h.expectPaths(t, nil)
}

// startBeside gives Mica a load balancer that answers by itself. It has the links and rules of a guest, without the slow boot.
func (h *usedHost) startBeside(t *testing.T) {
	h.startService(t)
	subnet := harness.Member(h.ec2(t, "DescribeSubnets"), "subnetId")
	created := harness.Must(t, h.api(), &elb.CreateLoadBalancerInput{Name: new("web"), Subnets: []string{subnet}})
	harness.Must(t, h.api(), &elb.CreateListenerInput{
		LoadBalancerArn: created.LoadBalancers[0].LoadBalancerArn, Protocol: new("HTTP"), Port: new(int64(80)),
		DefaultActions: []*elb.Action{{Type: new("fixed-response"), FixedResponseConfig: &elb.FixedResponseActionConfig{StatusCode: new("200")}}},
	})
	wait(t, "the load balancer's address", func() bool {
		h.Balancer = harness.Member(h.ec2(t, "DescribeNetworkInterfaces"), "publicIp")
		return h.Balancer != ""
	})

	h.expectPaths(t, h.micaPaths(false))
	expect(t, "Mica's links that NetworkManager manages",
		h.run(t, "nmcli -t -f DEVICE,STATE device | sed -n '/unmanaged/d; /^mica/p'"), "")
}

// followDoctor runs the commands that doctor prints for the firewall.
func (h *usedHost) followDoctor(t *testing.T) {
	const blocked = " blocks TCP 7443 (the cluster port), TCP 7446 (live migration), TCP 8443 (the API), UDP 4789 (tunnels between hosts) on br0"
	if out := h.run(t, "mica token create --role agent"); !strings.Contains(out, h.firewall+blocked) {
		t.Errorf("mica token create does not name the closed ports:\n%s", out)
	}

	firewallChecks := func() []doctor.Check {
		return slices.DeleteFunc(diagnose(t, h, packagedDoctor), func(c doctor.Check) bool {
			return !slices.Contains([]string{"incoming ports", "other firewalls", "FORWARD policy", "br_netfilter", "host's networks"}, c.Name)
		})
	}
	for _, c := range firewallChecks() {
		t.Logf("%s %s: %s\n%s", c.Status, c.Name, c.Detail, c.Fix)
		for _, command := range c.Commands {
			h.run(t, "%s", command.Script)
		}
	}
	for _, c := range firewallChecks() {
		expect(t, c.Name+" after the fixes ("+c.Detail+")", c.Status, doctor.Pass)
	}
	h.expectPaths(t, h.micaPaths(true))
}

func (h *usedHost) reloadFirewall(t *testing.T) {
	h.run(t, "%s", h.reload)
	h.expectPaths(t, h.micaPaths(true))
}

// upgradeFromLoadingPackage gives the host the state in which earlier packages left it, and upgrades.
func (h *usedHost) upgradeFromLoadingPackage(t *testing.T) {
	h.run(t, "echo br_netfilter >> /usr/lib/modules-load.d/mica.conf; sysctl net.bridge.bridge-nf-call-iptables=1")
	guest := path{"lan", "10.77.0.3:80"}
	expect(t, "the owner's guest is reachable with br_netfilter's defaults", h.probe(t, map[path]bool{guest: true})[guest], false)

	h.installPackage(t, secondVersion)
	h.expectPaths(t, h.micaPaths(true))
}

func (h *usedHost) rebootBeside(t *testing.T) {
	out, err := h.try("systemctl reboot") // sshd can stop before it reports the exit status
	t.Logf("systemctl reboot: %q, error: %v", out, err)
	h.awaitPowerOff(t)

	h.start(t)
	h.awaitService(t)
	h.expectPaths(t, h.micaPaths(true))
	// ufw sets this policy. Docker sets it only if nothing has turned forwarding on before.
	expect(t, "the policy", h.run(t, "iptables -S FORWARD | sed -n 1p"), "-P FORWARD DROP")
}

func (h *usedHost) purgeBeside(t *testing.T) {
	guest := h.run(t, "cat /run/libvirt/qemu/own.pid")
	h.removeMica(t)
	expect(t, "forwarding, which the owner may need by now", h.run(t, readForwarding), "1")
	h.expectPaths(t, nil)
	expect(t, "the process of the owner's guest", h.run(t, "cat /run/libvirt/qemu/own.pid"), guest)
}
