package lifetime

import (
	"fmt"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
)

// bucket holds all objects of a script.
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
			if o.settle(); o.getObject(key) != text { // the outcome of an interrupted request is open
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
	if o.must(err); status == http.StatusNotFound {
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
