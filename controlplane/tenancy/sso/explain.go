package sso

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// GroupsOmitted explains Answer.GroupsOmitted to the person who signs in.
const GroupsOmitted = "The identity provider left out your groups, because you are in too many. " +
	"Ask the cloud's operator to have it send only the groups that are assigned to Mica, or application roles."

// Explain tells the operator why a sign-in may open fewer accounts than expected.
func Explain(r store.Reader, o Outcome) (notes []string) {
	s := Settings(r)
	if s == nil {
		return nil
	}

	if slices.Contains(s.Scopes, groupsScope) && !slices.Contains(o.Scopes, groupsScope) {
		notes = append(notes, "The provider refused the scope groups, so each sign-in is repeated without it. "+
			"Give the client that scope, or leave it out with `mica sso set --scope email,profile`.")
	}
	if o.Failure != "" {
		return notes
	}

	if note := explainGroups(s, o.Answer); note != "" {
		notes = append(notes, note)
	}
	if note := explainAddress(r, o.Answer); note != "" && s.Students {
		notes = append(notes, note)
	}
	return notes
}

func explainGroups(s *model.SingleSignOn, a Answer) string {
	switch {
	case a.GroupsOmitted:
		return "The provider left out the groups, because the person is in too many. " +
			"Have it send only the groups that are assigned to the application, or use application roles with `mica sso set --groups-claim roles`."
	case len(a.Person.Groups) == 0:
		return fmt.Sprintf("The provider sent no groups in the claim %s. Add that claim at the provider, "+
			"or name another with `mica sso set --groups-claim`.", s.GroupsClaim)
	case !slices.ContainsFunc(s.Groups, func(g model.SignOnGroup) bool { return slices.Contains(a.Person.Groups, g.Group) }):
		return "None of these groups opens an account. `mica sso group add` needs a group's name exactly as the provider sends it."
	}
	return ""
}

func explainAddress(r store.Reader, a Answer) string {
	inRoster := false
	for m := range store.ClassMembers.List(r) {
		if owns(a.Person, m) {
			return ""
		}
		inRoster = inRoster || lowerASCII(m.Student.Email) == lowerASCII(a.Person.Email)
	}

	sent := cmp.Or(a.IDToken["email"], a.UserInfo["email"])
	switch {
	case sent == nil:
		return "The provider sent no email address, so it cannot find a student's account."
	case a.Person.Email == "":
		return "The provider has not verified the address, so it cannot find a student's account. " +
			"If users cannot choose their own addresses, trust the domain with `mica sso set --trust-email`."
	case inRoster:
		return "Another user of the provider has already opened the student's account with this address. " +
			"A new sign-in link hands the account over."
	}
	return "No class's roster has this address."
}
