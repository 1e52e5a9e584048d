package ledger

import (
	"cmp"
	"context"
	"maps"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Wrap returns a DB whose updates also charge the usage that they end or change.
func Wrap(db store.DB) store.DB { return recordingDB{db} }

type recordingDB struct{ store.DB }

// Update implements store.DB.
func (d recordingDB) Update(ctx context.Context, m store.Meta, fn func(*store.Tx) error) error {
	return d.DB.Update(ctx, m, func(tx *store.Tx) error {
		if err := fn(tx); err != nil || !tx.Knows(schema.Usage) {
			return err
		}
		return (&recorder{tx: tx, changes: tx.Changes()}).record()
	})
}

// A recorder charges for the changes of one transaction.
type recorder struct {
	tx       *store.Tx
	changes  []store.Change
	settings model.UsageSettings
	sheets   map[string]*sheet
	err      error

	// instances has the earlier rows of changed instances, and released has the deleted Elastic IP addresses.
	instances map[string]*model.Instance
	released  []netip.Addr
}

func (r *recorder) record() error {
	r.noteEarlierRows()
	for _, c := range r.changes {
		switch cmp.Or(c.After, c.Before).(type) {
		case *model.Boot:
			before, _ := c.Before.(*model.Boot)
			after, _ := c.After.(*model.Boot)
			r.bootChanged(before, after)
		case *model.Instance:
			after, _ := c.After.(*model.Instance)
			r.instanceChanged(r.instances[c.ID], after)
		case *model.NetworkNode:
			if c.Table == "nat_gateways" { // the nodes of load balancers and endpoints have the same type
				r.rowChanged(c)
			}
		default:
			r.rowChanged(c)
		}
	}
	for _, s := range r.sheets {
		r.check(s.save(r.tx, store.OpenUsage))
	}
	return r.err
}

func (r *recorder) noteEarlierRows() {
	for _, c := range r.changes {
		switch before := c.Before.(type) {
		case *model.Instance:
			if r.instances == nil {
				r.instances = map[string]*model.Instance{}
			}
			r.instances[before.ID] = before
		case *model.ElasticIP:
			if c.After == nil {
				r.released = append(r.released, before.PublicIP)
			}
		}
	}
}

func (r *recorder) check(err error) { r.err = cmp.Or(r.err, err) }

// begin returns the settings, and starts the ledger with the first usage.
func (r *recorder) begin() model.UsageSettings {
	if r.settings.Began.IsZero() {
		var err error
		r.settings, err = begin(r.tx)
		r.check(err)
	}
	return r.settings
}

// sheet returns an account's sheet, or nil if the account was deleted.
func (r *recorder) sheet(account string) *sheet {
	if r.sheets[account] == nil && store.Accounts.Get(r.tx, account) != nil {
		if r.sheets == nil {
			r.sheets = map[string]*sheet{}
		}
		r.sheets[account] = newSheet(r.tx, r.begin(), account, r.tx.Now())
	}
	return r.sheets[account]
}

func (r *recorder) rowChanged(c store.Change) {
	before, after := resourceOf(r.tx, c.Before), resourceOf(r.tx, c.After)
	if n, ok := c.Before.(*model.Interface); ok && slices.Contains(r.released, n.PublicIP) {
		before.amount = 0 // the address was charged as an Elastic IP
	}
	r.resourceChanged(&before, &after)
}

// resourceChanged charges a resource as it was until now, if it is charged differently from now on.
func (r *recorder) resourceChanged(before, after *resource) {
	now := r.tx.Now()
	switch {
	case before.amount == 0 && after.amount == 0:
		return
	case before.amount == 0 && after.created.Equal(now): // its row says since when it is charged
		r.begin()
		return
	case before.rate == after.rate && before.Owned == after.Owned && r.sameTags(before.tags, after.tags):
		return
	}
	if s := r.sheet(before.Account); s != nil && before.amount > 0 {
		s.charge(before, s.chargedThrough(before), now)
		r.check(store.UsageMarks.Delete(r.tx, store.Key(before.Account, before.id)))
	}
	if after.amount > 0 && r.sheet(after.Account) != nil {
		r.check(setMark(r.tx, after.Account, after.id, now))
	}
}

// sameTags reports whether the cost allocation tags are equal.
func (r *recorder) sameTags(a, b model.Tags) bool {
	return maps.Equal(a, b) || !slices.ContainsFunc(r.begin().TagKeys, func(key string) bool { return a[key] != b[key] })
}

// instanceChanged follows the tags of a running instance. Everything else changes only between boots.
func (r *recorder) instanceChanged(before, after *model.Instance) {
	if before == nil || after == nil || r.sameTags(before.Tags, after.Tags) {
		return
	}
	if b := store.Boots.Get(r.tx, model.BootID(after.ID, after.Epoch)); runs(b) {
		r.resourceChanged(new(guestOf(before, b)), new(guestOf(after, b)))
	}
}

func (r *recorder) bootChanged(before, after *model.Boot) {
	newlyMeasured := after != nil && after.RunTime.Measured > 0 && (before == nil || before.RunTime.Measured == 0)
	switch {
	case runs(after) && !runs(before) && after.RunTime.Began.IsZero(): // an adopted guest, whose earlier time is not charged
		if r.sheet(after.Account) != nil {
			r.check(setMark(r.tx, after.Account, after.ID, r.tx.Now()))
		}
	case runs(after):
	case runs(before) || newlyMeasured:
		r.bootEnded(before, after)
	}
}

// bootEnded charges the rest of a boot, so that its total is the time that the host measured.
func (r *recorder) bootEnded(before, after *model.Boot) {
	b, now := cmp.Or(after, before), r.tx.Now()
	i := cmp.Or(r.instances[b.Instance], store.Instances.Get(r.tx, b.Instance))
	if i == nil || r.sheet(i.Account) == nil {
		return
	}
	s, guest, t := r.sheet(i.Account), guestOf(i, b), b.RunTime
	exact := t.Measured > 0 && !t.Began.IsZero()
	from := s.chargedThrough(&guest)
	switch {
	case runs(before) && exact:
		s.charge(&guest, from, t.Began.Add(t.Measured))
	case runs(before):
		end := later(from, s.assumedEnd(&guest, from))
		s.charge(&guest, from, end)
		if after != nil {
			next := *after
			next.RunTime.Assumed = end
			r.check(store.Boots.Put(r.tx, &next))
		}
	case exact && !t.Assumed.IsZero(): // a lost host is back
		s.charge(&guest, t.Assumed, t.Began.Add(t.Measured))
	case t.Began.IsZero() && t.Assumed.IsZero(): // the guest ended before the servers heard that it ran
		s.charge(&guest, later(r.settings.Began, now.Add(-t.Measured)), now)
	}
	r.check(store.UsageMarks.Delete(r.tx, store.Key(i.Account, b.ID)))
}
