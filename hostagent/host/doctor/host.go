package doctor

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/netplane/kernel"
)

// host is the machine as the checks see it; tests give it another root and commands.
type host struct {
	root string // prefix of every path that is read; "" for the real root
	run  func(ctx context.Context, name string, args ...string) (string, error)
	// locks reports whether bridges can lock their ports; nil asks this kernel.
	locks func() (bool, error)
	// chains are nf_tables' chains that packets must pass; nil asks this kernel.
	chains func(prefix string) ([]kernel.FilterChain, error)
	// rules lists a chain of iptables; nil asks this kernel.
	rules func(ctx context.Context, table, chain string) ([]string, error)
	// setMatch tries a rule that matches on an ipset; nil asks this kernel.
	setMatch func(ctx context.Context) error
	// loadBridgeFilter loads br_netfilter; nil loads it into this kernel.
	loadBridgeFilter func() error
	// supportsIPv6 tries the filters of a dual-stack VPC; nil asks this kernel.
	supportsIPv6 func() error
	// uplink6 is the host's IPv6 uplink; nil asks this kernel.
	uplink6 *kernel.Uplink6
	// synchronized reports whether the clock is synchronized; nil asks this kernel.
	synchronized func() (bool, error)
	// log is the kernel's log; nil until a check has read it.
	log *kernelLog
}

// command runs a program and returns its combined stdout and stderr.
func command(ctx context.Context, name string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Env = append(os.Environ(), "LC_ALL=C")
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	cmd.WaitDelay = time.Second // a child of a killed shell may hold the output open
	err := cmd.Run()
	if ctx.Err() != nil {
		err = fmt.Errorf("%s timed out", name)
	}
	return strings.TrimSpace(out.String()), err
}

// filterRules returns a chain of the filter table as `iptables -S` prints it.
func (h *host) filterRules(ctx context.Context, chain string) (string, error) {
	list := h.rules
	if list == nil {
		list = kernel.ListRules
	}
	rules, err := list(ctx, "filter", chain)
	return strings.Join(rules, "\n"), err
}

func (h *host) filterChains(prefix string) ([]kernel.FilterChain, error) {
	if h.chains != nil {
		return h.chains(prefix)
	}
	return kernel.FilterChains(prefix)
}

func (h *host) path(p string) string { return filepath.Join(h.root+"/", p) }

func (h *host) read(p string) string {
	b, err := os.ReadFile(h.path(p))
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(b))
}

func (h *host) exists(p string) bool {
	_, err := os.Stat(h.path(p))
	return err == nil
}

// missing reports whether a program is not installed. A shell reports that with the exit status 127.
func missing(err error) bool {
	exit, exited := errors.AsType[*exec.ExitError](err)
	return errors.Is(err, exec.ErrNotFound) || (exited && exit.ExitCode() == 127)
}

// user is the user that libvirt runs QEMU as.
type user struct {
	name   string
	uid    uint32
	groups []uint32
}

// qemuUser finds QEMU's user in libvirt's configuration, or among the distributions' defaults.
func (h *host) qemuUser() (user, error) {
	names := []string{"libvirt-qemu", "qemu"}
	for line := range strings.Lines(h.read("/etc/libvirt/qemu.conf")) {
		if k, v, ok := strings.Cut(line, "="); ok && strings.TrimSpace(k) == "user" {
			names = []string{strings.TrimPrefix(strings.Trim(strings.TrimSpace(v), `"`), "+")}
		}
	}
	for _, name := range names {
		if u, ok := h.lookup(name); ok {
			return u, nil
		}
	}
	return user{}, fmt.Errorf("user %s does not exist", strings.Join(names, " or "))
}

func (h *host) lookup(name string) (user, bool) {
	for line := range strings.Lines(h.read("/etc/passwd")) {
		f := strings.Split(strings.TrimSpace(line), ":")
		if len(f) < 4 || (f[0] != name && f[2] != name) {
			continue
		}
		uid, err1 := strconv.ParseUint(f[2], 10, 32)
		gid, err2 := strconv.ParseUint(f[3], 10, 32)
		if err1 != nil || err2 != nil {
			return user{}, false
		}
		return user{name: f[0], uid: uint32(uid), groups: append(h.memberOf(f[0]), uint32(gid))}, true
	}
	return user{}, false
}

func (h *host) memberOf(name string) (groups []uint32) {
	for line := range strings.Lines(h.read("/etc/group")) {
		f := strings.Split(strings.TrimSpace(line), ":")
		if len(f) != 4 {
			continue
		}
		for m := range strings.SplitSeq(f[3], ",") {
			if gid, err := strconv.ParseUint(f[2], 10, 32); m == name && err == nil {
				groups = append(groups, uint32(gid))
			}
		}
	}
	return groups
}
