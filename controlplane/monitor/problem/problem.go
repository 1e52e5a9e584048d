// Package problem describes what needs attention in a cloud. Each part of Mica declares its own problems as a Source.
// The console's first page, `mica status`, the metrics and the notifications all show the one list that these give.
package problem

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// Severity says how soon somebody must act.
type Severity string

const (
	// Critical means that something is down, or that data is being lost.
	Critical Severity = "critical"
	// Warning means that work has failed, or that the next fault would do harm.
	Warning Severity = "warning"
	// Notice is advice. It does not fail `mica status --check`.
	Notice Severity = "notice"
)

// Severities lists the severities, the most severe first.
var Severities = []Severity{Critical, Warning, Notice}

// AtLeast reports whether s is as severe as other, or more severe.
func (s Severity) AtLeast(other Severity) bool {
	return slices.Index(Severities, s) <= slices.Index(Severities, other)
}

// Problem is something that needs attention now. It is computed from the state, so it ends when its cause ends.
type Problem struct {
	// ID stays the same while the problem lasts. Collect derives it from the kind, the account, the region and the subject.
	ID string `json:"id"`
	// Kind is a fixed name such as "host-down". It is a label of a metric, so it never contains a user's text.
	Kind     string   `json:"kind"`
	Severity Severity `json:"severity"`
	// Account is empty for a problem of the machines, which only the operator sees.
	Account     string `json:"account,omitempty"`
	AccountName string `json:"account_name,omitempty"`
	Region      string `json:"region,omitempty"`
	// Subject is the ID or the name of the resource. It is empty if the problem concerns a whole account or cloud.
	Subject string `json:"subject,omitempty"`
	// Title says what is wrong in one line, and Cause says why. Neither names a host if the problem has an account.
	Title string    `json:"title"`
	Cause string    `json:"cause"`
	Since time.Time `json:"since,omitzero"`
	// Page is the console's address of the resource.
	Page   string `json:"page,omitempty"`
	Remedy Remedy `json:"remedy"`
	// Muted says that the operator has accepted the problem for a time.
	Muted bool `json:"muted,omitempty"`
	// Needs is the IAM action, such as "ec2:DescribeInstances", without which a user of the account does not see the problem.
	Needs string `json:"needs,omitempty"`
	// Count is the number of problems that this one summarizes. It is zero for a single problem.
	Count int `json:"count,omitempty"`

	kind     *Kind
	operator Remedy
	name     string // of the subject, for people
}

// Remedy is the safest next step. It never destroys data without a preview.
type Remedy struct {
	// Label is the text of the button, such as "Fail over".
	Label string `json:"label"`
	// Command does the same in a shell. Its values are quoted.
	Command string `json:"command"`
	// Form names the console's form that the button opens for the problem's subject. Without it, the button opens Page.
	Form string `json:"form,omitempty"`
}

// Scope limits a search for problems.
type Scope struct {
	// Account is empty for the problems of all accounts and of the machines.
	Account string
}

// Source returns the problems of one part of Mica. It only reads rows. It may return more than the scope asks for.
// Most indexes begin with the account, so their Prefix takes the scope's account, even if that is empty.
type Source func(v store.View, scope Scope) []Problem

// Collect returns the problems of all sources, the most severe first.
func Collect(v store.View, scope Scope, sources []Source) []Problem {
	var all []Problem
	for _, source := range sources {
		for _, p := range source(v, scope) {
			if scope.Account != "" && p.Account != scope.Account {
				continue
			}
			p.ID = p.Kind + "/" + p.Account + "/" + p.Region + "/" + p.Subject
			all = append(all, p)
		}
	}

	sortProblems(all)
	return all
}

// Join returns a source with the problems of several sources.
func Join(sources ...Source) Source {
	return func(v store.View, scope Scope) (all []Problem) {
		for _, source := range sources {
			all = append(all, source(v, scope)...)
		}
		return all
	}
}

// sortProblems puts the most severe problems first, and within a severity those of the machines.
func sortProblems(all []Problem) {
	slices.SortFunc(all, func(a, b Problem) int {
		return cmp.Or(
			slices.Index(Severities, a.Severity)-slices.Index(Severities, b.Severity),
			cmp.Compare(a.Account, b.Account),
			cmp.Compare(a.ID, b.ID),
		)
	})
}

// FailureAge is how long failed work is a problem, unless a later attempt succeeds.
const FailureAge = 7 * 24 * time.Hour

// Recent reports whether work that has failed at some time is still a problem.
func Recent(v store.View, failed time.Time) bool { return v.Now().Sub(failed) < FailureAge }

// Latest keeps the last attempt for each piece of work, so that a success ends the problem of an earlier failure.
type Latest map[string]attempt

type attempt struct {
	at      time.Time
	failure *Problem
}

// Succeeded records a successful attempt.
func (l Latest) Succeeded(work string, at time.Time) {
	if !at.Before(l[work].at) {
		l[work] = attempt{at: at}
	}
}

// Failed records a failed attempt. If a success has the same time, the success counts.
func (l Latest) Failed(work string, at time.Time, p Problem) {
	if last, known := l[work]; !known || at.After(last.at) {
		p.Since = at
		l[work] = attempt{at, &p}
	}
}

// Problems returns the recent failures that no success has followed.
func (l Latest) Problems(v store.View) (all []Problem) {
	for _, a := range l {
		if a.failure != nil && Recent(v, a.at) {
			all = append(all, *a.failure)
		}
	}
	return all
}

// List is the beginning of a list of problems.
type List struct {
	Problems []Problem `json:"problems"`
	// Counts has the number of all problems that are not muted, including those that Problems leaves out.
	Counts map[Severity]int `json:"counts"`
}

// MaxListed is the most problems that a List has.
const MaxListed = 500

// ListOf counts sorted problems, and keeps the first of them. A limit that is not positive is MaxListed.
func ListOf(all []Problem, limit int) List {
	if limit <= 0 || limit > MaxListed {
		limit = MaxListed
	}

	out := List{Problems: append([]Problem{}, all[:min(limit, len(all))]...), Counts: map[Severity]int{Critical: 0, Warning: 0, Notice: 0}}
	for _, p := range all {
		if !p.Muted {
			out.Counts[p.Severity]++
		}
	}
	return out
}
