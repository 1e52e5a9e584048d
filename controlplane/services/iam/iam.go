// Package iam has the actions of AWS IAM: who there is in an account, and the policies that say
// what they may do. How policies are read and decided by is package policy's.
package iam

import (
	"crypto/rand"
	"encoding/base32"
	"net/http"
	"regexp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

type registry = wire.Registry[*action.Call]

// New returns the service.
func New(env *kit.Env) kit.Service {
	env.Access = new(Access)
	return kit.Service{API: iam.Service, Register: register}
}

func register(r *kit.Registry) {
	registerUsers(r)
	registerGroups(r)
	registerRoles(r)
	registerServiceLinked(r)
	registerInline(r)
	registerAttached(r)
	registerBoundaries(r)
	registerManaged(r)
	registerAccessKeys(r)
	registerLogins(r)
	registerMFA(r)
	registerIssuers(r)
	registerProfiles(r)
	registerTags(r)
	registerAccount(r)
	registerSimulator(r)
	of := map[string]string{}
	for a := range r.Actions() {
		if a.Of == iam.Service {
			of[a.Name] = a.Resource
		}
	}
	r.ResourcesOf(iam.Service.Name, resources(of))
}

// reads and writes describe an action that is about a sort of resource.
func reads(name, resource string) wire.Spec {
	return wire.Spec{Service: iam.Service.Name, Name: name, Resource: resource}
}

func writes(name, resource string) wire.Spec {
	s := reads(name, resource)
	s.Mutates = true
	return s
}

// done is the answer of actions that have nothing to say.
func done[T any](err error) (*T, error) {
	if err != nil {
		return nil, err
	}
	return new(T), nil
}

// newID returns a unique id: four letters for what it names, and 17 more characters.
func newID(prefix string) string {
	var raw [11]byte
	_, _ = rand.Read(raw[:]) // it never fails: it ends the program instead
	return prefix + base32.StdEncoding.EncodeToString(raw[:])[:17]
}

func noSuchEntity(format string, args ...any) error {
	return apierr.WithStatus(http.StatusNotFound, "NoSuchEntity", format, args...)
}

func exists(format string, args ...any) error {
	return apierr.WithStatus(http.StatusConflict, "EntityAlreadyExists", format, args...)
}

func conflict(format string, args ...any) error {
	return apierr.WithStatus(http.StatusConflict, "DeleteConflict", format, args...)
}

func invalid(format string, args ...any) error { return apierr.New("ValidationError", format, args...) }

// limit refuses what would be one too many.
func limit(what string, have, most int) error {
	if have >= most {
		return apierr.WithStatus(http.StatusConflict, "LimitExceeded", "Cannot exceed quota for %s: %d", what, most)
	}
	return nil
}

// Quotas, as IAM has them by default; a role's trust policy may have what AWS grants on request.
const (
	maxUsers, maxGroups, maxRoles, maxProfiles, maxPolicies = 5000, 300, 1000, 1000, 1500

	maxAttached, maxGroupsOfUser, maxKeys, maxVersions, maxTags = 10, 10, 2, 5, 50

	maxManagedSize, maxUserSize, maxGroupSize, maxRoleSize, maxTrustSize = 6144, 2048, 5120, 10240, 8192
)

var (
	nameForm = regexp.MustCompile(`^[A-Za-z0-9_+=,.@-]+$`)
	pathForm = regexp.MustCompile(`^/(?:[!-~]*/)?$`)
)

// checkName refuses names that IAM does not allow.
func checkName(parameter, name string) error {
	if !nameForm.MatchString(name) {
		return invalid("The specified value for %s is invalid. It must contain only alphanumeric characters and/or the following: +=,.@_-", parameter)
	}
	return nil
}

// checkPath returns a path, which is / if it is not given.
func checkPath(path *string) (string, error) {
	p := ptr.Val(path)
	if p == "" {
		return "/", nil
	}
	if !pathForm.MatchString(p) {
		return "", invalid("The specified value for path is invalid. It must begin and end with / and contain only alphanumeric characters and/or / characters.")
	}
	return p, nil
}

// pages are how all of IAM's lists are read.
var pages = wire.PageLimits{Min: 1, Max: 1000}

// page returns the part of a list that a request asks for. The list is in the order of key.
func page[T any](c *action.Call, of string, marker *string, items *int64, all []T, key func(T) string) (rows []T, truncated *bool, next *string, err error) {
	if items == nil {
		items = new(int64(100))
	}
	p, err := pages.Page(store.Key("iam", of, c.Account), 0, items, marker)
	if err != nil {
		return nil, nil, nil, invalid("Invalid Marker or MaxItems. Use the marker of the answer before, unchanged, in the same action.")
	}
	rows, next = wire.Take(p, func(yield func(T) bool) {
		for _, row := range all {
			if !yield(row) {
				return
			}
		}
	}, key, func(T) bool { return true })
	if rows == nil {
		rows = []T{} // clients want the list, also if nothing is in it
	}
	return rows, new(next != nil), next, nil
}

// mapped converts a list for an answer; it is never nil.
func mapped[A, B any](in []A, to func(A) B) []B {
	out := make([]B, 0, len(in))
	for _, a := range in {
		out = append(out, to(a))
	}
	return out
}

func same(s string) string { return s }

// folded is how names are compared.
func folded(s string) string { return strings.ToLower(s) }
