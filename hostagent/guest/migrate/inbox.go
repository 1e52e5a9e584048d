package migrate

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// processID returns a random ID that changes when the agent restarts. It is part of each response to a write, so that
// the writer notices a restart, which may have lost unsynced writes.
func (m *Mover) processID() string {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.runID == "" {
		m.runID = rand.Text()
	}
	return m.runID
}

// answerWrite applies a write request from host to this host's snapshot repository with the given id. It reads the blob
// (the object to store) from c. A failed write is reported in the response; a returned error means that the connection
// is unusable.
func (m *Mover) answerWrite(ctx context.Context, id, host string, in blobRequest, c io.Reader) (response, error) {
	if in.Size < 0 || in.Size > maxFrame {
		return response{}, fmt.Errorf("a blob of %d bytes is too large", in.Size)
	}
	blob := make([]byte, in.Size)
	if _, err := io.ReadFull(c, blob); err != nil {
		return response{}, err
	}
	if m.Inbox == nil {
		return response{Error: "this host has no repository"}, nil
	}

	blobs, err := m.Inbox(ctx, id, host)
	switch {
	case err != nil:
	case in.Put != "":
		err = blobs.Put(ctx, in.Put, blob)
	case in.Delete != "":
		err = blobs.Delete(ctx, in.Delete)
	default:
		err = blobs.Sync(ctx)
	}
	if err != nil {
		return response{Error: err.Error()}, nil
	}

	out := response{Run: m.processID()}
	if limited, ok := blobs.(interface{ Room() (int64, bool) }); ok && in.Delete != "" {
		if room, known := limited.Room(); known {
			out.Room = &room
		}
	}
	return out, nil
}

// An Inbox is another host's snapshot repository, opened so that this host can upload a snapshot that the other host is
// waiting for.
type Inbox struct {
	Repository *repository.Repository
	// Room is how many more bytes the repository could accept when it was opened. It is nil if that is unknown: the
	// repository is an S3 bucket, or its host runs an older release.
	Room  *int64
	Close func() // closes the connections to the other host
}

// OpenInbox opens another host's repository, to upload the snapshot with the given ID.
func (m *Mover) OpenInbox(ctx context.Context, at *agentpb.PeerRepository, snapshot string) (Inbox, error) {
	remote := &remoteInbox{remoteBlobs: &remoteBlobs{peers: m.Peers, remote: at}}
	// Deleting a blob that does not exist checks the permission to write, and returns the free space.
	probe, err := remote.sendWrite(ctx, blobRequest{Delete: snapshot + "/probe"})
	if err != nil {
		remote.close()
		return Inbox{}, err
	}

	r, err := repository.Open(ctx, remote, at.Id)
	if err != nil {
		remote.close()
		return Inbox{}, err
	}
	r.StartSlowly()
	return Inbox{Repository: r, Room: probe.Room, Close: remote.close}, nil
}

// remoteInbox adds writing to remoteBlobs, which only reads. Its writes fail once the other host's agent has restarted,
// because earlier writes may be lost.
type remoteInbox struct {
	*remoteBlobs
	first     sync.Once // sets processID from the first response
	processID string    // identifies the agent process that answered the first write
}

// write is sendWrite for callers that do not need the response.
func (r *remoteInbox) write(ctx context.Context, in blobRequest) error {
	_, err := r.sendWrite(ctx, in)
	return err
}

// sendWrite sends a write request, and checks that the same agent process has answered all writes.
func (r *remoteInbox) sendWrite(ctx context.Context, in blobRequest) (response, error) {
	out, _, err := r.requestWithRetry(ctx, in)
	if err != nil {
		return out, err
	}
	r.first.Do(func() { r.processID = out.Run })
	if out.Run != r.processID || out.Run == "" {
		return out, fmt.Errorf("%w: host %s has restarted", repository.ErrAbsent, r.remote.Host)
	}
	return out, nil
}

// Put implements repository.Blobs.
func (r *remoteInbox) Put(ctx context.Context, name string, blob []byte) error {
	return r.write(ctx, blobRequest{Put: name, Size: int64(len(blob)), blob: blob})
}

// Delete implements repository.Blobs.
func (r *remoteInbox) Delete(ctx context.Context, name string) error {
	return r.write(ctx, blobRequest{Delete: name})
}

// Sync implements repository.Blobs.
func (r *remoteInbox) Sync(ctx context.Context) error { return r.write(ctx, blobRequest{Sync: true}) }

// Create always fails: only a repository's own host can initialize it.
func (r *remoteInbox) Create(context.Context, string, []byte) error {
	return errors.New("another host's repository cannot be created")
}
