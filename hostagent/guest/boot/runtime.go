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
	// runTimesFile, in the data directory, stores how long each guest has run so far.
	runTimesFile = "run-times.json"
	// saveEvery is how often run times are saved. After a power failure, a guest's saved run time is too short by at
	// most this interval, plus the time between two checks of the guest.
	saveEvery = 10 * time.Second
	// maxUnobserved is the longest time that a guest is assumed to have run after it was last seen.
	maxUnobserved = 15 * time.Second
)

// Stopwatch measures how long a guest has run. It uses the host's uptime, which unlike the wall clock cannot be set. It
// is therefore valid only until the host restarts.
type Stopwatch struct {
	HostRun string        `json:"host_run"` // an ID that changes whenever the host restarts
	Uptime  time.Duration `json:"uptime"`   // the host's uptime when the guest began to run
}

// A runTimeSample is how long a guest had run when it was last seen.
type runTimeSample struct {
	Epoch int64         `json:"epoch"` // which run of the instance the sample belongs to
	Ran   time.Duration `json:"ran"`
	// Unknown means that Ran is invalid, because the host's uptime began again while the guest survived. That happens
	// if libvirt saves and restores the guest across a reboot of the host.
	Unknown bool `json:"unknown,omitempty"`
}

// runTimeSamples has the latest sample of every guest. They are saved in one file, so that the number of writes does
// not grow with the number of guests.
type runTimeSamples struct {
	mu         sync.Mutex
	byInstance map[string]runTimeSample // nil until the file is read
	changed    bool                     // since the file was last written
}

// withSamples calls fn with the samples, while it holds their lock. It loads them from their file on first use.
func (e *Executor) withSamples(fn func(s *runTimeSamples)) {
	s := &e.runTimes
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.byInstance == nil {
		data, err := os.ReadFile(filepath.Join(e.DataDir, runTimesFile))
		if err == nil {
			err = json.Unmarshal(data, &s.byInstance)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			e.log().Warn("cannot read the run times of guests", "err", err)
		}
		if s.byInstance == nil {
			s.byInstance = map[string]runTimeSample{}
		}
	}

	fn(s)
}

// startStopwatch returns a stopwatch that starts now, or the zero value if the executor has no uptime clock.
func (e *Executor) startStopwatch() Stopwatch {
	if e.Uptime == nil {
		return Stopwatch{}
	}
	return Stopwatch{e.hostRun(), e.Uptime()}
}

// elapsed returns the time since a stopwatch started. It returns false if the host has restarted since then.
func (e *Executor) elapsed(w Stopwatch) (time.Duration, bool) {
	now := e.startStopwatch()
	return now.Uptime - w.Uptime, now.HostRun == w.HostRun
}

// sampleRunTime stores the current run time of a guest that was just seen running.
func (e *Executor) sampleRunTime(r *Record) {
	if r.Stopwatch == (Stopwatch{}) {
		return
	}
	ran, known := e.elapsed(r.Stopwatch)
	e.withSamples(func(s *runTimeSamples) {
		s.byInstance[r.Instance], s.changed = runTimeSample{r.Epoch, ran, !known}, true
	})
}

// SawProcess updates the run time of an instance whose QEMU process was just seen. This keeps the run time current
// while the hypervisor's API is unreachable.
func (e *Executor) SawProcess(instance string) {
	if r, err := e.load(instance); err == nil && r != nil && r.Ended == nil {
		e.sampleRunTime(r)
	}
}

// runTime returns how long an ended guest ran, or 0 if that is unknown.
func (e *Executor) runTime(r *Record) time.Duration {
	if r.Incoming != nil && !r.Resuming {
		// A migrating guest that never ran here; 0 would mean unknown, and the control plane would then estimate a run
		// time.
		return time.Nanosecond
	}
	if r.Stopwatch == (Stopwatch{}) {
		return 0
	}

	var last runTimeSample
	e.withSamples(func(s *runTimeSamples) { last = s.byInstance[r.Instance] })
	if last.Epoch != r.Epoch {
		last = runTimeSample{}
	}
	if last.Unknown {
		return 0
	}

	// If the guest was seen recently, assume that it ran until now.
	if ran, known := e.elapsed(r.Stopwatch); known && ran-last.Ran <= maxUnobserved {
		last.Ran = ran
	}
	return max(last.Ran, time.Nanosecond)
}

// forgetSample removes an instance's sample, once the final run time is in the instance's Record.
func (e *Executor) forgetSample(instance string) {
	e.withSamples(func(s *runTimeSamples) {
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

		err := e.saveSamples()
		if err != nil && !failing {
			e.log().Warn("cannot save the run times of guests", "err", err)
		}
		failing = err != nil
	}
}

// saveSamples writes the samples to their file, if they have changed.
func (e *Executor) saveSamples() (err error) {
	var data []byte
	e.withSamples(func(s *runTimeSamples) {
		if s.changed {
			data, err = json.Marshal(s.byInstance)
		}
		s.changed = false
	})
	if data == nil {
		return err
	}
	return replaceFile(filepath.Join(e.DataDir, runTimesFile), data, true)
}
