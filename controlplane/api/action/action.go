// Package action has what the handler of an API action is called with. It is apart
// from wire, which knows no store, and from server, which knows no service.
package action

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Identity is who signed a request, and what for.
type Identity struct {
	Account   string // 12 digits
	User      string // "root", or a user's name
	AccessKey string
	// Region and Service are the credential scope's: they choose what the request is
	// about, as all services share one address.
	Region, Service string

	// Session is set if the caller has temporary credentials.
	Session *Session `json:",omitempty"`
	// Stack is set if the caller has no credentials, and is known only as a part of a CloudFormation stack.
	Stack *StackCaller `json:",omitempty"`

	// Cloud is set if Mica acts as the account's root for its own purposes. Service control policies do not apply then.
	Cloud bool `json:"-"`

	// Where the request came from, for policies that look at it.
	From   string // the client's address
	VPC    string `json:",omitempty"` // that this is an address in, if the client is a guest
	Agent  string // the User-Agent that it gave
	Secure bool   // it came by TLS
	// Referer is the header of that name.
	Referer string `json:",omitempty"`
	// Origin is the scheme and host by which the client reached the API. It is set only for the services that return URLs.
	Origin string `json:",omitempty"`
	// Endpoint is the VPC endpoint that the request came through. VPC is then the endpoint's VPC.
	Endpoint string `json:",omitempty"`
	// Via is the service that makes the call on the identity's behalf, such as "autoscaling.amazonaws.com".
	Via string `json:",omitempty"`
	// InvokedBy is the service that makes the call in the background, for the audit trail. Unlike Via, it is also set if the
	// service uses a role or its own permissions.
	InvokedBy string `json:"-"`
	// Signature is set in requests to S3, whose policies can look at it.
	Signature Signature `json:",omitzero"`
}

// StackCaller is an instance of a stack, or the holder of the URL of a wait condition handle.
type StackCaller struct {
	ID string // of the stack
	// Handle is the key of the handle's row. Reason and Data are the parts of its signal that SignalResource has no members for.
	Handle, Reason, Data string
}

// Signature says how a request was signed and sent.
type Signature struct {
	Algorithm string // empty if it was not signed
	Presigned bool
	Form      bool      // the signature is in the fields of an HTML form
	Time      time.Time // zero if it is unknown
	Payload   string    // the body's SHA-256, or a word such as UNSIGNED-PAYLOAD
	TLS       string    // the version, such as 1.3
}

// Session is what temporary credentials stand for.
type Session struct {
	Role     string // the id of the role that was taken on; empty for a session of a user or of the root
	RoleName string
	Name     string // the session's own
	Issued   time.Time
	Ends     time.Time
	Policies []string          `json:",omitempty"` // documents and ARNs that limit it
	Tags     map[string]string `json:",omitempty"`
	Instance string            `json:",omitempty"` // the ARN of the instance whose guest has it
	// By is the access key that the session stands for, and ends with; a role's has none.
	By string `json:",omitempty"`
	// MFA is when its caller last gave a code of a device; zero is never.
	MFA time.Time `json:",omitzero"`
	// Federated is the name that GetFederationToken was asked for; the session has its own policies' part of what
	// its user may do.
	Federated string `json:",omitempty"`
	// Provider is the ARN of the issuer that vouched for who took on the role.
	Provider string `json:",omitempty"`
	// Person names who has signed in with single sign-on, for the audit trail. It passes on to the roles that the session assumes.
	Person string `json:",omitempty"`
}

// Nobody is the user of a request that nobody signed. It has no account, and may trade an issuer's token for
// credentials.
const Nobody = "anonymous"

// IsNobody reports whether nobody signed the request.
func (i Identity) IsNobody() bool { return i.Account == "" && i.User == Nobody }

// IsRoot reports whether the identity is its account's root, who may do everything there.
func (i Identity) IsRoot() bool {
	return (i.User == "root" || i.User == "") && (i.Session == nil || (i.Session.Role == "" && i.Session.Federated == ""))
}

// ARN names the identity as AWS does.
func (i Identity) ARN() string {
	if i.IsNobody() {
		return Nobody
	}
	if i.Stack != nil {
		return arn.Of("sts", "", i.Account, "assumed-role/"+i.User)
	}
	if i.Session != nil && i.Session.Role != "" {
		return arn.Of("sts", "", i.Account, "assumed-role/"+i.Session.RoleName+"/"+i.Session.Name)
	}
	if i.Session != nil && i.Session.Federated != "" {
		return arn.Of("sts", "", i.Account, "federated-user/"+i.Session.Federated)
	}
	if i.User == "root" || i.User == "" {
		return arn.Root(i.Account)
	}
	return arn.IAM(i.Account, "user/"+i.User)
}

// Call is one call of an action. It is a context, and a reader of the store.
type Call struct {
	// Tx is the transaction: an update if the action mutates, else one that only reads.
	*store.Tx
	context.Context

	Account   string // whose resources the call is about
	Region    string
	Actor     string // the ARN of who called
	RequestID string
	Identity  Identity

	// Conceal removes the secrets that a service has put into its requests from a text for the audit trail. It may be nil.
	Conceal func(string) string

	// Inputs is set if a service makes the call for a stored delegation. All copies of the call share it.
	Inputs *Inputs

	// Prepared is the result of the action's Prepare.
	Prepared any
	// Made is set by a handler to the id of what it made. It is kept with the client
	// token and given to the action's Replay.
	Made string
	// OverQuota is set if the action was admitted although the account's state is larger than its quota.
	OverQuota bool
}

// Inputs describes what a service has read for a delegation. See kit.Env.UseInput.
type Inputs struct {
	// Watched says that the editors of further inputs are to be added.
	Watched bool
	// Saved and Editors are as in model.Delegation.
	Saved   time.Time
	Editors []string
}

// Owner returns the owner of the rows that the call creates.
func (c *Call) Owner() model.Owned { return model.Owned{Account: c.Account, Region: c.Region} }

// ARN returns the ARN of a resource in the call's account and region.
func (c *Call) ARN(service, resource string) string { return c.Owner().ARNOf(service, resource) }

type within struct{}

// Within returns a context for what an action prepares before its transaction: Of finds the call there, with
// the state as it was then.
func (c *Call) Within(ctx context.Context) context.Context {
	return context.WithValue(ctx, within{}, c)
}

// Of returns the call that a context was made by Within.
func Of(ctx context.Context) *Call { return ctx.Value(within{}).(*Call) }
