package adminapi

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// explainAccess reports which policy statement allows or denies a principal's call. The query parameters are who,
// action, resource, and given as key=value.
func (a *API) explainAccess(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	q := r.URL.Query()
	given := map[string][]string{}
	for _, one := range q["given"] {
		key, value, ok := strings.Cut(one, "=")
		if !ok || key == "" {
			return nil, apierr.New("InvalidParameterValue", "invalid condition %q: expected KEY=VALUE, such as aws:SourceIp=192.0.2.1", one)
		}
		given[key] = append(given[key], value)
	}
	return a.ExplainAccess(v, q.Get("who"), q.Get("action"), q.Get("resource"), given)
}

func (a *API) accessFindings(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(append([]kit.Finding{}, a.AccessFindings(r.Context(), v)...), func(f kit.Finding) bool {
		resource, _ := arn.Parse(f.Resource)
		return store.Accounts.Get(v, resource.Account).Locked() // its resources are meant not to act
	}), nil
}
