package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
)

var (
	backupMiB    int64 = 2048
	backupRounds       = 3
)

// The sides that are compared.
const (
	toFolder         = "folder"
	toBucket         = "bucket"
	byRestic         = "restic"
	byResticToBucket = "restic to a bucket"
)

// The steps of a round. Restic's restore is its stepFetch, and it has no stepCheck.
const (
	stepFirst       = "first"
	stepIncremental = "incremental"
	stepCheck       = "check"
	stepFetch       = "fetch"
)

// round is the time that each step took.
type round map[string]time.Duration

// backupResults are measured once, for all lines that compare them.
var backupResults map[string][]round

// backupSpeed compares two sides by the median time that some steps took together, as MiB of files a second.
func backupSpeed(ours, baseline string, steps ...string) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (_, _ float64, err error) {
		if backupResults == nil {
			if backupResults, err = measureBackups(ctx); err != nil {
				return 0, 0, err
			}
		}
		if backupResults[baseline] == nil {
			return 0, 0, fmt.Errorf("%w: restic is not installed", errLeftOut)
		}
		rounds := func(side string) []time.Duration {
			took := make([]time.Duration, len(backupResults[side]))
			for i, r := range backupResults[side] {
				for _, step := range steps {
					took[i] += r[step]
				}
			}
			return took
		}
		a, b := rounds(ours), rounds(baseline)
		noteRounds(a, b)
		return float64(backupMiB) / median(a), float64(backupMiB) / median(b), nil
	}
}

// measureBackups runs the sides in turn. Each round begins with another side.
func measureBackups(ctx context.Context) (map[string][]round, error) {
	sides := []string{toFolder, toBucket}
	if _, err := exec.LookPath("restic"); err == nil {
		sides = append(sides, byRestic, byResticToBucket)
	}
	results := map[string][]round{}
	err := scratch(func(dir string) error {
		v, err := makeRealVolume(ctx, dir)
		for n := 0; n < backupRounds*len(sides) && err == nil; n++ {
			side := sides[(n+n/len(sides))%len(sides)]
			r := round{}
			results[side] = append(results[side], r)
			fmt.Fprintf(os.Stderr, "  %s:", side)
			err = scratch(func(dir string) error {
				if side == byRestic || side == byResticToBucket {
					return r.restic(ctx, v, side, dir)
				}
				return withLine(ctx, side, dir, func(line *repository.Lineage) error { return r.mica(ctx, v, line, dir) })
			})
			fmt.Fprintln(os.Stderr)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return results, nil
}

// step times do. The processor time that it prints is that of this process and of the children that have ended.
func (r round) step(name string, do func() error) (err error) {
	cpu := func() (sum time.Duration) {
		for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
			var u syscall.Rusage
			_ = syscall.Getrusage(who, &u) // fails only for other arguments
			sum += time.Duration(u.Utime.Nano() + u.Stime.Nano())
		}
		return sum
	}
	syscall.Sync() // or the step would wait for what was written before it
	before := cpu()
	r[name], err = timed(do)
	fmt.Fprintf(os.Stderr, "  %s %.2f s (CPU %.2f s)", name, r[name].Seconds(), (cpu() - before).Seconds())
	return err
}

// withLine calls fn with a line in a new repository.
func withLine(ctx context.Context, side, dir string, fn func(*repository.Lineage) error) error {
	location := filepath.Join(dir, "repository")
	if err := os.Mkdir(location, 0o700); err != nil {
		return err
	}
	if side == toBucket {
		endpoint, stop, err := startBucket(ctx, location)
		if err != nil {
			return err
		}
		defer stop()
		location = "s3://bench?region=r&endpoint=" + endpoint
	}
	line, err := newLine(ctx, location)
	if err != nil {
		return err
	}
	return fn(line)
}

func (r round) mica(ctx context.Context, v realVolume, line *repository.Lineage, dir string) error {
	backUp := func(step, state, parent, bitmap string) error {
		if err := warm(v.qcow2(state)); err != nil {
			return err
		}
		return r.step(step, func() error {
			from, stop, err := serveDisk(ctx, v.qcow2(state), bitmap)
			if err != nil {
				return err
			}
			defer stop()
			return writeAndCheck(ctx, line, repository.WriteOptions{Snapshot: state, Parent: parent, Size: v.size}, from)
		})
	}
	if err := errors.Join(backUp(stepFirst, stateBefore, "", ""), backUp(stepIncremental, stateAfter, stateBefore, "changed")); err != nil {
		return err
	}
	store, err := imagestore.Open(filepath.Join(dir, "store"))
	if err != nil {
		return err
	}
	defer store.Close()
	if _, err := os.Stat(line.String()); err == nil { // a folder
		if err := evict(line.String()); err != nil {
			return err
		}
	}
	const volume = "vol-00000000000000001"
	err = errors.Join(r.step(stepCheck, func() error {
		_, err := line.Check(ctx, repository.CheckOptions{Snapshot: stateAfter})
		return err
	}), r.step(stepFetch, func() error {
		return blocks.Restore(ctx, slog.Default(), line, stateAfter, func(url string) error {
			return store.Files().Create(ctx, imagestore.Spec{ID: volume, URL: url, SizeGiB: int(v.size>>30) + 1})
		})
	}))
	restored, missing := store.Volume(volume)
	if err := errors.Join(err, missing); err != nil {
		return err
	}
	return command(ctx, "qemu-img", "compare", "-f", "raw", "-F", "qcow2", v.raw(stateAfter), restored.Path)
}

// writeAndCheck is a backup: a snapshot, and the read-back of its new blocks.
func writeAndCheck(ctx context.Context, line *repository.Lineage, n repository.WriteOptions, from repository.Source) error {
	n.Compare = n.Parent != "" // as the agent has it
	if _, err := line.Write(ctx, n, from); err != nil {
		return err
	}
	_, err := line.Check(ctx, repository.CheckOptions{Snapshot: n.Snapshot, Base: n.Parent})
	return err
}

// restic runs restic with its defaults on the raw file. It reads nothing back. Its restore is followed by an
// fsync, as Mica's is.
func (r round) restic(ctx context.Context, v realVolume, side, dir string) error {
	folder, password, target := filepath.Join(dir, "repository"), filepath.Join(dir, "password"), filepath.Join(dir, "restored")
	location := folder
	if err := os.Mkdir(folder, 0o700); err != nil {
		return err
	}
	if side == byResticToBucket {
		endpoint, stop, err := startBucket(ctx, dir) // outside the folder: as for Mica, the bucket's file stays cached
		if err != nil {
			return err
		}
		defer stop()
		location = "s3:" + endpoint + "/bench"
	}

	run := func(args ...string) error {
		return command(ctx, "restic", append(args, "--quiet", "--repo", location, "--password-file", password, "--cache-dir", filepath.Join(dir, "cache"))...)
	}
	backUp := func(step, state string) error {
		if err := warm(v.raw(state)); err != nil {
			return err
		}
		return r.step(step, func() error { return run("backup", v.raw(state)) })
	}
	if err := errors.Join(os.WriteFile(password, []byte("bench"), 0o600), run("init")); err != nil {
		return err
	}
	if err := errors.Join(backUp(stepFirst, stateBefore), backUp(stepIncremental, stateAfter), evict(folder)); err != nil {
		return err
	}
	restored := filepath.Join(target, v.raw(stateAfter))
	err := r.step(stepFetch, func() error {
		return errors.Join(run("restore", "latest", "--target", target), command(ctx, "sync", restored))
	})
	if err != nil {
		return err
	}
	return command(ctx, "cmp", v.raw(stateAfter), restored)
}
