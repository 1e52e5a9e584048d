package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/compute/cpumodel"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PathCPUModels lists each zone's CPU models as cpumodel.Group on GET, and takes a CPUModelChoice on PUT.
const PathCPUModels = "/v1/cpu-models"

// CPUModelChoice overrides the CPU model of a zone: see cpumodel.Set.
type CPUModelChoice struct {
	Zone     string   `json:"zone"`
	Vendor   string   `json:"vendor,omitempty"`
	Model    string   `json:"model"`
	Features []string `json:"features,omitempty"`
}

func (a *API) cpuModels(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	return append([]*cpumodel.Group{}, cpumodel.Groups(v)...), nil
}

func (a *API) setCPUModel(r *http.Request, in CPUModelChoice) (any, error) {
	err := a.DB.Update(r.Context(), store.Meta{Action: "SetCPUModel", Actor: "operator"}, func(tx *store.Tx) error {
		return cpumodel.Set(tx, in.Zone, in.Vendor, in.Model, in.Features)
	})
	if err != nil {
		return nil, err
	}
	return a.cpuModels(r)
}
