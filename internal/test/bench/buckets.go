package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/objects"
)

const (
	largeObject   = 256 << 20
	smallObject   = 4 << 10
	objectClients = 8
)

// transfer uploads body to a key, or downloads the key and checks its length.
type transfer func(method, key string, body []byte) error

// withBuckets runs fn with a bucket of a cloud, and with a bucket of the same engine without a server in front of it.
func withBuckets(ctx context.Context, fn func(c *cloud, ours, bare transfer) error) error {
	return scratch(func(dir string) error {
		return withBucket(ctx, dir, func(c *cloud) error {
			cfg := objects.EngineConfig{Location: objects.Location{Dir: filepath.Join(dir, "bare")}, Socket: filepath.Join(dir, "bare.sock")}
			stop, err := startBareEngine(c.bin, cfg)
			if err != nil {
				return err
			}
			defer stop()
			bare := bareTransfer(ctx, cfg.Socket)
			if err := bare(http.MethodPost, "", nil); err != nil {
				return err
			}
			return fn(c, signedTransfer(ctx, c.address, nil), bare)
		})
	})
}

func startBareEngine(program string, cfg objects.EngineConfig) (stop func(), err error) {
	cmd := exec.Command(program, "objects")
	in, err1 := cmd.StdinPipe()
	out, err2 := cmd.StdoutPipe()
	if err := errors.Join(err1, err2, cmd.Start()); err != nil {
		return nil, err
	}
	err = json.NewEncoder(in).Encode(cfg)
	for word := ""; err == nil && word != objects.EngineReady; {
		_, err = fmt.Fscan(out, &word)
	}
	return func() {
		in.Close()
		_ = cmd.Wait() // the measurement is over
	}, err
}

func signedTransfer(ctx context.Context, address string, onPut http.Header) transfer {
	return bucketTransfer(ctx, signer, address, "bench", onPut)
}

func bucketTransfer(ctx context.Context, signer auth.Signer, address, bucket string, onPut http.Header) transfer {
	transport := &http.Transport{MaxIdleConnsPerHost: 64}
	signer.Service = "s3"
	return func(method, key string, body []byte) error {
		r, err := http.NewRequestWithContext(ctx, method, "http://"+address+strings.TrimSuffix("/"+bucket+"/"+key, "/"), nil)
		if err != nil {
			return err
		}
		if method == http.MethodPut {
			maps.Copy(r.Header, onPut)
		}
		r.Header.Set("X-Amz-Content-Sha256", "UNSIGNED-PAYLOAD")
		if err := signer.Sign(r, nil, time.Now()); err != nil {
			return err
		}
		return exchangeObject(transport, r, body)
	}
}

func bareTransfer(ctx context.Context, socket string) transfer {
	transport := &http.Transport{MaxIdleConnsPerHost: objectClients, DialContext: func(context.Context, string, string) (net.Conn, error) {
		return net.Dial("unix", socket)
	}}
	operations := map[string]string{http.MethodPost: "CreateBucket", http.MethodPut: "PutObject", http.MethodGet: "GetObject"}
	return func(method, key string, body []byte) error {
		return exchangeObject(transport, objects.ForVersion(operations[method], method, key, "").HTTP(ctx, "bare-0-bench"), body)
	}
}

func exchangeObject(transport http.RoundTripper, r *http.Request, body []byte) error {
	want := int64(len(body))
	if r.Method == http.MethodPut && want > 0 {
		r.Body, r.ContentLength, want = io.NopCloser(bytes.NewReader(body)), want, 0
	}
	resp, err := transport.RoundTrip(r)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s at %q: %w", r.Method, r.URL.Path, resp.Header.Get("Server"), objects.ErrorOf(resp))
	}
	n, err := objects.Copy(io.Discard, resp.Body)
	if n != want {
		return fmt.Errorf("%s %s has returned %d bytes", r.Method, r.URL.Path, n)
	}
	return err
}

func randomObject(size int) []byte {
	b := make([]byte, size)
	_, _ = rand.Read(b) // it never fails
	return b
}

// objectRate compares rates. load does the given number of units of work, and finds the key "large" in the bucket.
func objectRate(units float64, load func(do transfer, large []byte) error) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (ours, baseline float64, err error) {
		large := randomObject(largeObject)
		err = withBuckets(ctx, func(_ *cloud, through, bare transfer) (err error) {
			if err := errors.Join(through(http.MethodPut, "large", large), bare(http.MethodPut, "large", large)); err != nil {
				return err
			}
			round := func(do transfer) func() (time.Duration, error) {
				return func() (time.Duration, error) { return timed(func() error { return load(do, large) }) }
			}
			ours, baseline, err = turns(7, round(through), round(bare))
			return err
		})
		return units / ours, units / baseline, err
	}
}

func largeObjects(method string) func(context.Context, bool) (float64, float64, error) {
	return objectRate(largeObject>>20, func(do transfer, large []byte) error { return do(method, "large", large) })
}

// smallObjects writes and reads each object once.
func smallObjects(count int) func(context.Context, bool) (float64, float64, error) {
	return objectRate(float64(count), func(do transfer, large []byte) error {
		var all errgroup.Group
		all.SetLimit(objectClients)
		for range count {
			key, body := rand.Text(), large[:smallObject]
			all.Go(func() error { return errors.Join(do(http.MethodPut, key, body), do(http.MethodGet, key, body)) })
		}
		return all.Wait()
	})
}

// latencyDuringUploads compares the median time of an EC2 call while four clients upload with that on an idle server.
func latencyDuringUploads(call func(context.Context, *cloud) error) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (busy, idle float64, err error) {
		part := randomObject(16 << 20)
		err = withBuckets(ctx, func(c *cloud, upload, _ transfer) (err error) {
			latency := func() (time.Duration, error) {
				var all []time.Duration
				for range 100 {
					time.Sleep(10 * time.Millisecond)
					took, err := timed(func() error { return call(ctx, c) })
					all = append(all, took)
					if err != nil {
						return 0, err
					}
				}
				return time.Duration(median(all) * float64(time.Second)), nil
			}
			busy, idle, err = turns(5, func() (time.Duration, error) {
				running, stop := context.WithCancel(ctx)
				var uploads errgroup.Group
				for i := range 4 {
					uploads.Go(func() (err error) {
						for err == nil && running.Err() == nil {
							err = upload(http.MethodPut, fmt.Sprint(i), part)
						}
						return err
					})
				}
				took, err := latency()
				stop()
				return took, errors.Join(err, uploads.Wait())
			}, latency)
			return err
		})
		return busy, idle, err
	}
}

func readCall(ctx context.Context, c *cloud) error { return c.call(ctx, nil, "DescribeSubnets") }

func writeCall(ctx context.Context, c *cloud) error {
	return c.call(ctx, nil, "CreateKeyPair", "KeyName", rand.Text(), "KeyType", "ed25519")
}
