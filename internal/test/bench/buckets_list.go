package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/internal/test/harness"
)

const fewKeys, manyKeys = 10_000, 1_000_000

// listings fills a bucket through the API, once for all its figures.
var listings struct {
	sync.Once
	few, many float64 // seconds for a page
	peak      float64 // MiB
	err       error
}

func listingTime(ctx context.Context, _ bool) (float64, float64, error) {
	measureListings(ctx)
	return listings.many, listings.few, listings.err
}

func engineMemory(ctx context.Context, _ bool) (float64, error) {
	measureListings(ctx)
	if listings.err == nil && listings.peak == 0 {
		return 0, errors.New("the engine's process was not found")
	}
	return listings.peak, listings.err
}

func measureListings(ctx context.Context) {
	listings.Do(func() {
		listings.err = scratch(func(dir string) error {
			return withBucket(ctx, dir, func(c *cloud) (err error) {
				if _, err := (harness.Raw{Service: "s3", Method: http.MethodPut, Path: "/few"}).Call(ctx, c.api()); err != nil {
					return err
				}
				for bucket, count := range map[string]int{"few": fewKeys, "bench": manyKeys} {
					if err := fillBucket(bucketTransfer(ctx, signer, c.address, bucket, nil), count); err != nil {
						return err
					}
				}
				listings.many, listings.few, err = turns(7, listPages(ctx, c, "bench", manyKeys), listPages(ctx, c, "few", fewKeys))
				listings.peak = peakMiB(filepath.Join(dir, "mica"), "objects")
				return err
			})
		})
	})
}

func listedKey(n int) string { return fmt.Sprintf("folder/%08d", n) }

// fillBucket writes the keys in random order.
func fillBucket(do transfer, count int) error {
	var all errgroup.Group
	all.SetLimit(64)
	for _, n := range rand.Perm(count) {
		all.Go(func() error { return do(http.MethodPut, listedKey(n), []byte("x")) })
	}
	return all.Wait()
}

// listPages returns the mean time for a full page at a random place.
func listPages(ctx context.Context, c *cloud, bucket string, count int) func() (time.Duration, error) {
	const pages, pageSize = 50, 1000
	return func() (time.Duration, error) {
		took, err := timed(func() error {
			for range pages {
				path := "/" + bucket + "?list-type=2&prefix=folder%2F&start-after=folder%2F" + strings.TrimPrefix(listedKey(rand.IntN(count-pageSize)), "folder/")
				page, err := harness.Raw{Service: "s3", Method: http.MethodGet, Path: path}.Call(ctx, c.api())
				if n := strings.Count(page, "<Key>"); err != nil || n != pageSize {
					return fmt.Errorf("a page has %d keys: %v", n, err)
				}
			}
			return nil
		})
		return took / pages, err
	}
}

// peakMiB returns the peak resident memory of the process that runs a program with one argument.
func peakMiB(program, argument string) (mib float64) {
	all, _ := filepath.Glob("/proc/[0-9]*") // the pattern is valid
	for _, dir := range all {
		exe, _ := os.Readlink(dir + "/exe") // the process may have ended
		if line, _ := os.ReadFile(dir + "/cmdline"); exe != program || !bytes.HasSuffix(line, []byte("\x00"+argument+"\x00")) {
			continue
		}
		mib = statusBytes(dir, "VmHWM") / (1 << 20)
	}
	return mib
}
