package adminapi

import (
	"fmt"
	"net/http"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
)

func (a *API) hostKeys(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	i, err := find(v, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	out := HostKeys{Instance: i.ID}
	if b := lifecycle.Boot(v, i); b != nil {
		text, _, err := a.Hosts.Console(r.Context(), b.Host, i.ID, true)
		if err != nil {
			return nil, fmt.Errorf("read the console output of %s: %w", i.ID, err)
		}
		out.Keys = operator.HostKeysOn(text)
	}
	return out, nil
}
