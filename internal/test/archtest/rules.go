// Package archtest defines the architecture's rules with their reasons, and tests that the code follows them. Never
// work around a rule. Change it here, with an ADR.
package archtest

import (
	"strings"
)

// Module is this module's path.
const Module = "github.com/micacloud/mica"

// Rule forbids some packages to have certain imports. Patterns are relative to the module, or are full import paths of
// other modules. "x/..." means x and all packages below it.
type Rule struct {
	From   []string // the packages that the rule applies to
	Except []string // exceptions to From
	Deny   []string // what they must not import
	Allow  []string // exceptions to Deny
	// Portable also binds all packages of this module that the bound packages import, even indirectly. It counts only
	// the files for Windows and macOS.
	Portable bool
	Reason   string
}

const layers = "the control plane's layers are state, monitor, compute, api and services, and each imports only the earlier ones"

// typeGenerator is a tool, and reads the types of all that the console receives as JSON.
const typeGenerator = "controlplane/console/generate"

// Rules are the import rules.
var Rules = []Rule{
	{From: []string{"internal/..."}, Except: []string{"internal/test/..."},
		Deny:   []string{"cmd/...", "controlplane/...", "deploy/...", "hostagent/...", "imagestore/...", "netplane/...", "proto/..."},
		Reason: "internal is the lowest layer, which every other folder may import"},
	{From: []string{"hostagent/...", "netplane/...", "imagestore/..."}, Deny: []string{"controlplane/..."},
		Reason: "hosts depend only on the protocol, so hosts and servers can be upgraded or simulated separately"},
	{From: []string{"controlplane/..."}, Except: []string{typeGenerator}, Deny: []string{"hostagent/...", "netplane/...", "imagestore/..."},
		Reason: "a server may run on a machine without libvirt, bridges or disks for guests"},
	{From: []string{"netplane/..."}, Deny: []string{"hostagent/...", "imagestore/...", "proto/..."},
		Reason: "the network takes plain values, so that it can be tested and explained without an agent"},
	{From: []string{"imagestore/..."}, Deny: []string{"hostagent/...", "netplane/...", "proto/..."},
		Reason: "the image store handles files and digests, and does not depend on its callers"},
	{From: []string{"controlplane/state/..."}, Deny: []string{"controlplane/..."}, Allow: []string{"controlplane/state/..."},
		Reason: layers},
	{From: []string{"controlplane/monitor/..."}, Deny: []string{"controlplane/..."}, Allow: []string{"controlplane/state/...", "controlplane/monitor/...", "controlplane/services/iam/policy"},
		Reason: layers},
	{From: []string{"controlplane/compute/..."}, Deny: []string{"controlplane/..."}, Allow: []string{"controlplane/state/...", "controlplane/monitor/...", "controlplane/compute/..."},
		Reason: layers},
	{From: []string{"controlplane/api/..."}, Deny: []string{"controlplane/services/...", "controlplane/adminapi/...", "controlplane/assembly/...", "controlplane/backup/..."},
		Reason: layers},
	{From: []string{"controlplane/state/model"}, Deny: []string{"controlplane/...", "internal/...", "proto/..."}, Allow: []string{"internal/aws/arn"},
		Reason: "every package imports the model, and would inherit its dependencies"},
	{From: []string{"controlplane/state/store/..."}, Deny: []string{"controlplane/state/consensus/...", "controlplane/services/ec2/...", "controlplane/api/wire/...", "controlplane/api/server/...", "controlplane/compute/lifecycle/...", "proto/..."},
		Reason: "what every replica applies must not depend on the request that caused it"},
	{From: []string{"controlplane/services/..."}, Except: []string{"controlplane/services/servicetest", "controlplane/services/conformance"}, Deny: []string{"controlplane/state/consensus/...", "controlplane/compute/dispatch/...", "controlplane/compute/control/...", "controlplane/api/server/...", "controlplane/cluster/..."},
		Reason: "an action is a function over a transaction: it never sees leadership, agents or HTTP"},
	{From: []string{"controlplane/console"}, Deny: []string{"controlplane/services/ec2/...", "controlplane/services/iam/...", "controlplane/api/wire/...", "controlplane/adminapi/...", "controlplane/cluster/..."},
		Allow:  []string{"controlplane/api/wire/gen/..."},
		Reason: "the web console uses the API like any client; a second path to the data would need its own permission checks"},
	{From: []string{"controlplane/backup/...", "controlplane/console/...", "controlplane/tenancy/accounts"},
		Except: []string{typeGenerator},
		Deny:   []string{"controlplane/services/..."},
		Allow:  []string{"controlplane/services/kit/...", "controlplane/services/relaunch", "controlplane/services/sts/issuer", "controlplane/services/dlm"},
		Reason: "these find services through the tables and kit.Service, so they cannot forget one; dlm is allowed because the first backups were its policies"},
	{From: []string{"controlplane/compute/lifecycle"}, Deny: []string{"controlplane/services/ec2/...", "controlplane/compute/dispatch/...", "controlplane/compute/control/...", "controlplane/state/consensus/...", "controlplane/api/wire/..."},
		Reason: "actions, dispatch and control share one implementation of an instance's state changes"},
	{From: []string{"controlplane/api/server", "controlplane/compute/dispatch", "controlplane/adminapi", "controlplane/compute/control", "controlplane/state/consensus"}, Deny: []string{"controlplane/cluster/..."},
		Reason: "communication between servers is injected, so these packages can be tested with a single server"},
	{From: []string{"controlplane/api/wire/..."}, Deny: []string{"controlplane/state/store/...", "controlplane/services/ec2/...", "controlplane/state/consensus/..."},
		Reason: "the protocols depend on the request types, not on the handlers"},
	{From: []string{"controlplane/compute/reach"}, Deny: []string{"controlplane/api/wire/...", "controlplane/services/ec2/...", "controlplane/compute/lifecycle/...", "controlplane/api/server/...", "netplane/...", "hostagent/...", "proto/...", "os", "os/exec", "net", "net/http", "math/rand", "math/rand/v2", "crypto/rand", "time"},
		Reason: "reachability is a pure function of the stored rows"},
	{From: []string{"controlplane/services/iam/policy"}, Deny: []string{"controlplane/...", "internal/...", "proto/...", "os", "os/exec", "net", "net/http", "math/rand", "math/rand/v2", "crypto/rand"}, Allow: []string{"internal/aws/arn", "internal/base/userdoc"},
		Reason: "a decision depends only on the policy and the request, for both real and simulated calls"},
	{From: []string{"controlplane/compute/scheduler"}, Deny: []string{"controlplane/state/store/...", "controlplane/api/wire/...", "controlplane/services/ec2/...", "controlplane/api/server/...", "proto/...", "os", "os/exec", "net", "net/http", "math/rand", "math/rand/v2", "crypto/rand"},
		Reason: "placement is a pure function, so that it can be explained and replayed"},
	{From: []string{"controlplane/services/autoscaling/rules"}, Deny: []string{"controlplane/state/store/...", "controlplane/api/wire/...", "controlplane/services/ec2/...", "proto/...", "os", "os/exec", "net", "net/http", "math/rand", "math/rand/v2", "crypto/rand"},
		Reason: "a group's next step depends only on its state and the time, so tests can simulate a week in a second"},
	{From: []string{"netplane/plan"}, Deny: []string{"os", "os/exec", "net/http", "syscall", "golang.org/x/sys/...", "math/rand", "math/rand/v2", "crypto/rand"},
		Reason: "the network plan is a pure function of the desired state"},
	{From: []string{"..."}, Except: []string{"cmd/mica", "cmd/mica/cli/...", typeGenerator}, Deny: []string{"cmd/mica/daemon"},
		Reason: "the daemon connects all subsystems, so a subsystem that imported it would depend on all the others"},
	{From: []string{"..."}, Except: []string{"cmd/mica", "cmd/mica/cli/...", "cmd/mica/daemon"}, Deny: []string{"cmd/mica/settings"},
		Reason: "a subsystem takes the few values that it needs, so it can be tested without flags or files"},
	{From: []string{"cmd/mica"}, Portable: true,
		Deny:   []string{"cmd/mica/daemon", "cmd/mica/settings", "hostagent/...", "netplane/...", "imagestore/...", "golang.org/x/sys/unix"},
		Allow:  []string{"hostagent/hypervisor", "netplane/plan"},
		Reason: "the client must compile on a laptop without Linux; its commands find a server through cli.FindServer"},
	{From: []string{"cmd/mica/daemon", "cmd/mica/settings"}, Deny: []string{"github.com/spf13/cobra", "github.com/jedib0t/go-pretty/..."},
		Reason: "commands and their output belong in cmd/mica/cli"},
	{From: []string{"deploy/lab"}, Deny: []string{"controlplane/...", "hostagent/...", "netplane/...", "imagestore/...", "proto/..."},
		Reason: "the lab uses Mica only through its commands, as a user does"},
	{From: []string{"controlplane/...", "hostagent/...", "netplane/...", "imagestore/..."}, Deny: []string{"deploy/..."},
		Reason: "the product must behave the same inside and outside the lab"},
	{From: []string{"..."}, Except: []string{"controlplane/state/consensus/...", "internal/test/bench/raftbench"}, Deny: []string{"github.com/hashicorp/raft", "github.com/hashicorp/raft-wal"},
		Reason: "one package handles the pitfalls of the Raft library"},
	{From: []string{"..."}, Except: []string{"internal/base/userdoc"}, Deny: []string{"go.yaml.in/...", "gopkg.in/yaml.v2", "gopkg.in/yaml.v3", "sigs.k8s.io/yaml"},
		Reason: "one reader gives all of the users' documents the same limits, checks and hints"},
	{From: []string{"..."}, Except: []string{"controlplane/monitor/telemetry", "internal/test/bench"}, Deny: []string{"github.com/VictoriaMetrics/..."},
		Reason: "the metric and log engines have no stable API, so only one package and its benchmark depend on them"},
	{From: []string{"..."}, Except: []string{"controlplane/state/store/..."}, Deny: []string{"controlplane/state/store/tree"},
		Reason: "the storage of rows is private to the store"},
	{From: []string{"..."}, Except: []string{"hostagent/hypervisor/libvirt/..."}, Deny: []string{"github.com/digitalocean/go-libvirt", "libvirt.org/go/libvirtxml"},
		Reason: "libvirt is behind the hypervisor interface"},
	{From: []string{"..."}, Except: []string{"netplane/kernel/..."}, Deny: []string{"github.com/vishvananda/netlink", "github.com/coreos/go-iptables/..."},
		Reason: "only one package changes the kernel's network"},
	{From: []string{"..."}, Except: []string{"controlplane/state/store", "proto/agentpb"}, Deny: []string{"unsafe"},
		Reason: "rows are decoded by address, for speed; all other hand-written code keeps Go's memory safety"},
	{From: []string{"..."}, Deny: []string{"github.com/aws/..."},
		Reason: "Mica is tested against AWS's SDKs, so it must not share their code; the client tests are a separate module"},
	{From: []string{"..."}, Except: []string{"controlplane/objects/local"}, Deny: []string{"go.etcd.io/bbolt"},
		Reason: "bbolt can crash on a damaged file, so only the object engine's process opens an index"},
}

// Bound reports whether the rule applies to the package pkg, which is relative to the module.
func (r Rule) Bound(pkg string) bool {
	return anyMatch(r.From, pkg) && !anyMatch(r.Except, pkg)
}

// Denies reports whether the rule forbids the import path imp. Paths within this module are relative.
func (r Rule) Denies(imp string) bool { return anyMatch(r.Deny, imp) && !anyMatch(r.Allow, imp) }

func anyMatch(patterns []string, p string) bool {
	for _, pattern := range patterns {
		if prefix, ok := strings.CutSuffix(pattern, "..."); ok {
			prefix = strings.TrimSuffix(prefix, "/")
			if prefix == "" || p == prefix || strings.HasPrefix(p, prefix+"/") {
				return true
			}
		} else if pattern == p {
			return true
		}
	}
	return false
}

// Relative returns an import path relative to the module, or unchanged if it is of
// another.
func Relative(imp string) string {
	if imp == Module {
		return "."
	}
	return strings.TrimPrefix(imp, Module+"/")
}
