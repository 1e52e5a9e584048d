package store

import (
	"iter"
	"time"

	"golang.org/x/time/rate"
)

// A follower of the state is woken for each commit until it has been woken commitBurst times in quick succession, and
// then every commitPace at most.
const (
	commitPace  = 20 * time.Millisecond
	commitBurst = 50
)

// Commits yields at once, and again whenever something was committed since, until stop is closed. In a quiet cloud no
// commit waits. In a busy one many are seen together, which costs far less than each by itself.
func Commits(db interface{ Changed() <-chan struct{} }, stop <-chan struct{}) iter.Seq[struct{}] {
	return func(yield func(struct{}) bool) {
		pace := rate.NewLimiter(rate.Every(commitPace), commitBurst)
		for {
			changed := db.Changed() // before the caller looks, so that nothing is missed
			if !yield(struct{}{}) {
				return
			}
			select {
			case <-changed:
			case <-stop:
				return
			}
			if wait := pace.Reserve().Delay(); wait > 0 {
				select {
				case <-time.After(wait):
				case <-stop:
					return
				}
			}
		}
	}
}
