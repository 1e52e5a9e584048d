package telemetry

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/filelock"
)

// lockWait is how long the child of a killed server may take to release its lock.
const lockWait = 5 * time.Second

// folder is an engine's folder as the server sees it. The server changes it only while no child runs.
type folder struct {
	*layout
	store string // the folder above, which has the journal
	name  string
	log   *slog.Logger
	// damaged is called before data is set aside.
	damaged func()
}

func (f *folder) dir() string { return filepath.Join(f.store, f.name) }

// setAside moves a path, which is relative to the engine's folder, out of the engine's sight.
func (f *folder) setAside(path, reason string) error {
	f.damaged()
	return setAside(f.log, f.store, filepath.Join(f.name, path), reason, os.Rename)
}

// lock takes the engine's own lock, so that no engine can have the folder open.
func (f *folder) lock(ctx context.Context) (*filelock.Lock, error) {
	ctx, cancel := context.WithTimeout(ctx, lockWait)
	defer cancel()
	for {
		lock, err := filelock.Try(filepath.Join(f.dir(), lockFile), filelock.Create)
		if !errors.Is(err, filelock.ErrLocked) {
			return lock, err
		}
		if !backoff.Sleep(ctx, 20*time.Millisecond) {
			return nil, fmt.Errorf("another process has the folder open: %w", err)
		}
	}
}

// checkLayout repairs the damage that shows in the names and lists of files. It runs before every start, because an
// engine deletes the parts that a damaged list omits.
func (f *folder) checkLayout(ctx context.Context) error {
	if err := f.requireDirs("."); err != nil || !exists(f.dir()) {
		return err
	}
	if isDir(filepath.Join(f.dir(), lockFile)) {
		if err := f.setAside(lockFile, "it is not a file"); err != nil {
			return err
		}
	}
	lock, err := f.lock(ctx)
	if err != nil {
		return err
	}
	defer lock.Close()
	if err := errors.Join(os.RemoveAll(f.scratch()), f.checkFileTypes(), f.requireDirs(slices.Concat(f.parents, f.roots)...)); err != nil {
		return err
	}
	partitions, strays, err := f.partitions(f.dir())
	for _, path := range strays {
		err = errors.Join(err, f.setAside(path, "it is not a partition"))
	}
	for _, p := range partitions {
		err = errors.Join(err, f.checkPartition(p))
	}
	return err
}

// requireDirs sets aside those of the paths that exist and are not folders.
func (f *folder) requireDirs(paths ...string) error {
	for _, path := range paths {
		if info, err := os.Stat(filepath.Join(f.dir(), path)); err == nil && !info.IsDir() {
			if err := f.setAside(path, "it is not a folder"); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkFileTypes sets aside pipes and devices, because reading them can block forever.
func (f *folder) checkFileTypes() error {
	return fs.WalkDir(os.DirFS(f.dir()), ".", func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.Type()&^(fs.ModeDir|fs.ModeSymlink) == 0 {
			return nil // the engine reports a folder that cannot be read, if it needs that folder
		}
		return f.setAside(path, "it is not a regular file")
	})
}

func (f *folder) checkPartition(partition string) error {
	data, index := f.tables(partition)
	for _, dir := range slices.Concat(data, index) {
		if path := filepath.Join(f.dir(), dir); deleting(path) || deleting(filepath.Dir(path)) {
			return nil
		}
	}
	if err := f.requireDirs(slices.Concat(data, index)...); err != nil {
		return err
	}
	dataParts, dataErr := data.present(f.dir())
	indexParts, indexErr := index.present(f.dir())
	if err := errors.Join(dataErr, indexErr); err != nil {
		return err
	}
	used := len(dataParts)+len(indexParts) > 0
	dataDamage, dataErr := f.listDamage(data, dataParts, used)
	indexDamage, indexErr := f.listDamage(index, indexParts, used)
	if dataDamage != "" {
		dataErr = f.rebuildList(data, dataParts, dataDamage)
	}
	if indexDamage != "" {
		if indexErr = f.indexChanged(f.dir(), partition); indexErr == nil {
			indexErr = f.rebuildList(index, indexParts, indexDamage)
		}
	}
	return errors.Join(dataErr, indexErr)
}

// rebuildList lists all parts on disk. Leftovers of a merge become duplicates, which readers drop.
func (f *folder) rebuildList(t table, present []string, reason string) error {
	if err := f.setAside(t.list(), reason+"; the list was rebuilt"); err != nil {
		return err
	}
	return t.writeList(f.dir(), present, atomicfile.Write)
}

// listDamage says what is wrong with a table's list, or returns "". required is false for a partition that may be half created.
func (f *folder) listDamage(t table, present []string, required bool) (reason string, err error) {
	listed, err := t.listed(f.dir())
	switch {
	case errors.Is(err, os.ErrNotExist) && !required:
		return "", nil
	case err != nil && blamesMachine(err.Error()):
		return "", err
	case err != nil:
		return err.Error(), nil
	}
	for i, part := range listed {
		if !slices.Contains(present, part) {
			return "the part " + filepath.Base(part) + " is missing", nil
		}
		if slices.Contains(listed[:i], part) {
			return "the part " + filepath.Base(part) + " is listed twice", nil
		}
	}
	if len(listed) > 0 {
		return "", nil // other parts are left over from an interrupted merge
	}
	// A part that is newer than the empty list was still being written.
	list, err := os.Stat(filepath.Join(f.dir(), t.list()))
	if err != nil {
		return "", err
	}
	for _, part := range present {
		if info, err := os.Stat(filepath.Join(f.dir(), part)); err == nil && info.ModTime().Before(list.ModTime()) {
			return "it lists none of the parts", nil
		}
	}
	return "", nil
}
