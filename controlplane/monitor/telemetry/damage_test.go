package telemetry

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// testStore lets one test run on metrics and on log events. Data is written in rounds of roundSize values, and each
// round has its own series or stream.
type testStore struct {
	*Mirror
	put   func(round int) error
	count func() (int, error)
}

const roundSize = 300

// yesterday is a fixed time, so that the rounds of a test share a partition.
var yesterday = time.Now().Add(-24 * time.Hour).Truncate(time.Hour)

func openStore(t *testing.T, engine, dir string) testStore {
	s := openUnmanaged(engine, dir, slog.New(slog.NewTextHandler(t.Output(), nil)))
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	return s
}

func openUnmanaged(engine, dir string, log *slog.Logger) testStore {
	ctx := context.Background()
	if engine == eventsName {
		l := OpenLogs(dir, log, nil)
		return testStore{&l.Mirror, func(round int) error {
			var events []model.LogEvent
			for i := range int64(roundSize) {
				at := yesterday.UnixMilli() + i
				events = append(events, model.LogEvent{ID: fmt.Sprintf("%013d%030d", at, round), Group: "g", Stream: fmt.Sprint("s", round), At: at, Message: fmt.Sprint("line ", i)})
			}
			return l.Put(events)
		}, func() (int, error) {
			events, err := l.Read(ctx, model.LogQuery{Group: "g", To: 1 << 62, Limit: 1 << 20})
			return len(events), err
		}}
	}
	m := OpenMetrics(dir, log)
	return testStore{&m.Mirror, func(round int) error {
		s, values := metric.Series{Owner: owner, Metric: heat, Source: fmt.Sprint("s", round)}, rand.New(rand.NewPCG(1, 1))
		for i := range roundSize {
			s.Samples = append(s.Samples, metric.One(yesterday.Add(time.Duration(i*1000+values.IntN(1000))*time.Millisecond), float64(values.IntN(1000))))
		}
		return m.Put([]metric.Series{s})
	}, func() (n int, err error) {
		if err := m.Flush(); err != nil {
			return 0, err
		}
		all, err := m.Read(ctx, owner, heat, yesterday, yesterday.Add(time.Hour))
		for _, s := range all {
			n += len(s.Samples)
		}
		return n, err
	}}
}

func (s testStore) hasRounds(t *testing.T, rounds int) {
	t.Helper()
	if n, err := s.count(); n != rounds*roundSize || err != nil {
		t.Fatalf("%d values instead of %d, error %v", n, rounds*roundSize, err)
	}
}

func (s testStore) health(t *testing.T) Health {
	t.Helper()
	h, err := ReadHealth(s.dir)
	require.NoError(t, err)
	return h
}

// hasSetAside checks which paths were set aside, relative to the store's folder.
func (s testStore) hasSetAside(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	for _, report := range s.health(t).Damaged {
		path, _, _ := strings.Cut(report, ": ")
		got = append(got, path)
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Fatalf("set aside %q instead of %q", s.health(t).Damaged, want)
	}
}

var bothEngines = []string{"samples", eventsName}

// twoRounds returns a closed store that has each of two rounds in its own parts.
func twoRounds(t *testing.T, engine string) string {
	dir := t.TempDir()
	for round := range 2 {
		s := openStore(t, engine, dir)
		require.NoError(t, s.put(round))
		require.NoError(t, s.Close())
	}
	return dir
}

func copyOf(t *testing.T, dir string) string {
	to := t.TempDir()
	require.NoError(t, os.CopyFS(to, os.DirFS(dir)))
	return to
}

// first returns the first path in dir that matches a pattern, in which DATE stands for the test's partition.
func first(t *testing.T, dir, pattern string) string {
	t.Helper()
	engine, _, _ := strings.Cut(pattern, "/")
	paths, err := fs.Glob(os.DirFS(dir), strings.ReplaceAll(pattern, "DATE", yesterday.UTC().Format(layoutOf(engine).dateFormat)))
	if len(paths) == 0 {
		t.Fatalf("nothing matches %s: %v", pattern, err)
	}
	return paths[0]
}

func empty(path string) error { return os.Truncate(path, 0) }

func overwrite(path string) error {
	b, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return os.WriteFile(path, bytes.Repeat([]byte{0xa5}, len(b)), 0o600)
}

func halve(path string) error {
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	return os.Truncate(path, info.Size()/2)
}

func replaceWith(text string) func(string) error {
	return func(path string) error {
		if err := os.RemoveAll(path); err != nil {
			return err
		}
		return os.WriteFile(path, []byte(text), 0o600)
	}
}

func TestOnlyTheDamagedPieceIsSetAside(t *testing.T) {
	const itself, itsFolder, itsList = ".", "..", "../parts.json"
	stores := map[string]string{"samples": twoRounds(t, "samples"), eventsName: twoRounds(t, eventsName)}
	for _, c := range []struct {
		name, pattern string
		damage        func(string) error
		aside         string // relative to the damaged path
		roundsLeft    int
	}{
		{"samples, found while opening", "samples/data/small/DATE/*/metadata.json", empty, itsFolder, 1},
		{"samples, found by a read error", "samples/data/small/DATE/*/index.bin", overwrite, itsFolder, 1},
		{"index of samples", "samples/data/indexdb/DATE/*/lens.bin", halve, itsFolder, 1},
		{"list of samples", "samples/data/small/DATE/parts.json", empty, itself, 2},
		{"missing part", "samples/data/small/DATE/[0-9]*", os.RemoveAll, itsList, 1},
		{"file instead of the folder", "samples", replaceWith(""), itself, 0},
		{"events, found by a panic in a query", "events/partitions/DATE/datadb/*/message_values.bin", halve, itsFolder, 1},
		{"index of events", "events/partitions/DATE/indexdb/*/metadata.json", empty, itsFolder, 2},
		{"list that would make the engine delete events", "events/partitions/DATE/datadb/parts.json", replaceWith("[]"), itself, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			engine, _, _ := strings.Cut(c.pattern, "/")
			dir := copyOf(t, stores[engine])
			path := first(t, dir, c.pattern)
			require.NoError(t, c.damage(filepath.Join(dir, path)))
			_ = os.Chtimes(filepath.Join(dir, path), time.Time{}, time.Now().Add(time.Second)) // later than the copy, if it exists
			s := openStore(t, engine, dir)
			s.hasRounds(t, c.roundsLeft)
			require.NoError(t, s.put(2))
			s.hasRounds(t, c.roundsLeft+1)
			s.hasSetAside(t, filepath.Join(path, c.aside))
			first(t, dir, damagedDir+"/*/"+filepath.Join(path, c.aside)) // it was not deleted
		})
	}
}

func TestFilesBesideThePartitions(t *testing.T) {
	dir := twoRounds(t, eventsName)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "events/delete_tasks.json"), []byte("[{"), 0o600))
	require.NoError(t, os.Mkdir(filepath.Join(dir, "events/partitions/lost+found"), 0o700))
	require.NoError(t, unix.Mkfifo(filepath.Join(dir, "events/pipe"), 0o600))
	s := openStore(t, eventsName, dir)
	s.hasRounds(t, 2)
	s.hasSetAside(t, "events/delete_tasks.json", "events/partitions/lost+found", "events/pipe")
}

// TestDamageFoundByAMerge never reads the damaged part. The engine merges once a partition has enough parts.
func TestDamageFoundByAMerge(t *testing.T) {
	dir := twoRounds(t, eventsName)
	part := filepath.Dir(first(t, dir, "events/partitions/DATE/datadb/*/message_bloom.bin"))
	data, _ := logsLayout.tables(yesterday.UTC().Format(dayFormat))
	for i := range 13 {
		require.NoError(t, os.CopyFS(filepath.Join(dir, eventsName, data[0], fmt.Sprintf("%016X", i)), os.DirFS(filepath.Join(dir, part))))
	}
	parts, err := data.present(filepath.Join(dir, eventsName))
	require.NoError(t, err)
	require.NoError(t, data.writeList(filepath.Join(dir, eventsName), parts, os.WriteFile))
	damaged := filepath.Join(eventsName, parts[0])
	require.NoError(t, halve(filepath.Join(dir, damaged, "message_bloom.bin")))
	s := openStore(t, eventsName, dir)
	s.engines[0].startReplay()
	testkit.Wait(t, time.Minute, "the merge to find the damage", func() bool { return len(s.health(t).Damaged) > 0 })
	s.hasRounds(t, 2)
	s.hasSetAside(t, damaged)
}

// TestTheWholeFolderIsTheLastResort uses a layout that overlooks a stray folder.
func TestTheWholeFolderIsTheLastResort(t *testing.T) {
	dir := twoRounds(t, "samples")
	require.NoError(t, os.MkdirAll(filepath.Join(dir, "samples/data/small/stray/folder"), 0o700))
	s, ignorant := openStore(t, "samples", dir), metricsLayout
	ignorant.ignores, s.engines[0].layout = func(string, bool) bool { return true }, &ignorant
	require.NoError(t, s.put(2))
	s.hasRounds(t, 1)
	s.hasSetAside(t, "samples")
}

func TestLostDataIsCopiedAgain(t *testing.T) {
	for engine, pattern := range map[string]string{"samples": "samples/data/indexdb/DATE/*/metadata.json", eventsName: "events/partitions/DATE/datadb/*/metadata.json"} {
		a, dir := openStore(t, engine, t.TempDir()), t.TempDir()
		require.NoError(t, a.put(0))
		for w := range a.marks.Written {
			a.marks.Written[w] -= 3600
		}
		b, q := openStore(t, engine, dir), new(Question)
		require.NoError(t, b.copyFrom(t.Context(), "a", a.Answer, q))
		require.NoError(t, b.Close())
		require.NoError(t, empty(filepath.Join(dir, first(t, dir, pattern))))
		b = openStore(t, engine, dir)
		b.hasRounds(t, 0)
		require.NoError(t, b.copyFrom(t.Context(), "a", a.Answer, q))
		b.hasRounds(t, 1)
	}
}

func TestDamagedMarksAndJournal(t *testing.T) {
	before, dir := openStore(t, "samples", t.TempDir()), t.TempDir()
	require.NoError(t, before.put(0))
	require.NoError(t, before.put(1))
	b, err := os.ReadFile(before.journal.recent[0])
	require.NoError(t, err)
	b[20]++
	require.NoError(t, os.WriteFile(filepath.Join(dir, "1.journal"), b, 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, marksFile), []byte(`{"Written":null,"Copied":7}`), 0o600))
	s := openStore(t, "samples", dir)
	s.hasRounds(t, 1)
	s.hasSetAside(t, "1.journal", marksFile)
	if old := yesterday.Add(-240 * time.Hour).UnixMilli(); s.marks.Written[metricWindowName(old, 0)] == 0 {
		t.Error("older samples would never be summed up")
	}
}

// TestEveryDamagedFile damages each file of each engine in several ways. The store must keep working, keep the other
// round, and set aside no more than the file's part.
func TestEveryDamagedFile(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	damages := map[string]func(string) error{"empty": empty, "overwritten": overwrite, "halved": halve, "missing": os.Remove}
	for _, engine := range bothEngines {
		store := twoRounds(t, engine)
		seen := map[string]bool{}
		require.NoError(t, fs.WalkDir(os.DirFS(store), ".", func(path string, e fs.DirEntry, err error) error {
			piece, kind := path, path
			if folder := filepath.Dir(path); partName.MatchString(filepath.Base(folder)) {
				piece, kind = folder, filepath.Join(filepath.Dir(folder), filepath.Base(path))
			}
			if err != nil || e.IsDir() || seen[kind] {
				return err
			}
			seen[kind] = true
			for name, damage := range damages {
				t.Run(kind+"/"+name, func(t *testing.T) {
					dir := copyOf(t, store)
					require.NoError(t, damage(filepath.Join(dir, path)))
					s := openStore(t, engine, dir)
					require.NoError(t, s.put(2))
					if n, err := s.count(); n < 2*roundSize || err != nil {
						t.Errorf("%d values are left, error %v", n, err)
					}
					if len(s.health(t).Damaged) > 0 {
						s.hasSetAside(t, piece)
					}
				})
			}
			return nil
		}))
	}
}

// TestAnOddNameIsNotDamage uses a dimension such as a metric filter could take from a log event.
func TestAnOddNameIsNotDamage(t *testing.T) {
	m := metricsIn(t, t.TempDir())
	odd := metric.Named("Lab", "heat", "room", "a"+separator+"b")
	require.NoError(t, m.Put([]metric.Series{{Owner: owner, Metric: odd, Samples: []metric.Sample{metric.One(yesterday, 1)}}}))
	put(t, m, "", metric.One(yesterday, 1))
	require.NoError(t, m.Flush())
	if list, err := m.List(t.Context(), owner, "", "", yesterday); len(list) != 1 || err != nil {
		t.Errorf("listed %v, error %v", list, err)
	}
	testStore{Mirror: &m.Mirror}.hasSetAside(t)
}
