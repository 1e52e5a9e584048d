package boot

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
)

// Records stores one Record for each instance on this host: what the host must remember about the instance's latest
// run.
type Records interface {
	// Make creates an instance's directory, before its first record is saved.
	Make(instance string) error
	// Load returns an instance's record, or nil if it has none. The caller may modify the record.
	Load(instance string) (*Record, error)
	// Save replaces an instance's record atomically: a crash leaves either the old or the new record.
	Save(r *Record) error
	// Forget removes an instance's record and its other files, such as the console log.
	Forget(instance string) error
	// Instances returns the IDs of the stored instances, in any order.
	Instances() ([]string, error)
}

// fileRecords implements Records on a real host. Each instance has a directory with boot.json and the console log.
type fileRecords struct {
	dir      string // the parent of the instances' directories
	volatile bool   // skips fsync, for records that need not survive a power failure
	log      *slog.Logger
}

// recordFile is the name of the record's file in an instance's directory.
const recordFile = "boot.json"

// Make implements Records.
func (f *fileRecords) Make(instance string) error {
	dir := filepath.Join(f.dir, instance)
	if err := os.MkdirAll(dir, 0o711); err != nil { // QEMU's user must traverse the directory to reach its files
		return err
	}

	if selinuxEnabled() {
		if err := labelConsole(dir); err != nil { // not fatal: the guest can run without a console log
			f.log.Warn("virtlogd may be unable to write a console log", "instance_id", instance, "err", err)
		}
	}

	return f.sync()
}

// Load implements Records.
func (f *fileRecords) Load(instance string) (*Record, error) {
	path := filepath.Join(f.dir, instance, recordFile)
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("boot record: %w", err)
	}

	r := &Record{}
	if err := json.Unmarshal(b, r); err != nil {
		return nil, fmt.Errorf("boot record %s: %w", path, err)
	}
	return r, nil
}

// Save implements Records.
func (f *fileRecords) Save(r *Record) error {
	b, err := json.MarshalIndent(r, "", " ")
	if err == nil {
		err = replaceFile(filepath.Join(f.dir, r.Instance, recordFile), append(b, '\n'), !f.volatile)
	}
	if err != nil {
		return fmt.Errorf("boot record: %w", err)
	}
	return nil
}

// Forget implements Records.
func (f *fileRecords) Forget(instance string) error {
	if err := os.RemoveAll(filepath.Join(f.dir, instance)); err != nil {
		return err
	}
	return f.sync()
}

// Instances implements Records.
func (f *fileRecords) Instances() ([]string, error) {
	dirs, err := os.ReadDir(f.dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("list this host's instances: %w", err)
	}

	var out []string
	for _, d := range dirs {
		if d.IsDir() {
			out = append(out, d.Name())
		}
	}
	return out, nil
}

// sync makes the creation or removal of an instance's directory durable, unless f is volatile.
func (f *fileRecords) sync() error {
	if f.volatile {
		return nil
	}
	return syncDir(f.dir)
}

// replaceFile replaces a file atomically, by renaming a temporary file over it. With sync, the change also survives a
// power failure.
func replaceFile(path string, content []byte, sync bool) error {
	tmp := path + ".new"
	f, err := os.OpenFile(tmp, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}

	_, err = f.Write(content)
	if err == nil && sync {
		err = f.Sync()
	}
	cerr := f.Close()
	if err == nil {
		err = cerr
	}

	if err == nil {
		err = os.Rename(tmp, path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(tmp))
	}

	if !sync {
		return nil
	}
	return syncDir(filepath.Dir(path))
}

// syncDir flushes a directory to disk. A file's creation, renaming or removal is durable only after that.
func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer d.Close()
	return d.Sync()
}
