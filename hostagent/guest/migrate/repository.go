package migrate

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// streamRepository names the kind of connection between hosts that carries requests for the blobs (stored objects) of a
// snapshot repository, one at a time. A requested blob's bytes follow the response.
const streamRepository = "repository"

// blobRequest describes exactly one operation on a repository. A Put request is followed by Size bytes of content.
type blobRequest struct {
	Get  string `json:"get,omitempty"`  // the name of a blob to read
	List string `json:"list,omitempty"` // a folder whose blobs to list

	Put    string `json:"put,omitempty"`    // the name of a blob to write
	Size   int64  `json:"size,omitempty"`   // the length of that blob
	Delete string `json:"delete,omitempty"` // the name of a blob to delete
	Sync   bool   `json:"sync,omitempty"`   // make the earlier writes durable
	blob   []byte // the content for Put
}

// serveRepository answers host's requests for the repository with the given id, until host closes the connection.
func (m *Mover) serveRepository(ctx context.Context, id, host string, c net.Conn) error {
	for {
		var in blobRequest
		if err := readFrame(c, &in); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}

		if in.Put != "" || in.Delete != "" || in.Sync {
			out, err := m.answerWrite(ctx, id, host, in, c)
			if err == nil {
				err = writeFrame(c, out)
			}
			if err != nil {
				return err
			}
			continue
		}

		out, blob, err := m.answerRead(ctx, id, in)
		out.Absent = errors.Is(err, repository.ErrNotFound)
		if err != nil {
			out.Error = err.Error()
		}
		if err := writeFrame(c, out); err != nil {
			return err
		}
		if _, err := c.Write(blob); err != nil {
			return err
		}
	}
}

// answerRead serves a Get or List request from this host's repository.
func (m *Mover) answerRead(ctx context.Context, id string, in blobRequest) (out response, blob []byte, err error) {
	if m.Repository == nil {
		return out, nil, errors.New("this host has no repository")
	}
	blobs, err := m.Repository(ctx, id)
	if err != nil {
		return out, nil, err
	}

	if in.List == "" {
		if blob, err = blobs.Get(ctx, in.Get); err != nil {
			return out, nil, err
		}
		return response{Size: int64(len(blob))}, blob, nil
	}
	for name, err := range blobs.List(ctx, in.List) {
		if err != nil {
			return response{}, nil, err
		}
		out.Names = append(out.Names, name)
	}
	return out, nil, nil
}

// OpenRepository opens another host's repository for reading. Call done afterwards.
func (m *Mover) OpenRepository(ctx context.Context, at *agentpb.PeerRepository) (r *repository.Repository, done func(), err error) {
	remote := &remoteBlobs{peers: m.Peers, remote: at}
	if r, err = repository.Open(ctx, repository.ReadOnly(remote), at.Id); err != nil {
		remote.close()
		return nil, nil, err
	}
	return r, remote.close, nil
}

// remoteBlobs reads another host's repository. Its methods that write are not implemented, so wrap it in
// repository.ReadOnly.
type remoteBlobs struct {
	repository.Blobs                         // nil; embedded only to satisfy the interface
	peers            Peers                   // dials the other host
	remote           *agentpb.PeerRepository // the other host's address, and the repository's ID

	mu       sync.Mutex
	idle     []net.Conn // open connections that are ready for the next request
	answered bool       // the host has responded at least once
	closed   bool
}

const (
	// restartGrace is how long a request is retried if the other host has answered before, so that a long transfer
	// survives a restart of that host's agent.
	restartGrace = time.Minute
	// blobTimeout is how long the other host has for one answer. It is long because the repository may be an S3 bucket,
	// to which the other host retries its own requests.
	blobTimeout = 6 * time.Minute
)

// String implements repository.Blobs.
func (r *remoteBlobs) String() string { return "the repository of host " + r.remote.Host }

// Get implements repository.Blobs.
func (r *remoteBlobs) Get(ctx context.Context, name string) ([]byte, error) {
	_, blob, err := r.requestWithRetry(ctx, blobRequest{Get: name})
	return blob, err
}

// List implements repository.Blobs.
func (r *remoteBlobs) List(ctx context.Context, folder string) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		out, _, err := r.requestWithRetry(ctx, blobRequest{List: folder})
		if err != nil {
			yield("", err)
			return
		}
		for _, name := range out.Names {
			if !yield(name, nil) {
				return
			}
		}
	}
}

// Folders always fails: the protocol has no request for it.
func (r *remoteBlobs) Folders(context.Context) ([]string, error) {
	return nil, errors.New("another host's repository cannot be listed")
}

// requestWithRetry sends a request. After a connection error, it retries for up to restartGrace if the host has
// answered before.
func (r *remoteBlobs) requestWithRetry(ctx context.Context, in blobRequest) (response, []byte, error) {
	for began := time.Now(); ; {
		out, blob, err := r.exchange(ctx, in)
		r.mu.Lock()
		r.answered = r.answered || err == nil
		patient := r.answered && time.Since(began) < restartGrace
		r.mu.Unlock()

		switch {
		case err == nil && out.Absent:
			return out, nil, repository.ErrNotFound
		case err == nil && strings.HasPrefix(out.Error, repository.ErrFull.Error()):
			return out, nil, fmt.Errorf("%w%s", repository.ErrFull, strings.TrimPrefix(out.Error, repository.ErrFull.Error()))
		case err == nil && out.Error != "":
			return out, nil, fmt.Errorf("%w: host %s reports: %s", repository.ErrAbsent, r.remote.Host, out.Error)
		case err == nil:
			return out, blob, nil
		case !patient:
			return out, nil, fmt.Errorf("%w: connect to host %s at %s: %w", repository.ErrAbsent, r.remote.Host, r.remote.Address, err)
		}

		if !backoff.Sleep(ctx, time.Second) {
			return out, nil, context.Cause(ctx)
		}
	}
}

// exchange sends one request over an idle or a new connection.
func (r *remoteBlobs) exchange(ctx context.Context, in blobRequest) (out response, blob []byte, err error) {
	c, err := r.connect(ctx)
	if err != nil {
		return out, nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, blobTimeout)
	defer cancel()
	keep := context.AfterFunc(ctx, func() { c.Close() })
	defer func() { r.release(c, keep() && err == nil) }()

	if err = writeFrame(c, in); err == nil && len(in.blob) > 0 {
		_, err = c.Write(in.blob)
	}
	if err == nil {
		err = readFrame(c, &out)
	}
	if err != nil {
		return out, nil, err
	}

	if out.Size < 0 || out.Size > maxFrame {
		return out, nil, fmt.Errorf("a blob of %d bytes is too large", out.Size)
	}
	blob = make([]byte, out.Size)
	_, err = io.ReadFull(c, blob)
	return out, blob, err
}

// connect returns an idle connection, or opens a new connection.
func (r *remoteBlobs) connect(ctx context.Context) (net.Conn, error) {
	r.mu.Lock()
	if last := len(r.idle) - 1; last >= 0 {
		defer r.mu.Unlock()
		c := r.idle[last]
		r.idle = r.idle[:last]
		return c, nil
	}
	r.mu.Unlock()

	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	c, err := r.peers.Dial(ctx, r.remote.Host, r.remote.Address)
	if err != nil {
		return nil, err
	}
	if err := writeFrame(c, hello{Stream: streamRepository, Repository: r.remote.Id}); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// release keeps a connection for the next request, or closes it if it cannot be reused.
func (r *remoteBlobs) release(c net.Conn, reusable bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if reusable && !r.closed {
		r.idle = append(r.idle, c)
	} else {
		c.Close()
	}
}

func (r *remoteBlobs) close() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, c := range r.idle {
		c.Close()
	}
	r.idle, r.closed = nil, true
}
