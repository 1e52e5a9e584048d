package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/test/testkit"
)

// memoryDir is where Mica and SeaweedFS keep their data when they are compared. SeaweedFS 4.18 does not sync an S3 write, even
// with its setting fsync, so both have the same durability only where a sync does nothing.
const memoryDir = "/dev/shm"

// A workload moves objects, and returns its amount of work: MiB or objects.
type workload func(do transfer, data []byte) (float64, error)

func large(method string) workload {
	return func(do transfer, data []byte) (float64, error) { return largeObject >> 20, do(method, "large", data) }
}

const smallCount = 2000

func small(method string) workload {
	return func(do transfer, data []byte) (float64, error) {
		if err := do(method, "small/first", data[:smallObject]); err != nil { // SeaweedFS can fail concurrent writes into a new folder
			return 0, err
		}
		var all errgroup.Group
		all.SetLimit(objectClients)
		for i := range smallCount - 1 {
			all.Go(func() error { return do(method, fmt.Sprint("small/", i), data[:smallObject]) })
		}
		return smallCount, all.Wait()
	}
}

// compareTransfers returns the rates of a workload on two sides. A workload that reads finds what write has written.
func compareTransfers(write, load workload, ours, baseline transfer) (float64, float64, error) {
	data, units := randomObject(largeObject), 0.0
	round := func(do transfer) func() (time.Duration, error) {
		return func() (time.Duration, error) {
			return timed(func() (err error) {
				units, err = load(do, data)
				return err
			})
		}
	}
	for _, do := range []transfer{ours, baseline} {
		if _, err := write(do, data); err != nil {
			return 0, 0, err
		}
	}
	a, b, err := turns(15, round(ours), round(baseline))
	return units / a, units / b, err
}

// withBucket runs fn with a cloud that has the bucket "bench".
func withBucket(ctx context.Context, dir string, fn func(*cloud) error, settings ...string) (err error) {
	c := &cloud{dir: dir, bin: filepath.Join(dir, "mica"), signer: signer, sim: []string{"--hypervisor", "sim", "--log-level", "warn"}, settings: settings}
	if err := installMica(ctx, c.bin); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.down()) }()
	if err := c.up(); err != nil {
		return err
	}
	if err := signedTransfer(ctx, c.address, nil)(http.MethodPut, "", nil); err != nil {
		return err
	}
	return fn(c)
}

// againstSeaweed compares Mica with an independent S3 server. Both check signatures.
func againstSeaweed(kind func(method string) workload, method string) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (ours, baseline float64, err error) {
		if _, err := exec.LookPath("weed"); err != nil {
			return 0, 0, fmt.Errorf("%w: SeaweedFS (weed) is not installed; conda-forge has it", errLeftOut)
		}
		data, err := os.MkdirTemp(memoryDir, "mica-bench")
		if err != nil {
			return 0, 0, err
		}
		defer os.RemoveAll(data)
		theirs, stop, err := startSeaweed(ctx, data)
		if err != nil {
			return 0, 0, err
		}
		defer stop()

		err = scratch(func(dir string) error {
			return withBucket(ctx, dir, func(c *cloud) (err error) {
				ours, baseline, err = compareTransfers(kind(http.MethodPut), kind(method), signedTransfer(ctx, c.address, nil), theirs)
				return err
			}, "--buckets", filepath.Join(data, "mica"))
		})
		return ours, baseline, err
	}
}

func startSeaweed(ctx context.Context, dir string) (do transfer, stop func(), err error) {
	users, _ := json.Marshal(map[string]any{"identities": []any{map[string]any{
		"name": "bench", "actions": []string{"Admin"}, "credentials": []any{map[string]string{"accessKey": signer.AccessKey, "secretKey": signer.Secret}},
	}}})
	if err := os.WriteFile(filepath.Join(dir, "users.json"), users, 0o600); err != nil {
		return nil, nil, err
	}
	args := []string{"server", "-dir=.", "-ip=127.0.0.1", "-s3", "-s3.config=users.json", "-s3.port.iceberg=0", "-master.telemetry=false", "-master.volumeSizeLimitMB=1000", "-volume.max=30"}
	var port int
	for _, name := range []string{"master.port.grpc", "master.port", "volume.port.grpc", "volume.port", "filer.port.grpc", "filer.port", "s3.port.grpc", "s3.port"} {
		if port, err = testkit.FindPort(); err != nil {
			return nil, nil, err
		}
		args = append(args, "-"+name+"="+strconv.Itoa(port))
	}
	cmd := exec.CommandContext(ctx, "weed", args...)
	cmd.Dir, cmd.SysProcAttr = dir, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		return nil, nil, err
	}
	stop = func() {
		_ = cmd.Process.Kill() // it may have exited
		_ = cmd.Wait()
	}

	do = signedTransfer(ctx, fmt.Sprint("127.0.0.1:", port), nil)
	for began := time.Now(); ; time.Sleep(time.Second) {
		_ = do(http.MethodPut, "", nil) // an earlier attempt may have created the bucket
		if err = do(http.MethodPut, "ready", []byte("x")); err == nil {
			return do, stop, nil
		} else if time.Since(began) > 2*time.Minute {
			stop()
			return nil, nil, fmt.Errorf("SeaweedFS does not answer: %w", err)
		}
	}
}

// encryptedTransfers compares SSE-S3 with plain objects, on the disk.
func encryptedTransfers(kind func(method string) workload, method string) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (encrypted, plain float64, err error) {
		err = scratch(func(dir string) error {
			return withBucket(ctx, dir, func(c *cloud) (err error) {
				with := signedTransfer(ctx, c.address, http.Header{objects.HeaderEncryption: {"AES256"}})
				apart := func(method, key string, body []byte) error { return with(method, "encrypted/"+key, body) }
				encrypted, plain, err = compareTransfers(kind(http.MethodPut), kind(method), apart, signedTransfer(ctx, c.address, nil))
				return err
			})
		})
		return encrypted, plain, err
	}
}
