// Package longlock has mutexes for holders that wait for a disk or for another machine.
package longlock

import "sync"

// Mutex is like sync.Mutex, but the clock of testing/synctest advances while a goroutine waits for it. With sync.Mutex, a holder
// that sleeps would hang a simulation.
type Mutex struct {
	mu       sync.Mutex
	released sync.Cond
	held     bool
}

// Lock waits until the mutex is free, and takes it.
func (m *Mutex) Lock() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.released.L == nil {
		m.released.L = &m.mu
	}
	for m.held {
		m.released.Wait()
	}
	m.held = true
}

// Unlock frees the mutex.
func (m *Mutex) Unlock() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.held = false
	m.released.Signal()
}
