package server

import (
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tokenLife is how long a client token is remembered, by the log's clock. Package control deletes the expired rows.
const tokenLife = 24 * time.Hour

// token makes an action idempotent for a client token. The token's row is written in the same transaction as the
// action's changes, so neither exists without the other.
type token struct {
	within  string // account, region and action with its service
	unnamed string // the same without the service, as older servers have it; empty if they lack the service
	value   string // the client's token
	digest  string // of the parameters
	speaks  protocol.Protocol
}

// key returns the key of the token's row within one of the action's scopes.
func (t *token) key(scope string) string {
	if scope != "" {
		scope = "." + scope
	}
	return t.within + scope + "/" + t.value
}

// token returns nil for a request without one.
func (c *exchange) token(in wire.Input) *token {
	said, _ := in.Idempotency()
	if said == nil || *said == "" {
		return nil
	}
	of := c.who.Account + "/" + c.who.Region + "/"
	t := &token{within: of + c.service.Action(c.action.Name), value: *said, digest: c.request.Digest(), speaks: c.speaks}
	if c.service == wire.EC2 { // the only service whose tokens older servers stored
		t.unnamed = of + c.action.Name + "/" + t.value
	}
	return t
}

// first returns the row of the token's first use, or nil, and the key under which to store the token.
func (t *token) first(call *action.Call, scope string) (*model.ClientToken, string) {
	key := t.key(scope)
	if t.unnamed == "" {
		return store.ClientTokens.Get(call, key), key
	}
	old := store.ClientTokens.Get(call, t.unnamed)
	if !call.Knows(schema.ScopedClientTokens) { // servers of the first schema look only for that key
		return old, t.unnamed
	}
	if row := store.ClientTokens.Get(call, key); row != nil {
		return row, key
	}
	if old != nil && scope != "" && old.Parameters != t.digest { // it may have been in another scope
		old = nil
	}
	return old, key
}

// once runs the action, or returns the response of its first run.
func (t *token) once(call *action.Call, a *wire.Action[*action.Call], in wire.Input) (wire.Output, error) {
	first, key := t.first(call, a.TokenScope(call, in))
	if first != nil && call.Now().Sub(first.At) < tokenLife {
		if first.Parameters != t.digest {
			return nil, errMismatch
		}
		if out, ok, err := a.Replay(call, first.Resource); ok {
			return out, err
		}
		return protocol.Raw(first.Response), nil
	}
	out, err := a.Call(call, in)
	if err != nil || call.OverQuota { // the action created nothing, and tokens would be a way around the quota
		return out, err
	}
	row := &model.ClientToken{ID: key, Parameters: t.digest, Resource: call.Made, At: call.Now()}
	if !a.Replays() || call.Made == "" {
		row.Response = t.speaks.AppendMembers(nil, out)
	}
	if err := store.ClientTokens.Put(call.Tx, row); err != nil {
		return nil, err
	}
	return out, nil
}
