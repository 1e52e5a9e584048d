// Package kernel makes the host's network match a plan: the desired devices, routes and firewall rules, which package
// plan computes. It reads the kernel's state, compares it with the plan, and changes only what differs. Only this
// package and its subpackages use netlink, ipset, iptables and ebtables. Package netns manages network namespaces,
// conntrack reads and changes tracked connections, and probe sends test packets.
//
// Links, addresses, routes, neighbours, ipset members and tracked connections are changed over netlink, the kernel's
// socket interface for network configuration. Firewall chains are written by iptables-restore, in one transaction for
// each table. The NAT rules of public addresses change with each launch, so they are written over netlink
// (translate.go). Single rules, such as the jumps in the host's built-in chains, are written by go-iptables (rules.go).
//
// nf_tables, the kernel's packet filter, counts its transactions in a generation number. That number shows whether
// another program has changed the rules, so a repeated check starts no process.
package kernel

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/micacloud/mica/netplane/plan"
)

// Config configures a Kernel.
type Config struct {
	// Prefix begins the names of this installation's network objects, and must equal the plan's Host.Prefix. Every
	// object with such a name is treated as Mica's, and is removed if no plan contains it.
	Prefix string
	// StateDir holds state that must survive a restart of the agent, such as the host's original sysctl values. The
	// default is /run/mica.
	StateDir string
	Logger   *slog.Logger // nil means slog.Default
	// EndRevoked closes an open connection permanently as soon as no security group rule allows it. If it is false,
	// most connections outlive the rule that admitted them, as they do on EC2.
	EndRevoked bool
}

// Kernel configures the Linux kernel's networking to match a plan. Its methods may be called from any goroutine;
// changes are made one at a time.
type Kernel struct {
	cfg            Config
	log            *slog.Logger
	legacyIPTables bool // iptables uses its old backend instead of nf_tables, so no generation number reveals changes

	mu            sync.Mutex
	desired       plan.Desired              // the latest plan for the whole host
	applied       map[string]plan.Namespace // by VPC ID; only VPCs whose plans were applied completely
	tables        map[string]*tableState    // cached firewall rules, by namespace; "" is the host's namespace
	counts        Counts                    // the statistics that Counts returns
	steps         []string                  // descriptions of the changes that the last operation made
	crashHook     func() error              // for tests: called before each step, and an error aborts the step
	noLockedPorts bool                      // for tests: simulates a kernel that cannot lock a bridge port to one MAC address
	inSync        bool                      // the last plan was applied, except perhaps for VPCs that failed individually
	pendingDeltas []planDelta               // partial plans that Amend has applied, but that are not yet merged into desired
	// By VPC ID: the addresses whose open connections must be checked against changed rules; a nil set means all
	// addresses.
	pendingRevocations map[string]map[netip.Addr]bool
	vpcModels          map[string]plan.VPC           // by VPC ID: the description from which the last applied plan was built
	removedRules       map[string][]plan.RemovedRule // by VPC ID: deleted security group rules whose connections may continue
	// By VPC ID: connections cut off by a rule's removal, which resume if the rule returns.
	paused            map[string][]pausedFlow
	savedRemovedRules map[string][]plan.RemovedRule // removedRules as it was last saved to disk
	hostNetns         *os.File                      // the host's network namespace; open only while a plan is being applied

	// By interface ID: the services (NAT gateways, load balancers, endpoints) whose namespaces were configured
	// completely.
	appliedServices map[string]bool
	appliedBoxes    map[string]bool // by gateway ID: the router boxes whose namespaces were configured completely
	lan             lanState        // the cached state of the interfaces that attach guests directly to a physical LAN

	// By namespace and device index: the bandwidth-limiting devices to which a tap is known to redirect.
	redirects       map[string]string
	warnedNoShaping bool // the warning that this kernel cannot limit bandwidth has been logged

	warnedNoBatching bool // the warning that the packets of VPN tunnels cannot be merged has been logged

	cannotMeter   bool       // the kernel lacks the nftables features that count traffic for billing
	finalReadings []Transfer // the last traffic counts of deleted VPC namespaces, kept until they are reported
}

// Counts are statistics of a Kernel's work since it was created.
type Counts struct {
	Steps int // changes to the kernel's state
	Execs int // processes started
	// HostExecs counts the processes that read or changed the host's own firewall chains, which other programs also
	// change.
	HostExecs int
}

// Errors that callers can test for.
var (
	// ErrNotPlanned means that an interface is not in the last applied plan, so no firewall rules would protect it.
	// Call Apply first.
	ErrNotPlanned = errors.New("the interface is not in any applied network plan")
	// ErrTapBusy means that a process, usually QEMU, has a tap (a guest's virtual Ethernet device) open.
	ErrTapBusy = errors.New("the tap is in use")
)

const defaultStateDir = "/run/mica"

// requiredPrograms lists the commands that Apply runs. Debian's packages iptables and ebtables provide them.
var requiredPrograms = []string{"iptables", "iptables-save", "iptables-restore", "ebtables-save", "ebtables-restore"}

// New returns a Kernel. It checks that the required programs exist, and loads the kernel modules.
func New(cfg Config) (*Kernel, error) {
	cfg.Prefix = cmp.Or(cfg.Prefix, plan.DefaultPrefix)
	cfg.StateDir = cmp.Or(cfg.StateDir, defaultStateDir)
	k := &Kernel{
		cfg: cfg, log: cmp.Or(cfg.Logger, slog.Default()),
		applied: map[string]plan.Namespace{}, tables: map[string]*tableState{}, redirects: map[string]string{}, pendingRevocations: map[string]map[netip.Addr]bool{}, appliedServices: map[string]bool{},
		vpcModels: map[string]plan.VPC{}, paused: map[string][]pausedFlow{}, appliedBoxes: map[string]bool{},
	}
	k.loadRemovedRules()

	for _, p := range requiredPrograms {
		if _, err := exec.LookPath(p); err != nil {
			return nil, fmt.Errorf("%w: install the iptables and ebtables packages", err)
		}
	}
	if _, err := openIPTables(); err != nil {
		return nil, err
	}

	// Ask iptables which backend it uses, legacy or nf_tables, because go-iptables does not tell.
	version, err := exec.Command("iptables", "--version").Output()
	if err != nil {
		return nil, fmt.Errorf("iptables --version: %w", err)
	}
	k.legacyIPTables = bytes.Contains(version, []byte("legacy"))

	for _, m := range []string{"bridge", "nf_conntrack", "ip_set", "tun", "veth", "vxlan", "sch_tbf", "sch_ingress", "cls_u32", "act_mirred"} {
		loadModule(m)
	}
	loadModule("ifb", "numifbs=0") // without the option, the module creates two unused devices

	return k, LoadBridgeNetfilter()
}

// LoadBridgeNetfilter loads br_netfilter, the module that lets iptables see bridged packets, which the VPCs' namespaces
// need. If the module was not loaded before, this function turns its filtering off in the caller's namespace, so that
// the host's own bridges behave as they did.
//
// Call it before adding any iptables rule with "-m physdev". Such a rule makes the kernel load the module itself, with
// filtering turned on.
func LoadBridgeNetfilter() error {
	const dir = "/proc/sys/net/bridge/"
	if _, err := os.Stat(dir); err == nil {
		return nil
	}

	loadModule("br_netfilter")
	for _, name := range []string{"bridge-nf-call-iptables", "bridge-nf-call-ip6tables", "bridge-nf-call-arptables"} {
		if err := os.WriteFile(dir+name, []byte("0"), 0); err != nil {
			return fmt.Errorf("the br_netfilter kernel module is missing: %w", err)
		}
	}

	return nil
}

// loadModule tries to load a kernel module, and ignores failures: the module may be built in, and a container cannot
// load any. A feature that is really missing causes an error when it is used.
func loadModule(name string, options ...string) {
	if _, err := os.Stat("/sys/module/" + name); err != nil {
		_ = exec.Command("modprobe", append([]string{"-q", name}, options...)...).Run()
	}
}

// Counts returns the current statistics.
func (k *Kernel) Counts() Counts {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.counts
}

// LastSteps returns the changes that the last Apply, Update, MoveTap or Cleanup made, followed by the connections that
// EndRevoked has closed since.
func (k *Kernel) LastSteps() []string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return slices.Clone(k.steps)
}

// runStep makes one change to the kernel by calling fn. what describes the change in the log, in LastSteps and in the
// error.
func (k *Kernel) runStep(what string, fn func() error) error {
	if k.crashHook != nil {
		if err := k.crashHook(); err != nil {
			return err
		}
	}

	if err := fn(); err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}

	k.counts.Steps++
	k.steps = append(k.steps, what)
	k.log.Debug("network changed", "step", what)
	return nil
}

// restoreArgs returns the arguments that make iptables-restore change only the chains in its input. Without --noflush,
// it would empty the whole table.
func (k *Kernel) restoreArgs() []string {
	if k.legacyIPTables {
		return []string{"--noflush", "--wait", strconv.Itoa(lockWaitSeconds)}
	}
	return []string{"--noflush"}
}

// runCommand runs a program in the calling thread's network namespace, with input as its standard input, and returns
// its standard output.
func (k *Kernel) runCommand(ctx context.Context, input, name string, args ...string) (string, error) {
	k.counts.Execs++
	cmd := exec.CommandContext(ctx, name, args...)
	var out, errout bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(input), &out, &errout
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("%s: %w: %s", name, err, strings.TrimSpace(errout.String()))
	}
	return out.String(), nil
}
