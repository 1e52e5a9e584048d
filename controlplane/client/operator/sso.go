package operator

import "time"

// The routes of single sign-on. Each change answers with an SSO.
const (
	PathSSO       = "/v1/sso"
	PathSSOGroups = "/v1/sso/groups"
)

// PathSSOTests takes an SSOTestRequest, and answers with an SSOTest. The test's ID below this path has its SSOTestResult.
const PathSSOTests = "/v1/sso/tests"

// SSOTestRequest begins a sign-in that opens no session.
type SSOTestRequest struct {
	Console string `json:"console"` // the address to which the provider sends the browser back
}

// SSOTest is a test that waits for somebody to sign in.
type SSOTest struct {
	ID       string `json:"id"`
	URL      string `json:"url"` // the provider's page
	Redirect string `json:"redirect"`
}

// SSOTestResult says what the provider has sent, and what follows from that.
type SSOTestResult struct {
	Done     bool           `json:"done"`
	Failure  string         `json:"failure,omitempty"`
	Scopes   []string       `json:"scopes,omitempty"`
	IDToken  map[string]any `json:"id_token,omitempty"` // its claims
	UserInfo map[string]any `json:"userinfo,omitempty"`

	Person   string       `json:"person,omitempty"` // as in the audit trail
	Email    string       `json:"email,omitempty"`  // empty unless it is verified or trusted
	Groups   []string     `json:"groups,omitempty"`
	Accounts []SSOAccount `json:"accounts"`
	Notes    []string     `json:"notes,omitempty"`
}

// SSOAccount is an account that a person may open.
type SSOAccount struct {
	Account     string `json:"account"`
	AccountName string `json:"account_name"`
	Role        string `json:"role,omitempty"`
	RoleMissing bool   `json:"role_missing,omitempty"`
	Class       string `json:"class,omitempty"` // set if the person is the account's student
	Operator    bool   `json:"operator,omitempty"`
}

// SSOSettings sets the provider. An omitted field keeps its value, unless the issuer changes.
type SSOSettings struct {
	Name         *string  `json:"name,omitempty"`
	Issuer       *string  `json:"issuer,omitempty"`
	CA           *string  `json:"ca,omitempty"` // in PEM
	ClientID     *string  `json:"client_id,omitempty"`
	ClientSecret *string  `json:"client_secret,omitempty"`
	Scopes       []string `json:"scopes,omitempty"`
	GroupsClaim  *string  `json:"groups_claim,omitempty"`
	Students     *bool    `json:"students,omitempty"`
	// TrustEmail replaces the domains whose addresses count as verified. An empty list removes them.
	TrustEmail *[]string `json:"trust_email,omitempty"`
}

// SSO is the provider without its secret.
type SSO struct {
	Name        string     `json:"name"`
	Issuer      string     `json:"issuer"`
	HasCA       bool       `json:"has_ca"`
	ClientID    string     `json:"client_id"`
	HasSecret   bool       `json:"has_secret"`
	Scopes      []string   `json:"scopes"`
	GroupsClaim string     `json:"groups_claim"`
	Students    bool       `json:"students"`
	TrustEmail  []string   `json:"trust_email,omitempty"`
	Groups      []SSOGroup `json:"groups"`
}

// SSOGroup lets one of the provider's groups into an account.
type SSOGroup struct {
	Group       string `json:"group"`
	Account     string `json:"account,omitempty"` // its ID; in a request also its name
	AccountName string `json:"account_name,omitempty"`
	Role        string `json:"role,omitempty"`
	Operator    bool   `json:"operator,omitempty"`
	// RoleMissing says that the role was deleted. Requests ignore it.
	RoleMissing bool `json:"role_missing,omitempty"`
}

// SSOCallback is the path of the redirect URI that the provider must know.
const SSOCallback = "/console/sso/callback"

// The routes of `mica login` and `mica logout`, below RemotePrefix.
const (
	PathCA    = "/ca"    // answers with Mica's CA in PEM
	PathLogin = "/login" // POST takes a LoginRequest and answers with a Login; a signed DELETE ends the session
)

// LoginRequest fetches the credentials that a user has approved in the console.
type LoginRequest struct {
	Code string `json:"code"`
	// Verifier is the secret whose SHA-256 was in the approved link, as in RFC 7636.
	Verifier string `json:"verifier"`
}

// Login has temporary credentials.
type Login struct {
	AccessKey string    `json:"access_key"`
	SecretKey string    `json:"secret_key"`
	Token     string    `json:"token"`
	Ends      time.Time `json:"ends"`
	Region    string    `json:"region"`
	Account   string    `json:"account"` // its name or ID
	User      string    `json:"user"`
}
