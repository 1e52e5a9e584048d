package migrate

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/internal/socket"
	"github.com/micacloud/mica/proto/agentpb"
)

// The streams of a live migration, which moves a running guest from a source host to a destination host. Each stream
// has its own connection.
const (
	streamControl = "control" // the source's requests and the destination's responses
	streamMemory  = "memory"  // the guest's memory and device state
	streamDisks   = "disks"   // the content of the guest's disks
)

// hello is the first message on every connection, and says which stream follows. A control stream continues with
// requests and responses. The memory and disk streams continue with QEMU's raw data.
type hello struct {
	Instance string `json:"instance"`
	Epoch    int64  `json:"epoch"`            // the number of the instance's run on the destination, or of a volume's move
	Stream   string `json:"stream"`           // the kind of stream, such as streamControl
	Volume   string `json:"volume,omitempty"` // set instead of Instance when a volume's file is transferred

	Companion  string `json:"companion,omitempty"`  // names a file that accompanies the volume, such as its guest's UEFI variables
	Repository string `json:"repository,omitempty"` // the ID of a snapshot repository
}

// request is a message from the source on the control stream. The first request has Offer, and asks the destination to
// start a QEMU that waits for the guest. The second has Finish, and completes or cancels the migration.
type request struct {
	Offer *hypervisor.Offer `json:"offer,omitempty"`
	// With Offer: the source can send only a volume's changes since a snapshot.
	Changes   bool   `json:"changes,omitempty"`
	Finish    bool   `json:"finish,omitempty"`
	Cookie    []byte `json:"cookie,omitempty"`    // opaque data that libvirt passes between the phases of a migration
	Cancelled bool   `json:"cancelled,omitempty"` // with Finish: the destination must discard the guest
	// With Finish: the guest's open connections, for the destination's firewall.
	Flows   []byte `json:"flows,omitempty"`
	Credits []byte `json:"credits,omitempty"` // with Finish: the guest's saved-up CPU allowance
}

// response is the reply to a request on any stream. The kind of request determines which fields are set.
type response struct {
	Answer hypervisor.Answer `json:"answer"` // the reply to request.Offer
	Error  string            `json:"error,omitempty"`
	// The length of the file or blob (an object in a snapshot repository) that follows.
	Size int64 `json:"size,omitempty"`

	// Bases comes with Answer. It has, by volume ID, the snapshot that the destination already has, so that the source
	// sends only later changes.
	Bases map[string]string `json:"bases,omitempty"`

	Absent bool     `json:"absent,omitempty"` // the file or blob does not exist
	Names  []string `json:"names,omitempty"`  // the result of listing blobs
	// Identifies the responding process, so that a host that uploads blobs notices a restart.
	Run  string `json:"run,omitempty"`
	Room *int64 `json:"room,omitempty"` // in the reply to a deletion: how many more bytes the repository accepts
}

// maxFrame is the maximum size of one message, in bytes.
const maxFrame = 64 << 20

// writeFrame writes v as JSON, preceded by its length as a 4-byte big-endian number.
func writeFrame(w io.Writer, v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return err
	}
	if len(b) > maxFrame {
		return fmt.Errorf("message too large: %d bytes", len(b))
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...))
	return err
}

// readFrame reads a message that writeFrame wrote.
func readFrame(r io.Reader, v any) error {
	var size [4]byte
	if _, err := io.ReadFull(r, size[:]); err != nil {
		return err
	}
	n := binary.BigEndian.Uint32(size[:])
	if n > maxFrame {
		return fmt.Errorf("message too large: %d bytes", n)
	}
	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return err
	}
	return json.Unmarshal(b, v)
}

// controlClient sends requests on the control stream, one at a time. If the connection closes, it cancels the
// migration.
type controlClient struct {
	c       net.Conn
	answers chan response // the responses, from the goroutine that reads the connection
	closed  chan struct{} // closed together with the connection
	once    sync.Once     // makes close idempotent
}

// errDisconnected means that the control connection to the other host has closed.
var errDisconnected = errors.New("the connection to the other host was closed")

// newControlClient starts to read responses from c. It calls cancel when the connection ends.
func newControlClient(c net.Conn, cancel context.CancelCauseFunc) *controlClient {
	o := &controlClient{c: c, answers: make(chan response), closed: make(chan struct{})}
	go func() {
		for {
			var in response
			if err := readFrame(c, &in); err != nil {
				cancel(fmt.Errorf("%w: %w", errDisconnected, err))
				o.close()
				return
			}
			select {
			case o.answers <- in:
			case <-o.closed:
				return
			}
		}
	}()
	return o
}

func (o *controlClient) close() {
	o.once.Do(func() {
		close(o.closed)
		o.c.Close()
	})
}

// call sends a request and waits for the response. A timeout closes the connection, because a late response would be
// mistaken for the response to the next request.
func (o *controlClient) call(ctx context.Context, limit time.Duration, in request) (response, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if err := writeFrame(o.c, in); err != nil {
		return response{}, fmt.Errorf("%w: %w", errDisconnected, err)
	}

	select {
	case out := <-o.answers:
		if out.Error != "" {
			return out, errors.New("the other host reported: " + out.Error)
		}
		return out, nil
	case <-o.closed:
		return response{}, errDisconnected
	case <-ctx.Done():
		o.close()
		return response{}, ctx.Err()
	}
}

// socketsByStream returns the paths of a migration's unix sockets, by stream name.
func socketsByStream(r hypervisor.Route) map[string]string {
	out := map[string]string{}
	if r.Memory != "" {
		out[streamMemory] = r.Memory
	}
	if r.Disks != "" {
		out[streamDisks] = r.Disks
	}
	return out
}

// removeSockets deletes the files of a migration's unix sockets, if they exist.
func removeSockets(r hypervisor.Route) error {
	for _, path := range socketsByStream(r) {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// forward listens on the unix socket at path, and relays each connection from the local QEMU to the destination host as
// the stream name. It calls cancel if the destination cannot be reached. stop closes the listener.
func (m *Mover) forward(ctx context.Context, b *agentpb.Boot, name, path string, cancel context.CancelCauseFunc) (stop func(), err error) {
	l, err := net.Listen("unix", path)
	if err != nil {
		return nil, err
	}
	// Opening the socket to all users is safe: only QEMU's user can enter its directory.
	if err := socket.Admit(path); err != nil {
		l.Close()
		return nil, err
	}

	var all sync.WaitGroup
	all.Go(func() {
		for {
			local, err := l.Accept()
			if err != nil {
				return
			}
			all.Go(func() {
				defer local.Close()
				c, err := m.open(ctx, b, name)
				if err != nil {
					cancel(fmt.Errorf("the %s: %w", name, err))
					return
				}
				defer c.Close()
				end := context.AfterFunc(ctx, func() { c.Close(); local.Close() })
				defer end()
				relay(c, local)
			})
		}
	})
	return func() { l.Close() }, nil
}

// relay copies data between two connections in both directions, until both directions have ended. When one direction
// ends, it closes only the writing side of the receiver (a half-close), or both connections if that is impossible.
func relay(a, b net.Conn) {
	var both sync.WaitGroup
	one := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		if half, ok := to.(interface{ CloseWrite() error }); ok && half.CloseWrite() == nil {
			return
		}
		a.Close()
		b.Close()
	}
	both.Go(func() { one(a, b) })
	both.Go(func() { one(b, a) })
	both.Wait()
}
