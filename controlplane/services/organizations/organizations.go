// Package organizations is AWS Organizations: the cloud's accounts in a tree of units, with service control policies.
// Package iam enforces the policies. See DESIGN.md.
package organizations

import (
	"cmp"
	"errors"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/organizations"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// With returns the service. prepare creates what a new account starts with.
func With(prepare func(tx *store.Tx, account string) error) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		s := &service{env: env, prepare: prepare}
		return kit.Service{
			API: api.Service, Register: s.register, Tags: tagsByARN, TagIndex: tagIndex,
			Policies: []kit.Policy{
				{Name: "AWSOrganizationsFullAccess", Description: "Full access to Organizations.",
					Statements: []string{kit.AllowAll("organizations:*")}},
				{Name: "AWSOrganizationsReadOnlyAccess", Description: "Read-only access to Organizations.",
					Statements: []string{kit.AllowAll("organizations:Describe*", "organizations:List*")}},
			},
			Reading: kit.Reading{
				ReadOnly: []string{"Describe*", "List*"},
				Audit:    []string{"Describe*", "List*"},
				ViewOnly: []string{"List*"},
			},
		}
	}
}

type service struct {
	env     *kit.Env
	prepare func(tx *store.Tx, account string) error
}

func spec(name string) wire.Spec { return kit.Spec(api.Service, name, "organization") }

func (s *service) register(r *kit.Registry) {
	wire.Handle(r, spec("CreateOrganization"), s.createOrganization)
	wire.Handle(r, spec("DescribeOrganization"), open(toMembers, describeOrganization))
	wire.Handle(r, spec("DeleteOrganization"), open(toOperator, deleteOrganization))
	wire.Handle(r, spec("ListRoots"), open(toTeachers, listRoots))
	wire.Handle(r, spec("EnablePolicyType"), open(toOperator, enablePolicyType))
	wire.Handle(r, spec("DisablePolicyType"), open(toOperator, disablePolicyType))

	wire.Handle(r, spec("CreateOrganizationalUnit"), open(toOperator, createUnit))
	wire.Handle(r, spec("UpdateOrganizationalUnit"), open(toOperator, updateUnit))
	wire.Handle(r, spec("DeleteOrganizationalUnit"), open(toOperator, deleteUnit))
	wire.Handle(r, spec("DescribeOrganizationalUnit"), open(toTeachers, describeUnit))
	wire.Handle(r, spec("ListOrganizationalUnitsForParent"), open(toTeachers, listUnits))
	wire.Handle(r, spec("ListChildren"), open(toTeachers, listChildren))
	wire.Handle(r, spec("ListParents"), open(toTeachers, listParents))

	wire.Handle(r, spec("CreateAccount"), open(toOperator, s.createAccount))
	wire.Handle(r, spec("DescribeCreateAccountStatus"), open(toOperator, describeCreation))
	wire.Handle(r, spec("ListCreateAccountStatus"), open(toOperator, listCreations))
	wire.Handle(r, spec("MoveAccount"), open(toOperator, moveAccount))
	wire.Handle(r, spec("CloseAccount"), open(toOperator, closeAccount))
	wire.Handle(r, spec("DescribeAccount"), open(toTeachers, describeAccount))
	wire.Handle(r, spec("ListAccounts"), open(toTeachers, listAccounts))
	wire.Handle(r, spec("ListAccountsForParent"), open(toTeachers, listAccountsForParent))

	wire.Handle(r, spec("CreatePolicy"), open(toTeachers, createPolicy))
	wire.Handle(r, spec("UpdatePolicy"), open(toTeachers, updatePolicy))
	wire.Handle(r, spec("DeletePolicy"), open(toTeachers, deletePolicy))
	wire.Handle(r, spec("DescribePolicy"), open(toTeachers, describePolicy))
	wire.Handle(r, spec("ListPolicies"), open(toTeachers, listPolicies))
	wire.Handle(r, spec("AttachPolicy"), open(toTeachers, attachPolicy))
	wire.Handle(r, spec("DetachPolicy"), open(toTeachers, detachPolicy))
	wire.Handle(r, spec("ListPoliciesForTarget"), open(toTeachers, listPoliciesForTarget))
	wire.Handle(r, spec("ListTargetsForPolicy"), open(toTeachers, listTargets))

	wire.Handle(r, spec("TagResource"), open(toTeachers, tagResource))
	wire.Handle(r, spec("UntagResource"), open(toTeachers, untagResource))
	wire.Handle(r, spec("ListTagsForResource"), open(toTeachers, listTags))
	r.ResourcesOf("organizations", resources)
}

func (s *service) createOrganization(c *action.Call, _ *api.CreateOrganizationRequest) (*api.CreateOrganizationResponse, error) {
	switch {
	case org.Get(c) != nil:
		return nil, apierr.New("AlreadyInOrganizationException", "The account is already a member of the organization %s.", org.Get(c).ID)
	case c.Account != s.env.Operator || !c.Identity.IsRoot():
		return nil, denied("Only the root user of the operator's account can create the organization, because all accounts of the cloud join it.")
	case !c.Knows(schema.Organizations):
		return nil, store.ErrUpgrading
	}

	o := &model.Organization{ID: org.NewID("o-", 10), Root: org.NewID("r-", 4), Management: c.Account, Created: c.Now()}
	err := errors.Join(store.Organizations.Put(c.Tx, o),
		store.OrgNodes.Put(c.Tx, &model.OrgNode{ID: o.Root, Name: "Root", Policies: []string{org.FullAccess.ID}}))
	if err != nil {
		return nil, err
	}

	for class := range store.Classes.List(c) {
		if err := org.AddClass(c.Tx, class.Name); err != nil {
			return nil, err
		}
	}
	return &api.CreateOrganizationResponse{Organization: caller{c, o}.organization()}, nil
}

func describeOrganization(c caller, _ *api.DescribeOrganizationRequest) (*api.DescribeOrganizationResponse, error) {
	return &api.DescribeOrganizationResponse{Organization: c.organization()}, nil
}

var controlPoliciesEnabled = []*api.PolicyTypeSummary{{Type: new(controlPolicy), Status: new("ENABLED")}}

func (c caller) organization() *api.Organization {
	return &api.Organization{
		Id: &c.org.ID, Arn: new(c.org.ARN()), FeatureSet: new("ALL"), AvailablePolicyTypes: controlPoliciesEnabled,
		MasterAccountId: &c.org.Management, MasterAccountArn: new(c.arnOf(c.org.Management)),
	}
}

// deleteOrganization keeps the accounts and the classes.
func deleteOrganization(c caller, _ *api.DeleteOrganizationRequest) (*api.DeleteOrganizationResult, error) {
	if n := store.ControlPolicies.Len(c); n > 0 {
		return nil, apierr.New("OrganizationNotEmptyException", "The organization has %d service control policies. Delete them first.", n)
	}
	for _, n := range slices.Collect(store.OrgNodes.List(c)) {
		if org.Kind(n.ID) == org.Unit && n.Class == "" {
			return nil, apierr.New("OrganizationNotEmptyException", "The organization has the unit %s (%s). Delete it first.", n.Name, n.ID)
		}
		if err := store.OrgNodes.Delete(c.Tx, n.ID); err != nil {
			return nil, err
		}
	}
	return nil, store.Organizations.Delete(c.Tx, model.OrganizationKey)
}

func listRoots(c caller, in *api.ListRootsRequest) (*api.ListRootsResponse, error) {
	_, _, err := pageOf(c, "ListRoots", []string{c.org.Root}, in.MaxResults, in.NextToken, c.arnOf)
	return &api.ListRootsResponse{Roots: []*api.Root{c.root()}}, err
}

func (c caller) root() *api.Root {
	out := &api.Root{Id: &c.org.Root, Arn: new(c.arnOf(c.org.Root)), Name: new("Root"), PolicyTypes: []*api.PolicyTypeSummary{}}
	if org.Get(c).Enforcing {
		out.PolicyTypes = controlPoliciesEnabled
	}
	return out
}

func enablePolicyType(c caller, in *api.EnablePolicyTypeRequest) (*api.EnablePolicyTypeResponse, error) {
	err := c.setEnforcing(*in.RootId, *in.PolicyType, true)
	return &api.EnablePolicyTypeResponse{Root: c.root()}, err
}

// disablePolicyType detaches all policies, as AWS does.
func disablePolicyType(c caller, in *api.DisablePolicyTypeRequest) (*api.DisablePolicyTypeResponse, error) {
	if err := c.setEnforcing(*in.RootId, *in.PolicyType, false); err != nil {
		return nil, err
	}
	for _, n := range slices.Collect(store.OrgNodes.List(c)) {
		next := *n
		next.Policies = []string{org.FullAccess.ID}
		if err := store.OrgNodes.Put(c.Tx, &next); err != nil {
			return nil, err
		}
	}
	return &api.DisablePolicyTypeResponse{Root: c.root()}, nil
}

func (c caller) setEnforcing(root, kind string, on bool) error {
	_, err := c.node("Root", root, org.Root)
	switch err = cmp.Or(err, checkType(kind)); {
	case err != nil:
		return err
	case on && c.org.Enforcing:
		return apierr.New("PolicyTypeAlreadyEnabledException", "Service control policies are already enabled.")
	case !on && !c.org.Enforcing:
		return c.notEnforcing()
	}
	next := *c.org
	next.Enforcing = on
	return store.Organizations.Put(c.Tx, &next)
}

// pageOf returns the descriptions of one page of IDs.
func pageOf[T any](c caller, name string, all []string, size *int64, token *string, describe func(string) T) ([]T, *string, error) {
	page, next, err := kit.Page(c.Call, kit.Pager{Max: 20, Invalid: "InvalidInputException"}, size, token, kit.Listing[string]{
		Name: name, Rows: slices.Values(slices.Sorted(slices.Values(all))), Key: func(id string) string { return id },
	})
	return kit.Map(page, describe), next, err
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidInputException", format, args...)
}

func violation(format string, args ...any) error {
	return apierr.New("ConstraintViolationException", format, args...)
}

func denied(format string, args ...any) error {
	return apierr.New("AccessDeniedException", format, args...)
}
