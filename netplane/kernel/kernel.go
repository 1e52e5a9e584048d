// Package kernel makes the host's network match a plan. It reads the kernel's state, compares it with the plan, and
// changes only what differs. Only this package and its subpackages use netlink, ipset, iptables and ebtables. Package
// netns manages network namespaces, conntrack reads and changes tracked connections, and probe sends test packets.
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
	// Prefix is the plan's Host.Prefix. Every network object whose name begins with it is treated as Mica's, and is
	// removed if no plan contains it.
	Prefix string
	// StateDir holds state that must survive a restart of the agent, such as the host's original sysctl values. The
	// default is /run/mica.
	StateDir string
	Logger   *slog.Logger // nil means slog.Default
	// EndRevoked closes an open connection permanently as soon as no rule allows it. Otherwise connections survive a
	// rule change as they do on EC2.
	EndRevoked bool
}

// Kernel applies plans. Its methods may be called from any goroutine; changes are
// made one at a time.
type Kernel struct {
	cfg            Config
	log            *slog.Logger
	legacyIPTables bool // iptables uses its old backend, which has no generation number

	mu            sync.Mutex
	desired       plan.Desired
	applied       map[string]plan.Namespace // by VPC ID; only VPCs whose plans were applied completely
	tables        map[string]*tableState    // by namespace; "" is the host's namespace
	counts        Counts
	steps         []string     // the changes that the last operation made
	crashHook     func() error // for tests: called before each step, and an error aborts the step
	noLockedPorts bool         // for tests: simulates a kernel that silently ignores the "locked" port flag
	inSync        bool         // the last plan was applied without errors, except errors in single VPCs
	pendingDeltas []planDelta  // changes that Amend has made, but that are not yet merged into desired
	// By VPC ID: the addresses whose connections may no longer be allowed; nil means all.
	pendingRevocations map[string]map[netip.Addr]bool
	vpcModels          map[string]plan.VPC           // by VPC ID: the input of the last plan that was applied
	removedRules       map[string][]plan.RemovedRule // by VPC ID: deleted security group rules that still keep connections open
	paused             map[string][]pausedFlow       // by VPC ID: connections that resume if their rule is added again
	savedRemovedRules  map[string][]plan.RemovedRule // the content of removedRulesFile
	hostNetns          *os.File                      // the host's network namespace; open only while a plan is being applied

	// By interface ID: service namespaces (NAT gateways, load balancer nodes, endpoints) that were applied completely.
	appliedServices map[string]bool
	lan             lanState

	redirects       map[string]string // by namespace and port index: the traffic redirects that the port is known to have
	warnedNoShaping bool              // the warning that this kernel cannot limit bandwidth has been logged

	cannotMeter   bool       // the kernel cannot count data transfer
	finalReadings []Transfer // the last data transfer counters of deleted namespaces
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
	// ErrTapBusy means that a process has the tap open.
	ErrTapBusy = errors.New("the tap is in use")
)

const defaultStateDir = "/run/mica"

// programs lists the commands that Apply runs. Debian's packages iptables and ebtables provide them.
var programs = []string{"iptables", "iptables-save", "iptables-restore", "ebtables-save", "ebtables-restore"}

// New returns a Kernel. It checks that the required programs exist, and loads the kernel modules.
func New(cfg Config) (*Kernel, error) {
	cfg.Prefix = cmp.Or(cfg.Prefix, plan.DefaultPrefix)
	cfg.StateDir = cmp.Or(cfg.StateDir, defaultStateDir)
	k := &Kernel{
		cfg: cfg, log: cmp.Or(cfg.Logger, slog.Default()),
		applied: map[string]plan.Namespace{}, tables: map[string]*tableState{}, redirects: map[string]string{}, pendingRevocations: map[string]map[netip.Addr]bool{}, appliedServices: map[string]bool{},
		vpcModels: map[string]plan.VPC{}, paused: map[string][]pausedFlow{},
	}
	k.loadRemovedRules()

	for _, p := range programs {
		if _, err := exec.LookPath(p); err != nil {
			return nil, fmt.Errorf("%w: install the iptables and ebtables packages", err)
		}
	}
	if _, err := openIPTables(); err != nil {
		return nil, err
	}

	// go-iptables does not expose the backend.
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

// LoadBridgeNetfilter loads the module that lets iptables see bridged packets in Mica's namespaces. If the module was not
// loaded before, it is turned off in the caller's namespace, so that the host's own bridges behave as they did.
//
// Call it before adding any rule with the physdev match, for which the kernel loads the module and leaves it on.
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
		return []string{"--noflush", "--wait", strconv.Itoa(lockWait)}
	}
	return []string{"--noflush"}
}

// runCommand runs a program in the calling thread's network namespace, and returns its standard output.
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
