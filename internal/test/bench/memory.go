package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/test/bench/ec2bench"
)

// A memoryJob runs in its own process, so that the peak includes nothing from other benchmarks.
type memoryJob struct {
	Kind       string // backup, snapshots or instances
	Size       int64  // bytes of the disk, or instances
	Side, File string // of a backup
}

// peak runs the job in a new process, and returns its peak resident memory in bytes.
func (j memoryJob) peak(ctx context.Context) (float64, error) {
	self, err := os.Executable()
	if err != nil {
		return 0, err
	}
	text, err := json.Marshal(j)
	if err != nil {
		return 0, err
	}

	c := exec.CommandContext(ctx, self, "-memory-job", string(text))
	c.Stderr = os.Stderr
	out, err := c.Output()
	if err != nil {
		return 0, err
	}
	return strconv.ParseFloat(strings.TrimSpace(string(out)), 64)
}

// runMemoryJob is the new process of peak. It prints its own peak, because the one from wait4 includes the parent's.
func runMemoryJob(ctx context.Context, text string) (err error) {
	var j memoryJob
	if err := json.Unmarshal([]byte(text), &j); err != nil {
		return err
	}
	switch j.Kind {
	case "backup":
		err = backUpAndRestore(ctx, j.Side, j.File, j.Size)
	case "snapshots":
		err = twoSnapshots(ctx, j.Size)
	case "instances":
		_, err = ec2bench.NewCloud(int(j.Size))
	default:
		err = fmt.Errorf("unknown memory job %q", j.Kind)
	}
	fmt.Println(statusBytes("/proc/self", "VmHWM"))
	return err
}

// peaks runs a job at two sizes.
func (j memoryJob) peaks(ctx context.Context, large, small int64) (ofLarge, ofSmall float64, err error) {
	j.Size = small
	if ofSmall, err = j.peak(ctx); err != nil {
		return 0, 0, err
	}
	j.Size = large
	ofLarge, err = j.peak(ctx)
	return ofLarge, ofSmall, err
}

// runForPeak runs a command, and returns its peak resident memory in bytes, up to its last 20 ms. The peak from wait4 is
// useless here, because it includes this process's.
func runForPeak(c *exec.Cmd) (peak float64, err error) {
	if err := c.Start(); err != nil {
		return 0, err
	}
	ended := make(chan error, 1)
	go func() { ended <- c.Wait() }()

	for {
		select {
		case err := <-ended:
			return peak, err
		case <-time.After(20 * time.Millisecond):
			peak = max(peak, statusBytes(fmt.Sprint("/proc/", c.Process.Pid), "VmHWM"))
		}
	}
}

// statusBytes returns a size from the status file in a process's directory, or 0 if the process has ended.
func statusBytes(dir, field string) float64 {
	status, _ := os.ReadFile(dir + "/status")
	_, rest, _ := strings.Cut(string(status), field+":")
	var kib float64
	_, _ = fmt.Sscan(rest, &kib)
	return 1024 * kib
}
