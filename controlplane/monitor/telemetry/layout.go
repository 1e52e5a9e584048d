package telemetry

// This file knows how the pinned versions of the engines arrange their files. An engine's folder has partitions by
// date, a partition has a table of data and an index table, and a table is a list of parts, which are immutable folders.

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

const (
	lockFile     = "flock.lock"
	listFile     = "parts.json"
	deletingFile = ".delete-this-dir" // marks a folder that the engine has begun to delete
)

var partName = regexp.MustCompile(`^[0-9A-F]{16}$`)

// layout describes one kind of engine. All paths are relative to the engine's folder.
type layout struct {
	roots      []string // the folders that contain partitions
	parents    []string // the folders above the roots
	dateFormat string   // of a partition's name
	// ignores reports whether the engine skips an entry in a root that is not a partition.
	ignores func(name string, isDir bool) bool
	// tables returns a partition's table of data and its index.
	tables func(partition string) (data, index table)
	// indexChanged prepares the engine in dir for the loss of entries in a partition's index.
	indexChanged func(dir, partition string) error
}

var metricsLayout = layout{
	roots:      []string{"data/small", "data/big", "data/indexdb"},
	parents:    []string{"data"},
	dateFormat: "2006_01",
	ignores:    func(name string, isDir bool) bool { return name == "snapshots" || !isDir },
	tables: func(p string) (data, index table) {
		return table{"data/small/" + p, "data/big/" + p}, table{"data/indexdb/" + p}
	},
	// These caches tell the engine which series are in the index already, so it would not add them again.
	indexChanged: func(dir, _ string) (err error) {
		for _, name := range []string{"curr_hour_metric_ids_v2", "prev_hour_metric_ids_v2", "next_day_metric_ids_v3"} {
			if path := filepath.Join(dir, "cache", name); exists(path) {
				err = errors.Join(err, os.Remove(path))
			}
		}
		return err
	},
}

var logsLayout = layout{
	roots:      []string{"partitions"},
	dateFormat: dayFormat,
	ignores:    func(name string, _ bool) bool { return strings.HasPrefix(name, ".") },
	tables: func(p string) (data, index table) {
		return table{"partitions/" + p + "/datadb"}, table{"partitions/" + p + "/indexdb"}
	},
	indexChanged: func(dir, p string) error { return atomicfile.Write(filepath.Join(dir, reindexPrefix+p), nil, 0o600) },
}

func layoutOf(engineName string) *layout {
	if engineName == eventsName {
		return &logsLayout
	}
	return &metricsLayout
}

// partitions returns the names of the partitions in dir from the newest, and the paths that the engine would mistake for partitions.
func (l *layout) partitions(dir string) (names, strays []string, err error) {
	for _, root := range l.roots {
		entries, err := readDir(filepath.Join(dir, root))
		if err != nil {
			return nil, nil, err
		}
		for _, e := range entries {
			path := filepath.Join(root, e.Name())
			_, notDate := time.Parse(l.dateFormat, e.Name())
			switch folder := isDir(filepath.Join(dir, path)); {
			case notDate == nil && folder:
				names = append(names, e.Name())
			case notDate == nil || !l.ignores(e.Name(), folder):
				strays = append(strays, path)
			}
		}
	}
	slices.Sort(names)
	slices.Reverse(names)
	return slices.Compact(names), strays, nil
}

// table names the folders that hold a table's parts. The list is in the first folder. Only samples have two folders,
// for small and big parts.
type table []string

// smallAndBig is the list of a table with two folders.
type smallAndBig struct{ Small, Big []string }

func (t table) list() string { return filepath.Join(t[0], listFile) }

func (t table) has(part string) bool { return slices.Contains(t, filepath.Dir(part)) }

// listed returns the paths of the parts in the table's list.
func (t table) listed(dir string) (parts []string, err error) {
	b, err := os.ReadFile(filepath.Join(dir, t.list()))
	if err != nil {
		return nil, err
	}
	var names smallAndBig
	if len(t) == 1 {
		err = json.Unmarshal(b, &names.Small)
	} else {
		err = json.Unmarshal(b, &names)
	}
	for i, folder := range t {
		for _, name := range [...][]string{names.Small, names.Big}[i] {
			parts = append(parts, folder+"/"+name)
		}
	}
	return parts, err
}

// present returns the paths of the parts on disk, except those that the engine was deleting.
func (t table) present(dir string) (parts []string, err error) {
	for _, folder := range t {
		entries, err := readDir(filepath.Join(dir, folder))
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			part := folder + "/" + e.Name()
			if path := filepath.Join(dir, part); partName.MatchString(e.Name()) && isDir(path) && !deleting(path) {
				parts = append(parts, part)
			}
		}
	}
	return parts, nil
}

// writeList replaces the table's list with those of the given parts that belong to the table.
func (t table) writeList(dir string, parts []string, write func(string, []byte, os.FileMode) error) error {
	names := [2][]string{{}, {}}
	for _, part := range parts {
		if i := slices.Index(t, filepath.Dir(part)); i >= 0 {
			names[i] = append(names[i], filepath.Base(part))
		}
	}
	var list any = names[0]
	if len(t) == 2 {
		list = smallAndBig{names[0], names[1]}
	}
	b, err := json.Marshal(list)
	if err = errors.Join(err, os.MkdirAll(filepath.Join(dir, t[0]), 0o700)); err != nil {
		return err
	}
	return write(filepath.Join(dir, t.list()), b, 0o600)
}

func deleting(dir string) bool { return exists(filepath.Join(dir, deletingFile)) }

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
