package lifetime

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/harness"
)

// The bucket "vault" has Object Lock, sends events to a queue, and is replicated to the bucket "vault-copy".
const vaultBucket, copyBucket = "vault", "vault-copy"

// vault is the model of both buckets. They may have further versions, for example of writes that were not acknowledged.
type vault struct {
	created  time.Time
	versions []*vaultVersion
	// blocked says that the role may not replicate, so that replicas stay pending.
	blocked bool

	queueURL string
	// awaitedEvents has the IDs of the versions whose event has not arrived yet.
	awaitedEvents []string
}

// vaultVersion is an acknowledged write.
type vaultVersion struct {
	key, id, text string
	lock          lock
	// replicated says that the copy was found to have the version with its present lock.
	replicated bool
	// changed is when the version was last written, locked or found to be replicated.
	changed time.Time
}

func (v *vaultVersion) in(bucket string) string {
	return "/" + bucket + "/" + v.key + "?versionId=" + v.id
}

// createVault creates the buckets and their settings. A restored state may already have some of them.
func (o *Owner) createVault() {
	for _, name := range []string{vaultBucket, copyBucket} {
		_, _, err := o.request(http.MethodPut, "/"+name, "", "X-Amz-Bucket-Object-Lock-Enabled", "true")
		if harness.Code(err) != "BucketAlreadyOwnedByYou" {
			o.must(err)
		}
	}
	o.vault = new(vault)
	o.setUpReplication()
	o.setUpEvents()
	o.vault.created = time.Now()
}

// request sends a request to S3. header has names and values in turn. A refusal is an error.
func (o *Owner) request(method, path, body string, header ...string) (http.Header, string, error) {
	r, err := http.NewRequestWithContext(o.ctx, method, path, nil)
	o.must(err)
	for pair := range slices.Chunk(header, 2) {
		r.Header.Set(pair[0], pair[1])
	}

	resp, err := o.w.Send(r, "s3", []byte(body))
	if err != nil {
		return nil, "", err
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode >= http.StatusMultipleChoices {
		refusal := apierr.New(harness.Member(string(answer), "Code"), "%s", harness.Member(string(answer), "Message"))
		err = fmt.Errorf("%s %s: %w", method, path, refusal)
	}
	return resp.Header, string(answer), err
}

func (o *Owner) mustRequest(method, path, body string, header ...string) {
	_, _, err := o.request(method, path, body, header...)
	o.must(err)
}

// putVersions writes a version with each kind of lock.
func (o *Owner) putVersions([]string) func() {
	_, ok := o.w.(BucketStores)
	skipUnless(ok)
	if o.vault == nil {
		o.createVault()
	}
	return func() {
		for _, l := range locks {
			o.putVersion(l)
			time.Sleep(100 * time.Millisecond) // so that a fault can strike between the writes, or during one
		}
	}
}

func (o *Owner) putVersion(l lock) {
	o.writes++
	v := &vaultVersion{key: fmt.Sprint("key-", o.writes%objectKeys), text: fmt.Sprint("write ", o.writes), lock: l}
	header, _, err := o.request(http.MethodPut, "/"+vaultBucket+"/"+v.key, v.text, l.header()...)
	if (harness.Code(err) == "SlowDown" && o.step.Op == "move-vault") || !o.worked(err) {
		return
	}

	v.id, v.changed = header.Get("X-Amz-Version-Id"), time.Now()
	o.vault.versions = append(o.vault.versions, v)
	o.vault.awaitedEvents = append(o.vault.awaitedEvents, v.id)
}

// sourceOrCopy returns the bucket that an operation's option names.
func sourceOrCopy(args []string) string {
	if slices.Contains(args, "copy") {
		return copyBucket
	}
	return vaultBucket
}

// moveVault moves one of the buckets to the server's other store, and writes a version meanwhile.
func (o *Owner) moveVault(args []string) func() {
	skipUnless(o.vault != nil)
	return o.move(sourceOrCopy(args), func() { o.putVersion(lock{hold: true}) })
}

// restoreVault lifts the locks of the saved versions in one of the buckets, and deletes those versions. A restore must bring
// them back with their locks.
func (o *Owner) restoreVault(args []string) func() {
	skipUnless(o.vault != nil && o.lastBackup != "")
	name, saved := sourceOrCopy(args), o.backupStatus().LastGood
	deleted := slices.DeleteFunc(slices.Clone(o.vault.versions), func(v *vaultVersion) bool {
		return !v.replicated || !v.changed.Before(saved) || v.lock.mode == compliance
	})
	skipUnless(len(deleted) > 0)
	for _, v := range deleted {
		if v.lock.hold {
			o.mustRequest(http.MethodPut, v.in(name)+"&legal-hold", legalHold("OFF"))
		}
		o.mustRequest(http.MethodDelete, v.in(name), "", bypassHeader, "true")
	}

	return func() {
		for begun := false; !begun; { // a fault may interrupt the first request
			_, begun = o.runBucketJob(name, "POST /v1/buckets/restore", backup.BucketRequest{Bucket: name}, func() { o.putVersion(lock{}) })
		}
		for _, v := range deleted {
			o.checkVersion(v.in(name), v.text, v.lock)
			if v.lock.hold && name == vaultBucket { // the end of the hold may have been replicated, but a restore never is
				o.hold(v)
			}
		}
	}
}

// vaultReturnsTo applies a restore of the cloud from a backup and a state, which may be newer. The model forgets each version
// that has changed since the backup. A replica that was pending all the time is still due.
func (o *Owner) vaultReturnsTo(backedUp, stateSaved time.Time) {
	switch {
	case o.vault == nil:
	case !o.vault.created.Before(stateSaved):
		o.createVault()
	default:
		o.vault.versions = slices.DeleteFunc(o.vault.versions, func(v *vaultVersion) bool { return !v.changed.Before(backedUp) })
		o.setBlocked(o.vault.blocked)
	}
}

func (o *Owner) checkVault() {
	if o.vault == nil {
		return
	}
	o.awaitEvents()
	o.awaitReplicas()
	for _, v := range o.vault.versions {
		o.checkVersion(v.in(vaultBucket), v.text, v.lock)
		if v.replicated {
			o.checkVersion(v.in(copyBucket), v.text, v.lock)
		}
	}
}

func (o *Owner) checkVersion(path, want string, l lock) {
	header, have, err := o.request(http.MethodGet, path, "")
	if err != nil || have != want {
		o.fail(KeepsData, "%s is %q instead of %q (%v)", path, have, want, err)
	}
	o.checkLock(path, header, l)
}
