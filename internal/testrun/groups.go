package main

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/testkit"
)

// A group is a set of long tests, with what it needs and when CI should run it.
type group struct {
	name     testkit.Group
	about    string
	minutes  int      // on two cores without KVM, including its packages and images
	parallel int      // packages to test at once; 1 if not set
	prepare  []string // shell commands that install what it needs
	covers   []string // CI prefers the group if a file below one of these paths changed
}

// race has no members: it repeats the tests that need no root with the race detector.
const race testkit.Group = "race"

const install = "deploy/install-packages.sh "

var groups = []group{
	{
		name: testkit.GroupBackup, about: "clouds that are destroyed and restored, and backups under seeded faults", minutes: 18,
		prepare: []string{install + "long-storage"},
		covers:  []string{"controlplane/backup", "hostagent/snapshot", "imagestore/repository", "internal/backupkey", "internal/backuptest"},
	},
	{
		name: testkit.GroupClients, about: "Terraform, Ansible, Packer, fog, Libcloud, PowerShell, restic, and the SDKs for Go and JavaScript", minutes: 20, parallel: 2,
		prepare: []string{install + "long-clients", "make -s node", "deploy/install-terraform.sh", "deploy/install-powershell.sh"},
		covers: []string{
			"controlplane/services/ec2", "controlplane/api/wire", "controlplane/services/iam", "controlplane/services/elbv2",
			"controlplane/services/course",
		},
	},
	{
		name: testkit.GroupConsole, about: "the web console in a browser", minutes: 27,
		prepare: []string{install + "long-console", "make -s node", "cd controlplane/console && go run ./generate -check"},
		covers:  []string{"controlplane/console"},
	},
	{
		name: testkit.GroupDebian, about: "Debian guests: cloud-init, fast launch, kernel upgrades, IPv6, Run Command, the course", minutes: 53, parallel: 2,
		prepare: []string{"deploy/cached-guest.sh debian", "deploy/install-session-plugin.sh"},
		covers: []string{
			"deploy/debian-guest", "deploy/build-debian-image.sh", "hostagent/imds", "hostagent/dhcp",
			"controlplane/services/ssm/guest", "controlplane/services/course", "internal/datachannel", "internal/guestexec",
		},
	},
	{
		name: testkit.GroupGuests, about: "one host: all kill points, libvirtd's failures, image formats, routed networks", minutes: 11,
		covers: []string{"hostagent/boot", "hostagent/hypervisor", "hostagent/hostnet", "netplane", "imagestore"},
	},
	{
		name: testkit.GroupHardware, about: "ISOs, OVAs, arm64, LANs, CPU models, dedicated cores and rebalancing", minutes: 14,
		prepare: []string{install + "long-hardware"},
		covers:  []string{"hostagent/hypervisor", "hostagent/firmware", "deploy/build-tiny-arm64-guest.sh"},
	},
	{
		name: testkit.GroupHost, about: "the package on Debian 13 with systemd, AppArmor and KVM, in a virtual machine", minutes: 37,
		covers: []string{"deploy/debian", "deploy/systemd", "deploy/build-deb.sh", "deploy/build-host-image.sh", "hostagent/systemd", "hostagent/doctor", "hostagent/hypervisor"},
	},
	{
		name: testkit.GroupLab, about: "a cluster that loses servers, power, disks and its network", minutes: 15,
		covers: []string{"controlplane/state/consensus", "controlplane/cluster", "controlplane/compute/dispatch", "hostagent/agent", "hostagent/guardian", "internal/daemon", "deploy/lab"},
	},
	{
		name: testkit.GroupMigration, about: "live migration under every fault", minutes: 11,
		covers: []string{"hostagent/migrate", "hostagent/boot", "hostagent/hypervisor", "controlplane/compute/lifecycle"},
	},
	{
		name: testkit.GroupMutants, about: "bugs injected into the product, which the simulated cluster must detect", minutes: 10,
		covers: []string{"internal/nemesis"},
	},
	{
		name: testkit.GroupNetwork, about: "IPv6, BGP, encrypted tunnels, VPN clients, ACME, PrivateLink and mirroring", minutes: 15,
		prepare: []string{install + "long-network"},
		covers:  []string{"netplane", "hostagent/hostnet", "hostagent/dns", "hostagent/balancer"},
	},
	{
		name: testkit.GroupPacker, about: "Packer builds an image from a real Debian guest", minutes: 15,
		prepare: []string{install + "long-packer", "deploy/cached-guest.sh debian"},
		covers:  []string{"hostagent/snapshot", "deploy/build-debian-image.sh"},
	},
	{
		name: race, about: "the tests that need no root, with the race detector", minutes: 22, parallel: 2,
		prepare: []string{install + "long-race"},
	},
	{
		name: testkit.GroupScaling, about: "Auto Scaling of real guests under faults, and guests' metrics", minutes: 16, parallel: 2,
		covers: []string{"controlplane/services/autoscaling", "controlplane/compute/balancing", "controlplane/monitor/alarm", "controlplane/monitor/telemetry", "hostagent/balancer"},
	},
	{
		name: testkit.GroupStorage, about: "Ceph, volumes that load from snapshots, and volumes and buckets under faults", minutes: 28,
		prepare: []string{install + "long-storage"},
		covers:  []string{"imagestore", "hostagent/snapshot", "hostagent/blockserver", "hostagent/hypervisor", "controlplane/objects"},
	},
	{
		name: testkit.GroupUpgrade, about: "upgrades from every released schema, and the largest requests on three servers", minutes: 25, parallel: 2,
		covers: []string{"controlplane/state/store", "controlplane/state/model", "proto"},
	},
}

// job returns the run of go test that covers the group.
func (g group) job(all members) (job, error) {
	j := job{parallel: max(1, g.parallel), env: []string{"MICA_TEST_GROUP=" + string(g.name)}}
	if g.name == race {
		packages, err := listPackages([]string{"./..."})
		j.packages, j.flags, j.env, j.short = packages, []string{"-race", "-short"}, append(j.env, "CGO_ENABLED=1"), true
		return j, err
	}
	packages, names := map[string]bool{}, map[string]bool{}
	for test := range all[g.name] {
		packages[test.pkg], names[test.name] = true, true
	}
	if len(names) == 0 {
		return j, fmt.Errorf("group %s has no tests", g.name)
	}
	j.packages = slowestFirst(slices.Sorted(maps.Keys(packages)))
	j.flags = []string{"-run", "^(" + strings.Join(slices.Sorted(maps.Keys(names)), "|") + ")$"}
	return j, nil
}

func listGroups(w io.Writer) {
	for _, g := range groups {
		fmt.Fprintf(w, "  %-10s %2d min  %s\n", g.name, g.minutes, g.about)
	}
}
