package main

import (
	"cmp"
	"slices"
	"time"
)

const (
	// maxBatch limits the expected time of a batch with several tests, so that the work spreads evenly over the workers.
	maxBatch = 8 * time.Minute
	// rotationStep is how far each commit moves the starting point on a machine without a record.
	rotationStep = 20 * time.Minute
)

// A batch is tests of one group that one go test runs. They share fixtures such as a lab.
type batch struct {
	tests    catalog
	required bool // it runs regardless of queue.limit
}

// estimate returns how long some tests are expected to take.
func (rec record) estimate(tests ...longTest) (sum time.Duration) {
	for _, t := range tests {
		if o := rec[t.key()]; o.passed() {
			sum += o.took() + groupNamed(t.group).overhead
		} else {
			sum += cmp.Or(t.takes, groupNamed(t.group).typical)
		}
	}
	return sum
}

// longestWaiting orders tests: those that failed, those that never ran, and then the others by the age of their last run.
// Without a record, the list is rotated by turn, the number of the commit, so that new machines also reach all tests.
func (rec record) longestWaiting(tests catalog, turn int) catalog {
	failed := tests.where(func(t longTest) bool { return rec[t.key()].Result == "fail" })
	never := tests.where(func(t longTest) bool { return rec[t.key()].Result == "" })
	rest := tests.where(func(t longTest) bool { return !slices.Contains(failed, t) && !slices.Contains(never, t) })
	slices.SortStableFunc(rest, func(a, b longTest) int { return rec[a.key()].Began.Compare(rec[b.key()].Began) })

	start := 0
	if total := rec.estimate(never...); len(rec) == 0 && total > 0 {
		for skip := time.Duration(turn) * rotationStep % total; skip >= rec.estimate(never[start]); start++ {
			skip -= rec.estimate(never[start])
		}
	}
	return slices.Concat(failed, never[start:], never[:start], rest)
}

// batches joins neighbours that can run together. It keeps the order.
func (rec record) batches(tests catalog) (out []batch) {
	for i, t := range tests {
		if i > 0 && t.group == tests[i-1].group && (t.pkg == tests[i-1].pkg || t.group == race) {
			if last := &out[len(out)-1]; rec.estimate(last.tests...)+rec.estimate(t) <= maxBatch {
				last.tests = append(last.tests, t)
				continue
			}
		}
		out = append(out, batch{tests: catalog{t}})
	}
	return out
}

// shareTime merges two lists so that each gets half of the time, wherever the result is cut off.
func (rec record) shareTime(a, b []batch) (out []batch) {
	var lead time.Duration // of a over b
	for len(a) > 0 && len(b) > 0 {
		if lead <= 0 {
			lead += rec.estimate(a[0].tests...)
			out, a = append(out, a[0]), a[1:]
		} else {
			lead -= rec.estimate(b[0].tests...)
			out, b = append(out, b[0]), b[1:]
		}
	}
	return slices.Concat(out, a, b)
}

// A queue hands out batches until its time is used up.
type queue struct {
	record  record
	waiting []batch
	started catalog
	// limit is the time for the batches that are not required; zero is unlimited. It counts from the start of the first.
	limit    time.Duration
	deadline time.Time
	latest   time.Time // for the deadline, and for the required tests of the groups in overtime; zero is any time
	cores    int       // of this machine; zero is unlimited
}

// hasCore reports whether a group's batch gets CPU time beside the running batches. Each batch of a group that takes a
// core needs its own, and all other batches need one core together.
func (q *queue) hasCore(g group, running []*batch) bool {
	own, shared := 0, 0
	count := func(g group) {
		if g.takesCore {
			own++
		} else {
			shared = 1
		}
	}
	count(g)
	for _, b := range running {
		count(groupNamed(b.tests[0].group))
	}
	return q.cores == 0 || own+shared <= q.cores
}

// next removes and returns the first batch that may start beside the running ones, without its tests that would end too late.
func (q *queue) next(now time.Time, running []*batch) *batch {
	for i, b := range q.waiting {
		g := groupNamed(b.tests[0].group)
		if (g.serial && slices.ContainsFunc(running, func(r *batch) bool { return r.tests[0].group == g.name })) || !q.hasCore(g, running) {
			continue
		}

		if q.limit > 0 && !b.required {
			if q.deadline.IsZero() {
				q.deadline = now.Add(q.limit)
			}
			if !q.latest.IsZero() && q.deadline.After(q.latest) {
				q.deadline = q.latest
			}
			b.tests = q.record.fitting(b.tests, q.deadline.Sub(now))
		} else if extra, limited := overtime[g.name]; limited && !q.latest.IsZero() {
			b.tests = q.record.fitting(b.tests, q.latest.Add(extra).Sub(now))
		}
		if len(b.tests) == 0 {
			continue
		}

		q.waiting[i].tests = q.waiting[i].tests.where(func(t longTest) bool { return !slices.Contains(b.tests, t) })
		q.waiting = slices.DeleteFunc(q.waiting, func(b batch) bool { return len(b.tests) == 0 })
		q.started = append(q.started, b.tests...)
		return &b
	}
	return nil
}

// fitting returns the tests that can run one after another in the time that is left.
func (rec record) fitting(tests catalog, left time.Duration) (out catalog) {
	for _, t := range tests {
		if need := rec.estimate(t); need <= left {
			out, left = append(out, t), left-need
		}
	}
	return out
}
