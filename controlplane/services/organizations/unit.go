package organizations

import (
	"cmp"
	"slices"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/organizations"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// AWS's limits on units.
const (
	maxUnits = 2000
	maxDepth = 5
)

// typeNames has the API's name for each kind of node.
var typeNames = map[string]string{org.Root: "ROOT", org.Unit: "ORGANIZATIONAL_UNIT", org.Account: "ACCOUNT"}

func (c caller) unit(id string) *api.OrganizationalUnit {
	return &api.OrganizationalUnit{Id: &id, Arn: new(c.arnOf(id)), Name: new(c.nameOf(id)), Path: new(org.Path(c.org, org.Lineage(c, id)))}
}

func (c caller) nameOf(id string) string {
	return cmp.Or(ptr.Val(store.Accounts.Get(c, id)).Name, ptr.Val(store.OrgNodes.Get(c, id)).Name)
}

// ordinary is node for a root or unit whose name and children the API may change.
func (c caller) ordinary(role, id string, kinds ...string) (*model.OrgNode, error) {
	n, err := c.node(role, id, kinds...)
	if err == nil && n.Class != "" {
		return nil, violation("The unit %s always has the name and the students of the class %s. Change the class with `mica class`.", id, n.Class)
	}
	return n, err
}

func (c caller) saveUnit(n *model.OrgNode) error {
	if other := org.UnitNamed(c, n.Parent, n.Name); other != nil && other.ID != n.ID {
		return apierr.New("DuplicateOrganizationalUnitException", "The unit %s in the same parent is already named %q.", other.ID, n.Name)
	}
	return store.OrgNodes.Put(c.Tx, n)
}

func createUnit(c caller, in *api.CreateOrganizationalUnitRequest) (*api.CreateOrganizationalUnitResponse, error) {
	parent, err := c.ordinary("Parent", *in.ParentId, org.Root, org.Unit)
	switch {
	case err != nil:
		return nil, err
	case len(org.Lineage(c, parent.ID)) > maxDepth:
		return nil, violation("Units can be nested at most %d levels deep.", maxDepth)
	case len(c.nodes(func(n *model.OrgNode) bool { return org.Kind(n.ID) == org.Unit })) >= maxUnits:
		return nil, violation("The organization can have at most %d units.", maxUnits)
	}

	n := org.NewUnit(c.org, parent.ID, *in.Name)
	if n.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	err = c.saveUnit(n)
	return &api.CreateOrganizationalUnitResponse{OrganizationalUnit: c.unit(n.ID)}, err
}

func updateUnit(c caller, in *api.UpdateOrganizationalUnitRequest) (*api.UpdateOrganizationalUnitResponse, error) {
	n, err := c.ordinary("OrganizationalUnit", *in.OrganizationalUnitId, org.Unit)
	if err != nil {
		return nil, err
	}
	n.Name = ptr.Or(in.Name, n.Name)
	err = c.saveUnit(n)
	return &api.UpdateOrganizationalUnitResponse{OrganizationalUnit: c.unit(n.ID)}, err
}

// deleteUnit moves closed accounts to the unit's parent. They stay until the operator deletes them, and would otherwise keep
// Terraform from destroying the unit.
func deleteUnit(c caller, in *api.DeleteOrganizationalUnitRequest) (*api.DeleteOrganizationalUnitResult, error) {
	n, err := c.ordinary("OrganizationalUnit", *in.OrganizationalUnitId, org.Unit)
	if err != nil {
		return nil, err
	}
	for _, child := range slices.Collect(store.OrgNodesByParent.All(c, n.ID)) {
		if !c.closed(child) {
			return nil, apierr.New("OrganizationalUnitNotEmptyException", "The unit contains %s (%s). Move or delete it first.",
				c.nameOf(child.ID), child.ID)
		}
		moved := *child
		moved.Parent = n.Parent
		if err := store.OrgNodes.Put(c.Tx, &moved); err != nil {
			return nil, err
		}
	}
	return nil, store.OrgNodes.Delete(c.Tx, n.ID)
}

func describeUnit(c caller, in *api.DescribeOrganizationalUnitRequest) (*api.DescribeOrganizationalUnitResponse, error) {
	n, err := c.node("OrganizationalUnit", *in.OrganizationalUnitId, org.Unit)
	if err != nil {
		return nil, err
	}
	return &api.DescribeOrganizationalUnitResponse{OrganizationalUnit: c.unit(n.ID)}, nil
}

func listUnits(c caller, in *api.ListOrganizationalUnitsForParentRequest) (*api.ListOrganizationalUnitsForParentResponse, error) {
	all, err := c.children(*in.ParentId, org.Unit)
	if err != nil {
		return nil, err
	}
	page, next, err := pageOf(c, "ListOrganizationalUnitsForParent", all, in.MaxResults, in.NextToken, c.unit)
	return &api.ListOrganizationalUnitsForParentResponse{OrganizationalUnits: page, NextToken: next}, err
}

func listChildren(c caller, in *api.ListChildrenRequest) (*api.ListChildrenResponse, error) {
	kind := org.Unit
	if *in.ChildType == typeNames[org.Account] {
		kind = org.Account
	}
	all, err := c.children(*in.ParentId, kind)
	if err != nil {
		return nil, err
	}
	page, next, err := pageOf(c, "ListChildren", all, in.MaxResults, in.NextToken, func(id string) *api.Child {
		return &api.Child{Id: &id, Type: in.ChildType}
	})
	return &api.ListChildrenResponse{Children: page, NextToken: next}, err
}

func listParents(c caller, in *api.ListParentsRequest) (*api.ListParentsResponse, error) {
	n, err := c.node("Child", *in.ChildId, org.Unit, org.Account)
	if err != nil {
		return nil, err
	}
	page, _, err := pageOf(c, "ListParents", []string{n.Parent}, in.MaxResults, in.NextToken, func(id string) *api.Parent {
		return &api.Parent{Id: &id, Type: new(typeNames[org.Kind(id)])}
	})
	return &api.ListParentsResponse{Parents: page}, err
}
