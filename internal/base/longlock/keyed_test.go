package longlock

import (
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

func TestKeyedDelaysOnlyTheSameKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var k Keyed
		var taken atomic.Int64
		takeOnce := func(key string) {
			defer k.Lock(key)()
			taken.Add(1)
		}

		unlock := k.Lock("held")
		go takeOnce("held")
		go takeOnce("held")
		for n := range 1000 {
			go takeOnce(strconv.Itoa(n))
		}
		synctest.Wait()
		if n := taken.Load(); n != 1000 {
			t.Errorf("%d locks were taken while one key was held, want the 1000 other keys", n)
		}

		unlock()
		synctest.Wait()
		if n := taken.Load(); n != 1002 {
			t.Errorf("%d locks were taken in the end, want 1002", n)
		}
		if len(k.inUse) != 0 {
			t.Errorf("%d unused keys are still stored", len(k.inUse))
		}
	})
}
