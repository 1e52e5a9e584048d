package services

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/url"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/services/eventbridge"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Preview decodes a call in a Query protocol, and predicts its effect. It checks no permissions.
type Preview struct {
	Registry *wire.Registry[*action.Call]
}

func (p Preview) read(signs string, form url.Values) (*wire.Action[*action.Call], wire.Input, error) {
	of := p.Registry.Signed(signs)
	if len(of) == 0 {
		return nil, nil, apierr.New("InvalidAction", "The service %q does not exist.", signs)
	}
	a, err := p.Registry.Find(of[0], form.Get("Action"))
	if err != nil {
		return nil, nil, err
	}
	own := url.Values{}
	for name, values := range form {
		if name != "Action" && name != "Version" {
			own[name] = values
		}
	}
	in, err := a.Decode(own)
	return a, in, err
}

// Decode returns a call's request. Its fields have the names that Amazon's SDKs use.
func (p Preview) Decode(signs string, form url.Values) (any, error) {
	_, in, err := p.read(signs, form)
	return in, err
}

// Read returns the action and the parameters of a request in any protocol. In JSON, the parameters have the names that
// Amazon's SDKs use. The exception is an operation on S3's objects, which has only those of its query string.
func (p Preview) Read(signs string, r *http.Request, body []byte) (name string, params any, err error) {
	of := p.Registry.Signed(signs)
	if len(of) == 0 {
		return "", nil, apierr.New("InvalidAction", "The service %q does not exist.", signs)
	}
	service, request, err := p.Registry.Route(of, r, body)
	if err != nil {
		return "", nil, err
	}

	members := map[string]any{}
	for member := range request.Form {
		members[member] = request.Form.Get(member)
	}
	if service.Streams(request.Action) {
		return request.Action, members, nil
	}

	a, err := p.Registry.Find(service, request.Action)
	if err != nil {
		return "", nil, err
	}
	in, err := a.Read(request)
	if err != nil || request.Protocol <= protocol.AWSQuery || request.Protocol == protocol.RESTXML {
		return a.Name, in, err
	}

	// A JSON document already has the SDKs' names, some of which begin in lower case.
	if len(body) > 0 {
		d := json.NewDecoder(bytes.NewReader(body))
		d.UseNumber()
		err = d.Decode(&members)
	}
	return a.Name, members, err
}

// Launch returns the rows that a RunInstances call would write. It uses the real launch code.
func (p Preview) Launch(ctx context.Context, v store.View, who action.Identity, form url.Values) ([]store.Change, error) {
	a, in, err := p.read(wire.EC2.Signs, form)
	if err != nil {
		return nil, err
	}
	if a.Name != "RunInstances" { // other actions may do something besides writing rows
		return nil, apierr.New("InvalidAction", "Only RunInstances can be previewed.")
	}
	return store.Rehearse(v, func(tx *store.Tx) error {
		_, err := a.Call(&action.Call{Tx: tx, Context: ctx, Account: who.Account, Region: who.Region, Actor: who.ARN(), Identity: who}, in)
		return err
	})
}

// RuleWarnings returns a function that says why an EventBridge rule with some pattern never fires, or returns "".
func RuleWarnings(env *kit.Env) func(eventPattern string) string { return eventbridge.Warnings(env) }
