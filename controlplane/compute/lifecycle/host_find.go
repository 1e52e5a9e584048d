package lifecycle

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// FindHost returns the host with the given ID or name.
func FindHost(r store.Reader, name string) (*model.Host, error) {
	if h := store.Hosts.Get(r, name); h != nil {
		return h, nil
	}
	if h := store.HostsByName.First(r, name); h != nil {
		return h, nil
	}

	hint := ""
	for s := range store.Servers.List(r) {
		if s.Name == name {
			hint = "; that machine is only a server or a witness"
		}
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "InvalidHostID.NotFound", "no host has the ID or name %q%s", name, hint)
}
