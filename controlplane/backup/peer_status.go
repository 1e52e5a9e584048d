package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PeerSettings are what `mica peer-copies on` and `off` set.
type PeerSettings struct {
	Enabled bool `json:"enabled"`
	// Seconds is the time between the copies of a bucket. 0 keeps the present setting.
	Seconds int `json:"interval_seconds,omitempty"`
}

func peerInterval(p *model.BackupPlan) time.Duration { return cmp.Or(p.PeerInterval, 5*time.Minute) }

// SetPeerCopies changes the settings, and makes all copies due.
func SetPeerCopies(tx *store.Tx, operator model.Owned, in PeerSettings) error {
	switch {
	case !tx.Knows(schema.PeerCopies):
		return store.ErrUpgrading
	case in.Seconds != 0 && (in.Seconds < 60 || in.Seconds > 24*60*60):
		return refusal("The time between copies must be from 1m to 24h.")
	}
	if _, err := ensurePlan(tx, operator); err != nil {
		return err
	}

	err := edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) {
		p.PeerCopies, p.PeerInterval = in.Enabled, cmp.Or(time.Duration(in.Seconds)*time.Second, p.PeerInterval)
	})
	return errors.Join(err, editCopies(tx, func(c *model.PeerCopy) { c.Next = time.Time{} }))
}

// VerifyPeerCopies has all copies, and the originals of snapshots, read and repaired next.
func VerifyPeerCopies(tx *store.Tx) error {
	return editCopies(tx, func(c *model.PeerCopy) { c.Next, c.Verified, c.Problem = time.Time{}, time.Time{}, "" })
}

func editCopies(tx *store.Tx, change func(*model.PeerCopy)) error {
	for _, c := range slices.Collect(store.PeerCopies.List(tx)) {
		if err := edit(tx, store.PeerCopies, c.ID(), change); err != nil {
			return err
		}
	}
	return nil
}

// ShowKey returns the key of the backups and the peer copies, and notes that the operator has seen it.
func (s *Service) ShowKey(ctx context.Context) (string, error) {
	p := planRow(s.DB.Stale())
	if p == nil {
		return "", errNoPlan
	}
	key, err := keyOf(p)
	if err == nil && p.PeerCopies {
		err = s.editPlan(ctx, "ShowBackupKey", func(p *model.BackupPlan) { p.KeyShown = true })
	}
	return key.Text(), err
}

// PeerStatus is what `mica peer-copies status` shows.
type PeerStatus struct {
	PeerSettings
	// Items has the data that needs a peer copy.
	Items []PeerItem `json:"items"`
	// KeyUnseen says that restoring the state needs a key for which the operator has never asked.
	KeyUnseen bool `json:"key_unseen,omitempty"`
}

// PeerItem is the state, an imported image, a bucket, or the snapshots that share blocks.
type PeerItem struct {
	Kind  model.PeerCopyKind `json:"kind"`
	Names []string           `json:"names,omitempty"`
	// Hosts have a complete copy. Saved and Verified are the times of the newest.
	Hosts    []string  `json:"hosts,omitempty"`
	Saved    time.Time `json:"saved,omitzero"`
	Verified time.Time `json:"verified,omitzero"`
	// Pending says that a first copy, a new snapshot or a verification is still to be done.
	Pending bool   `json:"pending,omitempty"`
	Problem string `json:"problem,omitempty"`
	// RepairedOn is a host on which damage was found and repaired within the last week.
	RepairedOn string `json:"repaired_on,omitempty"`
}

// String returns a text such as "bucket photos".
func (i PeerItem) String() string { return strings.TrimSpace(string(i.Kind) + " " + summary(i.Names)) }

// Problems returns a line for each item that has a problem.
func (s PeerStatus) Problems() (lines []string) {
	for _, i := range s.Items {
		if i.Problem != "" {
			lines = append(lines, i.String()+": "+i.Problem)
		}
	}
	return lines
}

// Repairs returns a line for each item that was recently repaired.
func (s PeerStatus) Repairs() (lines []string) {
	for _, i := range s.Items {
		if i.RepairedOn != "" {
			lines = append(lines, fmt.Sprintf("%s: damage on %s needed a repair within the last week; check that host's disk", i, i.RepairedOn))
		}
	}
	return lines
}

// PeerStatus describes the peer copies.
func (s *Service) PeerStatus(ctx context.Context) PeerStatus {
	v := s.DB.Stale()
	p := cmp.Or(planRow(v), new(model.BackupPlan))
	out := PeerStatus{PeerSettings: PeerSettings{p.PeerCopies, int(peerInterval(p).Seconds())}, Items: []PeerItem{}}
	ctx, cancel := context.WithTimeout(ctx, probeLimit)
	defer cancel()

	for _, k := range s.peerKinds() {
		for key := range k.keys(v) {
			if item, needed := k.describe(ctx, v, strings.TrimPrefix(key, k.kind.Key(""))); needed {
				out.Items = append(out.Items, item)
				out.KeyUnseen = out.KeyUnseen || (k.kind == model.PeerState && !p.KeyShown && p.Repository == "")
			}
		}
	}
	return out
}

func (k peerKind) describe(ctx context.Context, v store.View, subject string) (item PeerItem, needed bool) {
	o := k.open(v, subject)
	need, err := o.need(ctx)
	if err == nil && need.copies == 0 {
		return item, false
	}
	item = PeerItem{Kind: k.kind, Problem: text(err), Pending: true}
	peers := choosePeers(v, k.kind, subject, need)
	if planRow(v).Restore.Running() && k.kind != model.PeerState {
		item.Problem = "the cloud is being restored; see `mica backup progress`"
	} else if err == nil && len(peers) == 0 {
		item.Problem = "its peer is down, or no other host can take a copy"
	}

	for c := range store.PeerCopiesOf.All(v, k.kind.Key(subject)) {
		if slices.ContainsFunc(peers, func(h *model.Host) bool { return k.kind.RepositoryOn(h) == c.Repository }) {
			item.Problem = cmp.Or(item.Problem, c.Problem)
		}
		if v.Now().Sub(c.Repaired) < peerVerifyPeriod {
			item.RepairedOn = c.RepairedOn
		}
		if h := copies.Holder(v, c); h != nil && !c.Saved.IsZero() {
			item.Hosts = append(item.Hosts, h.Name)
		}
	}
	newest, _ := copies.OnPeer(v, k.kind, subject)
	if newest != nil {
		item.Saved, item.Verified, item.Pending = newest.Saved, newest.Verified, newest.Verified.IsZero()
	}

	switch o := o.(type) {
	case peerImage:
		item.Names = []string{importedImages(v)[subject]}
	case peerBucket:
		item.Names = []string{o.row.Name}
	case *peerLine:
		item.Problem = cmp.Or(item.Problem, text(o.beyondRepair()))
		for _, x := range o.heirs {
			item.Names, item.Pending = append(item.Names, x.ID), item.Pending || x.PeerCopy != newest.Repository
		}
	}
	return item, true
}
