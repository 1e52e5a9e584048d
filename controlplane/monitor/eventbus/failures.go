package eventbus

import "sync"

// failures holds the last error of each delivery that waits for another try. It is in the
// leader's memory only, so a new leader learns the error at its own first try.
type failures struct {
	mu   sync.Mutex
	last map[string]string // by delivery id
}

// record keeps a delivery's error, and reports whether it is the first one.
func (f *failures) record(id string, err error) (first bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.last == nil {
		f.last = map[string]string{}
	}
	_, known := f.last[id]
	f.last[id] = err.Error()
	return !known
}

func (f *failures) forget(id string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.last, id)
}

func (f *failures) reset() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.last = nil
}

// LastError returns why the last try of a waiting delivery failed, or "" if this server has not tried it.
func (d *DB) LastError(deliveryID string) string {
	d.failures.mu.Lock()
	defer d.failures.mu.Unlock()
	return d.failures.last[deliveryID]
}
