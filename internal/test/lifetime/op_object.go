package lifetime

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/base/ptr"
)

// bucket has no versioning. The buckets with versions are in op_vault.go.
const bucket = "lifetime"

// objectKeys is how many keys a script writes to.
const objectKeys = 2

// object is the history of a key. The empty text means that it does not exist.
type object []objectVersion

type objectVersion struct {
	text  string
	since time.Time
}

func (o object) at(t time.Time) (text string) {
	for _, v := range o {
		if !v.since.After(t) {
			text = v.text
		}
	}
	return text
}

func (o *Owner) putObject([]string) func() {
	return func() {
		if o.objects == nil {
			if !o.worked(o.s3(http.MethodPut, "", "")) {
				o.settle()
				_ = o.s3(http.MethodPut, "", "") // the first request may have created it
			}
			o.objects, o.bucketSince = map[string]object{}, time.Now()
		}
		o.writes++
		key, text := fmt.Sprint("key-", o.writes%objectKeys), fmt.Sprint("write ", o.writes)
		if !o.worked(o.s3(http.MethodPut, key, text)) {
			o.settle()
			if o.getObject(key) != text { // the outcome of an interrupted request is open
				return
			}
		}
		o.objects[key] = append(o.objects[key], objectVersion{text, time.Now()})
	}
}

func (o *Owner) s3(method, key, body string) error {
	status, answer, err := o.w.S3(o.ctx, method, "/"+bucket+"/"+key, body)
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("%s %s: %d %s", method, key, status, answer)
	}
	return err
}

func (o *Owner) getObject(key string) string {
	status, answer, err := o.w.S3(o.ctx, http.MethodGet, "/"+bucket+"/"+key, "")
	o.must(err)
	if status == http.StatusNotFound {
		return ""
	} else if status != http.StatusOK {
		o.fail(Usable, "the object %s cannot be read: %d %s", key, status, answer)
	}
	return answer
}

func (o *Owner) checkObjects() {
	for key, history := range o.objects {
		if have, want := o.getObject(key), history.at(time.Now()); have != want {
			o.fail(KeepsData, "the object %s is %q instead of %q", key, have, want)
		}
	}
}

// objectsReturnTo applies the loss of the server that had the objects. The time is that of a backup, or zero.
func (o *Owner) objectsReturnTo(saved time.Time) {
	for key, history := range o.objects {
		o.objects[key] = append(history, objectVersion{history.at(saved), time.Now()})
	}
}

// objectsReturnToABackup applies a restore. An incomplete backup after the last complete one may have the bucket too.
func (o *Owner) objectsReturnToABackup(status backup.Status) {
	for _, b := range status.Backups { // the newest first
		same := true
		for key, history := range o.objects {
			same = same && o.getObject(key) == history.at(b.Begun)
		}
		if same || !b.Begun.After(status.LastGood) {
			o.objectsReturnTo(b.Begun)
			return
		}
	}
}

// encryptBucket makes the following writes use SSE-S3 or SSE-KMS.
func (o *Owner) encryptBucket(args []string) func() {
	skipUnless(o.objects != nil)
	algorithm := "AES256"
	if slices.Contains(args, "kms") {
		algorithm = "aws:kms"
	}
	return func() {
		status, answer, err := o.w.S3(o.ctx, http.MethodPut, "/"+bucket+"?encryption", "<ServerSideEncryptionConfiguration><Rule>"+
			"<ApplyServerSideEncryptionByDefault><SSEAlgorithm>"+algorithm+"</SSEAlgorithm></ApplyServerSideEncryptionByDefault>"+
			"</Rule></ServerSideEncryptionConfiguration>")
		o.must(err)
		if status != http.StatusOK {
			o.fail(Usable, "the bucket's encryption cannot be set: %d %s", status, answer)
		}
		o.putObject(nil)()
	}
}

func (o *Owner) moveBucket([]string) func() {
	skipUnless(o.objects != nil)
	return o.move(bucket, func() {})
}

// move returns the operation that moves a bucket to the server's other store.
func (o *Owner) move(name string, meanwhile func()) func() {
	w, ok := o.w.(BucketStores)
	skipUnless(ok)
	to, other := w.BucketStores()
	if to == o.bucketView(name).Place {
		to = other
	}
	return func() {
		_, begun := o.runBucketJob(name, "POST /v1/buckets/move", backup.MoveRequest{Bucket: name, To: to}, meanwhile)
		if place := o.bucketView(name).Place; begun && place != to {
			o.fail(Usable, "the bucket %s is in %s after its move to %s", name, place, to)
		}
	}
}

func (o *Owner) bucketView(name string) adminapi.BucketView {
	all := get[[]adminapi.BucketView](o, "GET /v1/buckets")
	at := slices.IndexFunc(all, func(b adminapi.BucketView) bool { return b.Name == name })
	if at < 0 {
		o.fail(KeepsData, "the bucket %s is gone", name)
	}
	return all[at]
}

// restoreBucket deletes an object, and gets it back from the newest backup.
func (o *Owner) restoreBucket([]string) func() {
	skipUnless(len(o.objects) > 0 && o.lastBackup != "" && o.bucketSince.Before(o.backupStatus().LastGood))
	key := slices.Min(slices.Collect(maps.Keys(o.objects)))
	if status, answer, err := o.w.S3(o.ctx, http.MethodDelete, "/"+bucket+"/"+key, ""); status != http.StatusNoContent {
		o.fail(Usable, "the object %s cannot be deleted: %d %s (%v)", key, status, answer, err)
	}
	o.objects[key] = append(o.objects[key], objectVersion{"", time.Now()})

	return func() {
		j, begun := o.runBucketJob(bucket, "POST /v1/buckets/restore", backup.BucketRequest{Bucket: bucket}, func() {})
		for _, b := range o.backupStatus().Backups {
			for key, history := range o.objects {
				if begun && b.ID == j.From && history.at(time.Now()) == "" {
					o.objects[key] = append(history, objectVersion{history.at(b.Begun), time.Now()})
				}
			}
		}
	}
}

// runBucketJob begins a job, calls meanwhile, and waits for the job's end. A job that has begun must succeed, whatever
// disturbs it.
func (o *Owner) runBucketJob(name, route string, request any, meanwhile func()) (j backup.BucketJob, begun bool) {
	began := time.Now()
	accepted := o.worked(o.patiently(func(ctx context.Context) error { return o.w.Admin(ctx, route, request, nil) }))
	meanwhile()
	o.settle()
	o.await(func() string {
		j = ptr.Val(o.bucketView(name).Job)
		if begun = accepted || !j.Begun.Before(began); begun && j.Ended.IsZero() {
			return fmt.Sprintf("the job is %+v", j)
		}
		return ""
	})
	if begun && j.Error != "" {
		o.fail(Usable, "the %s of the bucket %s has failed: %s", j.Kind, name, j.Error)
	}
	return j, begun
}
