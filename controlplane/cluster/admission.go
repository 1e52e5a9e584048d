package cluster

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// MemberView is a member as `mica cluster members` shows it.
type MemberView struct {
	model.Membership
	Name  string
	LetIn string // whether the member is accepted, as text for the operator
}

// LetIn lists the members in a state, and whether servers that trust the given CAs accept each member.
func LetIn(v store.View, authorities ...string) []MemberView {
	out := []MemberView{}
	for m := range store.Memberships.List(v) {
		row := MemberView{Membership: *m, LetIn: "yes"}
		switch {
		case !m.Removed.IsZero():
			row.LetIn = "no, it was removed"
		case !slices.Contains(authorities, m.CA):
			row.LetIn = "with a new token: its certificate is from another CA"
		case len(m.Keys) == 0 && v.Knows(schema.MemberKeys):
			row.LetIn = "yes, with the next key that it presents"
		}
		if h := store.Hosts.Get(v, m.ID); h != nil {
			row.Name = h.Name
		} else if s := store.Servers.Get(v, m.ID); s != nil {
			row.Name = s.Name
		}
		out = append(out, row)
	}
	return out
}

// LetInAgain is like LetIn, for the hosts in a saved state that a new server starts from. It ignores the recorded keys,
// because hosts may have renewed their keys since the state was saved.
func LetInAgain(v store.View, authority string) (out []MemberView) {
	for _, m := range LetIn(v, authority) {
		if m.Role != string(pki.RoleHost) || !m.Removed.IsZero() {
			continue
		}
		if m.CA == authority {
			m.LetIn = "yes, with its current certificate"
		}
		out = append(out, m)
	}
	return out
}
