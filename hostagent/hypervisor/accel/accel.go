// Package accel finds out by measuring whether this host's KVM runs guests at speed.
//
// That /dev/kvm exists and opens says little: nested or emulated KVM may take seconds
// for what hardware does in milliseconds, and guests on it are slower than under
// TCG, QEMU's own translator. So a tiny guest is timed.
package accel

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// Mode is what the operator asks for, and Accel in a Result what is used.
type Mode string

// The modes. Auto is never a result.
const (
	Auto Mode = "auto"
	KVM  Mode = "kvm"
	TCG  Mode = "tcg"
)

// Limit is how much CPU time the probe may use under KVM. Hardware needs tens of milliseconds, and starting QEMU is most of
// the rest. A busy host or a cold disk cache adds to the wall time, but hardly to the CPU time.
const Limit = 3 * time.Second

// patience is the wall time that each try of the probe may take. The first try warms the cache for the second.
var patience = []time.Duration{Limit, 5 * Limit}

// rhelQEMU is where Red Hat's distributions have QEMU, outside of PATH.
var rhelQEMU = "/usr/libexec/qemu-kvm" // another in tests

var device = "/dev/kvm" // another in tests

// Result says what runs guests here, and why.
type Result struct {
	Accel    Mode          `json:"accel"`       // KVM or TCG
	Duration time.Duration `json:"duration_ns"` // how long the probe took; 0 when none ran
	Reason   string        `json:"reason"`      // a sentence for the operator
	// Degraded is set by Cached if KVM passed the probe on this host before, and did not now.
	Degraded bool `json:"-"`

	probe error // why the last try failed; nil if it passed or if none was needed
}

// Denied reports whether KVM was not measured because this user may not use it.
func (r Result) Denied() bool { return errors.Is(r.probe, os.ErrPermission) }

var (
	// ErrTooSlow says that the probe did not end within its limit.
	ErrTooSlow = errors.New("too slow")
	// ErrUnusable says that KVM was demanded and does not run guests at all.
	ErrUnusable = errors.New("KVM is not usable")
	// errCPUTime is the ErrTooSlow that load on the host does not explain.
	errCPUTime = fmt.Errorf("%w: the probe was stopped after %v of CPU time", ErrTooSlow, Limit)
)

// Program returns the QEMU to run for guests of an architecture. qemu is the operator's choice; if it is empty or the usual
// name, QEMU is looked for.
func Program(arch cpuarch.Arch, qemu string) string {
	usual := arch.Emulator()
	if qemu = cmp.Or(qemu, usual); qemu == usual && arch.IsNative() && lookPath(qemu) == "" && lookPath(rhelQEMU) != "" {
		return rhelQEMU
	}
	return qemu
}

// Measure decides how guests run. qemu is as for Program. Auto falls back to TCG if all tries of the probe fail.
// KVM is obeyed even when it is slow, and is ErrUnusable when it does not work at all.
func Measure(ctx context.Context, qemu string, mode Mode) (Result, error) {
	switch mode {
	case TCG:
		return Result{Accel: TCG, Reason: "TCG was requested"}, nil
	case Auto, KVM:
	default:
		return Result{}, fmt.Errorf("invalid acceleration %q: expected auto, kvm or tcg", string(mode))
	}
	var took time.Duration
	err := openable(device)
	if err == nil {
		for _, limit := range patience {
			if took, err = Probe(ctx, Program(probeArch, qemu), KVM, limit); err == nil {
				break
			}
		}
	}
	switch {
	case ctx.Err() != nil:
		return Result{}, context.Cause(ctx)
	case err == nil:
		return Result{Accel: KVM, Duration: took, Reason: fmt.Sprintf("KVM ran the probe in %v", took.Round(time.Millisecond))}, nil
	case mode == KVM && errors.Is(err, ErrTooSlow):
		reason := fmt.Sprintf("KVM was requested, but it is slow (%v); TCG may be faster", err)
		return Result{Accel: KVM, Duration: took, Reason: reason, probe: err}, nil
	case mode == KVM:
		return Result{}, fmt.Errorf("%w: %w", ErrUnusable, err)
	}
	reason := fmt.Sprintf("TCG is used because KVM is unavailable or too slow: %v", err)
	return Result{Accel: TCG, Duration: took, Reason: reason, probe: err}, nil
}

func openable(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	switch {
	case errors.Is(err, os.ErrNotExist):
		return fmt.Errorf("%s does not exist (virtualization is unsupported by the CPU or disabled in the firmware, or the kvm module is not loaded)",
			path)
	case errors.Is(err, syscall.ENODEV), errors.Is(err, syscall.ENXIO):
		return fmt.Errorf("%s exists, but the KVM driver is not available", path)
	case err != nil:
		return err
	}
	return f.Close()
}

// Probe boots the probe under KVM or TCG and returns how long QEMU took for it, start
// and end included. ErrTooSlow says that it was stopped after limit, or under KVM after Limit of CPU time.
func Probe(ctx context.Context, qemu string, mode Mode, limit time.Duration) (time.Duration, error) {
	disk, err := os.CreateTemp("", "mica-probe-*.img")
	if err != nil {
		return 0, err
	}
	defer os.Remove(disk.Name())
	machine := probeMachines[probeArch]
	_, err = disk.Write(machine.image())
	if err := errors.Join(err, disk.Close()); err != nil {
		return 0, err
	}
	probing, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	command := machine.command(qemu, mode, disk.Name())
	cmd := exec.CommandContext(probing, command[0], command[1:]...)
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	cmd.WaitDelay = time.Second
	begin := time.Now()
	if err := cmd.Start(); err != nil {
		return 0, cmp.Or(context.Cause(ctx), err)
	}
	var usedUp atomic.Bool
	if mode == KVM {
		go func() {
			if waitForCPUTime(probing, cmd.Process.Pid, Limit) {
				usedUp.Store(true)
				cancel()
			}
		}()
	}
	err = cmd.Wait()
	took := time.Since(begin)
	exit, exited := errors.AsType[*exec.ExitError](err)
	switch {
	case ctx.Err() != nil:
		return took, context.Cause(ctx)
	case machine.finished(cmd.ProcessState.ExitCode(), stdout.String()):
		return took, nil
	case usedUp.Load():
		return took, errCPUTime
	case probing.Err() != nil:
		return took, fmt.Errorf("%w: the probe was stopped after %v", ErrTooSlow, limit)
	case exited && mode == KVM && exit.Sys().(syscall.WaitStatus).Signal() == syscall.SIGKILL:
		// The host may be short of memory. That says nothing about KVM.
		return took, fmt.Errorf("%w: the probe was killed after %v", ErrTooSlow, took.Round(time.Millisecond))
	case err == nil:
		return took, errors.New("QEMU exited without running the probe")
	}
	return took, fmt.Errorf("%s: %w: %s", qemu, err, strings.Join(strings.Fields(stderr.String()), " "))
}

// waitForCPUTime returns true when a process has used limit of CPU time, and false if the process or ctx ends first.
// RLIMIT_CPU is no substitute: it counts clock ticks, which in a busy virtual machine add up to much more than the CPU time.
func waitForCPUTime(ctx context.Context, pid int, limit time.Duration) bool {
	clock := int32(^pid<<3 | 2) // the ID that clock_getcpuclockid(3) returns
	for {
		var used unix.Timespec
		if unix.ClockGettime(clock, &used) != nil {
			return false
		}
		if time.Duration(used.Nano()) >= limit {
			return true
		}
		if !backoff.Sleep(ctx, 20*time.Millisecond) {
			return false
		}
	}
}

// cache is a result that took long to find, and what it holds for.
type cache struct {
	// Boot is the kernel's boot id. Releases that remembered a single slow try use another key, so their entries do not match.
	Boot   string `json:"boot_id"`
	Device string // /dev/kvm as it was
	QEMU   string
	Mode   Mode
	Result Result
}

// Cached is Measure with a memory in file, and beside it.
//
// A probe that ran out of CPU time is not repeated until the host boots, or QEMU or /dev/kvm changes. No other failure is
// remembered. Once KVM has passed on this host, a slow probe no longer selects TCG, and every failure is Degraded.
func Cached(ctx context.Context, file, qemu string, mode Mode) (Result, error) {
	qemu = Program(probeArch, qemu)
	now := cache{Boot: bootID(), Device: identity(device), QEMU: qemu + " " + identity(lookPath(qemu)), Mode: mode}
	if b, err := os.ReadFile(file); err == nil {
		var then cache
		if json.Unmarshal(b, &then) == nil && then.Boot == now.Boot && then.Device == now.Device && then.QEMU == now.QEMU && then.Mode == mode {
			return then.Result, nil
		}
	}
	r, err := Measure(ctx, qemu, mode)
	if err != nil || mode == TCG {
		return r, err
	}
	passed := file + ".had-kvm"
	_, err = os.Stat(passed)
	switch hadKVM := err == nil; {
	case r.probe == nil && !hadKVM:
		return r, remember(passed, nil)
	case r.probe != nil && hadKVM:
		return degraded(r), nil
	case !errors.Is(r.probe, errCPUTime):
		return r, nil
	}
	now.Result = r
	b, err := json.Marshal(now)
	if err != nil {
		return r, err
	}
	return r, remember(file, b)
}

// degraded turns a failed probe into the result for a host that had KVM.
func degraded(r Result) Result {
	r.Degraded = true
	if errors.Is(r.probe, ErrTooSlow) {
		r.Accel, r.Reason = KVM, fmt.Sprintf("KVM is used because it worked on this host before, but the probe failed (%v)", r.probe)
	} else {
		r.Reason = fmt.Sprintf("KVM worked on this host before, but now guests are emulated by TCG, which does not isolate them: %v", r.probe)
	}
	return r
}

// remember writes a file, unless its folder is missing: doctor may run before the first start.
func remember(file string, content []byte) error {
	if err := atomicfile.Write(file, content, 0o600); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

func bootID() string {
	b, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return strings.TrimSpace(string(b))
}

func lookPath(program string) string {
	p, _ := exec.LookPath(program)
	return p
}

// identity changes when the file is replaced or changes its mode.
func identity(path string) string {
	info, err := os.Stat(path)
	if err != nil {
		return "none"
	}
	st := info.Sys().(*syscall.Stat_t)
	return fmt.Sprint(st.Dev, st.Ino, info.Mode(), st.Ctim.Nano())
}
