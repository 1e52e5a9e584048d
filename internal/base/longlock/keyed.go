package longlock

import "sync"

// Keyed has a separate Mutex for each key, so a slow holder delays only callers that need the same key. The zero value
// is ready to use.
type Keyed struct {
	mu    sync.Mutex
	inUse map[string]*keyLock
}

type keyLock struct {
	Mutex
	users int // the holder and the waiters
}

// Lock waits until a key is free, and takes it.
func (k *Keyed) Lock(key string) (unlock func()) {
	l := k.join(key)
	l.Lock()
	return func() {
		l.Unlock()
		k.leave(key, l)
	}
}

func (k *Keyed) join(key string) *keyLock {
	k.mu.Lock()
	defer k.mu.Unlock()

	if k.inUse == nil {
		k.inUse = map[string]*keyLock{}
	}
	l := k.inUse[key]
	if l == nil {
		l = &keyLock{}
		k.inUse[key] = l
	}
	l.users++
	return l
}

func (k *Keyed) leave(key string, l *keyLock) {
	k.mu.Lock()
	defer k.mu.Unlock()

	l.users--
	if l.users == 0 {
		delete(k.inUse, key)
	}
}
