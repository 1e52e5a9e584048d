package model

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

	Session   string            // the name of a role's session
	Federated string            // the name of a federated user
	Policies  []string          // session policies
	Tags      map[string]string // session tags
	MFA       bool
	From, VPC string // the client's address, and its VPC if it was a guest
	Secure    bool   // the request came over TLS
}
