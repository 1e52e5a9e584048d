package consensus

import (
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// Transaction is an update, and how long it held the single writer.
type Transaction struct {
	store.Meta
	Took time.Duration
}

// longestPeriod is the minimum time for which the longest transaction is remembered. The maximum is twice as long.
const longestPeriod = 5 * time.Minute

// longest remembers the longest transaction of this period and of the one before.
type longest struct {
	mu                sync.Mutex
	began             time.Time
	current, previous Transaction
}

// note records a transaction, and returns the longest recent one.
func (l *longest) note(t Transaction, now time.Time) Transaction {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch age := now.Sub(l.began); {
	case age >= 2*longestPeriod:
		l.began, l.current, l.previous = now, Transaction{}, Transaction{}
	case age >= longestPeriod:
		l.began, l.current, l.previous = l.began.Add(longestPeriod), Transaction{}, l.current
	}
	if t.Took > l.current.Took {
		l.current = t
	}
	if l.previous.Took > l.current.Took {
		return l.previous
	}
	return l.current
}

// LongestTransaction returns the longest transaction that this server has run in the last five to ten minutes.
func (n *Node) LongestTransaction() Transaction { return n.longest.note(Transaction{}, time.Now()) }

// timed records a transaction that has just ended, and logs it if all other writes have waited for a second.
func (n *Node) timed(m store.Meta, began time.Time) {
	now := time.Now()
	t := Transaction{m, now.Sub(began)}
	n.longest.note(t, now)
	if t.Took >= time.Second && n.cfg.Logger != nil {
		n.cfg.Logger.Warn("a transaction has delayed all other writes", "took", t.Took, "action", m.Action, "actor", m.Actor, "request_id", m.RequestID)
	}
}
