package longlock

import (
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func TestAWriterWaitsForReadersAndHoldsBackNewOnes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var m RWMutex
		var all sync.WaitGroup
		began, entered := time.Now(), make([]time.Duration, 4)
		for n, l := range []struct{ lock, unlock func() }{{m.RLock, m.RUnlock}, {m.RLock, m.RUnlock}, {m.Lock, m.Unlock}, {m.RLock, m.RUnlock}} {
			all.Go(func() {
				l.lock()
				defer l.unlock()
				entered[n] = time.Since(began)
				time.Sleep(time.Second)
			})
			synctest.Wait()
		}
		all.Wait()

		if want := []time.Duration{0, 0, time.Second, 2 * time.Second}; !slices.Equal(entered, want) {
			t.Errorf("the holders entered after %v, want %v", entered, want)
		}
	})
}
