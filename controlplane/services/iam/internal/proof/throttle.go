package proof

import (
	"net/http"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Throttle slows down repeated attempts at a password or code. It is in the memory of the leader, which checks them all.
type Throttle struct {
	mu sync.Mutex
	by map[string]*guessed
}

type guessed struct {
	wrong int
	until time.Time // attempts before this time are rejected unchecked
}

const (
	freeGuesses   = 5
	firstPause    = 10 * time.Second
	longestPause  = 15 * time.Minute
	guessesOfMany = 10000 // maximum number of principals that are tracked
)

// Begin counts an attempt as failed until Right is called, so that concurrent attempts count too.
func (g *Throttle) Begin(whose string, now time.Time) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	one := g.by[whose]
	if one == nil {
		g.forget(now)
		one = new(guessed)
		g.by[whose] = one
	}
	if now.Before(one.until) {
		return apierr.WithStatus(http.StatusTooManyRequests, "Throttling",
			"Too many incorrect passwords or MFA codes. Try again in %v.", one.until.Sub(now).Round(time.Second))
	}
	one.wrong++
	if one.wrong >= freeGuesses {
		one.until = now.Add(backoff.Between(firstPause, longestPause).After(one.wrong - freeGuesses + 1))
	}
	return nil
}

// forget makes room for another entry.
func (g *Throttle) forget(now time.Time) {
	if g.by == nil {
		g.by = map[string]*guessed{}
	}
	if len(g.by) < guessesOfMany {
		return
	}
	for whose, one := range g.by {
		if now.After(one.until) {
			delete(g.by, whose)
		}
	}
	if len(g.by) >= guessesOfMany {
		clear(g.by)
	}
}

// Right forgets the failed attempts after a correct one.
func (g *Throttle) Right(whose string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	delete(g.by, whose)
}
