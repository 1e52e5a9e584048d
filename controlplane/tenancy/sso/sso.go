// Package sso signs people in with the organization's OpenID provider, and decides which accounts they may open. See DESIGN.md.
package sso

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// maxGroups bounds the row.
const maxGroups = 1000

// ErrOff says that no provider is set.
var ErrOff = apierr.New("IncorrectState", "single sign-on is not set up; `mica sso set` does that")

// Settings returns the provider and its groups, or nil.
func Settings(r store.Reader) *model.SingleSignOn {
	return store.SingleSignOn.Get(r, model.SingleSignOnID)
}

// Person is a user whom the provider has signed in.
type Person struct {
	Subject string // the issuer and the subject, as in model.ClassMember
	Name    string // for the audit trail
	Email   string // empty unless the provider has verified it, or the operator trusts its domain
	Groups  []string
}

// A Grant is an account that a person may open.
type Grant struct {
	Account string `json:"account"`
	Role    string `json:"role,omitempty"`  // empty for the root user
	Class   string `json:"class,omitempty"` // set if the person is the account's student
}

// Grants returns what a person may open now.
func Grants(r store.Reader, p Person) (all []Grant) {
	s := Settings(r)
	if s == nil || !strings.HasPrefix(p.Subject, s.Issuer+" ") {
		return nil
	}
	for _, g := range s.Groups {
		if grant := (Grant{Account: g.Account, Role: g.Role}); slices.Contains(p.Groups, g.Group) && !slices.Contains(all, grant) {
			all = append(all, grant)
		}
	}

	if s.Students {
		for m := range store.ClassMembers.List(r) {
			if owns(p, m) && !slices.Contains(all, Grant{Account: m.Account}) {
				all = append(all, Grant{Account: m.Account, Class: m.Class})
			}
		}
	}
	return all
}

// owns reports whether a student's account is a person's. An address only finds an account that nobody has used with single
// sign-on, because organizations give old addresses to new people.
func owns(p Person, m *model.ClassMember) bool {
	if m.Subject != "" {
		return m.Subject == p.Subject
	}
	return p.Email != "" && lowerASCII(p.Email) == lowerASCII(m.Student.Email)
}

// lowerASCII does not fold other letters, because Unicode would make the Kelvin sign equal to k.
func lowerASCII(address string) string {
	return strings.Map(func(r rune) rune {
		if 'A' <= r && r <= 'Z' {
			return r + 'a' - 'A'
		}
		return r
	}, address)
}

// Role returns an account's role, or nil. It leaves out the roles of services, whose rights no user may have.
func Role(r store.Reader, account, name string) *model.Identity {
	role := store.IdentitiesByName.First(r, store.IAMName(account, model.IAMRole, name))
	if role == nil || strings.HasPrefix(role.Path, "/aws-service-role/") {
		return nil
	}
	return role
}

// PathClaim is the leader's endpoint for a ClaimRequest.
const PathClaim = "/v1/sso/student"

// ClaimRequest has the arguments of Claim.
type ClaimRequest struct {
	Person  Person
	Account string
}

// Claim records that a person has signed in to a student's account. It invalidates the sign-in link, which would otherwise let its
// holder set a password in an account that is in use.
func Claim(tx *store.Tx, p Person, account string) error {
	m := store.ClassMembers.Get(tx, account)
	if m == nil || !owns(p, m) {
		return apierr.New("IncorrectState", "this account now belongs to somebody else; ask your teacher")
	}
	next := *m
	next.Subject, next.Joined = p.Subject, cmp.Or(m.Joined, tx.Now())
	next.LinkHash, next.LinkExpires = "", time.Time{}
	return store.ClassMembers.Put(tx, &next)
}

// Set stores a provider. Changing the issuer removes the groups, because the new issuer's groups have other members.
func Set(tx *store.Tx, next model.SingleSignOn) error {
	if !tx.Knows(schema.SingleSignOn) || (len(next.TrustedDomains) > 0 && !tx.Knows(schema.TrustedAddresses)) {
		return store.ErrUpgrading
	}
	old := cmp.Or(Settings(tx), &next)
	next.ID, next.Groups = model.SingleSignOnID, old.Groups
	if old.Issuer != next.Issuer {
		next.Groups = nil
		if err := forgetSubjects(tx); err != nil {
			return err
		}
	}

	otherPeople := old.Issuer != next.Issuer || old.ClientID != next.ClientID || old.GroupsClaim != next.GroupsClaim
	lessTrust := slices.ContainsFunc(old.TrustedDomains, func(domain string) bool { return !trusts(next.TrustedDomains, domain) })
	if otherPeople || lessTrust || (old.Students && !next.Students) {
		if err := endSessions(tx, ""); err != nil {
			return err
		}
	}
	if err := auth.EnsureSeal(tx); err != nil {
		return err
	}
	return store.SingleSignOn.Put(tx, &next)
}

// Delete turns single sign-on off, and ends its sessions.
func Delete(tx *store.Tx) error {
	if Settings(tx) == nil {
		return ErrOff
	}
	if err := endSessions(tx, ""); err != nil {
		return err
	}
	if err := forgetSubjects(tx); err != nil {
		return err
	}
	return store.SingleSignOn.Delete(tx, model.SingleSignOnID)
}

// AddGroup gives a group access to an account.
func AddGroup(tx *store.Tx, g model.SignOnGroup) error {
	s := Settings(tx)
	switch {
	case s == nil:
		return ErrOff
	case g.Group == "" || len(g.Group) > 512:
		return apierr.New("InvalidParameterValue", "a group's name must have 1 to 512 bytes")
	case slices.Contains(s.Groups, g):
		return nil
	case len(s.Groups) >= maxGroups:
		return apierr.New("LimitExceeded", "single sign-on can have at most %d groups", maxGroups)
	}
	next := *s
	next.Groups = append(slices.Clip(s.Groups), g)
	return store.SingleSignOn.Put(tx, &next)
}

// DeleteGroup revokes a group's access to an account, or to all accounts if account is empty. It ends the sessions in
// those accounts.
func DeleteGroup(tx *store.Tx, group, account string) error {
	s := Settings(tx)
	if s == nil {
		return ErrOff
	}
	next := *s
	next.Groups = nil
	for _, g := range s.Groups {
		if g.Group != group || (account != "" && g.Account != account) {
			next.Groups = append(next.Groups, g)
		} else if err := endSessions(tx, g.Account); err != nil {
			return err
		}
	}

	if len(next.Groups) == len(s.Groups) {
		return apierr.New("InvalidParameterValue", "the group %q has no such access; `mica sso group list` shows the groups", apierr.Clip(group))
	}
	return store.SingleSignOn.Put(tx, &next)
}

// endSessions ends the sessions that single sign-on has begun in an account, or in all accounts if account is empty.
func endSessions(tx *store.Tx, account string) error {
	for _, s := range slices.Collect(store.ConsoleSessions.List(tx)) {
		if s.Person != "" && !s.Ended && tx.Now().Before(s.Ends) && (account == "" || s.Account == account) {
			ended := *s
			ended.Ended = true
			if err := store.ConsoleSessions.Put(tx, &ended); err != nil {
				return err
			}
		}
	}
	return nil
}

// forgetSubjects lets the students' addresses find their accounts at the next provider.
func forgetSubjects(tx *store.Tx) error {
	for _, m := range slices.Collect(store.ClassMembers.List(tx)) {
		if m.Subject != "" {
			next := *m
			next.Subject = ""
			if err := store.ClassMembers.Put(tx, &next); err != nil {
				return err
			}
		}
	}
	return nil
}
