package model

import "time"

// Delegation records whose permissions a service uses when it acts later on behalf of a resource, such as an alarm
// that stops an instance. It is zero in rows that were written before schema 8.
type Delegation struct {
	// Service is the service's principal, such as "dlm.amazonaws.com".
	Service string
	// Principal is the unique id of a user or role, so a new one with the same name inherits nothing. Empty is the
	// account's root.
	Principal string
	// Passed is true if Principal is a role that the user passed to the service. The role must keep trusting the service.
	// Otherwise Principal is the user's own identity, and the fields after Session describe the user's request.
	Passed bool

	Session string // the name of a role's session
	// Person is the user who signed in with single sign-on. The audit trail names that person.
	Person string `since:"24,optional"`

	// Issued is when the user's temporary credentials were issued. It is zero if the user signed with an access key.
	Issued    time.Time
	Federated string            // the name of a federated user
	Provider  string            // the ARN of a web identity's issuer
	Instance  string            // the ARN of the instance whose role it was
	Policies  []string          // session policies
	Tags      map[string]string // session tags
	MFA       bool

	From, VPC string // the client's address, and its VPC if it was a guest
	Secure    bool   // the request came over TLS

	// Saved is when the user has saved the resource. The delegation covers the resource's inputs as they were then.
	Saved time.Time `since:"24,optional"`
	// Editors are the users who changed an input later, as delegations in JSON. Each of them must also have the
	// required permission.
	Editors []string `since:"24,optional"`
}

// Edit records who has changed an input that a service may read later with another user's permissions, such as a runbook. It is
// zero for the account's root, who has all permissions, and for a change from before schema 24.
type Edit struct {
	At time.Time
	By []string // as in Delegation.Editors
}
