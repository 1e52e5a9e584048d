package config

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The kinds of events.
var (
	itemChange       = eventbus.Declare("aws.config", "Config Configuration Item Change")
	complianceChange = eventbus.Declare("aws.config", "Config Rules Compliance Change")
)

const (
	keptFiles = 100 // of each resource
	// Deleted resources are kept up to an age, and up to a number for each type.
	keptDeletedFor = 30 * 24 * time.Hour
	keptDeleted    = 1000
	// batch is the number of resources in a file and in a transaction.
	batch = 100
)

var errRevised = errors.New("the settings have changed during the pass")

// pass reads some types of one owner's resources.
type pass struct {
	*service
	ctx      context.Context
	db       store.DB
	v        store.View
	recorder *model.Recorder // a copy, which collects the outcome
	rules    []*rule
	waited   time.Duration // for the log and the bucket
}

// change is a resource whose row must be written.
type change struct {
	row    model.ConfigResource
	item   value.Map // nil if none is to be recorded
	digest string
}

func (p *pass) update(do func(*store.Tx, *model.Recorder) error) error {
	defer p.timeWait(time.Now())
	return p.db.Update(p.ctx, store.Meta{Action: "config:Record", Actor: p.recorder.ARN()}, func(tx *store.Tx) error {
		if r := recorderOf(tx, p.recorder.Owned); r.Revision == p.recorder.Revision {
			return do(tx, r)
		}
		return errRevised
	})
}

func (p *pass) timeWait(since time.Time) { p.waited += time.Since(since) }

func (p *pass) run(changed map[string]bool, whole bool) error {
	before := *p.recorder
	p.recorder.Read = map[string]string{}
	if whole {
		p.recorder.Channel.Problem = ""
	} else {
		maps.Copy(p.recorder.Read, before.Read)
	}

	for _, name := range slices.Sorted(maps.Keys(kinds)) {
		needed := slices.Contains(before.Types, name) || slices.ContainsFunc(p.rules, func(r *rule) bool { return slices.Contains(r.types, name) })
		if !needed || (!whole && !changed[name]) {
			continue
		}
		if err := p.readKind(name); err != nil {
			return err
		}
	}

	if !whole && reflect.DeepEqual(before, *p.recorder) {
		return nil
	}
	return p.update(func(tx *store.Tx, r *model.Recorder) (err error) {
		for row := range store.ConfigRules.Prefix(tx, under(r.Owned, "")) {
			if whole && tx.Now().Sub(row.Evaluated) > time.Hour { // not after each pass, which would only fill the log
				next := *row
				next.Evaluated = tx.Now()
				if err := store.ConfigRules.Put(tx, &next); err != nil {
					return err
				}
			}
		}
		if reflect.DeepEqual(before, *p.recorder) {
			return nil
		}
		r.Read, r.Channel = p.recorder.Read, p.recorder.Channel
		return store.Recorders.Put(tx, r)
	})
}

func (p *pass) readKind(name string) error {
	var items []item
	r := &reader{env: p.env}
	if r.Call, r.err = p.env.ActFor(p.ctx, p.v.ReadOnly(), p.recorder.Owned, p.recorder.ActsFor, p.recorder.ARN()); r.err == nil {
		items = kinds[name].read(r)
	}
	p.recorder.Read[name] = ""
	if r.err != nil {
		p.recorder.Read[name] = cannotRead(name, r.err)
		return nil
	}

	changes, deleted := p.compare(name, items)
	for some := range slices.Chunk(changes, batch) {
		p.deliver(name, some)
		err := p.update(func(tx *store.Tx, _ *model.Recorder) (err error) {
			for _, c := range some {
				if err := p.apply(tx, c); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return p.forget(deleted)
}

// compare returns the differences between the resources and their rows, and the rows that were already marked as deleted.
func (p *pass) compare(kind string, items []item) (changes []change, deleted []*model.ConfigResource) {
	o, recorded, exists := p.recorder.Owned, slices.Contains(p.recorder.Types, kind), map[string]bool{}
	sameVerdict := func(a, b model.ConfigResult) bool {
		return a.Rule == b.Rule && a.Violation == b.Violation && a.Unknown == b.Unknown
	}
	for _, x := range items {
		was := ptr.Or(store.ConfigResources.Get(p.v, under(o, kind, x.id)), model.ConfigResource{Owned: o, Type: kind, ID: x.id})
		c := change{row: was}
		exists[x.id], c.row.Name, c.row.Deleted, c.row.Results = true, x.name, time.Time{}, evaluate(p.rules, kind, x)

		// A new bucket or prefix gets every resource again, also if the bucket has the name of a deleted one.
		place := ptr.Val(store.Buckets.Get(p.v, p.recorder.Channel.Grant.Name)).ID + "/" + p.recorder.Channel.Prefix
		c.digest = fmt.Sprintf("%.16x", sha256.Sum256([]byte(kit.Pack([]any{place, x.Map, x.More, x.Tags}))))
		if recorded && c.digest != was.Digest {
			c.item = itemOf(&c.row, &x)
		}
		if c.item != nil || !was.Deleted.IsZero() || !slices.EqualFunc(was.Results, c.row.Results, sameVerdict) {
			changes = append(changes, c)
		}
	}

	for was := range store.ConfigResources.Prefix(p.v, under(o, kind, "")) {
		if exists[was.ID] {
			continue
		}
		c := change{row: *was}
		c.row.Deleted, c.row.Results = cmp.Or(was.Deleted, p.v.Now()), nil
		if recorded && was.Digest != "" {
			c.item = itemOf(was, nil)
		}
		if !was.Deleted.IsZero() {
			deleted = append(deleted, was)
		}
		if c.item != nil || was.Deleted.IsZero() {
			changes = append(changes, c)
		}
	}
	return changes, deleted
}

// deliver writes the items of some changes as one file. If that fails, they keep their old digests and are tried again later.
func (p *pass) deliver(kind string, changes []change) {
	now, channel := p.v.Now(), &p.recorder.Channel
	var items []value.Map
	for _, c := range changes {
		if c.item != nil {
			c.item["configurationItemCaptureTime"], c.item["configurationStateId"] = now, now.UnixMilli()
			items = append(items, c.item)
		}
	}

	var file model.ConfigFile
	if len(items) > 0 && channel.Problem == "" {
		content := []byte(kit.Pack(value.Map{"fileVersion": "1.0", "configurationItems": items}))
		ctx, cancel := context.WithTimeout(p.ctx, 30*time.Second)
		defer cancel()
		defer p.timeWait(time.Now())

		var err error
		if file, err = (delivery.Service{Env: p.env, DB: p.db}).PutConfigHistory(ctx, p.recorder, kind, now, content); err != nil {
			channel.Problem = fmt.Sprintf("Config cannot write to the bucket %s: %.500s", channel.Grant.Name, err)
		}
	}

	for n := range changes {
		c := &changes[n]
		if channel.Problem != "" {
			c.item = nil
		} else if c.item != nil {
			kept := c.row.Files[max(len(c.row.Files)+1-keptFiles, 0):]
			c.row.Digest, c.row.Files, channel.Delivered = c.digest, append(slices.Clip(kept), file), now
		}
	}
}

// apply stores a change and its events. It keeps the progress of remediations, which users also start.
func (p *pass) apply(tx *store.Tx, c change) (err error) {
	row := &c.row
	was := ptr.Val(store.ConfigResources.Get(tx, store.ConfigResources.KeyOf(row)))
	if c.item != nil {
		err = p.announce(tx, itemChange,
			value.Map{"messageType": "ConfigurationItemChangeNotification", "configurationItem": c.item})
		if err != nil {
			return err
		}
	}

	results := row.Results
	row.Results = nil
	for _, rule := range p.rules {
		old, fresh := resultOf(was.Results, rule.ID), resultOf(results, rule.ID)
		if verdict(old) != verdict(fresh) && verdict(fresh) != unknown {
			if err := p.announce(tx, complianceChange, complianceEvent(rule, row, old, fresh, tx.Now())); err != nil {
				return err
			}
		}
		if fresh == nil {
			continue
		}

		next := ptr.Or(old, *fresh)
		next.Violation, next.Unknown = fresh.Violation, fresh.Unknown
		if verdict(old) != verdict(fresh) {
			next.Since, next.Attempts = tx.Now(), 0
		}
		row.Results = append(row.Results, next)
	}

	if reflect.DeepEqual(was, *row) {
		return nil
	}
	return store.ConfigResources.Put(tx, row)
}

// announce tells EventBridge and the channel's topic.
func (p *pass) announce(tx *store.Tx, kind eventbus.Kind, detail value.Map) (err error) {
	r := p.recorder
	detail["notificationCreationTime"], detail["recordVersion"] = tx.Now(), "1.3"
	if store.EventRulesByListens.Has(tx, under(r.Owned)) {
		resources := strings.Fields(value.Text(detail.Get("configurationItem.ARN")))
		err = eventbus.Keep(tx, kind.Event(r.Owned, tx.Now(), resources, detail))
	}
	if err != nil || r.Channel.Topic == "" {
		return err
	}
	return eventbus.Notify(tx, r.Owned, eventbus.Sender{Service: "config", Source: r.ARN()}, r.Channel.Topic, kind.DetailType, detail)
}

// forget removes the oldest rows of deleted resources.
func (p *pass) forget(deleted []*model.ConfigResource) (err error) {
	slices.SortFunc(deleted, func(a, b *model.ConfigResource) int { return b.Deleted.Compare(a.Deleted) })
	kept := 0
	for kept < min(len(deleted), keptDeleted) && p.v.Now().Sub(deleted[kept].Deleted) < keptDeletedFor {
		kept++
	}

	for some := range slices.Chunk(deleted[kept:], 10*batch) {
		err := p.update(func(tx *store.Tx, _ *model.Recorder) error {
			for _, row := range some {
				if err := store.ConfigResources.Delete(tx, store.ConfigResources.KeyOf(row)); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
