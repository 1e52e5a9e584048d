package selftest

import (
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
)

// callIn runs an action of EC2 as the root of the temporary account.
func (a *attempt) callIn(region, name string, in wire.Input) (wire.Output, error) {
	owner := model.Owned{Account: a.Account, Region: region}
	c, err := a.Env.ActFor(a.run.Context, a.run.Tx, owner, model.Delegation{}, a.run.Actor)
	if err != nil {
		return nil, err
	}
	return a.Env.Run(c, "ec2:"+name, in)
}

// request runs an action in the region of the check's hosts, and drops its response.
func (a *attempt) request(name string, in wire.Input) error {
	_, err := a.callIn(a.host(firstHost).Region, name, in)
	return err
}

// call is request for a caller that needs the response.
func call[Out any](a *attempt, name string, in wire.Input) (*Out, error) {
	out, err := a.callIn(a.host(firstHost).Region, name, in)
	if err != nil {
		return nil, err
	}
	return any(out).(*Out), nil
}
