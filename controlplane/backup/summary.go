package backup

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Summary is Status without the key and the snapshots. Its Place is empty if backups were never turned on.
func (s *Service) Summary(ctx context.Context) (*Status, error) {
	out, err := s.Status(ctx)
	if errors.Is(err, errNoPlan) {
		return new(Status), nil
	} else if err != nil {
		return nil, err
	}
	out.Key, out.Snapshots = "", nil
	return out, nil
}

// Schedule is On for callers that must not be able to read an existing key. It returns the key only if backups were
// never on before.
func (s *Service) Schedule(ctx context.Context, in Settings) (newKey string, err error) {
	v, err := s.DB.Read(ctx)
	if err != nil {
		return "", err
	}
	first := Plan(v) == nil && store.LifecyclePolicies.Get(v, legacyPolicy) == nil
	if err := s.On(ctx, in); err != nil || !first {
		return "", err
	}
	key, err := keyOf(Plan(s.DB.Stale()))
	if err != nil {
		return "", err
	}
	return key.Text(), nil
}

// Item is an instance or a volume that a backup holds.
type Item struct {
	ID          string `json:"id"`
	Name        string `json:"name"`
	Account     string `json:"account"`
	AccountName string `json:"account_name"`
	SizeGiB     int    `json:"size_gib"`           // of an instance, the sum of its volumes
	AttachedTo  string `json:"instance,omitempty"` // of a volume, at the time of the backup
	Deleted     bool   `json:"deleted,omitempty"`  // since the backup
}

// Contents lists what can be restored from a backup: instances first, then volumes. Names come from the state that was
// saved with the backup, so deleted instances are listed too.
func (s *Service) Contents(ctx context.Context, id string) ([]Item, error) {
	now := s.DB.Stale()
	p, b := Plan(now), store.Backups.Get(now, id)
	if p == nil || b == nil || !holdsData(b) || b.Repository != p.Repository {
		return nil, apierr.New("InvalidRequest", "The repository has no finished backup %q. It may have expired.", id)
	}
	then, err := s.savedState(ctx, p, b)
	if err != nil {
		return nil, err
	}
	out, volumes, sizes := []Item{}, []Item{}, map[string]int{}
	for _, x := range snapshotsOf(now, b.ID) {
		item := Item{ID: x.Volume, Account: x.Account, SizeGiB: x.SizeGiB, Deleted: store.Volumes.Get(now, x.Volume) == nil}
		if x.FileSystem != "" {
			item.ID, item.Deleted = x.FileSystem, store.FileSystems.Get(now, x.FileSystem) == nil
		}
		if v := store.Volumes.Get(then, x.Volume); v != nil {
			item.Name, item.AttachedTo = v.Tags["Name"], v.Instance
			sizes[v.Instance] += x.SizeGiB
		}
		volumes = append(volumes, item)
	}
	for id, size := range sizes {
		if i := store.Instances.Get(then, id); hasRoot(then, i) {
			out = append(out, Item{ID: id, Name: i.Tags["Name"], Account: i.Account, SizeGiB: size, Deleted: !hasRoot(now, store.Instances.Get(now, id))})
		}
	}
	for _, items := range [][]Item{out, volumes} {
		slices.SortFunc(items, func(a, b Item) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	}
	out = append(out, volumes...)
	for n := range out {
		if a := store.Accounts.Get(now, out[n].Account); a != nil {
			out[n].AccountName = a.Name
		}
	}
	return out, nil
}

// savedState returns the state that was saved with a backup, or the present state if that record is absent or damaged.
func (s *Service) savedState(ctx context.Context, p *model.BackupPlan, b *model.Backup) (store.View, error) {
	if key, err := keyOf(p); err == nil && b.Record != "" {
		saved, damage, err := s.main(p).readState(ctx, key, b.Record)
		if err != nil {
			return s.DB.Stale(), err
		}
		if damage == "" {
			return s.ReadState(saved)
		}
	}
	return s.DB.Stale(), nil
}
