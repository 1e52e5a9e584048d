package store

import (
	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of AWS Organizations.
var (
	Organizations = Define("organizations", byOperator, func(*model.Organization) string { return model.OrganizationKey }).Since(22)

	OrgNodes         = Define("org_nodes", byOperator, func(r *model.OrgNode) string { return r.ID }).Since(22)
	OrgNodesByParent = by(OrgNodes, "parent", func(r *model.OrgNode) string { return r.Parent })
	OrgNodesByClass  = unique(OrgNodes, "class", func(r *model.OrgNode) string { return r.Class })
	OrgNodesByPolicy = byEach(OrgNodes, "policy", func(r *model.OrgNode) []string { return r.Policies })

	ControlPolicies          = Define("control_policies", byOperator, func(r *model.ControlPolicy) string { return r.ID }).Since(22)
	ControlPoliciesByTeacher = by(ControlPolicies, "teacher", func(r *model.ControlPolicy) string { return r.Teacher })
)
