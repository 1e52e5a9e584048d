package boot

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"
)

const (
	sightingsFile = "run-times.json"
	// saveEvery, plus the time between two looks at a guest, bounds the run time that a power cut leaves uncounted.
	saveEvery = 10 * time.Second
	// unwatched is the longest time that a guest is assumed to have run after it was last seen.
	unwatched = 15 * time.Second
)

// Stopwatch says when a guest was first resumed, by a clock that nobody can set.
type Stopwatch struct {
	HostRun string        `json:"host_run"`
	Uptime  time.Duration `json:"uptime"`
}

// A sighting is how long a guest had run when it was last seen.
type sighting struct {
	Epoch int64         `json:"epoch"`
	Ran   time.Duration `json:"ran"`
	// Unknown is set for a guest that outlived the host's clock, for example because libvirt saved and restored it.
	Unknown bool `json:"unknown,omitempty"`
}

// sightings are saved together, so that the number of writes does not grow with the number of guests.
type sightings struct {
	mu         sync.Mutex
	byInstance map[string]sighting // nil until the file is read
	changed    bool
}

// withSightings calls fn with the lock held.
func (e *Executor) withSightings(fn func(s *sightings)) {
	s := &e.sightings
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byInstance == nil {
		data, err := os.ReadFile(filepath.Join(e.DataDir, sightingsFile))
		if err == nil {
			err = json.Unmarshal(data, &s.byInstance)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			e.log().Warn("cannot read the run times of guests", "err", err)
		}
		if s.byInstance == nil {
			s.byInstance = map[string]sighting{}
		}
	}
	fn(s)
}

// startStopwatch returns the zero value if the executor has no clock.
func (e *Executor) startStopwatch() Stopwatch {
	if e.Uptime == nil {
		return Stopwatch{}
	}
	return Stopwatch{e.hostRun(), e.Uptime()}
}

// elapsed returns a stopwatch's time, unless the host has restarted since it began.
func (e *Executor) elapsed(w Stopwatch) (time.Duration, bool) {
	now := e.startStopwatch()
	return now.Uptime - w.Uptime, now.HostRun == w.HostRun
}

// sight notes that the guest of a record is running.
func (e *Executor) sight(r *Record) {
	if r.Stopwatch == (Stopwatch{}) {
		return
	}
	ran, known := e.elapsed(r.Stopwatch)
	e.withSightings(func(s *sightings) { s.byInstance[r.Instance], s.changed = sighting{r.Epoch, ran, !known}, true })
}

// SawProcess notes that an instance's guest is running, for when the hypervisor cannot say so.
func (e *Executor) SawProcess(instance string) {
	if r, err := e.load(instance); err == nil && r != nil && r.Ended == nil {
		e.sight(r)
	}
}

// runTime returns how long the guest of a record ran, now that it has ended, or 0 if that is not known.
func (e *Executor) runTime(r *Record) time.Duration {
	if r.Incoming != nil && !r.Resuming {
		return time.Nanosecond // the servers charge from the handover, but the guest never ran here
	}
	if r.Stopwatch == (Stopwatch{}) {
		return 0
	}
	var last sighting
	e.withSightings(func(s *sightings) { last = s.byInstance[r.Instance] })
	if last.Epoch != r.Epoch {
		last = sighting{}
	}
	if last.Unknown {
		return 0
	}
	if ran, known := e.elapsed(r.Stopwatch); known && ran-last.Ran <= unwatched {
		last.Ran = ran
	}
	return max(last.Ran, time.Nanosecond)
}

// forgetSighting is called when the record has the run time.
func (e *Executor) forgetSighting(instance string) {
	e.withSightings(func(s *sightings) {
		if _, ok := s.byInstance[instance]; ok {
			delete(s.byInstance, instance)
			s.changed = true
		}
	})
}

// SaveRunTimes keeps the run times of guests on disk until ctx ends, so that they are known after a power cut.
func (e *Executor) SaveRunTimes(ctx context.Context) {
	tick := time.NewTicker(saveEvery)
	defer tick.Stop()
	for failing := false; ; {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		err := e.saveSightings()
		if err != nil && !failing {
			e.log().Warn("cannot save the run times of guests", "err", err)
		}
		failing = err != nil
	}
}

func (e *Executor) saveSightings() (err error) {
	var data []byte
	e.withSightings(func(s *sightings) {
		if s.changed {
			data, err = json.Marshal(s.byInstance)
		}
		s.changed = false
	})
	if data == nil {
		return err
	}
	return replace(filepath.Join(e.DataDir, sightingsFile), data, true)
}
