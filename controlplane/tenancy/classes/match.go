package classes

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
)

// match returns, for each entry of a roster, the member who is the same person, or nil. A wrong match would hand one
// student's account to another, so an unclear entry gets a new account.
func match(entries []roster.Entry, members []*model.ClassMember) []*model.ClassMember {
	out, taken := make([]*model.ClassMember, len(entries)), map[string]bool{}
	unchanged := map[model.Student]*model.ClassMember{}
	for _, m := range members {
		unchanged[m.Student] = m
	}
	for i, e := range entries {
		if m := unchanged[e.Student]; m != nil {
			out[i], taken[m.Account] = m, true
		}
	}
	// by pairs the remaining entries and members that are the only ones with a value.
	by := func(value func(model.Student) string, plausible func(a, b model.Student) bool) {
		listed, known := map[string][]int{}, map[string][]*model.ClassMember{}
		for i, e := range entries {
			if v := value(roster.Key(e.Student)); v != "" && out[i] == nil {
				listed[v] = append(listed[v], i)
			}
		}
		for _, m := range members {
			if v := value(roster.Key(m.Student)); !taken[m.Account] {
				known[v] = append(known[v], m)
			}
		}
		for v, at := range listed {
			if m := known[v]; len(at) == 1 && len(m) == 1 && plausible(roster.Key(entries[at[0]].Student), roster.Key(m[0].Student)) {
				out[at[0]], taken[m[0].Account] = m[0], true
			}
		}
	}
	always := func(_, _ model.Student) bool { return true }
	by(func(s model.Student) string { return s.Username }, always)
	by(func(s model.Student) string { return s.Email }, always)
	by(func(s model.Student) string { return s.Number }, func(a, b model.Student) bool {
		// Some lists number their rows as "student numbers", which move when a student leaves.
		return !differ(a.Name, b.Name) || len(a.Number) > 3 && !differ(a.Email, b.Email) && !differ(a.Username, b.Username)
	})
	// In a new version of the same list, a known name with another address is a correction. In another list, it is a namesake.
	sameList := 2*len(taken) >= len(members)
	by(func(s model.Student) string { return s.Name }, func(a, b model.Student) bool {
		return !differ(a.Number, b.Number) && !differ(a.Username, b.Username) && (sameList || !differ(a.Email, b.Email))
	})
	return out
}

// differ reports whether two values are both known and not equal.
func differ(a, b string) bool { return a != "" && b != "" && a != b }
