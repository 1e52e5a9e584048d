package telemetry

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/gob"
	"encoding/json"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/atomicfile"
)

// engine is what a Mirror keeps the same on all servers. A window names a stretch of time.
type engine interface {
	// apply writes a batch and returns the windows that it touched. again says that some of it may be there already.
	apply(batch []byte, again bool) (windows []string, err error)
	// export returns a part of a window as a batch, and the name of the next part, if there is one.
	export(ctx context.Context, window string) (batch []byte, next string, err error)
	// maintain does what time brings.
	maintain(ctx context.Context) error
	close() error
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
	// overlap is how much more than the time missed is copied, for what was not on disk at a crash.
	overlap = 2 * time.Minute
)

// Mirror makes an engine's writes durable, and copies those of other servers.
type Mirror struct {
	dir    string
	log    *slog.Logger
	engine engine
	run    string // tells this process's numbers of batches from another's

	mu      sync.Mutex
	journal journal
	recent  [][]byte // accepted here; the first has the number first
	first   int
	size    int
	saved   []byte
	marks   struct {
		Written map[string]int64 // by window: when it was last written to, in seconds since 1970
		Copied  map[string]int64 // by server: up to when, by its clock, its writes are here
	}
}

// open reads what the folder has. A store that cannot be read must not keep the cloud from starting: its calls fail.
func (m *Mirror) open(dir string, log *slog.Logger, e engine) {
	m.dir, m.log, m.engine, m.run, m.journal.dir = dir, log, e, rand.Text(), dir
	m.marks.Written, m.marks.Copied = map[string]int64{}, map[string]int64{}
	_, err := os.Stat(dir)
	if errors.Is(err, os.ErrNotExist) {
		return
	}
	if m.saved, _ = os.ReadFile(filepath.Join(dir, "marks.json")); m.saved != nil { // without them all is copied again
		err = json.Unmarshal(m.saved, &m.marks)
	}
	if err = errors.Join(err, m.journal.replay(func(b []byte) error { return m.apply(b, true) })); err != nil {
		log.Error("cannot read all metrics or log events", "dir", dir, "err", err)
	}
}

func (m *Mirror) apply(batch []byte, again bool) error {
	if err := os.MkdirAll(m.dir, 0o700); err != nil {
		return err
	}
	if err := room(m.dir); err != nil {
		return err
	}
	windows, err := m.engine.apply(batch, again)
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, w := range windows {
		m.marks.Written[w] = time.Now().Unix()
	}
	return err
}

// accept writes a batch that this server is the first to have.
func (m *Mirror) accept(v any, durable bool) error {
	batch, err := encode(v)
	if err == nil {
		err = m.apply(batch, false)
	}
	if err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.recent, m.size = append(m.recent, batch), m.size+len(batch)
	for m.size > maxRecent {
		m.size -= len(m.recent[0])
		m.recent[0] = nil
		m.recent, m.first = m.recent[1:], m.first+1
	}
	return m.journal.append(batch, durable)
}

// Question is what one server asks another: for a window, or else for the batches from Next on.
type Question struct {
	Window string
	Run    string
	Next   int
	Since  int64 // what Answer.Now was when the caller was last up to date
}

// Answer has batches, and the windows that the caller has to ask for besides.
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
		batch, next, err := m.engine.export(ctx, q.Window)
		out := Answer{Batches: [][]byte{batch}}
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

// copyFrom gets what a server has that this one lacks, the newest first, and moves the question on.
func (m *Mirror) copyFrom(ctx context.Context, id string, ask Peer, q *Question) error {
	m.mu.Lock()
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
	if len(m.marks.Written) > 0 {
		m.marks.Copied[id] = first.Now
	}
	return nil
}

// Run copies from the other servers, which peers returns by id, until ctx ends. Then it closes the store.
func (m *Mirror) Run(ctx context.Context, peers func() map[string]Peer) {
	var all sync.WaitGroup
	all.Go(func() { every(ctx, time.Minute, func() { m.warn(ctx, m.turn()) }) })
	all.Go(func() { every(ctx, 10*time.Minute, func() { m.warn(ctx, m.engine.maintain(ctx)) }) })
	type follower struct {
		sync.Mutex // held while it copies: a server that is slow holds up no other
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

// Close writes everything to disk.
func (m *Mirror) Close() error {
	if err := m.engine.close(); err != nil {
		return err
	}
	return errors.Join(m.turn(), m.turn())
}

func (m *Mirror) warn(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil {
		m.log.Warn("cannot maintain metrics or log events", "dir", m.dir, "err", err)
	}
}

// turn saves the marks, and drops the part of the journal that the engine has long written.
func (m *Mirror) turn() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	b, err := json.Marshal(m.marks)
	if err == nil && len(m.marks.Written) > 0 && !bytes.Equal(b, m.saved) {
		err = atomicfile.Write(filepath.Join(m.dir, "marks.json"), b, 0o600)
	}
	if err != nil {
		return err
	}
	m.saved = b
	return m.journal.turn()
}

// windows returns those that were written to, in order, and forgets those that are gone.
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
