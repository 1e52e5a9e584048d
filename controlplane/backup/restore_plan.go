package backup

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/proto/agentpb"
)

// Saved is a saved state that was opened.
type Saved struct {
	DB   *store.Memory
	Keys *seal.Keyring // empty if neither the state nor this machine has the key file
}

// Source is a repository that a cloud is restored from, before any server runs. Nothing here writes to it.
type Source struct {
	Call  Caller
	Place string
	Login []byte // of a bucket; nil means the environment's keys
	Key   backupkey.Key
	// Open reads a state that was unsealed. It must return the same rows for the same bytes.
	Open func(name string, state []byte) (*Saved, error)

	// From names a backup or a saved state, and At asks for the newest backup up to a time. Without either the newest
	// state that can be read is taken.
	From string
	At   time.Time
	// Quick checks that blocks exist, and does not read them.
	Quick bool
	// KeepHosts restores only what the servers had. Hosts keep their guests and volumes.
	KeepHosts bool
}

// RestorePlan lists what a restore recovers.
type RestorePlan struct {
	State      backupkey.StateName
	Repository string
	KeepHosts  bool // Volumes and Instances are then empty
	FromPeer   bool // the place is a host's directory of peer copies, from which only the state is read
	Volumes    []RestoredVolume
	Instances  []RestoredInstance
	Images     []string                      // digests
	Buckets    map[string]model.BackupBucket // by Bucket.StableID
	// Lost lists the data that the backups should have but lack. Unsaved lists the data that was created after the last
	// backup.
	Lost, Unsaved []string
	// Warnings name damage that the plan avoids, and anything else that the operator should know.
	Warnings []string

	saved  *Saved
	place  string
	login  []byte
	found  *agentpb.RepositoryResult
	newest string            // name of the newest state
	later  store.Reader      // the newest readable state if it is not the chosen one, or nil
	damage map[string]string // by snapshot; empty for one that was checked and is good
	reason map[string]string // by volume, why it does not come back

	damagedArchives []damagedArchive
}

// RestoredVolume is a volume and the snapshot that it comes back from.
type RestoredVolume struct {
	Volume, Instance, FileSystem, Zone, Snapshot string
	SizeGiB                                      int
	Made                                         time.Time
}

// RestoredInstance is an instance whose root volume comes back.
type RestoredInstance struct {
	ID, Zone string
	Runs     bool
	stop     string // why it stays stopped although it ran
}

// DB returns the chosen state, which Apply changes.
func (p *RestorePlan) DB() *store.Memory { return p.saved.DB }

// States lists the saved states that may belong to the key, the newest first.
func (s *Source) States(ctx context.Context) (*agentpb.RepositoryResult, []backupkey.StateName, error) {
	found, err := repository{call: s.Call, place: s.Place, login: s.Login}.inspect(ctx, &agentpb.RepositoryCall_Inspect{})
	if err != nil {
		return nil, nil, err
	}
	states := statesOf(s.Key, found.States)
	switch {
	case len(found.States) == 0:
		return nil, nil, fmt.Errorf("%s holds no saved state of any cloud", s.Place)
	case len(states) == 0:
		return nil, nil, fmt.Errorf("the backups at %s cannot be decrypted with this key: it belongs to another cloud, or is mistyped", s.Place)
	}
	return found, states, nil
}

// Plan chooses a state and the snapshots, and reads them all.
func (s *Source) Plan(ctx context.Context) (*RestorePlan, error) {
	found, states, err := s.States(ctx)
	if err != nil {
		return nil, err
	}
	p := &RestorePlan{Repository: found.Id, KeepHosts: s.KeepHosts, place: s.Place, login: s.Login, found: found, newest: states[0].Name, damage: map[string]string{}, reason: map[string]string{}}
	x := &planner{Source: s, RestorePlan: p, r: repository{call: s.Call, place: s.Place, id: found.Id, login: s.Login}}
	if err := x.chooseState(ctx, states); err != nil {
		return nil, err
	}
	x.v = p.saved.DB.Stale()
	own := model.PeerCopy{Kind: model.PeerState, Repository: found.Id}
	if p.FromPeer = store.PeerCopies.Get(x.v, own.ID()) != nil; p.FromPeer && !s.KeepHosts {
		return nil, fmt.Errorf("%s has a peer copy of the server's state, and no volumes; add --keep-hosts", s.Place)
	}

	steps := []func(context.Context) error{x.checkOtherSnapshots, x.checkImages, x.chooseArchives}
	if !s.KeepHosts {
		steps = slices.Insert(steps, 0, x.chooseSnapshots)
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	if !s.KeepHosts {
		x.listInstances()
	}
	return p, nil
}

type planner struct {
	*Source
	*RestorePlan
	r repository
	v store.View
}

// wants reports whether the operator's choice allows a state.
func (x *planner) wants(state backupkey.StateName) bool {
	if x.From != "" {
		return x.From == state.Name || x.From == state.Backup
	}
	return x.At.IsZero() || (!state.Saved.After(x.At) && (state.Backup != "" || state.Mark == ""))
}

// chooseState opens the newest state that is wanted and not damaged.
func (x *planner) chooseState(ctx context.Context, states []backupkey.StateName) error {
	for _, state := range states {
		if !x.wants(state) && x.later != nil {
			continue
		}
		text, damage, err := x.r.readState(ctx, x.Key, state.Name)
		if err != nil {
			return err
		}
		if damage != "" {
			if x.wants(state) {
				x.Warnings = append(x.Warnings, damage)
			}
			continue
		}
		saved, err := x.Open(state.Name, text)
		if err != nil {
			return fmt.Errorf("the saved state %s: %w", state.Name, err)
		}
		if x.wants(state) {
			x.State, x.saved = state, saved
			return nil
		}
		x.later = saved.DB.Stale()
	}
	if len(x.Warnings) > 0 {
		return fmt.Errorf("the backups at %s cannot be decrypted with this key: %s", x.Place, summary(x.Warnings))
	}
	return errors.New("no saved state matches; `mica backup restore PLACE --key KEY --list` lists the saved states")
}

// checkOtherSnapshots looks for all remaining snapshots, so that the restored cloud lists none that it cannot read.
func (x *planner) checkOtherSnapshots(ctx context.Context) error {
	absent := 0
	for s := range store.Snapshots.List(x.v) {
		needed := mustBeReadable(x.v, s) || (x.Source.KeepHosts && s.Usable()) // a replica, which a lost host may need
		if _, done := x.damage[s.ID]; done || !needed || x.onAKeptHost(s) {
			continue
		}
		damage, err := x.inspect(ctx, s, true)
		if err != nil {
			return err
		}
		if damage != "" && s.State == model.SnapshotCompleted && s.Replica == "" && !isBackupSnapshot(s) {
			absent++
		}
	}
	if absent > 0 {
		x.Warnings = append(x.Warnings, fmt.Sprintf("%d account snapshots are damaged or were deleted after this state was saved; "+
			"their state is set to error", absent))
	}
	for i := range store.Images.List(x.v) {
		for _, id := range i.Snapshots() {
			// With the hosts kept, nothing depends on such an image, and its owner has most likely deleted it.
			if i.State == lifecycle.ImageAvailable && x.damage[id] != "" && !x.Source.KeepHosts {
				x.Unsaved = append(x.Unsaved, fmt.Sprintf("image %s: %s", i.ID, x.damage[id]))
			}
		}
	}
	return nil
}

// mustBeReadable reports whether a snapshot is completed, or is deleted while a volume still needs it.
func mustBeReadable(r store.Reader, s *model.Snapshot) bool {
	return (s.State == model.SnapshotCompleted && s.Replica == "") || ((s.State == model.SnapshotDeleted || s.Replica != "") && store.VolumesByLoading.First(r, s.ID) != nil)
}

// onAKeptHost reports whether a snapshot is in a host's own repository, and survives there.
func (x *planner) onAKeptHost(s *model.Snapshot) bool {
	p := Plan(x.v)
	return x.FromPeer || (x.Source.KeepHosts && p != nil && s.Repository != p.Repository)
}

// isOnAPeer reports whether the restored server can get something from a kept host.
func (x *planner) isOnAPeer(kind model.PeerCopyKind, subject string) bool {
	c, _ := copies.OnPeer(x.v, kind, subject)
	return c != nil && x.Source.KeepHosts
}

func (x *planner) checkImages(ctx context.Context) error {
	images, stored := importedImages(x.v), map[string]model.BackupImage{}
	if p := Plan(x.v); p != nil {
		stored = p.Images
	}
	for _, digest := range slices.Sorted(maps.Keys(images)) {
		out, err := x.r.check(ctx, &agentpb.RepositoryCall_Check{Folder: x.Key.ImageFolder(digest), Key: x.Key.ImageKey(), Quick: x.Quick})
		_, backedUp := stored[digest]
		switch {
		case err != nil:
			return err
		case out.Damage == "", x.isOnAPeer(model.PeerImage, digest):
			x.Images = append(x.Images, digest)
		case backedUp:
			x.Lost = append(x.Lost, fmt.Sprintf("image %s: %s", images[digest], out.Damage))
		case x.State.Mark == "":
			x.Warnings = append(x.Warnings, fmt.Sprintf("image %s is not in the backups of earlier releases: import its file again", images[digest]))
		default:
			x.Unsaved = append(x.Unsaved, fmt.Sprintf("image %s is not in any backup: import its file again", images[digest]))
		}
	}
	return nil
}

func (x *planner) listInstances() {
	for i := range store.Instances.List(x.v) {
		if i.Effective() == model.WantTerminated {
			continue
		}
		out := RestoredInstance{ID: i.ID, Zone: i.Zone}
		for v := range store.VolumesByInstance.All(x.v, i.ID) {
			if why := x.reason[v.ID]; why != "" {
				out.stop = fmt.Sprintf("its volume %s was not restored: %s", v.ID, why)
			}
		}
		if out.stop == "" && i.Placement.Tenancy == "host" {
			out.stop = "its Dedicated Host no longer exists: allocate a new Dedicated Host and start the instance on it"
		}
		out.Runs = i.Effective() == model.WantRunning && out.stop == ""
		x.Instances = append(x.Instances, out)
	}
}

// Whole reports whether all volumes of the instance come back.
func (p *RestorePlan) Whole(i RestoredInstance) bool {
	for v := range store.VolumesByInstance.All(p.saved.DB.Stale(), i.ID) {
		if p.reason[v.ID] != "" {
			return false
		}
	}
	return true
}
