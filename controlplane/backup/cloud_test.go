package backup

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	repo "github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// The tests run in simulated time. Their hosts use the agent's own code on real folders; only the disks are byte slices.

const (
	region = "eu-central-1"
	zoneA  = region + "a"
	zoneB  = region + "b"
)

var account = model.Owned{Account: "111111111111", Region: region}

type cloud struct {
	*Service
	t      *testing.T
	dir    string // holds the hosts' folders and the places
	db     *store.Memory
	events *eventbus.DB
	places map[string]*snapshot.Place // by host
	disks  map[string][]byte          // by volume
	images map[string][]byte          // by digest
	// failing are volumes whose snapshots fail, with the reason, and hosts that are too full for peer copies.
	failing map[string]string
	stop    func()
}

// simulated runs a test with a cloud that has one host.
func simulated(t *testing.T, test func(t *testing.T, c *cloud)) {
	dir, err := os.MkdirTemp("/dev/shm", "mica-backup-") // every write ends in a syncfs
	if err != nil {
		dir = t.TempDir()
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	synctest.Test(t, func(t *testing.T) {
		c := newCloud(t, dir, store.NewMemory(), nil)
		c.addHost(zoneA)
		test(t, c)
	})
}

func newCloud(t *testing.T, dir string, db *store.Memory, stores Stores) *cloud {
	c := &cloud{t: t, dir: dir, db: db, events: eventbus.Wrap(db), places: map[string]*snapshot.Place{}, disks: map[string][]byte{}, images: map[string][]byte{}, failing: map[string]string{}}
	regions := []ec2.Region{{Name: region, Zones: []ec2.Zone{{Name: zoneA, ID: "euc1-az1"}, {Name: zoneB, ID: "euc1-az2"}}}}
	c.Service = &Service{
		DB: c.events, Hosts: c, Log: slog.New(slog.DiscardHandler), Operator: account, Services: services.New(services.Config{EC2: ec2.Deps{Regions: regions, Types: ec2.StandardTypes()}}),
		Objects:    stores,
		WriteState: func(_ context.Context, w io.Writer) error { _, err := db.Snapshot().WriteTo(w); return err },
		ReadState: func(b []byte) (store.View, error) {
			saved, err := openSaved("", b)
			return saved.DB.Stale(), err
		},
		FetchImage: func(ctx context.Context, p *model.BackupPlan, key backupkey.Key, digest string) error {
			file, err := snapshot.OpenImage(ctx, p.Place, p.Login, p.Repository, key.ImageFolder(digest), key.ImageKey())
			if err == nil {
				c.images[digest], err = io.ReadAll(file)
			}
			return err
		},
	}
	c.start()
	t.Cleanup(func() { c.stop() })
	return c
}

func openSaved(_ string, b []byte) (*Saved, error) {
	r := store.NewReplica()
	err := r.Restore(bytes.NewReader(b))
	return &Saved{DB: store.MemoryOf(r), Keys: new(seal.Keyring)}, err
}

// start begins a leader's term.
func (c *cloud) start() {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); reconcile.Runner{DB: c.DB, Log: c.Log}.Run(ctx, c.Loops()...) }()
	c.stop = func() { cancel(); <-done }
	synctest.Wait()
}

// pass lets time pass with the leader and the hosts at work.
func (c *cloud) pass(d time.Duration) {
	c.t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); {
		time.Sleep(time.Second)
		synctest.Wait()
		c.work()
	}
}

// jump lets time pass without a leader, and then lets a new one work for a while.
func (c *cloud) jump(d time.Duration) {
	c.stop()
	time.Sleep(d)
	c.start()
	c.pass(10 * time.Second)
}

// during runs a call that waits for the leader and the hosts.
func (c *cloud) during(call func() error) error {
	c.t.Helper()
	done := make(chan error, 1)
	go func() { done <- call() }()
	for range 1000 {
		synctest.Wait()
		if len(done) > 0 {
			return <-done
		}
		c.pass(time.Second)
	}
	c.t.Fatal("the call does not end")
	return nil
}

func (c *cloud) must(err error) {
	c.t.Helper()
	require.NoError(c.t, err)
}

func (c *cloud) change(fn func(*store.Tx) error) {
	c.t.Helper()
	c.must(c.db.Update(context.Background(), store.Meta{Action: "test"}, fn))
}

func (c *cloud) place(name string) string { return filepath.Join(c.dir, name) }

func (c *cloud) addHost(zone string) string {
	id := ids.New(ids.Host)
	dir := c.place(id)
	c.must(os.Mkdir(dir, 0o700))
	p := &snapshot.Place{Location: dir + "/snapshots", Known: dir + "/known", Claim: dir + "/claim"}
	r, err := p.Repository(c.t.Context())
	c.must(err)
	c.places[id] = p
	c.change(func(tx *store.Tx) error {
		return store.Hosts.Put(tx, &model.Host{
			Registered: tx.Now(),
			ID:         id, Name: id, Region: region, Zone: zone, Arch: "x86_64", VCPUs: 64, MemoryMiB: 65536, Disks: 26, Up: true, UpChanged: tx.Now(),
			Repository: r.ID, Features: []string{model.FeatureBackups, model.FeatureBucketBackups},
		})
	})
	return id
}

func (c *cloud) setUp(host string, up bool) {
	c.change(func(tx *store.Tx) error {
		return edit(tx, store.Hosts, host, func(h *model.Host) { h.Up, h.UpChanged = up, tx.Now() })
	})
}

// Command implements Hosts.
func (c *cloud) Command(ctx context.Context, host string, cmd *agentpb.Command) (*agentpb.Reply, error) {
	var out proto.Message
	var err error
	switch k := cmd.Kind.(type) {
	case *agentpb.Command_UseRepository:
		out, err = c.places[host].Use(ctx, k.UseRepository, func() func() { return func() {} })
	case *agentpb.Command_HoldSnapshots, *agentpb.Command_RemoveSnapshots:
		out, err = c.peerCommand(ctx, host, cmd)
	case *agentpb.Command_RepositoryCall:
		if call := k.RepositoryCall; call.PeerCopies && !store.Hosts.Get(c.db.Stale(), host).Up {
			return nil, errors.New("the host is down")
		} else if call.PeerCopies {
			call.Place = c.place(host + "/peer-copies")
		} else if call.Place == "" {
			call.Place = c.places[host].Where()
		}
		out, err = snapshot.Caller{ImageFile: func(_ context.Context, digest string) (string, error) { return c.place(digest), nil }}.Call(ctx, k.RepositoryCall)
	default:
		return &agentpb.Reply{}, nil
	}
	if err != nil {
		return nil, errors.New(err.Error()) // only the text crosses the protocol
	}
	b, err := proto.Marshal(out)
	return &agentpb.Reply{Data: b}, err
}

// disk is a volume's content. Everything counts as changed, and the writer compares.
type disk struct{ *bytes.Reader }

func (disk) Changes(_ context.Context, off, length int64) ([]repo.Extent, error) {
	return []repo.Extent{{Off: off, Len: length}}, nil
}

// work does what the agents of the hosts that are up would do.
func (c *cloud) work() {
	c.t.Helper()
	v := c.db.Stale()
	for h := range store.Hosts.List(v) {
		if !h.Up {
			continue
		}
		for s := range store.SnapshotsByBusy.All(v, h.ID) {
			if report, ok := c.workOnSnapshot(v, h.ID, s); ok {
				c.change(func(tx *store.Tx) error { return lifecycle.ReportSnapshot(tx, h.ID, report) })
			}
		}
		for x := range store.VolumesByHost.All(v, h.ID) {
			report := lifecycle.VolumeReport{ID: x.ID, State: lifecycle.VolumeCreated}
			if x.Host != h.ID || x.State == model.VolumeDeleting {
				delete(c.disks, x.ID)
				report.State = lifecycle.VolumeDeleted
			} else if x.Loading {
				c.disks[x.ID] = c.read(h.ID, store.Snapshots.Get(v, x.SnapshotID))
			} else {
				continue
			}
			c.change(func(tx *store.Tx) error { return lifecycle.ReportVolume(tx, h.ID, report) })
		}
	}
}

func (c *cloud) workOnSnapshot(v store.View, host string, s *model.Snapshot) (lifecycle.SnapshotReport, bool) {
	ctx, maker := c.t.Context(), &snapshot.Maker{Place: c.places[host]}
	if s.State == model.SnapshotDeleted {
		line := &agentpb.Line{Deleted: []string{s.ID}}
		for o := range store.SnapshotsByLine.All(v, s.Line) {
			if o.State == model.SnapshotCompleted || (o.State == model.SnapshotDeleted && lifecycle.HasDependents(v, o)) {
				line.Heirs = append(line.Heirs, o.ID)
			}
		}
		if slices.Contains(line.Heirs, s.ID) {
			return lifecycle.SnapshotReport{}, false
		}
		gone, _ := maker.Collect(ctx, line, s.Key) // an agent tries again
		return lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotDeleted}, len(gone) > 0
	}
	if why := c.failing[s.Volume]; why != "" {
		return lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotError, Message: why}, true
	}
	content := c.disks[s.Volume]
	m, err := c.line(host, s).Write(ctx, repo.WriteOptions{Snapshot: s.ID, Parent: s.Parent, Size: int64(len(content)), Compare: true}, disk{bytes.NewReader(content)})
	if err != nil {
		return lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotError, Message: err.Error()}, true
	}
	return lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted, Stored: m.Stored}, true
}

func (c *cloud) line(host string, s *model.Snapshot) *repo.Lineage {
	r, err := c.places[host].Repository(c.t.Context())
	c.must(err)
	line, err := r.Lineage(s.Key)
	c.must(err)
	return line
}

func (c *cloud) read(host string, s *model.Snapshot) []byte {
	d, err := c.line(host, s).Disk(c.t.Context(), s.ID, repo.NewCache(1<<20))
	c.must(err)
	b, err := io.ReadAll(io.NewSectionReader(d, 0, d.Size()))
	c.must(err)
	return b
}

// write changes one of a volume's two blocks.
func (c *cloud) write(volume string, block int) {
	next := make([]byte, repo.BlockSize+4096)
	copy(next, c.disks[volume])
	_, _ = rand.Read(next[block*repo.BlockSize:][:64])
	c.disks[volume] = next
}

func (c *cloud) firstHost() *model.Host { return slices.Collect(store.Hosts.List(c.db.Stale()))[0] }

// addVolume makes a detached volume with data in both blocks.
func (c *cloud) addVolume(host string) string {
	id := ids.New(ids.Volume)
	c.change(func(tx *store.Tx) error {
		return store.Volumes.Put(tx, &model.Volume{
			ID: id, Owned: account, Zone: store.Hosts.Get(tx, host).Zone, Host: host, SizeGiB: 1, Type: "gp3", State: model.VolumeAvailable, Made: true, Created: tx.Now(),
		})
	})
	c.write(id, 0)
	c.write(id, 1)
	return id
}

// addInstance makes a running instance, and returns it with its root volume and its data volume.
func (c *cloud) addInstance(host string) (instance, root, data string) {
	instance, root, data = ids.New(ids.Instance), c.addVolume(host), c.addVolume(host)
	c.change(func(tx *store.Tx) error {
		i := &model.Instance{
			ID: instance, Owned: account, Zone: store.Hosts.Get(tx, host).Zone, Arch: "x86_64", RootVolume: root, RootDevice: "/dev/xvda",
			ShutdownAction: "stop", Desired: model.WantRunning, LaunchTime: tx.Now(), Created: tx.Now(), Epoch: 1,
		}
		attach := func(device string) func(*model.Volume) {
			return func(v *model.Volume) {
				v.Instance, v.Device, v.State, v.DeleteOnTermination = instance, device, model.VolumeInUse, true
			}
		}
		return errors.Join(store.Instances.Put(tx, i), edit(tx, store.Volumes, root, attach("/dev/xvda")), edit(tx, store.Volumes, data, attach("/dev/sdf")),
			lifecycle.Begin(tx, i, lifecycle.Size{VCPUs: 2, MemoryMiB: 512}, host, "test"),
			lifecycle.ReportBoot(tx, host, lifecycle.BootReport{Instance: instance, Epoch: 1, Phase: model.PhaseRunning}))
	})
	return instance, root, data
}

func (c *cloud) stopInstance(id string) {
	c.change(func(tx *store.Tx) error {
		i := store.Instances.Get(tx, id)
		end := lifecycle.BootReport{Instance: id, Epoch: i.Epoch, Phase: model.PhaseReleased, Cause: model.EndAsked}
		return errors.Join(lifecycle.Stop(tx, i, true), lifecycle.ReportBoot(tx, lifecycle.Boot(tx, i).Host, end))
	})
}

func (c *cloud) state(instance string) string {
	return lifecycle.State(c.db.Stale(), store.Instances.Get(c.db.Stale(), instance)).Name
}

// addImage imports an image, and returns its digest.
func (c *cloud) addImage() string {
	file := []byte(rand.Text())
	sum := sha256.Sum256(file)
	digest := hex.EncodeToString(sum[:])
	c.images[digest] = file
	c.must(os.WriteFile(c.place(digest), file, 0o600))
	c.change(func(tx *store.Tx) error {
		return store.Images.Put(tx, &model.Image{ID: ids.New(ids.Image), Owned: account, Digest: digest, State: lifecycle.ImageAvailable})
	})
	return digest
}

// on turns backups on at the place "main", and waits for the first one.
func (c *cloud) on(in Settings) *model.Backup {
	c.t.Helper()
	if in.Place == "" {
		in.Place = c.place("main")
	}
	c.must(c.On(c.t.Context(), in))
	c.pass(10 * time.Second)
	return newestFirst(c.db.Stale())[0]
}

// backUp makes a backup, and waits for the expiry that follows it.
func (c *cloud) backUp() (b *model.Backup) {
	c.t.Helper()
	c.must(c.during(func() (err error) { b, err = c.Now(c.t.Context(), false); return err }))
	c.pass(5 * time.Second)
	return b
}

func (c *cloud) snapshotIn(b *model.Backup, volume string) *model.Snapshot {
	c.t.Helper()
	for _, s := range snapshotsOf(c.db.Stale(), b.ID) {
		if s.Volume == volume {
			return s
		}
	}
	c.t.Fatalf("%s has no snapshot of %s: %+v", b.ID, volume, b)
	return nil
}

// flip changes one bit of a file.
func (c *cloud) flip(path ...string) {
	c.t.Helper()
	b, err := os.ReadFile(c.place(filepath.Join(path...)))
	c.must(err)
	b[len(b)/2] ^= 1
	c.must(os.WriteFile(c.place(filepath.Join(path...)), b, 0o600))
}

// files returns the content of a place by name.
func (c *cloud) files(place string) map[string]string {
	out := map[string]string{}
	c.must(filepath.WalkDir(c.place(place), func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		out[strings.TrimPrefix(path, c.place(place)+"/")] = string(b)
		return err
	}))
	return out
}

// wantProblem checks that the status has a problem with some text, or none if that is empty.
func (c *cloud) wantProblem(text string) {
	c.t.Helper()
	status, err := c.Status(c.t.Context())
	c.must(err)
	if got := strings.Join(status.Problems, "\n"); !strings.Contains(got, text) || (text == "" && got != "") {
		c.t.Fatalf("the problems are %q, want %q", got, text)
	}
}

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Fatalf("got %v, want an error with %q", err, text)
	}
}

func wantState(t *testing.T, b *model.Backup, state model.BackupState) {
	t.Helper()
	if b.State != state {
		t.Fatalf("%s is %s (%q), want %s", b.ID, b.State, b.Missing, state)
	}
}

// source returns the place "main" as a restore sees it.
func (c *cloud) source() *Source {
	return &Source{Call: snapshot.Caller{}.Call, Place: c.place("main"), Key: backupkey.Key(Plan(c.db.Stale()).Key), Open: openSaved}
}

// restored plans a restore, and starts the new cloud without any host.
func (c *cloud) restored(src *Source, o RestoreOptions) (*cloud, *RestorePlan) {
	c.t.Helper()
	plan, err := src.Plan(c.t.Context())
	c.must(err)
	o.Operator = account
	c.must(plan.Apply(c.t.Context(), o))
	return newCloud(c.t, c.dir, plan.DB(), nil), plan
}

// wantDisks checks that a restore has ended with exactly these volumes.
func (c *cloud) wantDisks(want map[string][]byte) {
	c.t.Helper()
	c.pass(10 * time.Second)
	if p := c.Progress(); !p.Done {
		c.t.Fatalf("the restore has not ended: %+v", p)
	}
	for volume, content := range want {
		if !bytes.Equal(c.disks[volume], content) {
			c.t.Errorf("%s does not have the wanted content (%d bytes)", volume, len(c.disks[volume]))
		}
	}
	if len(c.disks) != len(want) {
		c.t.Errorf("%d volumes have content, want %d", len(c.disks), len(want))
	}
}

// Connected implements Hosts.
func (c *cloud) Connected(host string) bool {
	h := store.Hosts.Get(c.db.Stale(), host)
	return h != nil && h.Up
}
