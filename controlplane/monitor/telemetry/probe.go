package telemetry

// A probe runs an engine on hard links to some of a folder's files, in a separate process. The original stays unchanged.

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/VictoriaMetrics/VictoriaMetrics/lib/mergeset"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// maxReason bounds the length of a reason in reports. The engines' messages can quote whole blocks.
const maxReason = 400

// sample selects the files for a probe.
type sample struct {
	// partition is set if the paths are parts of this partition. Other samples are only opened.
	partition string
	paths     []string
}

func (f *folder) scratch() string { return filepath.Join(f.store, ".probe-"+f.name) }

// confirm returns why a sample is damaged, or "". The engine must crash on the sample twice, and work without the sample
// in between. Otherwise the machine or the program could be at fault.
func (f *folder) confirm(ctx context.Context, s sample) (reason string, err error) {
	if reason, err = f.probe(ctx, s); reason == "" {
		return "", err
	}
	if reason, err = f.probe(ctx, sample{partition: s.partition}); reason != "" {
		return "", fmt.Errorf("the engine also fails in an empty folder: %s", reason)
	}
	if err != nil {
		return "", err
	}
	return f.probe(ctx, s)
}

// probe returns the engine's message if it crashes on a sample, and "" if the sample passes. An error means neither.
func (f *folder) probe(ctx context.Context, s sample) (reason string, err error) {
	if err := errors.Join(ctx.Err(), room(f.store, 0)); err != nil {
		return "", err
	}
	defer os.RemoveAll(f.scratch()) // the next probe or start reports a failure
	size, err := f.link(s)
	if err != nil {
		return "", err
	}
	mode, unsure := modeOpen, error(nil)
	if s.partition != "" {
		mode = modeMerge
		if room(f.store, 2*size) != nil {
			mode, unsure = modeRead, fmt.Errorf("a complete check of the partition %s needs %d MiB of free space", s.partition, (2*size+minFree)>>20)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute+time.Duration(size>>20)*time.Second)
	defer cancel()
	p, err := startProcess(slog.New(slog.DiscardHandler), []string{mode, f.name, f.scratch(), f.store})
	if err != nil {
		return "", err
	}
	select {
	case <-p.Exited:
	case <-ctx.Done():
		_ = p.Kill() // it may have exited already
		select {
		case <-p.Exited:
		case <-time.After(lockWait): // it is stuck in the kernel
		}
		return "", ctx.Err()
	}
	if c, ok := errors.AsType[*crash](p.Err); ok {
		reason = strings.ReplaceAll(c.cause, f.scratch()+"/", "")
		return strings.ToValidUTF8(reason[:min(len(reason), maxReason)], "?"), nil
	}
	return "", errors.Join(p.Err, unsure)
}

// link fills the scratch folder with a sample, and returns the sample's size.
func (f *folder) link(s sample) (size int64, err error) {
	if err := errors.Join(os.RemoveAll(f.scratch()), os.Mkdir(f.scratch(), 0o700)); err != nil {
		return 0, err
	}
	for _, root := range s.paths {
		err := fs.WalkDir(os.DirFS(f.dir()), root, func(path string, e fs.DirEntry, err error) error {
			if err != nil || path == lockFile {
				return err
			}
			from, to := filepath.Join(f.dir(), path), filepath.Join(f.scratch(), path)
			switch {
			case e.IsDir():
				return os.MkdirAll(to, 0o700)
			case !e.Type().IsRegular(): // through a symbolic link, the probe could change the original
				return fmt.Errorf("cannot probe %s, which is not a regular file", from)
			}
			if info, err := e.Info(); err == nil {
				size += info.Size()
			}
			return os.Link(from, to)
		})
		if err != nil {
			return 0, err
		}
	}
	if s.partition == "" {
		return size, nil
	}
	data, index := f.tables(s.partition)
	return size, errors.Join(data.writeList(f.scratch(), s.paths, atomicfile.Replace), index.writeList(f.scratch(), s.paths, atomicfile.Replace))
}

// runProbe is the child's side of a probe. It does not close the engine, because the folder is thrown away.
func runProbe(mode, name, dir, journalDir string) error {
	if mode != modeOpen {
		if err := verifyIndexes(layoutOf(name), dir); err != nil {
			return err
		}
	}
	e, err := openEngine(name, dir, true)
	if err != nil || mode == modeOpen {
		return err
	}
	if err := e.verify(mode == modeMerge); err != nil || mode == modeRead {
		return err
	}
	return replay(e, journalDir)
}

// verifyIndexes reads every item of every index. The engines have no call that does this, but both use the same kind of table.
func verifyIndexes(l *layout, dir string) error {
	partitions, _, err := l.partitions(dir)
	if err != nil {
		return err
	}
	var readOnly atomic.Bool
	readOnly.Store(true)
	for _, p := range partitions {
		_, index := l.tables(p)
		t := mergeset.MustOpenTable(filepath.Join(dir, index[0]), time.Hour, nil, 0, nil, &readOnly)
		var (
			search mergeset.TableSearch
			counts mergeset.TableMetrics
			items  uint64
		)
		search.Init(t, true)
		for search.Seek(nil); search.NextItem(); {
			items++
		}
		if err := search.Error(); err != nil {
			return fmt.Errorf("%w: %w", errSuspect, err)
		}
		t.UpdateMetrics(&counts)
		if items != counts.FileItemsCount {
			return fmt.Errorf("%w: the index has %d items instead of %d", errSuspect, items, counts.FileItemsCount)
		}
		search.MustClose()
		t.MustClose()
	}
	return nil
}
