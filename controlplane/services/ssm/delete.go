package ssm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func remove(c *action.Call, reference string) (found bool, err error) {
	p, selector, err := lookUp(c, reference)
	if err != nil || selector != "" { // a version cannot be deleted
		return false, nil
	}
	for v := range store.ParameterVersions.Prefix(c, versions(p)) {
		if err := store.ParameterVersions.Delete(c.Tx, v.ID); err != nil {
			return false, err
		}
	}
	return true, store.Parameters.Delete(c.Tx, p.ID)
}

func (a *API) deleteParameter(c *action.Call, in *ssm.DeleteParameterRequest) (*ssm.DeleteParameterResult, error) {
	found, err := remove(c, *in.Name)
	if err == nil && !found {
		name, _ := split(c, *in.Name)
		err = missing(*in.Name, name)
	}
	return nil, err
}

func (a *API) deleteParameters(c *action.Call, in *ssm.DeleteParametersRequest) (*ssm.DeleteParametersResult, error) {
	out := &ssm.DeleteParametersResult{DeletedParameters: []string{}, InvalidParameters: []string{}}
	// The names are resolved first, as they were for authorization. If an older release stored both db and /db, then db
	// means /db once db is deleted.
	named := kit.Map(in.Names, func(reference string) *model.Parameter {
		p, _, _ := lookUp(c, reference)
		return p
	})
	for i, name := range in.Names {
		if p := named[i]; p == nil || findExact(c, p.Name) == nil {
			out.InvalidParameters = append(out.InvalidParameters, name)
			continue
		}
		switch found, err := remove(c, name); {
		case err != nil:
			return nil, err
		case found:
			out.DeletedParameters = append(out.DeletedParameters, name)
		default:
			out.InvalidParameters = append(out.InvalidParameters, name)
		}
	}
	return out, nil
}
