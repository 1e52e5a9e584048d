package server

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/guest/stacksignal"
)

// This file authenticates the two callers of CloudFormation that have no credentials: an instance of a stack, and the holder
// of a wait condition handle. The Authorizer limits both to their stack. See ADR 234.

const (
	cloudFormation = "cloudformation"
	// instanceScheme is followed by DOCUMENT:SIGNATURE, the instance identity document and its signature in base64.
	instanceScheme = "CFN_V1 "
)

var (
	errNotTheInstance = apierr.WithStatus(http.StatusForbidden, "AccessDenied",
		"CFN_V1 is accepted only from the instance that the identity document names, through api.mica.internal or a VPC endpoint. "+
			"From elsewhere, sign the request with credentials.")
	errNoHandle = apierr.WithStatus(http.StatusForbidden, "AccessDenied",
		"The wait condition handle does not exist. Check the URL, and whether its stack has been deleted.")
	errBadSignal = apierr.New("ValidationError",
		"The body must be a JSON object with the strings Status (SUCCESS or FAILURE) and UniqueId, and optionally Reason and Data.")
)

func claimsInstance(r *http.Request) bool {
	return strings.HasPrefix(r.Header.Get("Authorization"), instanceScheme)
}

func isForHandle(r *http.Request) bool {
	return r.Method == http.MethodPut && strings.HasPrefix(r.URL.Path, stacksignal.Path)
}

// stackIdentity returns the identity of a caller without credentials. Its user name has a colon, so it is no IAM user's.
func stackIdentity(r *http.Request, owner model.Owned, user string, caller action.StackCaller) action.Identity {
	who := identityOf(r, &auth.Identity{Account: owner.Account, Region: owner.Region, Service: cloudFormation})
	who.User, who.Stack = "aws:"+user, &caller
	return who
}

// authenticateInstance checks a request with CFN_V1. An identity document never expires, so it counts only as a claim. The
// proof is the address of the relayed connection.
func (c *exchange) authenticateInstance(ctx context.Context) (none action.Identity, err error) {
	address, vpc, _ := splitRemote(c.r.RemoteAddr)
	encoded, _, _ := strings.Cut(strings.TrimPrefix(c.r.Header.Get("Authorization"), instanceScheme), ":")
	text, err := base64.StdEncoding.DecodeString(encoded)
	var document struct{ InstanceID string }
	if vpc == "" || err != nil || json.Unmarshal(text, &document) != nil {
		return none, errNotTheInstance
	}

	view, err := c.s.view(ctx)
	if err != nil {
		return none, err
	}
	i := store.Instances.Get(view, document.InstanceID)
	if i == nil || !hasAddress(view, i, vpc, address) {
		return none, errNotTheInstance
	}
	stack := i.Tags[stacksignal.StackTag]
	if stack == "" {
		return none, apierr.WithStatus(http.StatusForbidden, "AccessDenied",
			"The instance %s does not belong to a stack. Sign the request with credentials.", i.ID)
	}
	return stackIdentity(c.r, i.Owned, "ec2-instance/"+i.ID, action.StackCaller{ID: stack}), nil
}

func hasAddress(r store.Reader, i *model.Instance, vpc, address string) bool {
	for n := range store.InterfacesByInstance.All(r, i.ID) {
		if n.VPC == vpc && slices.ContainsFunc(n.GuestIPs(), func(a netip.Addr) bool { return a.String() == address }) {
			return true
		}
	}
	return false
}

// admitToHandle is admit for a PUT to a wait condition handle. It turns the request into a call of SignalResource, so that
// the secret URL reaches neither the leader nor the audit trail.
func (c *exchange) admitToHandle(ctx context.Context) error {
	row, err := c.findHandle(ctx)
	var body []byte
	if err == nil {
		body, err = c.readBody(row.Account, stacksignal.MaxBody)
	}
	if err != nil {
		c.abandonBody()
		return err
	}

	c.who = stackIdentity(c.r, row.Owned, "wait-condition-handle/"+row.Logical, action.StackCaller{ID: row.Stack, Handle: row.ID})
	if err := c.enter(); err != nil {
		return err
	}
	if err := c.s.admitCaller(ctx, row.Account, mutateRate); err != nil {
		return err
	}
	if err := c.awaitTurn(ctx, row.Account); err != nil {
		return err
	}

	var signal struct{ Status, UniqueID, Reason, Data string }
	if json.Unmarshal(body, &signal) != nil || signal.UniqueID == "" || (signal.Status != "SUCCESS" && signal.Status != "FAILURE") {
		return errBadSignal
	}
	c.who.Stack.Reason, c.who.Stack.Data = signal.Reason, signal.Data
	c.service, c.name = c.guess(), "SignalResource"
	c.speaks = c.service.Protocols[0]
	c.request = &wire.Request{Protocol: c.speaks, Action: c.name, Form: url.Values{
		"StackName": {row.Stack}, "LogicalResourceId": {row.Logical}, "UniqueId": {signal.UniqueID}, "Status": {signal.Status},
	}}
	c.action, err = c.s.registry.Find(c.service, c.name)
	return err
}

func (c *exchange) findHandle(ctx context.Context) (*model.StackResource, error) {
	view, err := c.s.view(ctx)
	if err != nil {
		return nil, err
	}
	account, region := stacksignal.Owner(c.r.URL.Path)
	for row := range store.StackResourcesByPhysical.All(view, store.Key(account, region, stacksignal.Origin+c.r.URL.Path)) {
		if row.Type == stacksignal.HandleType {
			return row, nil
		}
	}
	return nil, errNoHandle
}
