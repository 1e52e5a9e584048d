package model

// SingleSignOnID is the ID of the only SingleSignOn row.
const SingleSignOnID = "sso"

// SingleSignOn is the organization's OpenID provider, and what its users may open.
type SingleSignOn struct {
	ID   string
	Name string // on the sign-in button

	Issuer       string
	CA           string // in PEM; empty means that the machine's CAs are trusted
	ClientID     string
	ClientSecret string   `sealed:"own"` // empty for a public client
	Scopes       []string // besides openid
	GroupsClaim  string

	// Students lets a verified address open the students' accounts that have this address.
	Students bool
	Groups   []SignOnGroup

	// TrustedDomains are the domains, in lower case, whose addresses count as verified. "*" is every domain.
	TrustedDomains []string `since:"23"`
}

// SignOnGroup lets the members of one of the provider's groups into an account.
type SignOnGroup struct {
	Group   string
	Account string // its ID; in the operator account, the root user is an operator
	Role    string // a role's name; empty for the root user
}
