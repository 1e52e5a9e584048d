// Package trail records API calls with their caller, action, time, source and outcome. Each server records the calls
// that it answered, in one folder per day and one file per account. Lookups query all servers.
package trail

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// What selects the calls to record.
type What struct {
	Changes bool // calls that change something, or try to
	Refused bool // refused calls of any kind
	Reads   bool // calls that only read
}

// Journal stores the calls that one server answered.
type Journal struct {
	Dir  string
	What What
	Keep time.Duration // how long records are kept; 0 is for ever
	Log  *slog.Logger
	Now  func() time.Time

	mu      sync.Mutex
	waiting []waiting
	queued  map[string]int // bytes of waiting, by account
	last    int64
	lost    int
	wake    chan struct{}
	idle    sync.Cond // signals that the waiting records were written
	writing bool

	today   string         // only Run's goroutine uses today and written
	written map[string]int // bytes since the day or the server began, by account
}

type waiting struct {
	at   int64
	call Call
	made *Record // instead of the call's request, if that is large
}

// maxWaiting is how many records may wait for a slow disk. Further records are dropped and the loss is logged, so that
// the API never blocks on its records.
const maxWaiting = 50_000

const (
	// maxQueued is an account's share of the waiting records, in bytes.
	maxQueued = 32 << 20
	// largeRequest is the size from which the caller of Add makes the record. The work then counts for the account, and does not
	// delay the records of other accounts.
	largeRequest = 8 << 10
	// dailyBytes is the size of an account's records of one day, above which they have no parameters.
	dailyBytes = 256 << 20
)

// Entry is a record with the timestamp that orders it.
type Entry struct {
	At    int64           `json:"at"` // Unix nanoseconds; no two of a server are equal
	Event json.RawMessage `json:"event"`
}

// New initializes a journal whose exported fields are set. Its records are written once Run is called.
func New(j *Journal) *Journal {
	if j.Now == nil {
		j.Now = time.Now
	}
	j.wake, j.idle.L = make(chan struct{}, 1), &j.mu
	return j
}

// Wants reports whether such a call is recorded.
func (j *Journal) Wants(reads, refused bool) bool {
	return (refused && j.What.Refused) || (!reads && !refused && j.What.Changes) || (reads && !refused && j.What.Reads)
}

// Add queues a completed call. It is written to disk shortly afterwards.
func (j *Journal) Add(c Call) {
	w, size := waiting{call: c}, c.Request.Size()
	if size > largeRequest {
		w.made, w.call.Request = record(&c, j.Now()), nil
		size = len(w.made.Parameters)
	} else {
		size *= 16 // its tree
	}
	size += len(c.Answer) + len(c.Who.Agent) + len(c.Message) + 1<<10

	j.mu.Lock()
	defer j.mu.Unlock()
	if len(j.waiting) >= maxWaiting || j.queued[c.Who.Account]+size > maxQueued {
		j.lost++
		return
	}
	if j.queued == nil {
		j.queued = map[string]int{}
	}
	j.queued[c.Who.Account] += size
	j.last = max(j.last+1, j.Now().UnixNano())
	w.at = j.last
	j.waiting = append(j.waiting, w)
	select {
	case j.wake <- struct{}{}:
	default:
	}
}

// Run writes records and removes old ones, until ctx ends and all are written.
func (j *Journal) Run(ctx context.Context) {
	tidy := time.NewTicker(time.Hour)
	defer tidy.Stop()
	j.tidy()
	for {
		select {
		case <-ctx.Done():
			j.flush()
			return
		case <-tidy.C:
			j.tidy()
		case <-j.wake:
			j.flush()
		}
	}
}

func (j *Journal) flush() {
	j.mu.Lock()
	all, lost := j.waiting, j.lost
	j.waiting, j.queued, j.lost, j.writing = nil, nil, 0, true
	j.mu.Unlock()
	if lost > 0 {
		j.Log.Error("dropped API call records because the disk is too slow", "lost", lost)
	}
	files := map[string]*bytes.Buffer{}
	for i := range all {
		w := &all[i]
		event, err := j.encode(w)
		if err != nil {
			j.Log.Error("cannot record an API call", "request_id", w.call.ID, "err", err)
			continue
		}
		name := filepath.Join(day(w.at), w.call.Who.Account+suffix)
		if files[name] == nil {
			files[name] = new(bytes.Buffer)
		}
		fmt.Fprintf(files[name], `{"at":%d,"event":%s}`+"\n", w.at, event)
	}
	for name, b := range files {
		if err := j.append(name, b.Bytes()); err != nil {
			j.Log.Error("cannot write API call records; the records are lost", "file", name, "err", err)
		}
	}
	j.mu.Lock()
	j.writing = false
	j.idle.Broadcast()
	j.mu.Unlock()
}

// encode returns a waiting call's record as JSON, and counts it for the account's day.
func (j *Journal) encode(w *waiting) ([]byte, error) {
	if today := day(w.at); today != j.today {
		j.today, j.written = today, map[string]int{}
	}
	r := w.made
	if r == nil {
		r = record(&w.call, time.Unix(0, w.at))
	}
	if j.written[r.Recipient] > dailyBytes {
		r.Parameters, r.Resources = omitted, r.Resources[:min(len(r.Resources), 5)]
	}
	event, err := json.Marshal(r)
	j.written[r.Recipient] += len(event)
	return event, err
}

// settle waits until all records added so far are written.
func (j *Journal) settle() {
	j.mu.Lock()
	defer j.mu.Unlock()
	for j.writing || len(j.waiting) > 0 {
		j.idle.Wait()
	}
}

const suffix = ".json"

func day(at int64) string { return time.Unix(0, at).UTC().Format(time.DateOnly) }

func (j *Journal) append(name string, b []byte) error {
	path := filepath.Join(j.Dir, name)
	f, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_RDWR, 0o600)
	if errors.Is(err, fs.ErrNotExist) {
		if err = os.MkdirAll(filepath.Dir(path), 0o700); err == nil {
			f, err = os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_RDWR, 0o600)
		}
	}
	if err != nil {
		return err
	}
	// A line that a crash cut off must not swallow the next one.
	if size, err := f.Seek(0, 2); err == nil && size > 0 {
		end := make([]byte, 1)
		if _, err := f.ReadAt(end, size-1); err == nil && end[0] != '\n' {
			b = append([]byte("\n"), b...)
		}
	}
	_, err = f.Write(b)
	return errors.Join(err, f.Close())
}

// days returns the days that there are records of, oldest first.
func (j *Journal) days() []string {
	all, err := os.ReadDir(j.Dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		j.Log.Error("cannot read API call records", "err", err)
	}
	var out []string
	for _, e := range all {
		if _, err := time.Parse(time.DateOnly, e.Name()); err == nil && e.IsDir() {
			out = append(out, e.Name())
		}
	}
	return out
}

// tidy removes the days that are older than the retention period.
func (j *Journal) tidy() {
	if j.Keep <= 0 {
		return
	}
	first := j.Now().Add(-j.Keep).UTC().Format(time.DateOnly)
	for _, d := range j.days() {
		if d < first {
			if err := os.RemoveAll(filepath.Join(j.Dir, d)); err != nil {
				j.Log.Error("cannot delete old API call records", "day", d, "err", err)
			}
		}
	}
}
