package classes

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
)

// matching pairs the entries of a roster with the members of a class.
type matching struct {
	entries []roster.Entry
	members []*model.ClassMember
	found   []*model.ClassMember // by entry; nil for a new student
	taken   map[string]bool      // by account
}

// match finds, for each entry, the member who is the same person. A wrong match would hand one student's account to another, so
// an unclear entry gets a new account. confirmed has the lines whose namesake the teacher knows to be the same person.
func match(entries []roster.Entry, members []*model.ClassMember, confirmed []int) *matching {
	x := &matching{entries, members, make([]*model.ClassMember, len(entries)), map[string]bool{}}
	unchanged := map[model.Student]*model.ClassMember{}
	for _, m := range members {
		unchanged[m.Student] = m
	}
	for i, e := range entries {
		if m := unchanged[e.Student]; m != nil {
			x.found[i], x.taken[m.Account] = m, true
		}
	}

	always := func(roster.Entry, *model.ClassMember) bool { return true }
	x.by(func(s model.Student) string { return s.Username }, always)
	x.by(func(s model.Student) string { return s.Email }, always)
	x.by(func(s model.Student) string { return s.Number }, func(e roster.Entry, m *model.ClassMember) bool {
		a, b := roster.Key(e.Student), roster.Key(m.Student)
		if len(a.Number) <= 3 { // some lists number their rows as "student numbers", which move when a student leaves
			return !differ(a.Name, b.Name) && mayGuess(e, m)
		}
		return !differ(a.Name, b.Name) || (!differ(a.Email, b.Email) && !differ(a.Username, b.Username))
	})

	// In a new version of the same list, a known name with another address is a correction. In another list, it is a namesake.
	sameList := 2*len(x.taken) >= len(members)
	x.by(nameOf, func(e roster.Entry, m *model.ClassMember) bool {
		a, b := roster.Key(e.Student), roster.Key(m.Student)
		return slices.Contains(confirmed, e.Line) ||
			(mayGuess(e, m) && !differ(a.Number, b.Number) && !differ(a.Username, b.Username) && (sameList || !differ(a.Email, b.Email)))
	})
	return x
}

func nameOf(s model.Student) string { return s.Name }

func inUse(m *model.ClassMember) bool { return !m.Joined.IsZero() }

// mayGuess reports whether a wrong guess would be harmless: nobody has used the account, or the entry changes nothing about it.
func mayGuess(e roster.Entry, m *model.ClassMember) bool {
	return !inUse(m) || (!m.Dropped && roster.Key(roster.Merge(e.Student, m.Student)) == roster.Key(m.Student))
}

// by pairs the remaining entries and members that are the only ones with a value.
func (x *matching) by(value func(model.Student) string, plausible func(roster.Entry, *model.ClassMember) bool) {
	listed, known := map[string][]int{}, x.remaining(value)
	for i, e := range x.entries {
		if v := value(roster.Key(e.Student)); v != "" && x.found[i] == nil {
			listed[v] = append(listed[v], i)
		}
	}
	for v, at := range listed {
		if m := known[v]; len(at) == 1 && len(m) == 1 && plausible(x.entries[at[0]], m[0]) {
			x.found[at[0]], x.taken[m[0].Account] = m[0], true
		}
	}
}

// remaining returns the members without an entry, by a value that is not empty.
func (x *matching) remaining(value func(model.Student) string) map[string][]*model.ClassMember {
	out := map[string][]*model.ClassMember{}
	for _, m := range x.members {
		if v := value(roster.Key(m.Student)); v != "" && !x.taken[m.Account] {
			out[v] = append(out[v], m)
		}
	}
	return out
}

// differ reports whether two values are both known and not equal.
func differ(a, b string) bool { return a != "" && b != "" && a != b }
