package agent

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
)

// fetchRetryLimit is how long an image's download may keep failing before the launches that need it fail on this host.
// Another host may have the image, or may be able to download it.
const fetchRetryLimit = 2 * time.Minute

// notFoundRetryLimit is like fetchRetryLimit, for an image that all servers report as missing. It is not zero, because
// a server may have only just started.
const notFoundRetryLimit = 10 * time.Second

// fetches runs long copies, such as the download of an image, in the background. All callers that wait for the same key
// share one fetch. A fetch has no time limit, and continues when its callers stop waiting.
type fetches struct {
	ctx     context.Context // the agent's context, in which all fetches run
	running sync.WaitGroup  // counts the background goroutines

	mu  sync.Mutex
	all map[string]*fetch // running and failed fetches by key, such as an image's digest
}

// fetch is the latest attempt to fetch an item.
type fetch struct {
	done         chan struct{} // closed when the attempt ends
	err          error
	failingSince time.Time // when the first of the consecutive failures occurred
}

func (f *fetches) setUp(ctx context.Context) { f.ctx, f.all = ctx, map[string]*fetch{} }

// waitOrFail is like wait, but returns an error: boot.ErrNotYet if ctx ends first, and a permanent boot.Failure if the
// fetch has kept failing for too long.
func (f *fetches) waitOrFail(ctx context.Context, key string, get func(context.Context, string) error) error {
	now := f.wait(ctx, key, get)
	if now == nil {
		return boot.ErrNotYet
	}

	if errors.Is(now.err, fs.ErrNotExist) && time.Since(now.failingSince) >= notFoundRetryLimit {
		const code = "Client.InvalidSnapshot.NotFound"
		return &boot.Failure{Code: code, Message: "the image file was not found on this host or on any server: " +
			"the operator can restore it by importing the same file again"}
	}
	if now.err != nil && time.Since(now.failingSince) >= fetchRetryLimit {
		return &boot.Failure{Code: "Server.InternalError", Message: fmt.Sprintf("cannot download the image to this host: %v", now.err)}
	}
	return now.err
}

// wait starts get in the background unless a fetch with the same key is running, and returns the attempt when it has
// finished. It returns nil if ctx ends first.
func (f *fetches) wait(ctx context.Context, key string, get func(context.Context, string) error) *fetch {
	f.mu.Lock()
	now := f.all[key]
	if now == nil || now.finished() {
		next := &fetch{done: make(chan struct{})}
		if now != nil {
			next.failingSince = now.failingSince
		}
		now, f.all[key] = next, next
		f.running.Go(func() { f.run(next, key, get) })
	}
	f.mu.Unlock()

	select {
	case <-now.done:
	case <-ctx.Done():
		return nil
	}
	return now
}

// lastError returns the error of the latest attempt to fetch an image, if that attempt failed.
func (f *fetches) lastError(digest string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if now := f.all[digest]; now != nil && now.finished() {
		return fmt.Errorf("cannot download the image to this host: %w", now.err)
	}
	return nil
}

func (f *fetch) finished() bool {
	select {
	case <-f.done:
		return true
	default:
		return false
	}
}

// run performs one attempt. A failed attempt stays in the map, so that the next attempt knows when the failures began.
func (f *fetches) run(now *fetch, key string, get func(context.Context, string) error) {
	err := get(f.ctx, key)
	f.mu.Lock()
	defer f.mu.Unlock()
	defer close(now.done)
	now.err = err
	if err == nil {
		delete(f.all, key)
	} else if now.failingSince.IsZero() {
		now.failingSince = time.Now()
	}
}
