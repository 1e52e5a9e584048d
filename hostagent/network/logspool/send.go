package logspool

import (
	"bytes"
	"context"
	"errors"
	"os"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// batchAge is how long a batch (a file of log lines) collects lines before it is sent.
	batchAge     = time.Minute
	pollInterval = 5 * time.Second  // how often Run looks for batches to send
	retryAfter   = 30 * time.Second // the pause after a failed delivery to a destination
	sendTimeout  = time.Minute      // limits one delivery
)

// Send delivers a batch's lines. began is the batch's start time in Unix nanoseconds, which identifies it. The spool
// deletes the batch if Send returns nil, and otherwise sends it again later.
type Send func(ctx context.Context, to Destination, began int64, lines []byte) error

// Run sends batches until ctx ends. Destinations take turns, so one that fails or is far behind does not stop the others.
func (s *Spool) Run(ctx context.Context, send Send) {
	for ctx.Err() == nil {
		backoff.Sleep(ctx, pollInterval)
		for due := s.dueBatches(); len(due) > 0 && ctx.Err() == nil; due = s.dueBatches() {
			for to, b := range due {
				s.finish(to, b, s.send(ctx, send, to, b))
			}
		}
	}
}

// dueBatches stops adding lines to batches that have reached batchAge. It returns each destination's oldest batch,
// unless that batch still accepts lines or is waiting for a retry.
func (s *Spool) dueBatches() map[Destination]*batch {
	s.mu.Lock()
	defer s.mu.Unlock()
	due := map[Destination]*batch{}
	for to, q := range s.queues {
		if last := q.batches[len(q.batches)-1]; time.Since(time.Unix(0, last.began)).Abs() >= batchAge {
			last.open = false
		}
		if !q.batches[0].open && time.Now().After(q.retryAt) {
			due[to] = q.batches[0]
		}
	}
	return due
}

// send reads a batch's file and delivers all its lines but the first, which names the destination.
func (s *Spool) send(ctx context.Context, send Send, to Destination, b *batch) error {
	text, err := os.ReadFile(s.path(b))
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}

	text = text[:bytes.LastIndexByte(text, '\n')+1] // a crash can leave a partial line
	_, lines, _ := bytes.Cut(text, []byte{'\n'})
	if len(lines) == 0 {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	return send(ctx, to, b.began, lines)
}

// finish handles the result err of sending a batch: it deletes the batch after a success, and schedules a retry after a
// failure.
func (s *Spool) finish(to Destination, b *batch, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch q := s.queues[to]; {
	case q == nil || q.batches[0] != b: // Add dropped the batch because the spool was full
	case err == nil:
		q.retryAt = time.Time{}
		s.removeOldest(to)
	default:
		if q.retryAt.IsZero() {
			s.log.Warn("cannot deliver log lines to their bucket; will retry", "source", to.Source, "err", err)
		}
		q.retryAt = time.Now().Add(retryAfter)
	}
}
