package boot

import (
	"encoding/json"
	"fmt"
	"slices"
	"sync"

	"github.com/micacloud/mica/hostagent/storage/simdisk"
)

// SimulatedRecords returns a store of Records, the saved states of instances, on a simulated host's disk.
func SimulatedRecords(disk *simdisk.Disk) Records {
	return &simulatedRecords{disk: disk, known: map[string]*Record{}}
}

// simulatedRecords implements Records on a simulated disk. It caches the decoded records, because the agent loads an
// instance's record before every action on it.
type simulatedRecords struct {
	disk  *simdisk.Disk
	mu    sync.Mutex
	known map[string]*Record // the cache, by instance ID
}

// Make does nothing, because a simulated disk has no directories.
func (*simulatedRecords) Make(string) error { return nil }

// Load implements Records.
func (s *simulatedRecords) Load(instance string) (*Record, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r := s.known[instance]; r != nil {
		return r.clone(), nil
	}

	f, ok := s.disk.Read(simdisk.Boots + instance)
	if !ok {
		return nil, nil
	}
	r := &Record{}
	if err := json.Unmarshal(f.Content, r); err != nil {
		return nil, fmt.Errorf("boot record %s%s: %w", simdisk.Boots, instance, err)
	}

	s.known[instance] = r
	return r.clone(), nil
}

// Save implements Records.
func (s *simulatedRecords) Save(r *Record) error {
	b, err := json.Marshal(r)
	if err != nil {
		return fmt.Errorf("boot record: %w", err)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.disk.Write(simdisk.Boots+r.Instance, b); err != nil {
		return fmt.Errorf("boot record: %w", err)
	}
	s.known[r.Instance] = r.clone()
	return nil
}

// Forget implements Records.
func (s *simulatedRecords) Forget(instance string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.known, instance)
	return s.disk.Remove(simdisk.Boots+instance, simdisk.Consoles+instance, simdisk.Deleted+instance)
}

// Instances implements Records.
func (s *simulatedRecords) Instances() ([]string, error) { return s.disk.Names(simdisk.Boots), nil }

// clone returns a deep copy of the record.
func (r *Record) clone() *Record {
	out := *r
	out.NICs, out.Disks, out.Timeline = slices.Clone(r.NICs), slices.Clone(r.Disks), slices.Clone(r.Timeline)
	if r.Incoming != nil {
		out.Incoming = new(*r.Incoming)
	}
	if r.Ended != nil {
		out.Ended = new(*r.Ended)
	}
	return &out
}
