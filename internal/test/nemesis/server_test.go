package nemesis

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/controlplane/api/action"
	front "github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/assembly"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/clock"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/consensus/simdisk"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// server is one `mica server`: its persistent state, and its process, which may be down.
type server struct {
	c    *cluster
	name string
	disk simdisk.Disk
	slow atomic.Int64 // the longest that a write takes
	skew atomic.Int64 // how far its wall clock is ahead of the others

	// empty is the disk that the server uses while it has lost its log and leads its own empty cloud. Otherwise it is
	// nil.
	empty *simdisk.Disk

	mu  sync.Mutex
	run *process // nil: it is down
}

// process is one run of a server.
type process struct {
	node     *consensus.Node
	registry *wire.Registry[*action.Call]
	front    *front.Server
	peers    *http.Client // to other servers
	cancel   context.CancelFunc
	wg       sync.WaitGroup
	web      *http.Server
	agents   *grpc.Server
	hosts    *dispatch.Server
}

// hostLease is the same as in the product.
const hostLease = 30 * time.Second

func (s *server) now() time.Time { return time.Now().Add(time.Duration(s.skew.Load())) }

// process returns the running process, or nil.
func (s *server) process() *process {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.run
}

// node returns the server's node, or nil while it is down.
func (s *server) node() *consensus.Node {
	if p := s.process(); p != nil {
		return p.node
	}
	return nil
}

// start runs the server from the state on its disk.
func (s *server) start(bootstrap bool) {
	if s.empty != nil {
		s.stop()
		s.empty = nil
	}
	s.begin(&s.disk, bootstrap)
}

// forget runs the server without its log, like an older release that is started to bootstrap a cluster.
func (s *server) forget() {
	s.stop()
	s.empty = new(simdisk.Disk)
	s.begin(s.empty, true)
}

// begin runs the server on a disk.
func (s *server) begin(disk *simdisk.Disk, bootstrap bool) {
	l, err := s.c.net.Listen(s.name + ":raft")
	s.c.must(err)
	p := &process{peers: s.c.httpClient(s.name)}
	p.node, err = consensus.Open(consensus.Config{
		ID: s.name, Bootstrap: bootstrap, Storage: disk.Open(), Clock: clock.New(clock.Machine{Name: s.name, Wall: s.now}), Logger: s.c.log.With("server", s.name),
		Stream: &consensus.Stream{Listener: l, DialPeer: func(address string, timeout time.Duration) (net.Conn, error) {
			ctx, cancel := context.WithTimeout(context.Background(), timeout)
			defer cancel()
			return s.c.net.Dial(ctx, s.name, address)
		}},
		Fatal: func(err error) {
			if !errors.Is(err, simdisk.ErrDead) {
				s.c.fail("%s cannot go on: %v", s.name, err)
			}
		},
		AskLeader:   func(ctx context.Context, leader consensus.Server) (int64, error) { return p.askLeader(ctx, leader.ID) },
		KeepEntries: s.c.keep, SnapshotEvery: s.c.keep,
	})
	s.c.must(err)
	s.assemble(p)
	s.mu.Lock()
	s.run = p
	s.mu.Unlock()
}

// assemble connects the subsystems and starts the loops.
func (s *server) assemble(p *process) {
	log := s.c.log.With("server", s.name)
	d := &dispatch.Server{Name: s.name, Lease: hostLease, Leader: p.leader}
	parts, err := assembly.New(assembly.Config{
		Node: p.node, Log: log, Hosts: d, Ensure: s.c.ensure, Targets: new(eventbus.Targets),
		Front: front.Config{Regions: []string{region}, Log: log}, Callers: anyone{},
		Services: services.Config{EC2: ec2.Deps{
			Regions: []ec2.Region{{Name: region, Zones: []ec2.Zone{{Name: zone, ID: model.ZoneID(zone)}}}}, Types: s.c.types, PublicPool: s.c.pool, Console: d.Console,
		}},
	})
	s.c.must(err)
	p.registry, p.front = parts.Services.Registry, parts.Front

	ctx, cancel := context.WithCancel(context.Background())
	p.cancel = cancel
	p.hosts, p.agents = d, d.NewGRPCServer()
	for port, serve := range map[string]func(net.Listener) error{"agents": p.agents.Serve, "api": p.serveAPI()} {
		l, err := s.c.net.Listen(s.name + ":" + port)
		s.c.must(err)
		p.wg.Go(func() { _ = serve(l) })
	}
	p.wg.Go(func() { parts.Lead(ctx, assembly.Parts{}) })
	if s.empty == nil {
		p.wg.Go(func() { s.c.follow(ctx, s.name, p.node) })
	}
}

// leader reports where agents are served. Only the leader serves them.
func (p *process) leader() (here bool, leader string, changed <-chan struct{}) {
	soon := make(chan struct{})
	time.AfterFunc(50*time.Millisecond, func() { close(soon) })
	if p.node.Leader() {
		return true, "", p.node.LeaderChanged()
	}
	if id := p.node.LeaderServer().ID; id != "" {
		leader = id + ":agents"
	}
	return false, leader, soon
}

// transfer asks the leader to hand over.
func (p *process) transfer() {
	p.wg.Go(func() { _ = p.node.TransferLeadership() }) // the server stops only after it
}

// stop shuts the process down gracefully.
func (s *server) stop() {
	s.mu.Lock()
	p := s.run
	s.run = nil
	s.mu.Unlock()
	if p == nil {
		return
	}
	late := time.AfterFunc(stopLimit, func() { // nothing else would end the test
		panic(fmt.Sprintf("seed %d: %s does not stop", s.c.seed, s.name))
	})
	defer late.Stop()
	_ = p.web.Close()
	p.agents.Stop()
	p.cancel()
	p.wg.Wait()
	if err := p.node.Close(); err != nil && !errors.Is(err, net.ErrClosed) {
		s.c.fail("closing %s: %v", s.name, err)
	}
	p.peers.CloseIdleConnections()
}

// stopLimit is longer than a stopping server waits for any response.
const stopLimit = 2 * time.Minute

// crash ends the process immediately. Unwritten data is lost, and no further message leaves the process.
func (s *server) crash() {
	s.disk.Kill()
	s.c.net.Kill(s.name)
	s.stop()
}

// anyone authenticates every request as the operator.
type anyone struct{}

// Authenticate implements the front's Authenticator.
func (anyone) Head(*http.Request) (string, error) { return "", nil }

func (anyone) Authenticate(*http.Request, []byte) (action.Identity, error) {
	return action.Identity{Account: account, User: "root", Region: region, Service: "ec2"}, nil
}

// forwarded marks a request that a follower has forwarded, so that it is not forwarded again.
const forwarded = "X-Mica-Forwarded"

func (p *process) serveAPI() func(net.Listener) error {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /read-index", p.readIndex)
	mux.HandleFunc("/", p.api)
	p.web = &http.Server{Handler: mux}
	return p.web.Serve
}

// api answers an action, or passes a mutation on to the leader.
func (p *process) api(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	r.Body = io.NopCloser(strings.NewReader(string(body)))
	form, _ := url.ParseQuery(string(body))
	a, err := p.registry.Find(wire.EC2, form.Get("Action"))
	leader := p.node.LeaderServer()
	if err != nil || !a.Mutates || p.node.Leader() || leader.ID == "" || r.Header.Get(forwarded) != "" {
		p.front.ServeHTTP(w, r)
		return
	}
	req, err := http.NewRequestWithContext(r.Context(), http.MethodPost, "http://"+leader.ID+"/", strings.NewReader(string(body)))
	if err == nil {
		req.Header = r.Header.Clone()
		req.Header.Set(forwarded, "1")
		var answer *http.Response
		if answer, err = p.peers.Do(req); err == nil {
			whole, readErr := io.ReadAll(answer.Body) // like real servers, treat a partial response as no response
			answer.Body.Close()
			if err = readErr; err == nil {
				w.WriteHeader(answer.StatusCode)
				_, _ = w.Write(whole)
				return
			}
		}
	}
	w.WriteHeader(http.StatusInternalServerError)
	fmt.Fprintf(w, "<Response><Errors><Error><Code>InternalError</Code><Message>%v</Message></Error></Errors></Response>", err)
}

func (p *process) readIndex(w http.ResponseWriter, r *http.Request) {
	rev, err := p.node.ReadIndex(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	_ = json.NewEncoder(w).Encode(rev)
}

// askLeader sends a follower's request to the leader over the network.
func (p *process) askLeader(ctx context.Context, leader string) (rev int64, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+leader+"/read-index", nil)
	if err != nil {
		return 0, err
	}
	answer, err := p.peers.Do(req)
	if err != nil {
		return 0, errors.Join(store.ErrNotLeader, err)
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return 0, store.ErrNotLeader
	}
	return rev, json.NewDecoder(answer.Body).Decode(&rev)
}
