package telemetry

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// The engine is unavailable during an inspection, so only a full inspection may take as long as it needs.
const (
	quickInspection = 20 * time.Second
	// afterFinding is how long an inspection looks for more damage after it has found some.
	afterFinding = 5 * time.Second
)

// inspection finds the smallest pieces of an engine's folder that make the engine crash, and sets them aside.
type inspection struct {
	*folder
	cause string // the engine's last message, which decides only the order of the search
	stop  context.CancelFunc
	found bool
}

// inspect runs an inspection after a crash. An error means that some data could not be judged.
func (f *folder) inspect(ctx context.Context, cause string, full bool) (found bool, err error) {
	lock, err := f.lock(ctx)
	if err != nil {
		return false, err
	}
	defer lock.Close()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	if !full {
		defer time.AfterFunc(quickInspection, stop).Stop()
	}
	in := &inspection{folder: f, cause: cause, stop: stop}
	err = in.run(ctx)
	return in.found, err
}

func (in *inspection) run(ctx context.Context) error {
	partitions, _, err := in.partitions(in.dir())
	if err != nil {
		return err
	}
	named, others := split(partitions, func(p string) bool { return strings.Contains(in.cause, p) })
	for _, p := range named {
		err = errors.Join(err, in.inspectPartition(ctx, p))
	}
	if !in.found {
		err = errors.Join(err, in.inspectOtherFiles(ctx))
	}
	for _, p := range others {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		err = errors.Join(err, in.inspectPartition(ctx, p))
	}
	if err != nil || in.found {
		return err
	}
	// The last resort: every piece works by itself, but the engine cannot open the folder.
	reason, err := in.confirm(ctx, sample{paths: []string{"."}})
	if reason == "" {
		return err
	}
	return in.remove(".", reason)
}

// split returns the elements that match, and the others.
func split(all []string, match func(string) bool) (matching, others []string) {
	for _, s := range all {
		if match(s) {
			matching = append(matching, s)
		} else {
			others = append(others, s)
		}
	}
	return matching, others
}

func without(all []string, one string) []string {
	_, others := split(all, func(s string) bool { return s == one })
	return others
}

func (in *inspection) remove(path, reason string) error {
	if err := in.setAside(path, reason); err != nil {
		return err
	}
	if !in.found {
		in.found = true
		time.AfterFunc(afterFinding, in.stop)
	}
	return nil
}

// inspectOtherFiles probes what the folder has besides partitions, such as caches and pending deletions.
func (in *inspection) inspectOtherFiles(ctx context.Context) error {
	entries, err := readDir(in.dir())
	for _, e := range entries {
		name := e.Name()
		if top, _, _ := strings.Cut(in.roots[0], "/"); name == top || name == lockFile || strings.HasPrefix(name, reindexPrefix) {
			continue
		}
		reason, unsure := in.confirm(ctx, sample{paths: []string{name}})
		err = errors.Join(err, unsure)
		if reason != "" {
			err = errors.Join(err, in.remove(name, reason))
		}
	}
	return err
}

// parts returns a partition's parts, those of the index last.
func (in *inspection) parts(partition string) (all []string, err error) {
	data, index := in.tables(partition)
	for _, t := range []table{data, index} {
		parts, err := t.listed(in.dir())
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return nil, err
		}
		all = append(all, parts...)
	}
	return all, nil
}

// inspectPartition probes the parts that the crash named, and then the rest of the partition. If that fails, it narrows
// the damage down.
func (in *inspection) inspectPartition(ctx context.Context, partition string) error {
	parts, err := in.parts(partition)
	if err != nil {
		return err
	}
	named, others := split(parts, func(part string) bool { return strings.Contains(in.cause, part) })
	unsure := in.inspectParts(ctx, partition, named)
	if parts, err = in.parts(partition); err != nil || len(parts) == 0 {
		return errors.Join(err, unsure)
	}
	if reason, err := in.probe(ctx, sample{partition, parts}); reason == "" && err == nil {
		return nil
	}
	if err := errors.Join(unsure, in.inspectParts(ctx, partition, others)); err != nil {
		return err // the part that could not be judged may be the damaged one
	}
	return in.inspectCombination(ctx, partition)
}

// inspectParts probes each part by itself.
func (in *inspection) inspectParts(ctx context.Context, partition string, parts []string) (unsure error) {
	for _, part := range parts {
		reason, err := in.confirm(ctx, sample{partition, []string{part}})
		if reason != "" {
			err = in.removePart(partition, part, reason)
		}
		if unsure == nil {
			unsure = err
		}
	}
	return unsure
}

// inspectCombination handles a partition whose parts all pass by themselves. If they fail together, it sets aside one
// part without which they pass, or else the partition.
func (in *inspection) inspectCombination(ctx context.Context, partition string) error {
	parts, err := in.parts(partition)
	if err != nil {
		return err
	}
	reason, err := in.confirm(ctx, sample{partition, parts})
	if reason == "" {
		return err
	}
	// The parts of the index are tried first, because the parts with data have passed a merge.
	for _, part := range slices.Backward(parts) {
		still, err := in.probe(ctx, sample{partition, without(parts, part)})
		if err != nil {
			return err
		}
		if still == "" {
			return in.removePart(partition, part, reason)
		}
	}
	if err := in.indexChanged(in.dir(), partition); err != nil {
		return err
	}
	for _, root := range in.roots {
		if path := filepath.Join(root, partition); exists(filepath.Join(in.dir(), path)) {
			err = errors.Join(err, in.remove(path, reason))
		}
	}
	return err
}

// removePart moves a part before it changes the list, because the engine deletes a part that is not listed.
func (in *inspection) removePart(partition, part, reason string) error {
	t, index := in.tables(partition)
	if index.has(part) {
		t = index
		if err := in.indexChanged(in.dir(), partition); err != nil {
			return err
		}
	}
	parts, err := t.listed(in.dir())
	if err == nil {
		err = in.remove(part, reason)
	}
	if err != nil {
		return err
	}
	return t.writeList(in.dir(), without(parts, part), atomicfile.Write)
}
