package s3

import (
	"bytes"
	"cmp"
	"context"
	"encoding/xml"
	"fmt"
	"iter"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
)

// replicationTurn is how long an account's copies may go on before another account gets the worker.
const replicationTurn = 5 * time.Second

// replicationLoop copies the pending replicas. Its keys are accounts. A replica keeps its version's ID and time, so the order
// of the copies does not matter, and a repeated copy changes nothing.
func (a *API) replicationLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "bucket-replication", Workers: 2, Timeout: day, Keys: accountsWithReplicas, Do: a.replicate,
		Account: func(_ store.Reader, account string) string { return account },
	}
}

func accountsWithReplicas(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		for from, more := "", true; more; {
			more = false
			for p := range store.PendingReplicasByAccount.Range(v, "", from) {
				from, more = p.Account+"\x01", yield(p.Account) // the next account
				break
			}
		}
	}
}

func (a *API) replicate(ctx context.Context, db store.DB, account string, now time.Time) (time.Duration, error) {
	began := time.Now()
	for p := range store.PendingReplicasByDue.Prefix(db.Stale(), store.Key(account, "")) {
		if p.Next.After(now) {
			break
		}
		failed := a.copyReplica(ctx, db, p)
		err := db.Update(ctx, store.Meta{Action: "ReplicateObject", Actor: "control"}, func(tx *store.Tx) error {
			if failed == nil || store.PendingReplicas.Get(tx, p.ID) == nil { // its account may have been deleted
				return store.PendingReplicas.Delete(tx, p.ID)
			}
			next := *p
			next.Tries, next.Error = p.Tries+1, apierr.From(failed).Message
			next.Error = strings.ToValidUTF8(next.Error[:min(len(next.Error), 400)], "")
			next.Next = tx.Now().Add(backoff.Between(5*time.Second, time.Hour).After(next.Tries))
			return store.PendingReplicas.Put(tx, &next)
		})
		if err != nil || time.Since(began) > replicationTurn {
			return time.Millisecond, err
		}
	}
	return 0, nil
}

// replica is one attempt to copy a version.
type replica struct {
	env      *kit.Env
	role     *action.Call
	from, to *objects.Bucket
	version  objects.Version
	tags     model.Tags
	rule     *model.ReplicationRule
	// withoutTags says that a policy denies s3:ReplicateTags. As at AWS, that permission needs no Allow.
	withoutTags bool
}

// copyReplica returns nil if the replica is done, or no longer wanted. It applies the current rules and policies.
func (a *API) copyReplica(ctx context.Context, db store.DB, p *model.PendingReplica) (err error) {
	v := db.Stale()
	r := replica{env: a.env, from: a.bucketNamed(v, p.Bucket), to: a.bucketNamed(v, p.Destination)}
	if r.from == nil || r.from.StableID() != p.StableID ||
		!slices.ContainsFunc(r.from.Replication.Rules, func(rule model.ReplicationRule) bool { return rule.Enabled && rule.Destination == p.Destination }) {
		return nil
	}
	switch {
	case store.Accounts.Get(v, p.Account).Locked():
		return ErrDisabled
	case isRestoring(v, r.from.Bucket) || (r.to != nil && isRestoring(v, r.to.Bucket)): // the version may not be back yet
		return invalidRequest("The source or the destination is being restored.")
	}
	wanted, err := r.read(ctx, p)
	if err == nil && r.version.ID == "" && mayBeKept(v, p) {
		return invalidRequest("The version was left behind in a failover. Ask the operator to run mica bucket recover.")
	}
	if err != nil || !wanted {
		return err
	}

	to := store.Buckets.Get(v, p.Destination)
	if err := checkDestination(r.from.Bucket, to); err != nil {
		return err
	}
	if err := a.checkDirectories(ctx, r.from.Bucket, to); err != nil {
		return err
	}
	if r.role, err = a.env.ActFor(ctx, v.ReadOnly(), r.from.Owned, r.from.Replication.Caller, r.from.ARN()); err != nil {
		return err
	}
	if err := r.authorize(); err != nil {
		return err
	}

	exists, err := r.to.HasVersion(ctx, p.Key, p.Version)
	switch {
	case err != nil:
		return err
	case exists && p.TagsOnly:
		return cmp.Or(r.copyTags(ctx), r.copyLock(ctx))
	case exists || p.TagsOnly: // a later copy of the version brings its tags and lock
		return nil
	}
	return r.copyVersion(ctx)
}

// read finds the version, its tags and its rule. It returns false if the version was deleted, or no rule selects it.
func (r *replica) read(ctx context.Context, p *model.PendingReplica) (wanted bool, err error) {
	for history, err := range r.from.Histories(ctx, p.Key) { // only a listing has the exact time
		if err != nil {
			return false, err
		}
		if i := slices.IndexFunc(history, func(v objects.Version) bool { return v.Key == p.Key && v.ID == p.Version }); i >= 0 {
			r.version = history[i]
		}
		break
	}
	if r.version.ID == "" {
		return false, nil
	}
	if !r.version.DeleteMarker {
		if r.tags, err = r.from.ObjectTags(ctx, p.Key, p.Version); err != nil {
			return false, err
		}
	}

	for _, rule := range r.from.Replication.Rules {
		if rule.Enabled && rule.Destination == p.Destination && strings.HasPrefix(p.Key, rule.Prefix) && hasAll(r.tags, rule.Tags) &&
			(r.rule == nil || rule.Priority > r.rule.Priority) {
			r.rule = &rule
		}
	}
	return r.rule != nil && (r.rule.DeleteMarkers || !r.version.DeleteMarker), nil
}

// authorize checks the role's permissions for the version, and lets both clients use the role's KMS keys.
func (r *replica) authorize() (err error) {
	r.to.Author = AuthorOf(r.role)
	r.to.Author.Replica = true
	if r.version.DeleteMarker {
		return r.env.Require(r.role, Permission(r.role, "ReplicateDelete", r.to.Bucket, r.version.Key))
	}

	UseKeysAs(r.env, r.role, r.from)
	r.to.KMS.Allow = func(_ string, k *model.KMSKey, context map[string]string) error {
		return MayUseKey(r.env, r.role, "Encrypt", k, context) // AWS documents this permission for replicas
	}
	read := Permission(r.role, "GetObjectVersionForReplication", r.from.Bucket, r.version.Key)
	for key, value := range r.tags {
		read.Keys["s3:ExistingObjectTag/"+key] = []string{value}
	}
	if err := r.env.Require(r.role, read); err != nil {
		return err
	}
	tags := r.env.Registry.WithResourceTags(r.role, []wire.Resource{Permission(r.role, "ReplicateTags", r.to.Bucket, r.version.Key)})
	if r.withoutTags, err = r.env.Access.Denies(r.role, tags[0]); err != nil {
		return err
	}
	return r.env.Require(r.role, Permission(r.role, "ReplicateObject", r.to.Bucket, r.version.Key))
}

func (r *replica) copyTags(ctx context.Context) error {
	if r.withoutTags {
		return nil
	}
	var doc objects.Tagging
	for _, t := range showTags(r.tags) {
		doc.Tags = append(doc.Tags, objects.Tag{Key: *t.Key, Value: *t.Value})
	}
	return r.edit(ctx, "PutObjectTagging", doc)
}

// copyLock copies the legal hold, and extends the retention. It never weakens a retention, so that an intruder who can bypass
// the source's lock cannot remove the replica's.
func (r *replica) copyLock(ctx context.Context) error {
	lock, err := r.from.LockHeaders(ctx, r.version.Key, r.version.ID)
	if err == nil && lock[objects.HeaderLegalHold] != "" {
		err = r.edit(ctx, "PutObjectLegalHold", objects.LegalHold{Status: lock[objects.HeaderLegalHold]})
	}
	if err != nil || lock[objects.HeaderLockMode] == "" {
		return err
	}

	have, err := r.to.LockHeaders(ctx, r.version.Key, r.version.ID)
	if err != nil {
		return err
	}
	until, _ := time.Parse(time.RFC3339, lock[objects.HeaderLockUntil]) // the gateway has checked both
	old, _ := time.Parse(time.RFC3339, have[objects.HeaderLockUntil])
	if until.Before(old) {
		return nil
	}
	next := objects.Retention{Mode: lock[objects.HeaderLockMode], RetainUntilDate: lock[objects.HeaderLockUntil]}
	if have[objects.HeaderLockMode] == objects.Compliance && time.Now().Before(old) {
		next.Mode = objects.Compliance
	}
	return r.edit(ctx, "PutObjectRetention", next)
}

// edit sends a document for the replica.
func (r *replica) edit(ctx context.Context, operation string, document any) error {
	text, err := xml.Marshal(document)
	if err != nil {
		return err
	}
	put := objects.ForVersion(operation, http.MethodPut, r.version.Key, r.version.ID)
	put.Body, put.Length = bytes.NewReader(text), int64(len(text))
	put.Header.Set(objects.HeaderBypassLock, "true") // to change GOVERNANCE to COMPLIANCE
	_, err = r.to.Call(ctx, put, nil)
	return err
}

// copyVersion writes the replica. A store skips a version that has the same time as another version of its key, so the replica
// then gets the next millisecond.
func (r *replica) copyVersion(ctx context.Context) error {
	id := objects.Identity{Version: r.version.ID, Modified: r.version.Modified, ETag: r.version.ETag}
	for range 5 {
		if skipped, err := r.write(ctx, id); err != nil || skipped {
			return err
		}
		if exists, err := r.to.HasVersion(ctx, r.version.Key, id.Version); err != nil || exists {
			return err
		}
		id.Modified = id.Modified.Add(time.Millisecond)
	}
	return invalidRequest("The destination has other versions of the key with the same time.")
}

// write skips a version with SSE-KMS unless the rule selects those.
func (r *replica) write(ctx context.Context, id objects.Identity) (skipped bool, err error) {
	if r.version.DeleteMarker {
		marker := objects.ForVersion("DeleteObject", http.MethodDelete, r.version.Key, "")
		marker.Restore = &id
		_, err := r.to.Call(ctx, marker, nil)
		return false, err
	}

	if err := budget.Check(r.role.Tx, r.to.Account); err != nil {
		return false, err
	}
	t, err := r.from.Export(ctx, r.version.Key, id.Version)
	if err != nil {
		return false, err
	}
	defer t.Body.Close()
	if e := t.Encryption(); e != nil && e.Mode == sse.ModeKMS && r.rule.KMSKey == "" {
		return true, nil
	}

	tags := url.Values{}
	for key, value := range r.tags {
		if !r.withoutTags {
			tags.Set(key, value)
		}
	}
	t.Identity, t.Tags = id, tags.Encode()
	return false, r.to.Replicate(ctx, *r.from, r.version.Key, t, r.rule.KMSKey)
}

// replicationFindings reports the buckets whose replicas fail or were missed.
func replicationFindings(tx *store.Tx) (all []kit.Finding) {
	failing, example := map[string]int{}, map[string]*model.PendingReplica{}
	for p := range store.PendingReplicas.List(tx) {
		if p.Error != "" {
			failing[p.StableID]++
			example[p.StableID] = p
		}
	}

	for b := range store.Buckets.List(tx) {
		add := func(format string, args ...any) {
			all = append(all, kit.Finding{Resource: b.ARN(), Topic: "buckets", Problem: fmt.Sprintf(format, args...)})
		}
		if p := example[b.StableID()]; p != nil && len(b.Replication.Rules) > 0 {
			add("Replication fails and will be retried (%d in all). %q to %s: %s", failing[p.StableID], apierr.Clip(p.Key), p.Destination, p.Error)
		}
		if at := b.Replication.Missed; !at.IsZero() {
			add("Since %s, some changes were not replicated, because too many were waiting. Copy the objects with aws s3 sync, "+
				"and then save the replication rules again.", at.UTC().Format(time.RFC3339))
		}
	}
	return all
}
