package model

import (
	"time"

	"github.com/micacloud/mica/internal/aws/arn"
)

// The kinds of identities, as they appear in ARNs.
const (
	IAMUser  = "user"
	IAMGroup = "group"
	IAMRole  = "role"
)

// Identity is an IAM user, group or role. Policies are attached to identities.
type Identity struct {
	ID      string // never reused: AIDA..., AGPA... or AROA...
	Account string
	Kind    string // IAMUser, IAMGroup or IAMRole
	Name    string
	Path    string // begins and ends with a slash
	Created time.Time
	Tags    Tags

	Attached []string        // ARNs of managed policies, sorted
	Inline   []InlinePolicy  // sorted by name
	Boundary string          // ARN of the permissions boundary policy; empty if there is none
	Groups   []string        // ids of a user's groups, sorted
	Role     RoleDescription // set only for a role
}

// RoleDescription has the fields that only roles have.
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

// ARN returns the identity's ARN.
func (i *Identity) ARN() string {
	return arn.IAM(i.Account, i.Kind+i.Path+i.Name)
}

// ManagedPolicy is a customer managed policy. It can be attached to many identities.
type ManagedPolicy struct {
	ID          string // never reused: ANPA...
	Account     string
	Name        string
	Path        string
	Description string
	Created     time.Time
	Updated     time.Time
	Tags        Tags
	Versions    []PolicyVersion // sorted by number
	Default     int             // the number of the default version
	Last        int             // the highest version number ever assigned
}

// PolicyVersion is one version of a managed policy's document. It never changes.
type PolicyVersion struct {
	Number   int
	Document string
	Created  time.Time
}

// ARN returns the policy's ARN.
func (p *ManagedPolicy) ARN() string {
	return arn.IAM(p.Account, "policy"+p.Path+p.Name)
}

// Version returns the version with the given number, or nil.
func (p *ManagedPolicy) Version(number int) *PolicyVersion {
	for i := range p.Versions {
		if p.Versions[i].Number == number {
			return &p.Versions[i]
		}
	}
	return nil
}

// InstanceProfile passes a role to instances.
type InstanceProfile struct {
	ID      string // never reused: AIPA...
	Account string
	Name    string
	Path    string
	Created time.Time
	Tags    Tags
	Role    string // the role's ID; empty if there is none
}

// ARN returns the instance profile's ARN.
func (p *InstanceProfile) ARN() string {
	return arn.IAM(p.Account, "instance-profile"+p.Path+p.Name)
}

// ProfileAssociation associates an instance profile with an instance. An empty ID means that there is no association.
type ProfileAssociation struct {
	ID      string // iip-assoc-...
	Profile string // the ID of the InstanceProfile, which may have been deleted
	ARN     string // the instance profile's ARN
	Since   time.Time
}

// ConsoleSession is a sign-in to the web console from one browser. Its credentials are stored only in its cookie.
type ConsoleSession struct {
	ID      string // the ID of its temporary credentials
	Account string
	User    string // root, or a user's name
	Issued  time.Time
	Ends    time.Time
	From    string // the client's address
	Agent   string // the browser's User-Agent
	Ended   bool   // its credentials are refused
	Person  string `since:"20,optional"` // who has signed in with single sign-on
	// Grant has the encrypted credentials of `mica login`, until that command fetches them.
	Grant string `since:"20"`
	// FromLink says that the session began with a link from `mica console-login`, which only root on a server can create.
	FromLink bool `since:"25,optional"`
}

// SessionKey seals the session tokens of temporary credentials. The credentials themselves are not stored in rows.
type SessionKey struct {
	ID      string
	Key     []byte `sealed:"own"` // an AES-256 key
	Created time.Time
}
