package main

import (
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
)

// A group is a set of long tests that need the same programs and images.
type group struct {
	name     testkit.Group
	about    string
	prepare  []string      // shell commands that install what it needs
	typical  time.Duration // the estimate for a test that has not passed on this machine, and has no //testrun:takes
	overhead time.Duration // of each test, in addition to its recorded time
	serial   bool          // its batches run one at a time, because they would compile the same packages
	// takesCore says that each batch runs a virtual machine at a high priority, which leaves nothing of one core to other tests.
	takesCore bool
}

// race repeats the tests that need no root with the race detector. Each package counts as one long test.
const race testkit.Group = "race"

const install = "deploy/dev/install-packages.sh "

// prepareBrowser installs Chromium and the accessibility checker.
var prepareBrowser = []string{install + "long-console", "make -s node", "cd controlplane/console && go run ./generate -check"}

var groups = []group{
	{
		name: testkit.GroupBackup, about: "clouds that are destroyed and restored, and backups under seeded faults",
		typical: 2 * time.Minute,
		prepare: []string{install + "long-storage"},
	},
	{
		name: testkit.GroupClients, about: "Terraform, Ansible, Packer, fog, Libcloud, PowerShell, restic, and the SDKs for Go and JavaScript",
		typical: 90 * time.Second,
		prepare: []string{install + "long-clients", "make -s node", "deploy/dev/install-terraform.sh", "deploy/dev/install-powershell.sh"},
	},
	{
		name: testkit.GroupConsole, about: "the web console in a browser",
		typical: 45 * time.Second,
		prepare: prepareBrowser,
	},
	{
		name: testkit.GroupDebian, about: "Debian guests: cloud-init, fast launch, kernel upgrades, IPv6, Run Command, the course",
		typical: 6 * time.Minute,
		prepare: []string{install + "long-network", "deploy/guests/cached-guest.sh debian-no-aslr", "deploy/guests/cached-guest.sh debian-official", "deploy/dev/install-session-plugin.sh"},
	},
	{
		name: testkit.GroupEFS, about: "EFS with Terraform and Debian clients, on local disks and in Ceph",
		typical: 15 * time.Minute,
		prepare: []string{install + "long-storage", install + "long-efs", "deploy/dev/install-terraform.sh", "deploy/guests/cached-guest.sh debian"},
	},
	{
		name: testkit.GroupGuests, about: "one host: all kill points, libvirtd's failures, image formats, routed networks",
		typical: time.Minute,
		prepare: []string{install + "long-network"},
	},
	{
		name: testkit.GroupHardware, about: "ISOs, OVAs, arm64, LANs, CPU models, dedicated cores and rebalancing",
		typical: time.Minute,
		prepare: []string{install + "long-hardware"},
	},
	{
		name: testkit.GroupHost, about: "the package on Debian 13 in a virtual machine, also beside firewalls and Docker; doctor's fixes",
		typical: 30 * time.Minute, takesCore: true,
		prepare: []string{install + "installer long-console"},
	},
	{
		name: testkit.GroupImport, about: "machines from libvirt, over SSH, from OVAs and through virt-v2v",
		typical: 2 * time.Minute,
		prepare: []string{install + "long-import", "deploy/guests/cached-guest.sh debian-no-aslr"},
	},
	{
		name: testkit.GroupLab, about: "a cluster that loses servers, power, disks and its network",
		typical: time.Minute,
	},
	{
		name: testkit.GroupMigration, about: "live migration under every fault",
		typical: 2 * time.Minute,
	},
	{
		name: testkit.GroupMutants, about: "bugs injected into the product, which the tests must detect",
		typical: 3 * time.Minute, serial: true,
	},
	{
		name: testkit.GroupNetwork, about: "IPv6, BGP, encrypted tunnels, VPN clients, ACME, PrivateLink and mirroring",
		typical: 45 * time.Second,
		prepare: []string{install + "long-network"},
	},
	{
		name: testkit.GroupPacker, about: "Packer builds an image from a real Debian guest",
		typical: 10 * time.Minute,
		prepare: []string{install + "long-packer", "deploy/guests/cached-guest.sh debian-no-aslr"},
	},
	{
		name: race, about: "the tests that need no root, with the race detector",
		typical: 20 * time.Second, overhead: 5 * time.Second, serial: true,
		prepare: []string{install + "long-race"},
	},
	{
		name: testkit.GroupScaling, about: "Auto Scaling of real guests under faults, guests' metrics, dashboards and alerts",
		typical: 4 * time.Minute,
		prepare: []string{install + "long-monitoring"},
	},
	{
		name: testkit.GroupSites, about: "two clouds with NAT between them: copies, recovery, VPN connections and DNS",
		typical: 4 * time.Minute,
		prepare: append([]string{install + "long-network"}, prepareBrowser...),
	},
	{
		name: testkit.GroupStacks, about: "CloudFormation: a fault in every step, the CDK, and guests that signal",
		typical: 90 * time.Second,
		prepare: []string{"make -s node"},
	},
	{
		name: testkit.GroupStorage, about: "Ceph, volumes that load from snapshots, and volumes and buckets under faults",
		typical: 2 * time.Minute,
		prepare: append([]string{install + "long-storage"}, prepareBrowser...),
	},
	{
		name: testkit.GroupThorough, about: "slow tests that CI runs for every change: every action by the AWS CLI, random changes, returning machines",
		typical: time.Minute,
	},
	{
		name: testkit.GroupUpgrade, about: "upgrades from every released schema, and the largest requests on three servers",
		typical: 4 * time.Minute,
	},
	{
		name: testkit.GroupVersions, about: "libvirt, QEMU and Ceph of Debian 13 and Debian testing, also beside this machine's",
		typical: 3 * time.Minute,
		prepare: []string{"deploy/guests/cached-root.sh debian-13", "deploy/guests/cached-root.sh debian-testing", "deploy/guests/cached-guest.sh debian-no-aslr"},
	},
	{
		name: testkit.GroupWindows, about: "the Windows client under Wine",
		typical: 6 * time.Minute, // most of it is the cross-compilation
		prepare: []string{install + "long-windows"},
	},
}

// groupNamed returns a group, or the zero value.
func groupNamed(name testkit.Group) group {
	if i := slices.IndexFunc(groups, func(g group) bool { return g.name == name }); i >= 0 {
		return groups[i]
	}
	return group{}
}

func listGroups(w io.Writer, tests catalog, rec record) {
	for _, g := range groups {
		members := tests.where(func(t longTest) bool { return t.group == g.name })
		fmt.Fprintf(w, "  %-10s %3d tests %3.0f min  %s\n", g.name, len(members), rec.estimate(members...).Minutes(), g.about)
	}
}
