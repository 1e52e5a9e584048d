package model

import (
	"time"

	"github.com/micacloud/mica/internal/aws/arn"
)

// The kinds of identities, as they stand in ARNs.
const (
	IAMUser  = "user"
	IAMGroup = "group"
	IAMRole  = "role"
)

// Identity is what IAM's policies are attached to: a user, a group or a role.
type Identity struct {
	ID      string // unique for good: AIDA..., AGPA... or AROA...
	Account string
	Kind    string // IAMUser, IAMGroup or IAMRole
	Name    string
	Path    string // begins and ends with a slash
	Created time.Time
	Tags    Tags

	Attached []string        // ARNs of managed policies, sorted
	Inline   []InlinePolicy  // sorted by name
	Boundary string          // ARN of a managed policy; empty is none
	Groups   []string        // ids of a user's groups, sorted
	Role     RoleDescription // of a role
}

// RoleDescription is what a role has besides.
type RoleDescription struct {
	Trust       string // the trust policy, with users and roles as unique ids (iam.BindPolicy)
	Description string
	MaxSession  int // seconds
	Used        LastUse
}

// InlinePolicy is a policy that belongs to one identity.
type InlinePolicy struct {
	Name     string
	Document string
}

// ARN names the identity.
func (i *Identity) ARN() string {
	return arn.IAM(i.Account, i.Kind+i.Path+i.Name)
}

// ManagedPolicy is a policy of an account that can be attached to many identities.
type ManagedPolicy struct {
	ID          string // unique for good: ANPA...
	Account     string
	Name        string
	Path        string
	Description string
	Created     time.Time
	Updated     time.Time
	Tags        Tags
	Versions    []PolicyVersion // in the order of their numbers
	Default     int             // the version that counts
	Last        int             // the number that was given last
}

// PolicyVersion is one version of a managed policy's document. It never changes.
type PolicyVersion struct {
	Number   int
	Document string
	Created  time.Time
}

// ARN names the policy.
func (p *ManagedPolicy) ARN() string {
	return arn.IAM(p.Account, "policy"+p.Path+p.Name)
}

// Version returns the version of a number, or nil.
func (p *ManagedPolicy) Version(number int) *PolicyVersion {
	for i := range p.Versions {
		if p.Versions[i].Number == number {
			return &p.Versions[i]
		}
	}
	return nil
}

// InstanceProfile gives guests a role.
type InstanceProfile struct {
	ID      string // unique for good: AIPA...
	Account string
	Name    string
	Path    string
	Created time.Time
	Tags    Tags
	Role    string // the id of its role; empty is none
}

// ARN names the profile.
func (p *InstanceProfile) ARN() string {
	return arn.IAM(p.Account, "instance-profile"+p.Path+p.Name)
}

// ProfileAssociation is by what an instance has its role. Without an ID there is none.
type ProfileAssociation struct {
	ID      string // iip-assoc-...
	Profile string // the id of the InstanceProfile, which may be gone
	ARN     string // of it
	Since   time.Time
}

// ConsoleSession is a browser that somebody is signed in with. What it may do is in its cookie alone.
type ConsoleSession struct {
	ID      string // of its temporary credentials
	Account string
	User    string // root, or a user's name
	Issued  time.Time
	Ends    time.Time
	From    string // address
	Agent   string // what the browser calls itself
	Ended   bool   // its credentials are refused
}

// SessionKey seals the tokens of temporary credentials, which have no rows of their own.
type SessionKey struct {
	ID      string
	Key     []byte `sealed:"own"` // of AES-256
	Created time.Time
}
