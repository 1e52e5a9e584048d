package lifetime

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	front "github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/assembly"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/control"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/state/clock"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/consensus/simdisk"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	snapshots "github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// server is the cloud's only server. Package nemesis tests several.
type server struct {
	c         *cloud
	disk      *simdisk.Disk
	addresses int // how often its address has changed
	runs      int
	ahead     atomic.Int64 // of its wall clock, as a time.Duration

	mu      sync.Mutex
	running *process // nil while it is down
}

// process is one run of the server.
type process struct {
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup

	node       *consensus.Node
	agents     *grpc.Server
	api, admin http.Handler
	sites      *site.Service
}

// process waits until the server runs.
func (s *server) process() *process {
	for ; ; time.Sleep(100 * time.Millisecond) {
		s.mu.Lock()
		p := s.running
		s.mu.Unlock()
		if p != nil {
			return p
		}
	}
}

var instanceTypes = ec2.StandardTypes()

func (s *server) start() {
	c, log := s.c, s.c.log.With("server", "s1")
	keys, err := seal.Load(filepath.Join(c.dir, "server.key"))
	if err == nil && len(keys.Names()) == 0 {
		_, err = keys.Make()
	}
	c.must(err)
	p := new(process)
	p.ctx, p.cancel = context.WithCancel(context.Background())
	wall := func() time.Time { return time.Now().Add(time.Duration(s.ahead.Load())) }
	p.node, err = consensus.Open(consensus.Config{
		ID: Server, Keys: keys, Bootstrap: true, Storage: s.disk.Open(), Logger: log, Fatal: func(error) {},
		Clock: clock.New(clock.Machine{Name: Server, HearsOthers: true, Wall: wall}),
	})
	c.must(err)

	var buckets backup.Stores
	if c.objects != nil {
		buckets = slowStores{c.objects}
	}
	hosts := &dispatch.Server{Name: Server, Lease: 30 * time.Second, Keys: keys, OperatorAccount: account}
	parts, err := assembly.New(assembly.Config{
		Node: p.node, Log: log, Hosts: hosts, Ensure: ensure, Targets: new(eventbus.Targets),
		Front: front.Config{Regions: []string{region, otherRegion}, Log: log}, Callers: root{},
		Services: services.Config{
			Env: kit.Env{Operator: account, Keys: keys, Command: hosts.Command, Objects: buckets},
			EC2: ec2.Deps{
				Regions: []ec2.Region{
					{Name: region, Zones: []ec2.Zone{{Name: zone, ID: model.ZoneID(zone)}}},
					{Name: otherRegion, Zones: []ec2.Zone{{Name: otherRegion + "a", ID: model.ZoneID(otherRegion + "a")}}},
				},
				Types: instanceTypes, PublicPool: netip.MustParsePrefix("100.127.0.0/26"),
			},
		},
	})
	c.must(err)
	operator := &adminapi.API{DB: parts.DB, Hosts: hosts, Log: log, Services: parts.Services, Backups: &backup.Service{
		DB: parts.DB, Hosts: hosts, Log: log, Keys: keys, Services: parts.Services, Operator: model.Owned{Account: account, Region: region},
		Objects: buckets, FetchImage: c.fetchImage, Images: imageFile(c.imageFile),
		WriteState: func(_ context.Context, w io.Writer) error {
			return cluster.WriteBackup(w, cluster.BackupInfo{Server: Server, Schema: store.Schema, At: time.Now()}, p.node)
		},
		ReadState: func(state []byte) (store.View, error) {
			saved, err := c.openState("", state)
			return saved.DB.Stale(), err
		},
	}}
	operator.Sites = site.New(site.Config{
		DB: parts.DB, Env: parts.Services, Hosts: hosts, Backups: operator.Backups, Log: log, Regions: []string{region, otherRegion},
		Address:   func() (string, bool) { return "https://office.test", true },
		CA:        func() []byte { return nil },
		Transport: func([]byte, int64) http.RoundTripper { return c.link },
	})
	p.sites = operator.Sites
	operator.Maintenance = maintenance.New(maintenance.Config{
		DB: parts.DB, Env: parts.Services, Command: hosts.Command, Servers: func() []maintenance.Server { return nil },
		OtherKinds: operator.Sites.Kinds(),
	})
	mux := http.NewServeMux()
	operator.Register(func(pattern string, h http.HandlerFunc) { mux.Handle(pattern, h) })
	p.api, p.admin, p.agents = parts.Front, mux, hosts.NewGRPCServer()

	l, err := c.net.Listen(s.address())
	c.must(err)
	p.wg.Go(func() { _ = p.agents.Serve(l) })
	p.wg.Go(func() {
		parts.Lead(p.ctx, assembly.Parts{Backups: operator.Backups, Maintenance: operator.Maintenance, Sites: operator.Sites})
	})
	for p.node.Update(p.ctx, store.Meta{Action: "test"}, ensure) != nil { // until it leads
		time.Sleep(50 * time.Millisecond)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.running = p
	s.runs++
}

// slowStores lets time pass in each request to a store. Otherwise no fault could strike in the middle of a move, or between a
// write and its event.
type slowStores struct{ *objectstest.Outside }

// Send implements objects.Stores.
func (s slowStores) Send(id string, r *http.Request) (*http.Response, error) {
	if err := r.Context().Err(); err != nil { // a server that has crashed sends nothing
		return nil, err
	}
	defer time.Sleep(15 * time.Millisecond)
	return s.Outside.Send(id, r)
}

func (s *server) address() string { return fmt.Sprint(Server, ":agents-", s.addresses) }

// SetServerClock implements Clocks.
func (c *cloud) SetServerClock(ahead time.Duration) { c.server.ahead.Store(int64(ahead)) }

// Version implements API.
func (c *cloud) Version() string {
	v := c.server.process().node.Stale().Version()
	return fmt.Sprint(c.server.runs, v)
}

// RestoreServer implements Machines.
func (c *cloud) RestoreServer(text, peer string, keepHosts bool) time.Time {
	c.log.note("the server is wiped")
	c.server.crash()
	c.restored = time.Now()
	c.must(c.objects.Erase())
	time.Sleep(shortOutage)

	key, err := backupkey.Parse(text)
	c.must(err)
	source := backup.Source{Call: snapshots.Caller{}.Call, Place: c.BackupPlace(), Key: key, KeepHosts: keepHosts, Quick: true, Open: c.openState}
	if peer != "" {
		source.Place = filepath.Join(filepath.Dir(c.hosts[peer].repository()), "peer-copies")
	}
	plan, err := source.Plan(context.Background())
	if err != nil {
		c.server.start() // close needs a running server
		panic(&Violation{Usable, "mica backup restore", err.Error()})
	}
	c.log.note("the state is from %v; warnings %q, lost %q, unsaved %q", plan.State.Saved, plan.Warnings, plan.Lost, plan.Unsaved)
	c.must(plan.Apply(context.Background(), backup.RestoreOptions{Operator: model.Owned{Account: account, Region: region}, ShutOut: cluster.ShutOut}))

	var state bytes.Buffer
	_, err = plan.DB().Snapshot().WriteTo(&state)
	c.must(err)
	c.server.disk = new(simdisk.Disk)
	c.must(consensus.Restore(consensus.Config{ID: Server, Storage: c.server.disk.Open(), Logger: c.log.Logger}, Server, &state))
	if !keepHosts { // the real servers refuse the old hosts' certificates
		for _, h := range c.hosts {
			h.powerOff()
		}
	}
	c.server.start()
	return plan.State.Saved
}

// openState reads a saved state. The key file survives the server; in a real backup, it is part of the state.
func (c *cloud) openState(_ string, saved []byte) (*backup.Saved, error) {
	keys, err := seal.Load(filepath.Join(c.dir, "server.key"))
	c.must(err)
	_, replica, err := cluster.ReadState(saved, func(cluster.BackupInfo) (*seal.Keyring, error) { return keys, nil })
	return &backup.Saved{DB: store.MemoryOf(replica), Keys: keys}, err
}

// fetchImage checks that the backups have the image. Hosts get it from memory.
func (c *cloud) fetchImage(ctx context.Context, p *model.BackupPlan, key backupkey.Key, digest string) error {
	file, err := snapshots.OpenImage(ctx, p.Place, p.Login, p.Repository, key.ImageFolder(digest), key.ImageKey())
	if err != nil {
		return err
	}
	return imageFile(c.imageFile).Import(ctx, digest, file)
}

// imageFile implements backup.ImageFiles for the only image.
type imageFile []byte

func (f imageFile) Open(context.Context, string) (io.ReadCloser, error) {
	return io.NopCloser(bytes.NewReader(f)), nil
}

func (f imageFile) Import(_ context.Context, _ string, file io.Reader) error {
	content, err := io.ReadAll(file)
	if err == nil && !bytes.Equal(content, f) {
		err = errors.New("the restored image differs")
	}
	return err
}

func ensure(tx *store.Tx) error {
	if store.Servers.Get(tx, Server) == nil { // without a row, `mica status` would take each host for the server
		if err := store.Servers.Put(tx, &model.Server{ID: Server, Name: Server}); err != nil {
			return err
		}
	}
	return errors.Join(control.EnsureRootAccount(tx, account, "key", "secret"), ec2.EnsureAccountNetwork(tx, account, region, []string{zone}))
}

// crash ends the process at once. What it had not written is lost.
func (s *server) crash() {
	s.disk.Kill()
	s.c.net.Kill(Server)
	s.stop()
}

func (s *server) stop() {
	p := s.process()
	s.mu.Lock()
	s.running = nil
	s.mu.Unlock()

	p.agents.Stop()
	p.cancel()
	p.wg.Wait()
	_ = p.node.Close() // its disk may be dead
}

// s3Authorization marks a request as a signed one for S3.
const s3Authorization = "AWS root:unchecked"

// root authenticates every request as the account's root user.
type root struct{}

// Head implements the front's Authenticator.
func (root) Head(*http.Request) (string, error) { return "", nil }

// Authenticate implements the front's Authenticator.
func (root) Authenticate(r *http.Request, _ []byte) (action.Identity, error) {
	return action.Identity{Account: account, User: "root", Region: cmp.Or(r.Header.Get(headerRegion), region), Service: r.Host}, nil
}

// AuthenticateS3 implements the front's authenticator for S3.
func (root) AuthenticateS3(*http.Request, string) (action.Identity, *auth.S3Signature, error) {
	signature := action.Signature{Payload: "UNSIGNED-PAYLOAD"}
	return action.Identity{Account: account, User: "root", Region: region, Service: "s3", Signature: signature}, &auth.S3Signature{Signature: signature}, nil
}

// AuthenticateForm completes the front's authenticator for S3.
func (a root) AuthenticateForm(r *http.Request, _ map[string]string) (action.Identity, *auth.S3Signature, error) {
	return a.AuthenticateS3(r, "")
}

// serve has the server answer a request. While the server is down, the request waits. A request that the server's end
// interrupts fails, unless it can be repeated.
func (s *server) serve(ctx context.Context, repeatable bool, handler func(*process) http.Handler, request func() *http.Request) (*httptest.ResponseRecorder, error) {
	for {
		p, answer := s.process(), httptest.NewRecorder()
		during, cancel := context.WithCancel(ctx)
		stop := context.AfterFunc(p.ctx, cancel)
		handler(p).ServeHTTP(answer, request().WithContext(during))
		stop()
		cancel()

		if answer.Code == http.StatusOK || (p.ctx.Err() == nil && s.process() == p) {
			return answer, nil
		}
		if !repeatable {
			return nil, errors.New("the server ended during the request")
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// Send implements API.
func (c *cloud) Send(r *http.Request, service string, body []byte) (*http.Response, error) {
	repeatable := bytes.Contains(body, []byte("Action=Describe"))
	api := func(p *process) http.Handler { return p.api }
	answer, err := c.server.serve(r.Context(), repeatable, api, func() *http.Request {
		received := httptest.NewRequest(r.Method, "http://"+service+r.URL.String(), bytes.NewReader(body))
		received.Header = r.Header.Clone()
		if service == "s3" {
			received.Header.Set("Authorization", s3Authorization)
		}
		return received
	})
	if err != nil {
		return nil, err
	}
	return answer.Result(), nil
}

// Admin implements API.
func (c *cloud) Admin(ctx context.Context, route string, in, out any) error {
	method, path, _ := strings.Cut(route, " ")
	body, err := json.Marshal(in)
	c.must(err)
	answer, err := c.server.serve(ctx, method == http.MethodGet, func(p *process) http.Handler { return p.admin }, func() *http.Request {
		return httptest.NewRequest(method, path, bytes.NewReader(body))
	})
	switch {
	case err != nil:
		return err
	case answer.Code != http.StatusOK:
		return fmt.Errorf("%s: %s", route, strings.TrimSpace(answer.Body.String()))
	case out == nil:
		return nil
	}
	return json.Unmarshal(answer.Body.Bytes(), out)
}

// S3 implements API.
func (c *cloud) S3(ctx context.Context, method, path, body string) (int, string, error) {
	answer, err := c.server.serve(ctx, method == http.MethodGet, func(p *process) http.Handler { return p.api }, func() *http.Request {
		r := httptest.NewRequest(method, "http://s3"+strings.TrimSuffix(path, "/"), strings.NewReader(body))
		r.Header.Set("Authorization", s3Authorization)
		return r
	})
	if err != nil {
		return 0, "", err
	}
	return answer.Code, answer.Body.String(), nil
}

func (c *cloud) BucketStores() (first, second string) {
	return c.objects.Location.Dir, c.objects.Second
}
