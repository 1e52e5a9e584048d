// Package migrate transfers running guests between hosts (live migration). Each host's agent drives its own hypervisor.
// QEMU reads and writes the guest's memory and disks through local unix sockets, and the agents relay each of these
// streams over a separate TLS connection. The package also transfers volume files and snapshots.
//
// The package makes no decisions. The control plane says which guest moves and which host owns it, and package boot
// records the outcome. If either agent exits, its streams close, the attempt fails, and the guest keeps running on the
// source.
//
// A boot is one run of an instance on one host, and its epoch is its number. A migrated guest gets a new epoch on the
// destination.
package migrate

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// Peers provides authenticated connections to the agents of other hosts.
type Peers interface {
	// Serve accepts connections until ctx ends. It calls accept with each connection and the authenticated ID of the
	// remote host.
	Serve(ctx context.Context, accept func(host string, c net.Conn)) error
	// Dial connects to an address, and fails unless the peer there is the given host.
	Dial(ctx context.Context, host, address string) (net.Conn, error)
}

// Flows transfers a guest's entries in the kernel's connection tracking table. Without them, the destination's stateful
// firewall would not recognize the guest's open connections.
type Flows interface {
	// Dump returns the tracked connections of a boot's interfaces.
	Dump(ctx context.Context, b *agentpb.Boot) ([]byte, error)
	// Restore adds the tracked connections to this host, and announces to the network that the boot's addresses are now
	// here. If flows is empty, it only makes the announcement.
	Restore(ctx context.Context, b *agentpb.Boot, flows []byte) error
}

// Mover implements boot.Mover. Set the exported fields before the first call.
type Mover struct {
	Hypervisor hypervisor.Migrator
	Peers      Peers
	Flows      Flows // nil if this host's firewall does not track connections
	Files      Files // opens volume files for other hosts; nil if this host does not send volumes outside a live migration
	Bases      Bases // finds the snapshots that a destination already has; nil if whole files are always sent
	// ExportCredits returns the CPU credits (the saved-up CPU allowance) of a guest that leaves, and ImportCredits
	// stores the credits of a guest that arrives. Both may be nil.
	ExportCredits func(b *agentpb.Boot) []byte
	ImportCredits func(instance string, epoch int64, credits []byte)
	// Repository returns this host's snapshot repository for other hosts to read, if it has the given ID. If the field
	// is nil, reads are refused.
	Repository func(ctx context.Context, id string) (repository.Blobs, error)
	// Inbox returns this host's snapshot repository with the given ID, for host to write to. If the field is nil,
	// writes are refused.
	Inbox func(ctx context.Context, id, host string) (repository.Blobs, error)
	// Socket returns the path of the unix socket for one stream of a migration. The socket's directory must hold
	// nothing else, because QEMU's user becomes its owner. Socket is nil if the hypervisor needs no sockets.
	Socket func(instance string, epoch int64, stream string) string
	// FlowsDir is where the tracked connections of incoming guests are saved, in case this process exits before it
	// restores them. If it is empty, they are kept only in memory.
	FlowsDir string
	Log      *slog.Logger

	mu       sync.Mutex
	expected map[string]*incomingGuest // by instance
	runID    string                    // a random ID of this process, by which other hosts notice a restart
}

var _ boot.Mover = (*Mover)(nil)

// incomingGuest is a guest that this host is ready to receive, or has received.
type incomingGuest struct {
	spec    hypervisor.Spec // the guest to create on this host
	from    *agentpb.From   // the migration's source
	started bool            // the source has opened the control stream
	flows   []byte          // the guest's tracked connections, from Flows.Dump on the source
}

// How long the source waits for the destination to answer each of a migration's two requests.
const (
	prepareTimeout = 3 * time.Minute  // to start a QEMU that waits for the guest; libvirt may first have to query QEMU's features
	finishTimeout  = 30 * time.Second // to confirm that the guest has arrived; the guest is paused meanwhile
)

// Expect implements boot.Mover.
func (m *Mover) Expect(spec hypervisor.Spec, from *agentpb.From) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.expected == nil {
		m.expected = map[string]*incomingGuest{}
	}
	if e := m.expected[spec.Instance]; e == nil || e.spec.Epoch != spec.Epoch {
		m.expected[spec.Instance] = &incomingGuest{spec: spec, from: from}
	}
}

// Expects implements boot.Mover.
func (m *Mover) Expects(instance string, epoch int64) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	e := m.expected[instance]
	return e != nil && e.spec.Epoch == epoch
}

// Forget implements boot.Mover.
func (m *Mover) Forget(instance string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.expected, instance)
	if m.FlowsDir != "" {
		_ = os.Remove(m.flowsPath(instance)) // a leftover file is harmless: the next migration replaces it
	}
}

// flowsPath returns the path of the file with an incoming guest's tracked connections.
func (m *Mover) flowsPath(instance string) string {
	return filepath.Join(m.FlowsDir, instance+".flows")
}

// saveFlows stores an incoming guest's tracked connections. The file is not synced, because it needs to survive only a
// restart of the agent, and not of the host.
func (m *Mover) saveFlows(e *incomingGuest, flows []byte) {
	m.mu.Lock()
	e.flows = flows
	m.mu.Unlock()

	if m.FlowsDir == "" {
		return
	}
	err := os.MkdirAll(m.FlowsDir, 0o700)
	if err == nil {
		err = os.WriteFile(m.flowsPath(e.spec.Instance), flows, 0o600)
	}
	if err != nil {
		m.Log.Warn("cannot save the tracked connections of an incoming guest", "instance_id", e.spec.Instance, "err", err)
	}
}

// RestoreConnections implements boot.Mover.
func (m *Mover) RestoreConnections(ctx context.Context, b *agentpb.Boot) error {
	m.mu.Lock()
	var flows []byte
	if e := m.expected[b.InstanceId]; e != nil && e.spec.Epoch == b.Epoch {
		flows = e.flows
	}
	m.mu.Unlock()

	if m.Flows == nil {
		return nil
	}
	if len(flows) == 0 && m.FlowsDir != "" {
		flows, _ = os.ReadFile(m.flowsPath(b.InstanceId)) // an earlier agent process received the guest
	}
	return m.Flows.Restore(ctx, b, flows)
}

// route returns the socket paths of a migration, and creates their directory. With shared storage, no disks are copied,
// so there is no socket for them.
func (m *Mover) route(instance string, epoch int64, shared bool) (hypervisor.Route, error) {
	if m.Socket == nil {
		return hypervisor.Route{}, nil
	}
	r := hypervisor.Route{Memory: m.Socket(instance, epoch, streamMemory)}
	if !shared {
		r.Disks = m.Socket(instance, epoch, streamDisks)
	}

	dir := filepath.Dir(r.Memory)
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return hypervisor.Route{}, err
	}
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, os.ErrExist) {
		return hypervisor.Route{}, err
	}
	return r, nil
}

// Send implements boot.Mover.
func (m *Mover) Send(ctx context.Context, b *agentpb.Boot) (hypervisor.SentGuest, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	to := b.To
	route, err := m.route(b.InstanceId, to.Epoch, to.Shared)
	if err != nil {
		return nil, err
	}

	if err := removeSockets(route); err != nil { // a crashed agent leaves its sockets behind
		return nil, err
	}
	defer func() { _ = removeSockets(route) }()

	// The control stream carries the requests to the destination. If it closes, the migration is cancelled.
	c, err := m.open(ctx, b, streamControl)
	if err != nil {
		return nil, err
	}
	other := newControlClient(c, cancel)
	defer other.close()

	// QEMU connects to local sockets, and its memory and disk streams are relayed from there.
	for name, path := range socketsByStream(route) {
		stop, err := m.forward(ctx, b, name, path, cancel)
		if err != nil {
			return nil, err
		}
		defer stop()
	}

	s, err := m.Hypervisor.Send(ctx, b.InstanceId, b.Epoch, route, remoteReceiver{m, b, other})
	if err != nil && ctx.Err() != nil {
		err = errors.Join(context.Cause(ctx), err)
	}
	return s, err
}

// open connects one stream to the migration's destination host.
func (m *Mover) open(ctx context.Context, b *agentpb.Boot, stream string) (net.Conn, error) {
	dial, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	c, err := m.Peers.Dial(dial, b.To.Host, b.To.Address)
	if err != nil {
		return nil, fmt.Errorf("connect to host %s at %s: %w", b.To.Host, b.To.Address, err)
	}
	if err := writeFrame(c, hello{Instance: b.InstanceId, Epoch: b.To.Epoch, Stream: stream}); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// remoteReceiver implements hypervisor.Receiver on the source, by forwarding the hypervisor's requests to the
// destination host.
type remoteReceiver struct {
	m           *Mover
	b           *agentpb.Boot // the boot that is migrating
	destination *controlClient
}

// Prepare sends the guest's description to the destination, which starts a QEMU that waits for the guest.
func (r remoteReceiver) Prepare(ctx context.Context, o hypervisor.Offer) (hypervisor.Answer, error) {
	failpoint.Hit("move.before.prepare")
	out, err := r.destination.call(ctx, prepareTimeout, request{Offer: &o, Changes: r.m.Bases != nil})
	failpoint.Hit("move.after.prepare")
	if err != nil {
		return hypervisor.Answer{}, err
	}
	if r.m.Bases != nil {
		out.Answer.Bitmaps = r.m.bitmapsFor(out.Bases)
	}
	return out.Answer, nil
}

// Finish tells the destination that the transfer is complete or cancelled. After a complete transfer the guest is
// paused, so its tracked connections and CPU credits are final, and are sent along.
func (r remoteReceiver) Finish(ctx context.Context, cookie []byte, cancelled bool) error {
	in := request{Finish: true, Cookie: cookie, Cancelled: cancelled}
	if !cancelled && r.m.Flows != nil {
		var err error
		if in.Flows, err = r.m.Flows.Dump(ctx, r.b); err != nil {
			r.m.Log.Warn("migrating a guest without its tracked connections", "instance_id", r.b.InstanceId, "err", err)
		}
	}
	if !cancelled && r.m.ExportCredits != nil {
		in.Credits = r.m.ExportCredits(r.b)
	}
	failpoint.Hit("move.before.finish")
	_, err := r.destination.call(ctx, finishTimeout, in)
	failpoint.Hit("move.after.finish")
	return err
}

// Serve accepts streams from other hosts until ctx ends.
func (m *Mover) Serve(ctx context.Context) error {
	return m.Peers.Serve(ctx, func(host string, c net.Conn) {
		defer c.Close()
		stop := context.AfterFunc(ctx, func() { c.Close() })
		defer stop()
		if err := m.serveStream(ctx, host, c); err != nil && ctx.Err() == nil {
			m.Log.Warn("a migration stream failed", "host_id", host, "err", err)
		}
	})
}

// serveStream serves one connection from host. The connection's first message says which stream it carries.
func (m *Mover) serveStream(ctx context.Context, host string, c net.Conn) error {
	var h hello
	_ = c.SetReadDeadline(time.Now().Add(10 * time.Second))
	if err := readFrame(c, &h); err != nil {
		return err
	}
	_ = c.SetReadDeadline(time.Time{})

	switch h.Stream {
	case streamVolume, streamCompanion:
		return m.sendVolume(host, h, c)
	case streamRepository:
		return m.serveRepository(ctx, h.Repository, host, c)
	}

	// Accept a migration only for the expected boot, and only from the expected host.
	m.mu.Lock()
	e := m.expected[h.Instance]
	ok := e != nil && e.spec.Epoch == h.Epoch && e.from.Host == host && (h.Stream != streamControl || !e.started)
	if ok && h.Stream == streamControl {
		e.started = true // an attempt is never repeated: a retry has a new epoch
	}
	m.mu.Unlock()
	if !ok {
		return fmt.Errorf("unexpected migration of boot %d of %s from host %s", h.Epoch, h.Instance, host)
	}

	route, err := m.route(h.Instance, h.Epoch, e.from.Shared)
	if h.Stream == streamControl {
		if err = errors.Join(err, removeSockets(route)); err != nil {
			return err
		}
		return m.serveControl(ctx, c, e, route)
	}

	// Relay a memory or disk stream to the socket on which the incoming QEMU listens.
	path := socketsByStream(route)[h.Stream]
	if path == "" {
		return fmt.Errorf("unknown stream %q", h.Stream)
	}
	var d net.Dialer
	local, err := d.DialContext(ctx, "unix", path)
	if err != nil {
		return err
	}
	defer local.Close()
	relay(c, local)
	return nil
}

// serveControl answers the source's requests on the control stream. When the stream closes, a guest that has not
// arrived completely is destroyed.
func (m *Mover) serveControl(ctx context.Context, c net.Conn, e *incomingGuest, route hypervisor.Route) error {
	bases := m.basesOf(e.spec)
	var guest hypervisor.IncomingGuest
	defer func() {
		if guest != nil {
			guest.Close()
		}
		_ = removeSockets(route)
	}()

	for {
		var in request
		if err := readFrame(c, &in); err != nil {
			if errors.Is(err, io.EOF) {
				return nil // the source has finished or given up
			}
			return err
		}

		var out response
		switch {
		case in.Offer != nil && !in.Changes && len(bases) > 0:
			out.Error = errBasesUnsupported.Error()
		case in.Offer != nil && guest == nil:
			failpoint.Hit("receive.before.prepare")
			arriving, err := m.Hypervisor.Receive(ctx, e.spec, route, *in.Offer)
			failpoint.Hit("receive.after.prepare")
			if err == nil {
				guest, out.Answer, out.Bases = arriving, arriving.Answer(), bases
			} else {
				out.Error = err.Error()
			}
		case in.Finish && guest != nil:
			m.saveFlows(e, in.Flows)
			if len(in.Credits) > 0 && m.ImportCredits != nil {
				m.ImportCredits(e.spec.Instance, e.spec.Epoch, in.Credits)
			}
			failpoint.Hit("receive.before.finish")
			if err := guest.Finish(ctx, in.Cookie, in.Cancelled); err != nil {
				out.Error = err.Error()
			}
			failpoint.Hit("receive.after.finish")
		default:
			out.Error = "unexpected request at this stage of the migration"
		}

		if err := writeFrame(c, out); err != nil {
			return err
		}
	}
}
