package model

import (
	"time"

	"github.com/micacloud/mica/internal/aws/arn"
)

// OrganizationKey is the key of the only organization.
const OrganizationKey = "cloud"

// Organization exists once the operator has turned on AWS Organizations. Every account of the cloud is a member.
type Organization struct {
	ID         string // such as o-a1b2c3d4e5
	Root       string // the ID of the top node
	Management string // the operator's account
	Created    time.Time
	// Enforcing is set while service control policies are enabled.
	Enforcing bool
}

// ARN returns the ARN of the organization.
func (o *Organization) ARN() string {
	return arn.Of("organizations", "", o.Management, "organization/"+o.ID)
}

// ARNOf returns the ARN of a part of the organization. kind is "root", "ou", "account" or "policy".
func (o *Organization) ARNOf(kind, id string) string {
	return arn.Of("organizations", "", o.Management, kind+"/"+o.ID+"/"+id)
}

// OrgNode is the root of the organization, a unit or an account. Read it with package org, which has the defaults of an
// account without a row.
type OrgNode struct {
	ID       string
	Parent   string   // empty for the root
	Name     string   // of the root or a unit
	Class    string   // set in the unit of a class
	Policies []string // the IDs of the attached service control policies
	Tags     Tags

	// CreateAccount sets the remaining fields, and CloseAccount sets Closed.
	Email      string
	AccessRole string    // the name of the role for the management account
	Closed     time.Time // the beginning of the suspension that closed the account
}

// ControlPolicy is a service control policy.
type ControlPolicy struct {
	ID          string
	Name        string
	Description string
	Content     string
	// Teacher is the account that manages the policy besides the operator's, or empty.
	Teacher string
	Tags    Tags
}
