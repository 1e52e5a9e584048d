package problem

import (
	"cmp"
	"context"
	"log/slog"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// A source's result is kept for restFactor times as long as it took to compute, within these limits. So a source takes
	// about 1% of a core, however many pages ask.
	restFactor   = 100
	shortestRest = time.Second
	longestRest  = 2 * time.Minute

	// patience is how long a request waits for a refresh before it takes the previous result.
	patience = 25 * time.Millisecond
	// obsolete is the age at which a result is not shown any more. A server has such results from an earlier term.
	obsolete = 2 * longestRest
)

// Board keeps the latest problems of each source, prepared for the operator and for each account. Requests only read these
// results, so their cost does not depend on the size of the cloud.
type Board struct {
	cloud   Cloud
	log     *slog.Logger
	sources []*cached
}

// NewBoard returns a board. All problems of one kind must come from one source.
func NewBoard(cloud Cloud, log *slog.Logger, sources ...Source) *Board {
	b := &Board{cloud: cloud, log: log}
	for _, source := range sources {
		b.sources = append(b.sources, &cached{source: source})
	}
	return b
}

type cached struct {
	source Source

	mu      sync.Mutex
	last    *result
	running chan struct{} // closed when the refresh has ended; nil if there is none
}

// result does not change after it was computed.
type result struct {
	begun, expires time.Time

	operator  []Problem            // summarized
	byAccount map[string][]Problem // as the account sees them, summarized
	bySubject map[string][]Problem // as the source has returned them
	present   map[string]bool      // the IDs of all problems, and of the summaries that would include them
	hosts     map[string]bool
}

// Freshness says how long a caller waits for sources.
type Freshness int

const (
	// Quick takes the previous result of a source that is slow. It is for pages and metrics.
	Quick Freshness = iota
	// Complete waits for the sources whose results have expired.
	Complete
	// Current computes everything again.
	Current
)

// Snapshot has the results of all sources.
type Snapshot struct {
	cloud   Cloud
	view    store.View
	results []*result
}

// Read returns the problems, and refreshes the results that have expired.
func (b *Board) Read(ctx context.Context, v store.View, want Freshness) (Snapshot, error) {
	asked := time.Now()
	for _, c := range b.sources {
		b.refresh(c, v, want, asked)
	}

	hurry, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	out := Snapshot{cloud: b.cloud, view: v}
	for _, c := range b.sources {
		last, running := b.refresh(c, v, want, asked)
		for running != nil && ctx.Err() == nil {
			limit := ctx
			if want == Quick && last != nil && asked.Sub(last.expires) < obsolete {
				limit = hurry
			}
			select {
			case <-running:
				last, running = b.refresh(c, v, want, asked)
			case <-limit.Done():
				running = nil
			}
		}
		if err := ctx.Err(); err != nil {
			return Snapshot{}, err
		}
		out.results = append(out.results, last)
	}
	return out, nil
}

// refresh returns a source's last result. If that is too old for a request, it also returns a channel that the refresh closes.
func (b *Board) refresh(c *cached, v store.View, want Freshness, asked time.Time) (*result, <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.last != nil && asked.Before(c.last.expires) && (want != Current || !c.last.begun.Before(asked)) {
		return c.last, nil
	}

	if c.running == nil {
		c.running = make(chan struct{})
		go func() {
			next := b.compute(c.source, v)

			c.mu.Lock()
			defer c.mu.Unlock()
			close(c.running)
			c.last, c.running = next, nil
		}()
	}
	return c.last, c.running
}

var checkFailed = Define(Kind{
	Name: "check-failed", Severity: Warning,
	Title: "Mica cannot check for some problems", Many: "checks have failed", Page: "/hosts",
	Remedy: Remedy{Label: "Show hosts", Command: "mica support-bundle"},
})

// collect turns a source's panic into a problem. A row that a source does not expect must not stop every leader in turn.
func (b *Board) collect(source Source, v store.View) []Problem {
	guarded := func(v store.View, scope Scope) (found []Problem) {
		defer func() {
			if failure := recover(); failure != nil {
				b.log.Error("a check for problems has failed", "err", failure, "stack", string(debug.Stack()))
				found = []Problem{checkFailed.OfMachine("", "", "This is a bug in Mica. The leader's log has the details.")}
			}
		}()
		return source(v, scope)
	}
	return slices.CompactFunc(Collect(v, Scope{}, []Source{guarded}), func(x, y Problem) bool { return x.ID == y.ID })
}

func (b *Board) compute(source Source, v store.View) *result {
	r := &result{begun: time.Now(), byAccount: map[string][]Problem{}, bySubject: map[string][]Problem{}, present: map[string]bool{}}
	all := b.collect(source, v)
	if len(all) > 0 {
		r.hosts = hostWords(v)
	}

	for _, p := range all {
		if p.Account != "" {
			// Nobody can act in a suspended account, and its work fails for that reason.
			account := store.Accounts.Get(v, p.Account)
			if account.Locked() {
				continue
			}
			p.AccountName = ptr.Val(account).Name
			r.byAccount[p.Account] = append(r.byAccount[p.Account], b.cloud.forTenant(p, r.hosts))
		}

		r.bySubject[p.Subject] = append(r.bySubject[p.Subject], p)
		r.present[p.ID], r.present[b.cloud.summaryID(p)] = true, true
		if !p.kind.Consequence {
			r.operator = append(r.operator, b.cloud.forOperator(p))
		}
	}

	r.operator = summarize(r.operator, b.cloud.summaryID)
	for account, own := range r.byAccount {
		r.byAccount[account] = summarize(own, ownSummaryID)
	}

	r.expires = time.Now().Add(min(max(restFactor*time.Since(r.begun), shortestRest), longestRest))
	return r
}

// ForOperator returns the operator's list, with the muted problems last. An account or a subject selects single problems.
func (s Snapshot) ForOperator(account, subject string) (all []Problem) {
	for _, r := range s.results {
		all = append(all, r.selectForOperator(s.cloud, account, subject)...)
	}
	sortProblems(all)

	var open, muted []Problem
	for _, p := range all {
		seen := ptr.Val(store.SeenProblems.Get(s.view, p.ID))
		summary := ptr.Val(store.SeenProblems.Get(s.view, s.cloud.summaryID(p)))
		p.Since = cmp.Or(p.Since, seen.Since)
		p.Muted = seen.MutedUntil.After(s.view.Now()) || summary.MutedUntil.After(s.view.Now())
		if p.Muted {
			muted = append(muted, p)
		} else {
			open = append(open, p)
		}
	}
	return append(open, muted...)
}

func (r *result) selectForOperator(cloud Cloud, account, subject string) (all []Problem) {
	if account == "" && subject == "" {
		return r.operator
	}

	groups := r.bySubject
	if subject != "" {
		groups = map[string][]Problem{subject: r.bySubject[subject]}
	}
	for _, group := range groups {
		for _, p := range group {
			if account == "" || p.Account == account {
				all = append(all, cloud.forOperator(p))
			}
		}
	}
	if subject != "" {
		return all
	}
	sortProblems(all)
	return summarize(all, cloud.summaryID)
}

// ForTenant returns an account's list. The caller must still check Problem.Needs. The operator's mutes do not apply.
func (s Snapshot) ForTenant(account, subject string) (all []Problem) {
	for _, r := range s.results {
		if subject == "" {
			all = append(all, r.byAccount[account]...)
			continue
		}
		for _, p := range r.bySubject[subject] {
			if p.Account == account && account != "" {
				all = append(all, s.cloud.forTenant(p, r.hosts))
			}
		}
	}
	sortProblems(all)
	return all
}

// Has reports whether a problem lasts. That includes a problem within a summary, and a summary with too few problems left.
func (s Snapshot) Has(id string) bool {
	return slices.ContainsFunc(s.results, func(r *result) bool { return r.present[id] })
}

// HasFor reports whether a resource has a problem of a kind.
func (s Snapshot) HasFor(kind *Kind, subject string) bool {
	for _, r := range s.results {
		if slices.ContainsFunc(r.bySubject[subject], func(p Problem) bool { return p.Kind == kind.Name }) {
			return true
		}
	}
	return false
}

// SummaryOf returns the ID of the summary that would include a problem in the operator's list.
func (b *Board) SummaryOf(id string) string {
	parts := append(strings.SplitN(id, "/", 4), "", "")
	return b.cloud.summaryID(Problem{Kind: parts[0], Account: parts[1], Region: parts[2]})
}
