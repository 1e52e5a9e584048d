package telemetry

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// Names in a store's folder.
const (
	damagedDir    = "damaged"    // has one folder for each thing that was set aside
	reasonFile    = "reason.txt" // in each of those folders
	failureSuffix = ".failure"   // after an engine's name: says why the engine keeps failing
)

// setAside moves a path, which is relative to a store's folder, into a new folder under damagedDir, and logs that.
// move is os.Rename, or os.Link to leave the file in use.
func setAside(log *slog.Logger, store, path, reason string, move func(from, to string) error) error {
	parent := filepath.Join(store, damagedDir)
	if err := os.MkdirAll(parent, 0o700); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(parent, time.Now().UTC().Format("20060102T150405Z-"))
	if err != nil {
		return err
	}
	from, to := filepath.Join(store, path), filepath.Join(dir, path)
	err = errors.Join(os.MkdirAll(filepath.Dir(to), 0o700), atomicfile.Write(filepath.Join(dir, reasonFile), []byte(path+": "+reason+"\n"), 0o600))
	if err == nil {
		// A list of parts can be damaged by being absent. Then only the reason is kept.
		if err = move(from, to); errors.Is(err, os.ErrNotExist) {
			err = nil
		}
	}
	if err != nil {
		return errors.Join(fmt.Errorf("cannot set aside %s: %w", from, err), os.RemoveAll(dir))
	}
	log.Error("damaged telemetry data was set aside", "path", from, "moved_to", dir, "reason", reason)
	return errors.Join(atomicfile.SyncDir(filepath.Dir(to)), atomicfile.SyncDir(parent), atomicfile.SyncDir(filepath.Dir(from)))
}

// reportFailure records for Health why the engine keeps failing.
func (f *folder) reportFailure(why error) {
	// This fails on a full disk, which Health sees by itself. The log has the error in any case.
	_ = atomicfile.Replace(f.dir()+failureSuffix, []byte(why.Error()), 0o600)
}

func (f *folder) clearFailure() {
	_ = os.Remove(f.dir() + failureSuffix) // usually it does not exist
}

// Health describes the problems of a store.
type Health struct {
	// Failures says why engines keep failing or why new data is refused.
	Failures []string
	// Damaged has the path and the reason of each thing that was set aside, from the oldest.
	Damaged []string
	// DamagedDir holds the data that was set aside. Mica never deletes it.
	DamagedDir string
}

// ReadHealth reads the health of the store in dir, which was given to OpenMetrics or OpenLogs. It needs no running server.
func ReadHealth(dir string) (Health, error) {
	h := Health{DamagedDir: filepath.Join(dir, damagedDir)}
	entries, err := readDir(dir)
	if err != nil || entries == nil {
		return h, err
	}
	if err := room(dir, 0); err != nil {
		h.Failures = append(h.Failures, fmt.Sprintf("%s refuses new data: %v", dir, err))
	}
	for _, e := range entries {
		if name, ok := strings.CutSuffix(e.Name(), failureSuffix); ok {
			if why, err := os.ReadFile(filepath.Join(dir, e.Name())); err == nil { // otherwise the engine has just recovered
				h.Failures = append(h.Failures, fmt.Sprintf("the engine of %s keeps failing: %s", filepath.Join(dir, name), why))
			}
		}
	}
	entries, err = readDir(h.DamagedDir)
	for _, e := range entries {
		reason, err := os.ReadFile(filepath.Join(h.DamagedDir, e.Name(), reasonFile))
		if err != nil {
			reason = []byte(e.Name())
		}
		h.Damaged = append(h.Damaged, strings.TrimSpace(string(reason)))
	}
	return h, err
}

// readDir is os.ReadDir, except that a folder that does not exist is empty.
func readDir(dir string) ([]os.DirEntry, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	return entries, err
}
