// Package logspool keeps log lines on a host's disk until the control plane has stored them in an S3 bucket.
//
// Lines are sent in batches, and each batch is a file. The file's name is the batch's start time, and its first line is
// its Destination in JSON. A batch never changes after it was first sent, so the control plane can recognize a
// duplicate by its start time.
package logspool

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// maxSpoolBytes limits the total size of all batches. Above it, the destination with the most bytes loses its
	// oldest batch.
	maxSpoolBytes = 1 << 30
	// batchOverhead is added to each batch's size, so that maxSpoolBytes also limits the number of files.
	batchOverhead = 16 << 10
)

// Destination identifies the log to which lines belong. Source is a flow log's ID or a load balancer's ARN. Token was
// issued by the control plane for this log. Address is the IP address of the load balancer node that wrote the lines.
type Destination struct{ Source, Token, Address string }

// batch describes one file of log lines.
type batch struct {
	began int64 // the start time in Unix nanoseconds, which is also the file's name
	size  int   // of the file, in bytes
	open  bool  // lines can still be added
}

// queue has a destination's batches, oldest first. It is never empty.
type queue struct {
	batches []*batch
	size    int       // in bytes, including batchOverhead
	retryAt time.Time // the earliest time of the next attempt after a failure
}

// Spool is a directory of batches. It is safe for concurrent use.
type Spool struct {
	dir   string
	log   *slog.Logger
	limit int // the most bytes that all batches may have together

	mu     sync.Mutex
	queues map[Destination]*queue
	size   int   // the bytes in all queues
	newest int64 // the start time of the newest batch; the next must be later, so that file names are unique
}

// Open returns the spool in dir, including the batches that were left unsent before the agent restarted. Failures are
// only logged, because log delivery must not stop the agent.
func Open(dir string, log *slog.Logger) *Spool {
	s := &Spool{dir: dir, log: log, limit: maxSpoolBytes, queues: map[Destination]*queue{}}
	files, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		log.Error("cannot read the logs that wait for their buckets", "err", err)
	}

	for _, f := range files {
		if began, err := strconv.ParseInt(f.Name(), 10, 64); err == nil {
			b := &batch{began: began}
			if err := s.loadBatch(b); err != nil {
				log.Warn("dropped a damaged batch of log lines", "err", errors.Join(err, os.Remove(s.path(b))))
			}
		}
	}
	return s
}

func (s *Spool) path(b *batch) string { return filepath.Join(s.dir, fmt.Sprintf("%019d", b.began)) }

// loadBatch queues a batch file that was written before the agent restarted.
func (s *Spool) loadBatch(b *batch) error {
	f, err := os.Open(s.path(b))
	if err != nil {
		return err
	}
	defer f.Close()

	var to Destination
	info, err := f.Stat()
	if err := errors.Join(err, json.NewDecoder(f).Decode(&to)); err != nil {
		return err
	}
	b.size = int(info.Size())
	s.enqueue(to, b)
	return nil
}

func (s *Spool) enqueue(to Destination, b *batch) {
	q := cmp.Or(s.queues[to], &queue{})
	s.queues[to], q.batches, s.newest = q, append(q.batches, b), b.began
	s.addSize(q, b.size+batchOverhead)
}

// addSize adds to the sizes of a queue and of the whole spool.
func (s *Spool) addSize(q *queue, size int) {
	q.size += size
	s.size += size
}

// Add appends lines to a destination's newest batch. It does not wait for delivery, or for the disk to sync.
func (s *Spool) Add(to Destination, lines []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for len(lines) > 0 {
		var text []byte
		for ; len(lines) > 0 && len(text) < agentpb.MaxLogBatch/4; lines = lines[1:] {
			text = append(append(text, lines[0]...), '\n')
		}
		if err := s.write(to, text); err != nil {
			s.log.Error("log lines for a bucket were lost", "source", to.Source, "err", err)
		}
	}

	for s.size > s.limit {
		largest := slices.MaxFunc(slices.Collect(maps.Keys(s.queues)), func(a, b Destination) int { return s.queues[a].size - s.queues[b].size })
		s.log.Warn("too many log lines wait for their buckets; dropped the oldest batch", "source", largest.Source)
		s.removeOldest(largest)
	}
}

// write appends text to a destination's open batch, or starts a new batch. The caller holds mu.
func (s *Spool) write(to Destination, text []byte) error {
	b := &batch{}
	if q := s.queues[to]; q != nil {
		b = q.batches[len(q.batches)-1]
	}

	if b.open = b.open && b.size+len(text) <= agentpb.MaxLogBatch; !b.open {
		header, err := json.Marshal(to)
		if err := errors.Join(err, os.MkdirAll(s.dir, 0o700)); err != nil {
			return err
		}
		b, text = &batch{began: max(time.Now().UnixNano(), s.newest+1)}, slices.Concat(header, []byte{'\n'}, text)
		s.enqueue(to, b)
	}

	f, err := os.OpenFile(s.path(b), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	n, err := f.Write(text)
	b.size, b.open = b.size+n, err == nil // a failed write may leave a partial line, so add nothing after it
	s.addSize(s.queues[to], n)
	return errors.Join(err, f.Close())
}

func (s *Spool) removeOldest(to Destination) {
	q := s.queues[to]
	b := q.batches[0]
	if err := os.Remove(s.path(b)); err != nil && !errors.Is(err, os.ErrNotExist) {
		s.log.Warn("cannot delete a batch of log lines", "err", err)
	}
	s.addSize(q, -b.size-batchOverhead)
	if q.batches = q.batches[1:]; len(q.batches) == 0 {
		delete(s.queues, to)
	}
}
