package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/services/jobs"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PathAccountJobs answers with a jobs.Summary for the jobs of all accounts, or of the instance in the parameter "instance".
const PathAccountJobs = "/v1/account-jobs"

func (a *API) registerAccountJobs(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathAccountJobs, answer(a.accountJobs))
	handle("POST "+PathAccountJobs+"/{id}/cancel", answer(a.cancelAccountJob))
}

func (a *API) accountJobs(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	return jobs.OfAllAccounts(a.Services, v, r.URL.Query().Get("instance")), nil
}

func (a *API) cancelAccountJob(r *http.Request) (any, error) {
	err := a.DB.Update(r.Context(), store.Meta{Action: "CancelAccountJob", Actor: "operator"}, func(tx *store.Tx) error {
		return jobs.CancelAsOperator(a.Services, tx, r.PathValue("id"))
	})
	return struct{}{}, err
}
