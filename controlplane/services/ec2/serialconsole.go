package ec2

import (
	"maps"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// registerSerialConsole adds the actions for an account's serial console access setting. SSH, the web console and `mica
// console` all obey that setting.
func (a *API) registerSerialConsole(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "GetSerialConsoleAccessStatus"}, func(c *action.Call, _ *gen.GetSerialConsoleAccessStatusRequest) (*gen.GetSerialConsoleAccessStatusResult, error) {
		return &gen.GetSerialConsoleAccessStatusResult{SerialConsoleAccessEnabled: new(store.Accounts.Get(c, c.Account).SerialConsole(c.Region))}, nil
	})
	wire.Handle(r, wire.Spec{Name: "EnableSerialConsoleAccess", Resource: "account", Mutates: true}, func(c *action.Call, _ *gen.EnableSerialConsoleAccessRequest) (*gen.EnableSerialConsoleAccessResult, error) {
		return &gen.EnableSerialConsoleAccessResult{SerialConsoleAccessEnabled: new(true)}, setSerialConsole(c, true)
	})
	wire.Handle(r, wire.Spec{Name: "DisableSerialConsoleAccess", Resource: "account", Mutates: true}, func(c *action.Call, _ *gen.DisableSerialConsoleAccessRequest) (*gen.DisableSerialConsoleAccessResult, error) {
		return &gen.DisableSerialConsoleAccessResult{SerialConsoleAccessEnabled: new(false)}, setSerialConsole(c, false)
	})
}

func setSerialConsole(c *action.Call, on bool) error {
	if !c.Knows(schema.AccountSettings) {
		return store.ErrUpgrading
	}
	next := *store.Accounts.Get(c, c.Account)
	if next.Serial = maps.Clone(next.Serial); next.Serial == nil {
		next.Serial = map[string]bool{}
	}
	next.Serial[c.Region] = on
	return store.Accounts.Put(c.Tx, &next)
}
