// Package org reads the tree of the cloud's organization, and keeps it in step with classes and accounts. The service
// organizations has the API and the design notes.
package org

import (
	"crypto/rand"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// FullAccess is the policy that every node starts with.
var FullAccess = &model.ControlPolicy{
	ID: "p-FullAWSAccess", Name: "FullAWSAccess", Description: "Allows all actions",
	Content: `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"*","Resource":"*"}]}`,
}

// The kinds of nodes, as ARNs name them.
const (
	Root    = "root"
	Unit    = "ou"
	Account = "account"
)

// Kind returns the kind of node that an ID stands for.
func Kind(id string) string {
	switch {
	case strings.HasPrefix(id, "r-"):
		return Root
	case strings.HasPrefix(id, "ou-"):
		return Unit
	}
	return Account
}

// Get returns the organization, or nil.
func Get(r store.Reader) *model.Organization {
	return store.Organizations.Get(r, model.OrganizationKey)
}

// Policy returns a service control policy, or nil.
func Policy(r store.Reader, id string) *model.ControlPolicy {
	if id == FullAccess.ID {
		return FullAccess
	}
	return store.ControlPolicies.Get(r, id)
}

// Node returns the root, a unit or an account, or nil. An account without a row is in its class's unit, or else in the root.
func Node(r store.Reader, id string) *model.OrgNode {
	if n := store.OrgNodes.Get(r, id); n != nil {
		return n
	}
	o := Get(r)
	if o == nil || store.Accounts.Get(r, id) == nil {
		return nil
	}

	n := &model.OrgNode{ID: id, Parent: o.Root, Policies: []string{FullAccess.ID}}
	if m := store.ClassMembers.Get(r, id); m != nil {
		if unit := store.OrgNodesByClass.First(r, m.Class); unit != nil {
			n.Parent = unit.ID
		}
	}
	return n
}

// Lineage returns the nodes from the root to a node. It is empty if the node does not exist.
func Lineage(r store.Reader, id string) (nodes []*model.OrgNode) {
	for n := Node(r, id); n != nil; n = store.OrgNodes.Get(r, n.Parent) {
		nodes = append(nodes, n)
	}
	slices.Reverse(nodes)
	return nodes
}

// Path returns the value of aws:PrincipalOrgPaths for some nodes that begin with the root.
func Path(o *model.Organization, nodes []*model.OrgNode) string {
	path := o.ID + "/"
	for _, n := range nodes {
		path += n.ID + "/"
	}
	return path
}

// Within reports whether an account is in the organization or below a unit, given a sorted list of their ARNs.
func Within(r store.Reader, account string, arns []string) bool {
	if len(arns) == 0 {
		return false
	}
	o := Get(r)
	return slices.ContainsFunc(Lineage(r, account), func(n *model.OrgNode) bool {
		name := o.ARNOf(Unit, n.ID)
		if n.ID == o.Root {
			name = o.ARN()
		}
		_, found := slices.BinarySearch(arns, name)
		return found
	})
}

// SeesImage reports whether an account may see and launch an image in a region.
func SeesImage(r store.Reader, i *model.Image, account, region string) bool {
	return i.Region == region && (i.Account == account || i.Public || ImageSharedWith(r, i, account))
}

// ImageSharedWith reports whether an account has a launch permission by its ID, its unit or the organization.
func ImageSharedWith(r store.Reader, i *model.Image, account string) bool {
	return slices.Contains(i.LaunchUsers, account) || Within(r, account, i.LaunchUnits)
}

// NewID returns a prefix followed by n random letters and digits.
func NewID(prefix string, n int) string { return prefix + strings.ToLower(rand.Text()[:n]) }

// NewUnit returns a unit that is not yet stored.
func NewUnit(o *model.Organization, parent, name string) *model.OrgNode {
	id := NewID("ou-"+strings.TrimPrefix(o.Root, "r-")+"-", 8)
	return &model.OrgNode{ID: id, Parent: parent, Name: name, Policies: []string{FullAccess.ID}}
}

// UnitNamed returns a parent's unit with a name, or nil.
func UnitNamed(r store.Reader, parent, name string) *model.OrgNode {
	for n := range store.OrgNodesByParent.All(r, parent) {
		if n.Name == name {
			return n
		}
	}
	return nil
}

// AddClass creates the unit of a class, if the organization exists.
func AddClass(tx *store.Tx, class string) error {
	o := Get(tx)
	if o == nil {
		return nil
	}
	if other := UnitNamed(tx, o.Root, class); other != nil {
		return apierr.New("InvalidParameterValue",
			"a class gets an organizational unit of its name, but the unit %s is already named %q; rename that unit", other.ID, class)
	}

	unit := NewUnit(o, o.Root, class)
	unit.Class = class
	return store.OrgNodes.Put(tx, unit)
}

// RemoveClass deletes the unit of a class that has no accounts left.
func RemoveClass(tx *store.Tx, class string) error {
	if unit := store.OrgNodesByClass.First(tx, class); unit != nil {
		return store.OrgNodes.Delete(tx, unit.ID)
	}
	return nil
}

// RemoveAccount deletes an account's node and its unused policies. Its attached policies stay in force, and pass to the operator.
func RemoveAccount(tx *store.Tx, account string) error {
	if !tx.Knows(schema.Organizations) {
		return nil
	}
	for _, p := range slices.Collect(store.ControlPoliciesByTeacher.All(tx, account)) {
		next := *p
		next.Teacher = ""
		err := store.ControlPolicies.Put(tx, &next)
		if !store.OrgNodesByPolicy.Has(tx, p.ID) {
			err = store.ControlPolicies.Delete(tx, p.ID)
		}
		if err != nil {
			return err
		}
	}
	return store.OrgNodes.Delete(tx, account)
}
