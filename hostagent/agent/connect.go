package agent

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/host/hostdev"
	"github.com/micacloud/mica/hostagent/network/balancer"
	"github.com/micacloud/mica/hostagent/network/clientvpn"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// nextServerDelay is how long the agent waits for a server's reply before it also contacts another server.
	nextServerDelay = 250 * time.Millisecond
	// firstReplyTimeout is the timeout for a server's first reply, including the time to connect and to wait for an election.
	firstReplyTimeout = 6 * time.Second
)

// removedRetryDelay is the longest time that a host that was removed from the cluster waits before it tries to connect
// again.
const removedRetryDelay = 2 * time.Minute

// link is the connection and the gRPC stream of a session that a server has accepted with a welcome message.
type link struct {
	storage           string // the name of the shared storage that this host sent in its Hello
	server            string // the server's address
	conn              *grpc.ClientConn
	stream            agentpb.Control_SessionClient
	heartbeatInterval time.Duration // how often the server expects a heartbeat
	cancel            func()        // cancels stream
}

// close ends the session.
func (l *link) close() {
	l.cancel()
	_ = l.conn.Close()
}

// connect contacts the servers, other than those in except, until one of them accepts this host. It returns nil if ctx
// ends first.
func (a *Agent) connect(ctx context.Context, except ...string) *link {
	for from := time.Now(); ctx.Err() == nil; {
		l, err := a.findLeader(ctx, except)
		if err == nil {
			a.removed.Store(false)
			return l
		}

		if ctx.Err() != nil {
			return nil
		}
		pause := a.connectFailed(err, time.Since(from))
		backoff.Sleep(ctx, pause)
	}
	return nil
}

// connectFailed logs why no server has accepted this host for the duration downtime, and returns how long to wait
// before the next attempt. The host's removal from the cluster is permanent, so it is logged only once.
func (a *Agent) connectFailed(err error, downtime time.Duration) time.Duration {
	if a.cfg.RemovalAdvice != nil {
		if advice := a.cfg.RemovalAdvice(err); advice != "" {
			if !a.removed.Swap(true) {
				a.cfg.Log.Error(advice, "host_id", a.cfg.HostID, "err", err)
			}
			a.wakeOfflineStarts()
			return removedRetryDelay/2 + rand.N(removedRetryDelay/2)
		}
	}

	pause := retryDelay(downtime)
	a.cfg.Log.Warn("cannot connect to any server; guests keep running, except those that the guardian fences", "host_id", a.cfg.HostID, "err", err, "retry", pause)
	return pause
}

// retryDelay returns how long to wait after the servers have been unreachable for the duration downtime. The delay is a
// small fraction of that duration, and has jitter so that hosts do not all retry at once.
func retryDelay(downtime time.Duration) time.Duration {
	p := min(max(downtime/8, 100*time.Millisecond), 5*time.Second)
	return p/2 + rand.N(p/2)
}

// helloResult is a server's first reply: an open session, the leader's address, or an error.
type helloResult struct {
	server, leader string // the addresses of the server that was asked, and of the leader to which it redirects
	link           *link  // nil unless the server has accepted this host
	err            error
}

// findLeader makes one attempt to open a session with the leader of the servers, skipping those in except. It contacts
// one server, adds another whenever nextServerDelay passes without a reply, and follows redirects immediately. It
// returns the first session that is accepted, because a server accepts a host only after confirming that it is the
// leader.
func (a *Agent) findLeader(ctx context.Context, except []string) (*link, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	rest := []string{""}
	if a.cfg.Servers != nil {
		rest = slices.Clone(a.cfg.Servers())
		rand.Shuffle(len(rest), func(i, j int) { rest[i], rest[j] = rest[j], rest[i] })
	}

	answers, asked, open := make(chan helloResult), map[string]bool{}, 0
	for _, server := range except {
		asked[server] = true
	}

	// ask contacts a server in the background. It returns false if the server was already contacted.
	ask := func(server string) bool {
		if asked[server] {
			return false
		}
		asked[server] = true
		open++
		go func() {
			t := a.hello(ctx, server)
			select {
			case answers <- t:
			case <-ctx.Done():
				if t.link != nil {
					t.link.close()
				}
			}
		}()
		return true
	}

	next := func() {
		for len(rest) > 0 {
			server := rest[0]
			rest = rest[1:]
			if ask(server) {
				return
			}
		}
	}

	failed := errors.New("no other server is known")
	for next(); open > 0; {
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(nextServerDelay):
			next()
		case t := <-answers:
			open--
			if t.link != nil {
				return t.link, nil
			}
			if t.leader == "" || !ask(t.leader) {
				next()
			}
			failed = errors.Join(failed, t.err)
		}
	}
	return nil, failed
}

// hello connects to a server, sends this host's Hello, and returns the outcome.
func (a *Agent) hello(ctx context.Context, server string) helloResult {
	t := helloResult{server: server}
	conn, err := a.cfg.Dial(server)
	if err != nil {
		t.err = err
		return t
	}

	// The session must outlive ctx, which ends when findLeader returns. Until the server replies, both ctx and the
	// timeout can still cancel the session.
	sessionCtx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	l := &link{server: server, conn: conn, cancel: cancel}
	detach, timeout := context.AfterFunc(ctx, cancel), time.AfterFunc(firstReplyTimeout, cancel)
	first, err := a.sendHello(sessionCtx, l)
	inTime := timeout.Stop()

	if err == nil && first.GetWelcome() != nil {
		err = a.setAsideObsolete(ctx, first.GetWelcome().SetAside)
	}
	if err == nil && first.GetWelcome() != nil {
		if err = a.checkServerHistory(first.GetWelcome().History); err != nil {
			err = fmt.Errorf("this host refuses to follow the server: %w", err)
		}
	}

	if detach() && inTime && err == nil && first.GetWelcome() != nil {
		a.clock.set(first.GetWelcome().ClockUnixNano)
		l.heartbeatInterval = time.Duration(first.GetWelcome().HeartbeatMs) * time.Millisecond
		t.link = l
		return t
	}

	l.close()
	switch to := first.GetRedirect(); {
	case to != nil:
		a.cfg.OnServers(&agentpb.Servers{Servers: to.Servers})
		t.leader = to.Address
		t.err = fmt.Errorf("%s: not the leader; the leader is at %s", server, to.Address)
		if to.Address == "" {
			t.err = fmt.Errorf("%s: the cluster currently has no leader", server)
		}
	case !inTime:
		t.err = fmt.Errorf("%s: no response within %v", server, firstReplyTimeout)
	case err == nil:
		t.err = fmt.Errorf("%s: the session did not start with a welcome message", server)
	default:
		t.err = fmt.Errorf("%s: %w", server, err)
	}
	return t
}

// sendHello opens the session's stream, sends the Hello that describes this host, and returns the server's answer.
func (a *Agent) sendHello(ctx context.Context, l *link) (first *agentpb.ToAgent, err error) {
	if l.stream, err = agentpb.NewControlClient(l.conn).Session(ctx); err != nil {
		return nil, err
	}

	c := &a.cfg
	l.storage = a.storageName()
	hello := &agentpb.Hello{
		HostId: c.HostID, Name: c.Name, Zone: c.Zone, Region: c.Region, Arch: c.Arch, Vcpus: int32(c.VCPUs), MemoryMib: c.MemoryMiB,
		Hypervisor: c.HypervisorName, Accel: string(c.Accel), Version: c.Version, Storage: l.storage, Underlay: c.underlay(), Migration: c.migrationAddress(),
		TunnelPort: int32(c.TunnelPort), Addresses: c.hostAddresses(),
		Parts: true, Disks: boot.MaxDisks, Flat: true, Alone: c.APIOnly, Transfers: true, History: a.assignments.History(), Rejoined: a.followRequested(),
		// The servers give a host only the work that its features allow. A simulated host, which has no Kernel or no
		// Images, claims the features that it can simulate.
		Features: append([]string{"guest-agent", "guest-peripherals", "instance-store", "lan", "saved-memory", "verified-imports", "vpc-endpoints"}, boot.HardwareFeatures(c.Accel)...),
	}
	hello.Features = append(append(hello.Features, "ova-disks"), windowsFeatures(c.Accel)...)
	addTopology(hello, c.Topology)
	hello.Features = append(hello.Features, "buckets", "encrypted-tunnels", "guest-exec", "traffic-mirroring")
	hello.Features = append(hello.Features, "cpu-model", "hosted-zones", "kept-hardware", "load", "peer-storage", "replication")
	hello.Features = append(hello.Features, "amazon-firmware", "routers", "status-checks")

	if c.Kernel == nil || kernel.CanReturnReplies() {
		hello.Features = append(hello.Features, "client-address")
	}
	if c.Kernel == nil || balancer.Installed() {
		hello.Features = append(hello.Features, "load-balancer", "load-balancer-rewrites", "privatelink")
	}
	if c.Kernel == nil || c.Settings.CheckIPv6() == nil {
		hello.Features = append(hello.Features, "ipv6")
	}
	if c.Kernel == nil || clientvpn.Installed() {
		hello.Features = append(hello.Features, "client-vpn")
	}
	hello.Features = append(hello.Features, routerBoxFeatures(c.Kernel == nil)...)
	if c.Images != nil {
		hello.Features = append(hello.Features,
			"backups", "bucket-backups", "firmware-copies", "held-disks", "pools", "resumable-replicas", "sites", "tpm-transfer")
	}
	if c.Images == nil || (c.FileServers != nil && c.FileServers.Installed()) {
		hello.Features = append(hello.Features, "file-systems")
	}
	if a.supportsBases(ctx) {
		hello.Features = append(hello.Features, "migration-bases")
	}
	if c.Ceph != nil {
		hello.Features = append(hello.Features, "managed-ceph")
	}
	if c.Devices != nil {
		hello.Features = append(hello.Features, hostdev.Feature)
	}
	if c.Images != nil && c.Images.HasCeph() {
		hello.Features = append(hello.Features, "ceph")
	}
	if c.Guardian != "" {
		hello.Features = append(hello.Features, "guard-release")
	}

	hello.ClockUnixNano = time.Now().UnixNano()
	hello.Features = featuresForArch(c.Arch, hello.Features)
	if err := l.stream.Send(&agentpb.FromAgent{Kind: &agentpb.FromAgent_Hello{Hello: hello}}); err != nil {
		return nil, err
	}

	if first, err = l.stream.Recv(); !first.GetSendInventory() {
		return first, err
	}

	// A server that was restored from a backup first asks for this host's volumes and guests, and only then answers the
	// Hello.
	inventory, err := a.inventory()
	if err == nil {
		err = l.stream.Send(&agentpb.FromAgent{Kind: &agentpb.FromAgent_Inventory{Inventory: inventory}})
	}
	if err != nil {
		return nil, fmt.Errorf("send the inventory: %w", err)
	}
	return l.stream.Recv()
}
