package telemetry

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/gob"
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// batch is a set of samples or log events that are written together.
type batch interface {
	// place returns the index of the engine that stores the batch, and the windows that the batch touches.
	place() (engine int, windows []string)
}

// content is the data that a Mirror replicates to all servers. A window names a time range.
type content interface {
	parse(encoded []byte) (batch, error)
	// export returns a part of a window as a batch, and the name of the next part, if there is one.
	export(ctx context.Context, window string) (encoded []byte, next string, err error)
	// maintain does the periodic work.
	maintain(ctx context.Context) error
}

func encode(v any) ([]byte, error) {
	var b bytes.Buffer
	err := gob.NewEncoder(&b).Encode(v)
	return b.Bytes(), err
}

func decode(b []byte, v any) error { return gob.NewDecoder(bytes.NewReader(b)).Decode(v) }

const (
	windowMillis = 10 * 60 * 1000
	maxRecent    = 16 << 20 // bytes of batches that wait in memory for other servers
	// overlap is the extra time that is copied besides the missed time, to cover data that was not on disk at a crash.
	overlap = 2 * time.Minute
)

// Mirror makes an engine's writes durable, and copies those of other servers.
type Mirror struct {
	dir     string
	log     *slog.Logger
	content content
	engines []*supervisor
	run     string // distinguishes this process's batch numbers from those of other processes

	mu      sync.Mutex
	journal journal
	recent  [][]byte // batches accepted on this server; recent[0] has the number first
	first   int
	fresh   int // the number of the first batch that the next turn keeps
	size    int
	saved   []byte
	marks   marks
	// copiedBefore is marks.Copied as of the turn before last and the last turn. The former is safely on the engines' disk.
	copiedBefore [2]map[string]int64
	rewinds      int // how often marks.Copied was set back
}

const marksFile = "marks.json"

type marks struct {
	Written map[string]int64 // by window: when it was last written to, in seconds since 1970
	Copied  map[string]int64 // by server: the time, on that server's clock, up to which its writes are copied here
}

// open reads the marks and the journal, and waits for no engine. A store that cannot be read must not keep the server
// from starting, so only its calls fail.
func (m *Mirror) open(dir string, log *slog.Logger, c content, engines ...string) (marksLost bool) {
	m.dir, m.log, m.content, m.run, m.journal.dir = dir, log, c, rand.Text(), dir
	m.marks = marks{map[string]int64{}, map[string]int64{}}
	for _, name := range engines {
		f := folder{layout: layoutOf(name), store: dir, name: name, log: log.With("engine", name), damaged: func() { m.rewind(true) }}
		f.clearFailure()
		m.engines = append(m.engines, newSupervisor(f, func() { m.rewind(false) }))
	}
	marksLost, err := m.readMarks()
	if err = errors.Join(err, m.resumeJournal()); err != nil {
		log.Error("cannot read all metrics or log events", "dir", dir, "err", err)
	}
	return marksLost
}

// readMarks reads the saved marks. Without them everything is copied again.
func (m *Mirror) readMarks() (lost bool, err error) {
	var saved marks
	path := filepath.Join(m.dir, marksFile)
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() { // reading a pipe would block the server's start
		return true, setAside(m.log, m.dir, marksFile, "it is not a regular file", os.Rename)
	}
	b, err := os.ReadFile(path)
	if errors.Is(err, os.ErrNotExist) {
		return false, nil
	}
	if err == nil {
		err = json.Unmarshal(b, &saved)
	}
	if err != nil && blamesMachine(err.Error()) {
		return true, err
	}
	if err != nil {
		return true, setAside(m.log, m.dir, marksFile, err.Error(), os.Rename)
	}
	maps.Copy(m.marks.Written, saved.Written)
	maps.Copy(m.marks.Copied, saved.Copied)
	m.saved, m.copiedBefore = b, [2]map[string]int64{saved.Copied, saved.Copied}
	return false, nil
}

// resumeJournal takes over the files of earlier runs, and starts the engines that have to replay them.
func (m *Mirror) resumeJournal() error {
	names, err := journalFiles(m.dir)
	replaying := map[int]bool{}
	for _, name := range names {
		batches, damaged, unreadable := readJournal(name)
		if unreadable != nil {
			err = errors.Join(err, unreadable)
			if !blamesMachine(unreadable.Error()) {
				err = errors.Join(err, setAside(m.log, m.dir, filepath.Base(name), unreadable.Error(), os.Rename))
			}
			continue
		}
		for _, encoded := range batches {
			b, err := m.content.parse(encoded)
			if err != nil {
				damaged = true
				continue
			}
			engine, windows := b.place()
			replaying[engine] = true
			m.markWritten(windows)
		}
		if damaged {
			err = errors.Join(err, setAside(m.log, m.dir, filepath.Base(name), "some batches cannot be read; the others were stored", os.Link))
		}
		m.journal.recent = append(m.journal.recent, name)
	}
	for engine := range replaying {
		m.engines[engine].startReplay()
	}
	return err
}

func (m *Mirror) markWritten(windows []string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, w := range windows {
		m.marks.Written[w] = time.Now().Unix()
	}
}

// rewind makes this server copy again what it copied in the last minutes, or everything. Copied batches are not in the journal.
func (m *Mirror) rewind(everything bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if everything {
		m.copiedBefore[0] = nil
	}
	m.rewinds++
	m.copiedBefore[1] = m.copiedBefore[0]
	clear(m.marks.Copied)
	maps.Copy(m.marks.Copied, m.copiedBefore[0])
	m.warn(context.Background(), m.saveMarks())
}

// write gives a batch to its engine. It returns the child that has the batch, or nil for an empty batch. again says that
// part of the batch may be stored already.
func (m *Mirror) write(b batch, encoded []byte, again bool) (*connection, error) {
	engine, windows := b.place()
	if len(windows) == 0 {
		return nil, nil
	}
	if err := os.MkdirAll(m.dir, 0o700); err != nil {
		return nil, err
	}
	if err := room(m.dir, 0); err != nil {
		return nil, err
	}
	defer m.markWritten(windows)
	return m.engines[engine].write(encoded, again)
}

// apply writes a batch from another server.
func (m *Mirror) apply(encoded []byte, again bool) error {
	b, err := m.content.parse(encoded)
	if err == nil {
		_, err = m.write(b, encoded, again)
	}
	return err
}

// accept writes a batch that this server is the first to have. The engine gets it before the journal does, so that a
// batch that crashes the engine is not replayed.
func (m *Mirror) accept(b batch, durable bool) error {
	encoded, err := encode(b)
	if err != nil {
		return err
	}
	holder, err := m.write(b, encoded, false)
	if holder == nil || err != nil {
		return err
	}
	if err := m.record(encoded, durable); err != nil || !holder.ended() {
		return err
	}
	// The next child may have read the journal before the batch was in it.
	_, err = m.write(b, encoded, true)
	return err
}

// record keeps a batch in the journal, and in memory for the other servers.
func (m *Mirror) record(encoded []byte, durable bool) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.recent, m.size = append(m.recent, encoded), m.size+len(encoded)
	for m.size > maxRecent {
		m.dropOldest()
	}
	return m.journal.append(encoded, durable)
}

// dropOldest frees a recent batch. A server that still lacks it copies its window instead. It needs m.mu.
func (m *Mirror) dropOldest() {
	m.size -= len(m.recent[0])
	m.recent[0] = nil
	m.recent, m.first = m.recent[1:], m.first+1
}

// keepRecent makes the next turn free no batches. A server that copies windows needs them afterwards, or it starts again.
func (m *Mirror) keepRecent() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.fresh = m.first
}

// Question is a request to another server, either for a window or for the batches from Next on.
type Question struct {
	Window string
	Run    string
	Next   int
	Since  int64 // Answer.Now from the last time that the caller was up to date

	rewinds int // the caller's Mirror.rewinds when Run and Next were set
}

// Answer has batches, and the windows that the caller must also request.
type Answer struct {
	Batches [][]byte
	Windows []string
	Run     string
	Next    int
	Now     int64
}

// Peer asks another server.
type Peer func(context.Context, Question) (Answer, error)

// Answer answers another server.
func (m *Mirror) Answer(ctx context.Context, q Question) (Answer, error) {
	if q.Window != "" {
		m.keepRecent()
		encoded, next, err := m.content.export(ctx, q.Window)
		out := Answer{Batches: [][]byte{encoded}}
		if next != "" {
			out.Windows = []string{next}
		}
		return out, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	out := Answer{Run: m.run, Next: m.first + len(m.recent), Now: time.Now().Unix()}
	if q.Run == m.run && q.Next >= m.first && q.Next <= out.Next {
		out.Batches = slices.Clone(m.recent[q.Next-m.first:])
		return out, nil
	}
	for w, at := range m.marks.Written {
		if at >= q.Since-int64(overlap.Seconds()) {
			out.Windows = append(out.Windows, w)
		}
	}
	slices.Sort(out.Windows)
	return out, nil
}

// copyFrom copies the data that this server lacks from another server, newest first, and advances q for the next call.
func (m *Mirror) copyFrom(ctx context.Context, id string, ask Peer, q *Question) error {
	m.mu.Lock()
	if q.rewinds != m.rewinds {
		*q = Question{rewinds: m.rewinds}
	}
	q.Since = m.marks.Copied[id]
	m.mu.Unlock()
	first, err := ask(ctx, *q)
	var left []string
	for a, again := first, false; ; again = true {
		for _, b := range a.Batches {
			err = errors.Join(err, m.apply(b, again))
		}
		if err != nil {
			return err
		}
		if left = append(left, a.Windows...); len(left) == 0 {
			break
		}
		a, err = ask(ctx, Question{Window: left[len(left)-1]})
		left = left[:len(left)-1]
	}
	q.Run, q.Next = first.Run, first.Next
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.marks.Written) > 0 && q.rewinds == m.rewinds {
		m.marks.Copied[id] = first.Now
	}
	return nil
}

// Run copies from the other servers, which peers returns by id, until ctx ends. Then it closes the store.
func (m *Mirror) Run(ctx context.Context, peers func() map[string]Peer) {
	var all sync.WaitGroup
	all.Go(func() { every(ctx, time.Minute, func() { m.warn(ctx, m.turn()) }) })
	all.Go(func() { every(ctx, 10*time.Minute, func() { m.warn(ctx, m.content.maintain(ctx)) }) })
	type follower struct {
		sync.Mutex // held while copying, so that a slow server does not block the others
		Question
	}
	followers := map[string]*follower{}
	every(ctx, time.Second, func() {
		for id, ask := range peers() {
			if followers[id] == nil {
				followers[id] = new(follower)
			}
			if f := followers[id]; f.TryLock() {
				all.Go(func() {
					defer f.Unlock()
					if err := m.copyFrom(ctx, id, ask, &f.Question); err != nil {
						m.log.Debug("cannot copy metrics or log events", "server_id", id, "err", err)
					}
				})
			}
		}
	})
	all.Wait()
	m.warn(context.Background(), m.Close())
}

// Close writes everything to disk and ends the child processes. If an engine fails to, the journal stays for the next run.
func (m *Mirror) Close() error {
	errs := make([]error, len(m.engines))
	var all sync.WaitGroup
	for i, e := range m.engines {
		all.Go(func() { errs[i] = e.close() })
	}
	all.Wait()
	return errors.Join(errors.Join(errs...), m.turn(), m.turn())
}

func (m *Mirror) warn(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil {
		m.log.Warn("cannot maintain metrics or log events", "dir", m.dir, "err", err)
	}
}

// turn saves the marks, and drops the part of the journal that the engines have long written. It also frees the recent
// batches from before the last turn: other servers ask for them every second.
func (m *Mirror) turn() error {
	unsettled := slices.ContainsFunc(m.engines, func(e *supervisor) bool { return !e.settled() })
	m.mu.Lock()
	defer m.mu.Unlock()
	for m.first < m.fresh {
		m.dropOldest()
	}
	m.fresh = m.first + len(m.recent)

	if err := m.saveMarks(); err != nil || unsettled {
		m.journal.end() // keeps each file small
		return err
	}
	m.copiedBefore = [2]map[string]int64{m.copiedBefore[1], maps.Clone(m.marks.Copied)}
	return m.journal.turn()
}

// saveMarks needs m.mu.
func (m *Mirror) saveMarks() error {
	b, err := json.Marshal(m.marks)
	if err == nil && len(m.marks.Written) > 0 && !bytes.Equal(b, m.saved) {
		err = atomicfile.Write(filepath.Join(m.dir, marksFile), b, 0o600)
	}
	if err == nil {
		m.saved = b
	}
	return err
}

// windows returns the windows that were written to, in order, and forgets the windows for which gone returns true.
func (m *Mirror) windows(gone func(string) bool) (out []string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for w := range m.marks.Written {
		if gone(w) {
			delete(m.marks.Written, w)
		} else {
			out = append(out, w)
		}
	}
	slices.Sort(out)
	return out
}

func every(ctx context.Context, d time.Duration, f func()) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(d):
			f()
		}
	}
}
