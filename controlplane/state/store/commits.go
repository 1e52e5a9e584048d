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

// Commits yields immediately, and again after each new commit, until stop is closed. In a quiet cloud, commits are seen
// without delay. In a busy cloud, one yield covers many commits, which costs far less than a yield for each.
func Commits(db interface{ Changed() <-chan struct{} }, stop <-chan struct{}) iter.Seq[struct{}] {
	return func(yield func(struct{}) bool) {
		pace := rate.NewLimiter(rate.Every(commitPace), commitBurst)
		for {
			changed := db.Changed() // before the caller reads the state, so that no commit is missed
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
