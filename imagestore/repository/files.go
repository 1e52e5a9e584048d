package repository

import (
	"context"
	"fmt"
	"maps"
	"slices"
)

// A snapshot can carry small files that belong to its disk, such as UEFI variables. The snapshot's manifest (its index)
// lists their names.

// fileName returns the path in the repository of one of a snapshot's files.
func fileName(snapshot, name string) string { return snapshot + "/f/" + name }

// putFiles stores the files of a new snapshot, and returns their names.
func (l *Lineage) putFiles(ctx context.Context, snapshot string, files map[string][]byte) ([]string, error) {
	names := slices.Sorted(maps.Keys(files))
	for _, name := range names {
		if checkName(name) != nil {
			return nil, fmt.Errorf("%q is not a valid name for a snapshot's file", name)
		}
		if _, err := l.put(ctx, fileName(snapshot, name), files[name]); err != nil {
			return nil, err
		}
	}
	return names, nil
}

// Files returns the files that a snapshot carries, by name.
func (l *Lineage) Files(ctx context.Context, snapshot string) (map[string][]byte, error) {
	m, err := l.Manifest(ctx, snapshot)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, name := range m.Files {
		if files[name], err = l.readRequired(ctx, fileName(snapshot, name)); err != nil {
			return nil, err
		}
	}
	return files, nil
}
