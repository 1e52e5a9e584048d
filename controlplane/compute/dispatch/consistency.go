package dispatch

import (
	"log/slog"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
)

// The consistency check finds bugs in the incremental updates of the cache. It compares a host's cached assignments
// (the items that tell the host what to run) with the same items computed from scratch. It checks one host at a time,
// and rarely enough to add no noticeable load.
const (
	checkInterval    = time.Hour // how often each host is checked, unless checkTimeDivisor slows the checks down
	checkTimeDivisor = 200       // the checks use at most 1/checkTimeDivisor of the time
)

// checkConsistency compares the hosts' cached assignments with full computations until stop is closed. A difference is
// a bug. It is logged, found is called, and all hosts must reconnect for a complete update.
func (s *assignmentCache) checkConsistency(log *slog.Logger, found func(), stop <-chan struct{}) {
	last, pause := "", time.Minute
	for {
		select {
		case <-stop:
			return
		case <-time.After(pause):
		}

		h, all := s.nextHostToCheck(last)
		if h == nil {
			continue
		}
		last = h.id

		began := time.Now()
		if differs := s.differingKeys(h); len(differs) > 0 {
			found()
			log.Error("assignments sent to a host differ from the cluster state; resending all assignments to all hosts; please report this bug",
				"host_id", h.id, "differs", differs[:min(len(differs), 10)], "of", len(differs))
			s.invalidateAll()
		}

		pause = max(checkInterval/time.Duration(all), checkTimeDivisor*time.Since(began))
	}
}

// nextHostToCheck returns the host with the next ID after last, wrapping around at the end. It also returns the number
// of hosts.
func (s *assignmentCache) nextHostToCheck(last string) (*hostAssignments, int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	ids := slices.Sorted(maps.Keys(s.hosts))
	if len(ids) == 0 {
		return nil, 0
	}

	i, has := slices.BinarySearch(ids, last)
	if has {
		i++
	}
	return s.hosts[ids[i%len(ids)]], len(ids)
}

// differingKeys returns the keys whose cached items for a host differ from a full computation.
func (s *assignmentCache) differingKeys(h *hostAssignments) (differs []string) {
	have, view, here := s.allItems(h)
	if !here {
		return nil
	}

	want := computeAssignments(view, h.id, h.form)
	for key, item := range want {
		if !proto.Equal(have[key], item) {
			differs = append(differs, key)
		}
	}
	for key := range have {
		if want[key] == nil {
			differs = append(differs, key)
		}
	}

	slices.Sort(differs)
	return differs
}

// invalidateAll marks the cache as invalid, so that all hosts reconnect and receive all their items again.
func (s *assignmentCache) invalidateAll() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.invalid = true
	for _, h := range s.hosts {
		h.notify()
	}
}
