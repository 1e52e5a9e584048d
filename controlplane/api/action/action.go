// Package action defines the arguments of an API action's handler. It is separate from wire, which does not depend on
// the store, and from server, which does not depend on any service.
package action

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Identity is the principal that signed a request, with the signature's scope.
type Identity struct {
	Account   string // 12 digits
	User      string // "root", or a user's name
	AccessKey string
	// Region and Service come from the credential scope. They select the request's target, because all services share
	// one address.
	Region, Service string

	// Session is set if the caller has temporary credentials.
	Session *Session `json:",omitempty"`
	// Stack is set if the caller has no credentials, and is known only as a part of a CloudFormation stack.
	Stack *StackCaller `json:",omitempty"`

	// Cloud is set if Mica acts as the account's root for its own purposes. Service control policies do not apply then.
	Cloud bool `json:"-"`

	// Where the request came from, for policies that look at it.
	From   string // the client's address
	VPC    string `json:",omitempty"` // the VPC of From, if the client is a guest
	Agent  string // the User-Agent header
	Secure bool   // the request used TLS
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

// Session describes the session behind temporary credentials.
type Session struct {
	Role     string // the ID of the assumed role; empty for a session of a user or of the root
	RoleName string
	Name     string // the session name
	Issued   time.Time
	Ends     time.Time
	Policies []string          `json:",omitempty"` // documents and ARNs that limit it
	Tags     map[string]string `json:",omitempty"`
	Instance string            `json:",omitempty"` // the ARN of the instance whose guest has it
	// By is the access key that created the session. The session ends when that key does. A role's session has none.
	By string `json:",omitempty"`
	// MFA is when the caller last authenticated with an MFA code. Zero means never.
	MFA time.Time `json:",omitzero"`
	// Federated is the name given to GetFederationToken. Such a session has the intersection of its user's permissions
	// and its session policies.
	Federated string `json:",omitempty"`
	// Provider is the ARN of the identity provider that authenticated the caller who assumed the role.
	Provider string `json:",omitempty"`
	// Person names the single sign-on user, for the audit trail. It passes on to the roles that the session assumes.
	Person string `json:",omitempty"`
}

// Nobody is the user of an unsigned request. It has no account, and may exchange an identity provider's token for
// credentials.
const Nobody = "anonymous"

// IsNobody reports whether the request is unsigned.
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

	Account   string // the account whose resources the call concerns
	Region    string
	Actor     string // the caller's ARN
	RequestID string
	Identity  Identity

	// Conceal removes the secrets that a service has put into its requests from a text for the audit trail. It may be nil.
	Conceal func(string) string

	// Inputs is set if a service makes the call for a stored delegation. All copies of the call share it.
	Inputs *Inputs

	// Prepared is the result of the action's Prepare.
	Prepared any
	// Made is set by a handler to the ID of the resource that it created. It is stored with the client token and passed
	// to the action's Replay.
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

// Within returns a context for an action's Prepare, which runs before the transaction. Of gets the call from it, with
// the state as it was then.
func (c *Call) Within(ctx context.Context) context.Context {
	return context.WithValue(ctx, within{}, c)
}

// Of returns the call in a context from Within.
func Of(ctx context.Context) *Call { return ctx.Value(within{}).(*Call) }
