// Package iam has the actions of AWS IAM, which manage an account's identities and their policies. Package policy
// parses and evaluates the policies.
package iam

import (
	"cmp"
	"crypto/rand"
	"encoding/base32"
	"errors"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

type registry = wire.Registry[*action.Call]

// New returns the service.
func New(env *kit.Env) kit.Service {
	env.Access = new(Access)
	return kit.Service{
		API: iam.Service, Policies: managedPolicies, Tags: resourceTags, TagIndex: tagIndex, TagKey: "iam:ResourceTag", UnsetKeys: unsetKeys,
		Register: func(r *kit.Registry) {
			for _, s := range env.Services {
				awsPolicies().add(s.Policies)
			}
			awsPolicies().addServices(env.Services)
			register(r)
		},
		Reading: reading,
	}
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

// reads and writes describe an action on a type of resource.
func reads(name, resource string) wire.Spec {
	return wire.Spec{Service: iam.Service.Name, Name: name, Resource: resource}
}

func writes(name, resource string) wire.Spec {
	s := reads(name, resource)
	s.Mutates = true
	return s
}

// newID returns a unique id: a four-letter prefix for the resource type, and 17 more characters.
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

// limit returns an error if one more resource would exceed a quota.
func limit(what string, have, most int) error {
	if have >= most {
		return apierr.WithStatus(http.StatusConflict, "LimitExceeded", "Cannot exceed quota for %s: %d", what, most)
	}
	return nil
}

// IAM's default quotas. The size limit of a trust policy is the higher value that AWS grants on request.
const (
	maxUsers, maxGroups, maxRoles, maxProfiles, maxPolicies = 5000, 300, 1000, 1000, 1500

	maxAttached, maxGroupsOfUser, maxKeys, maxVersions = 10, 10, 2, 5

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

// checkNew checks the name, path and tags of a new resource, and returns the path and tags to store.
func checkNew(parameter, name string, path *string, tags []wire.Tag) (string, model.Tags, error) {
	storedPath, pathErr := checkPath(path)
	storedTags, tagsErr := withTags(nil, tags)
	return storedPath, storedTags, cmp.Or(checkName(parameter, name), pathErr, tagsErr)
}

// existsAs replaces the store's error for a duplicate name by IAM's.
func existsAs(err error, format string, args ...any) error {
	if errors.Is(err, store.ErrExists) {
		return exists(format, args...)
	}
	return err
}

var pager = kit.Pager{Max: 1000, Default: 100, Invalid: "ValidationError"}

// page sorts a list by key and returns the part that a request asks for, which is never nil.
func page[T any](c *action.Call, name string, marker *string, items *int64, all []T, key func(T) string) ([]T, *bool, *string, error) {
	sorted := slices.SortedFunc(slices.Values(all), func(a, b T) int { return strings.Compare(key(a), key(b)) })
	rows, next, err := kit.Page(c, pager, items, marker, kit.Listing[T]{Name: "iam" + name, Rows: slices.Values(sorted), Key: key})
	return append([]T{}, rows...), new(next != nil), next, err
}

func same(s string) string { return s }

// folded returns a name in the form used for case-insensitive comparison.
func folded(s string) string { return strings.ToLower(s) }
