// Package accel measures whether KVM runs guests at full speed on this host.
//
// KVM is the kernel module that runs guest code directly on the processor. TCG is QEMU's software emulator, which is
// much slower. Opening /dev/kvm proves little: nested or emulated KVM may need seconds for work that hardware does in
// milliseconds, and is then slower than TCG. The package therefore times a tiny guest, the probe.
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

// Mode is a way to run guest code. It is both the operator's setting and the outcome in a Result.
type Mode string

// The modes.
const (
	Auto Mode = "auto" // let the probe decide; never appears in a Result
	KVM  Mode = "kvm"  // run guest code directly on the processor
	TCG  Mode = "tcg"  // emulate the processor in software
)

// CPUTimeLimit is how much CPU time the probe may use under KVM. With working KVM, the guest needs tens of
// milliseconds, and most of the probe's time goes to starting QEMU. CPU time is measured because, unlike wall time, it
// hardly grows on a busy host or with a cold disk cache.
const CPUTimeLimit = 3 * time.Second

// attemptTimeouts is the wall time that each attempt of the probe may take. If the first attempt times out on a cold
// disk cache, it has loaded QEMU's files for the second.
var attemptTimeouts = []time.Duration{CPUTimeLimit, 5 * CPUTimeLimit}

// rhelQEMU is where Red Hat's distributions install QEMU, outside of PATH.
var rhelQEMU = "/usr/libexec/qemu-kvm" // tests override it

// kvmDevice is the device through which programs use KVM.
var kvmDevice = "/dev/kvm" // tests override it

// Result says whether this host uses KVM or TCG, and why.
type Result struct {
	Accel    Mode          `json:"accel"`       // KVM or TCG
	Duration time.Duration `json:"duration_ns"` // how long the probe took; 0 when none ran
	Reason   string        `json:"reason"`      // a sentence for the operator
	// Degraded is set by MeasureCached if KVM passed the probe on this host before, and did not now.
	Degraded bool `json:"-"`

	probeErr error // why the probe's last attempt failed; nil if it passed or was not needed
}

// Denied reports whether KVM was not measured because this user may not use it.
func (r Result) Denied() bool { return errors.Is(r.probeErr, os.ErrPermission) }

var (
	// ErrTooSlow means that the probe did not finish within its time limit.
	ErrTooSlow = errors.New("too slow")
	// ErrUnusable means that the operator requires KVM, but KVM cannot run guests at all.
	ErrUnusable = errors.New("KVM is not usable")
	// errCPUTime is an ErrTooSlow for a probe that used too much CPU time. A busy host cannot cause that, so it proves
	// that KVM is slow.
	errCPUTime = fmt.Errorf("%w: the probe was stopped after %v of CPU time", ErrTooSlow, CPUTimeLimit)
)

// Program returns the QEMU binary for guests of an architecture. qemu is the program that the operator has configured.
// If it is empty or the default name, Program also tries Red Hat's location.
func Program(arch cpuarch.Arch, qemu string) string {
	usual := arch.Emulator()
	if qemu = cmp.Or(qemu, usual); qemu == usual && arch.IsNative() && lookPath(qemu) == "" && lookPath(rhelQEMU) != "" {
		return rhelQEMU
	}
	return qemu
}

// Measure chooses between KVM and TCG by running the probe with qemu, the QEMU program that the operator has
// configured, if any. The mode Auto falls back to TCG if all attempts of the probe fail. The mode KVM uses KVM even if
// it is slow, and returns ErrUnusable if KVM does not work at all.
func Measure(ctx context.Context, qemu string, mode Mode) (Result, error) {
	switch mode {
	case TCG:
		return Result{Accel: TCG, Reason: "TCG was requested"}, nil
	case Auto, KVM:
	default:
		return Result{}, fmt.Errorf("invalid acceleration %q: expected auto, kvm or tcg", string(mode))
	}

	var took time.Duration
	err := checkKVMDevice(kvmDevice)
	if err == nil {
		for _, limit := range attemptTimeouts {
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
		return Result{Accel: KVM, Duration: took, Reason: reason, probeErr: err}, nil
	case mode == KVM:
		return Result{}, fmt.Errorf("%w: %w", ErrUnusable, err)
	}

	reason := fmt.Sprintf("TCG is used because KVM is unavailable or too slow: %v", err)
	return Result{Accel: TCG, Duration: took, Reason: reason, probeErr: err}, nil
}

// checkKVMDevice opens the KVM device, and explains the common reasons for a failure.
func checkKVMDevice(path string) error {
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

// Probe boots the probe guest under KVM or TCG, and returns how long QEMU ran. It returns ErrTooSlow if it had to stop
// QEMU: after limit of wall time or, under KVM, after CPUTimeLimit of CPU time.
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
			if waitForCPUTime(probing, cmd.Process.Pid, CPUTimeLimit) {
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
		// The kernel may have killed QEMU for lack of memory. That does not show that KVM is broken, so it counts as a
		// timeout.
		return took, fmt.Errorf("%w: the probe was killed after %v", ErrTooSlow, took.Round(time.Millisecond))
	case err == nil:
		return took, errors.New("QEMU exited without running the probe")
	}
	return took, fmt.Errorf("%s: %w: %s", qemu, err, strings.Join(strings.Fields(stderr.String()), " "))
}

// waitForCPUTime returns true when a process has used limit of CPU time, and false if the process or ctx ends first.
// RLIMIT_CPU is no substitute: it counts clock ticks, which in a busy virtual machine add up to much more than the CPU time.
func waitForCPUTime(ctx context.Context, pid int, limit time.Duration) bool {
	clock := int32(^pid<<3 | 2) // the ID of the process's CPU-time clock, computed as clock_getcpuclockid(3) does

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

// cachedResult is a stored Result, with the conditions under which it stays valid.
type cachedResult struct {
	// Boot is the kernel's boot ID, which changes when the host reboots. Its JSON key differs from that of older
	// releases on purpose: they cached the result of a single slow attempt, and their entries must not match.
	Boot   string `json:"boot_id"`
	Device string // the fileFingerprint of /dev/kvm
	QEMU   string // QEMU's path and fileFingerprint
	Mode   Mode   // the operator's setting
	Result Result
}

// MeasureCached is like Measure, but remembers in file that KVM is too slow, and in a second file that KVM has worked.
//
// A probe that ran out of CPU time is not repeated until the host reboots, or QEMU or /dev/kvm changes. No other
// failure is cached. Once KVM has passed on this host, a slow probe no longer selects TCG, and every failure is
// reported as Degraded.
func MeasureCached(ctx context.Context, file, qemu string, mode Mode) (Result, error) {
	qemu = Program(probeArch, qemu)
	now := cachedResult{Boot: bootID(), Device: fileFingerprint(kvmDevice), QEMU: qemu + " " + fileFingerprint(lookPath(qemu)), Mode: mode}
	if b, err := os.ReadFile(file); err == nil {
		var then cachedResult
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
	case r.probeErr == nil && !hadKVM:
		return r, writeCacheFile(passed, nil)
	case r.probeErr != nil && hadKVM:
		return markDegraded(r), nil
	case !errors.Is(r.probeErr, errCPUTime):
		return r, nil
	}

	now.Result = r
	b, err := json.Marshal(now)
	if err != nil {
		return r, err
	}
	return r, writeCacheFile(file, b)
}

// markDegraded adjusts the result of a failed probe for a host on which KVM has worked before. If the probe was only
// slow, KVM is still used.
func markDegraded(r Result) Result {
	r.Degraded = true
	if errors.Is(r.probeErr, ErrTooSlow) {
		r.Accel, r.Reason = KVM, fmt.Sprintf("KVM is used because it worked on this host before, but the probe failed (%v)", r.probeErr)
	} else {
		r.Reason = fmt.Sprintf("KVM worked on this host before, but now guests are emulated by TCG, which does not isolate them: %v", r.probeErr)
	}
	return r
}

// writeCacheFile writes a file. A missing directory is not an error, because `mica doctor` may run before Mica's first
// start.
func writeCacheFile(file string, content []byte) error {
	if err := atomicfile.Write(file, content, 0o600); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// bootID returns the kernel's random ID of the current boot, or "" if it cannot be read.
func bootID() string {
	b, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return strings.TrimSpace(string(b))
}

// lookPath returns the path of an executable, or "" if it is not found.
func lookPath(program string) string {
	p, _ := exec.LookPath(program)
	return p
}

// fileFingerprint returns a string that changes when the file is replaced or its mode changes.
func fileFingerprint(path string) string {
	info, err := os.Stat(path)
	if err != nil {
		return "none"
	}
	st := info.Sys().(*syscall.Stat_t)
	return fmt.Sprint(st.Dev, st.Ino, info.Mode(), st.Ctim.Nano())
}
