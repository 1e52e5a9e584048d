package engine

import (
	"errors"
	"net/http"
	"os"
	"syscall"
	"time"

	"github.com/oklog/ulid/v2"
	"github.com/versity/versitygw/backend"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
)

var (
	errKeyIsPrefix = refusal(http.StatusConflict, "ExistingObjectIsDirectory",
		"The key cannot be stored, because other keys begin with it and a slash. A bucket cannot have both a and a/b.")
	errPrefixIsKey = refusal(http.StatusConflict, "ObjectParentIsFile",
		"The key cannot be stored, because its part before a slash is another key. A bucket cannot have both a and a/b.")
)

// precondition checks a key's current version, which may be nil.
type precondition func(current *version) error

// ifMatches returns the precondition of a conditional write. A delete marker counts as no object.
func ifMatches(ifMatch, ifNoneMatch *string) precondition {
	return func(current *version) error {
		if !current.exists() {
			return backend.EvaluateObjectPutPreconditions("", ifMatch, ifNoneMatch, false)
		}
		return backend.EvaluateObjectPutPreconditions(current.etag, ifMatch, ifNoneMatch, true)
	}
}

// checkWrite refuses a write before its data is transferred. publish checks the precondition again.
func (f *folder) checkWrite(o object, size int64, holds precondition) error {
	if err := checkBucket(o.bucket); err != nil {
		return err
	}
	switch info, err := os.Stat(o.path()); {
	case errors.Is(err, syscall.ENOTDIR), err == nil && !info.IsDir() && o.isDirectory():
		return errPrefixIsKey
	case err == nil && info.IsDir() && !o.isDirectory():
		f.dirs.Lock()
		removed := removeEmptyTree(o.path())
		f.dirs.Unlock()
		if !removed {
			return errKeyIsPrefix
		}
	}
	current, err := o.current()
	if err != nil {
		return err
	}
	if err := holds(current); err != nil {
		return err
	}
	return checkSpace(size)
}

// publish makes a staged file the current version of an object, atomically and durably. It returns the version's ID,
// which is empty for the null version.
func (f *folder) publish(t *objects.Ticket, staged string, o object, holds precondition) (id string, err error) {
	at := time.Now()
	if t.Restore != nil {
		at = t.Restore.Modified
	}
	at = at.Truncate(time.Millisecond)
	if id, err = stamp(t, staged, at); err != nil { // outside the lock, because this writes the data to disk
		return "", err
	}
	err = f.keys.write(o, func() error {
		old, err := o.current()
		if err != nil {
			return err
		}
		if err := holds(old); err != nil {
			return err
		}
		if old != nil && t.Restore != nil && !at.After(old.modified) {
			return f.restoreNoncurrent(o, staged, id)
		}
		if old != nil && t.Versioning != "" && !at.After(old.modified) {
			if id, err = stamp(t, staged, old.modified.Add(time.Millisecond)); err != nil {
				return err
			}
		}
		return f.replace(o, old, staged, id == "")
	})
	return id, err
}

// stamp gives a staged file its time and version ID, and syncs it.
func stamp(t *objects.Ticket, staged string, at time.Time) (id string, err error) {
	if r := t.Restore; r != nil && r.Version != objects.NullVersion || r == nil && t.Versioning == model.VersioningEnabled {
		id = ulid.MustNewDefault(at).String()
		if r != nil {
			if _, err := ulid.ParseStrict(r.Version); err == nil { // an external store's IDs have another form
				id = r.Version
			}
		}
		if err := setAttribute(staged, attrVersion, id); err != nil {
			return "", err
		}
	}
	if r := t.Restore; r != nil && r.ETag != "" { // a multipart upload's ETag does not follow from the data
		if err := setAttribute(staged, attrETag, r.ETag); err != nil {
			return "", err
		}
	}
	if err := os.Chtimes(staged, at, at); err != nil {
		return "", err
	}
	return id, syncPath(staged)
}

// replace puts a staged file in the place of the current version, which may be nil. A null version replaces only another
// null version. Every other old version is first linked into the archive, so it has a name at all times.
func (f *folder) replace(o object, old *version, staged string, isNull bool) error {
	keep := old != nil && (old.id != objects.NullVersion || !isNull)
	if keep {
		if err := f.archive(o, old); err != nil {
			return err
		}
	}
	switch err := f.place(syscall.Rename, staged, o.bucket, o.path()); {
	case errors.Is(err, syscall.EISDIR):
		return errKeyIsPrefix
	case errors.Is(err, syscall.ENOTDIR):
		return errPrefixIsKey
	case err != nil:
		return errors.Join(checkBucket(o.bucket), err)
	}
	if err := syncParents(o.bucket, o.path()); err != nil || !keep || !isNull {
		return err
	}
	return f.remove(o.archiveRoot(), o.archived(objects.NullVersion))
}

func (f *folder) archive(o object, v *version) error {
	to := o.archived(v.id)
	if err := ignoreAbsent(os.Remove(to)); err != nil {
		return err
	}
	if err := f.place(os.Link, v.path, o.archiveRoot(), to); err != nil {
		return err
	}
	return syncParents(o.archiveRoot(), to)
}
