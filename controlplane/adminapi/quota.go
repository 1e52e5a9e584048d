package adminapi

import (
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Quotas describes the quotas that the operator can set.
type Quotas struct {
	quota.Limits
	Regions []string // the first is the default
	// Usage returns how much of a quota an account uses. For a quota per resource, it is the highest usage.
	Usage func(r store.Reader, account, region string, q *quota.Quota) (n int, ok bool)
}

// QuotaView is a quota of an account in a region.
type QuotaView struct {
	Name    string `json:"name"`
	Limit   int    `json:"limit"`
	Used    *int   `json:"used,omitempty"`
	Granted bool   `json:"granted"` // set for this account; otherwise the limit is the default
}

// QuotaGrant sets an account's quota, or answers a request.
type QuotaGrant struct {
	Account string `json:"account,omitempty"` // its id or name
	Region  string `json:"region,omitempty"`
	Name    string `json:"name,omitempty"`
	Limit   int    `json:"limit"`

	Request string `json:"request,omitempty"` // id of the request that is answered
	Deny    bool   `json:"deny,omitempty"`
}

// QuotaRequestView is an account's request for a quota increase.
type QuotaRequestView struct {
	ID      string    `json:"id"`
	Account string    `json:"account"`
	Region  string    `json:"region"`
	Name    string    `json:"name"`
	Limit   int       `json:"limit"` // the current limit
	Wanted  int       `json:"wanted"`
	Status  string    `json:"status"`
	By      string    `json:"by"`
	Created time.Time `json:"created"`
}

func (a *API) registerQuotas(handle func(string, http.HandlerFunc)) {
	handle("GET /v1/quotas", answer(a.quotas))
	handle("POST /v1/quotas", answer(a.grantQuota))
	handle("GET /v1/quotas/requests", answer(a.quotaRequests))
	handle("GET /v1/accounts/{account}/run-limits", answer(a.runLimits))
	handle("PUT /v1/accounts/{account}/run-limits", withBody(a.setRunLimits))
}

// quotaPlace resolves an account's ID or name, and a region.
func (a *API) quotaPlace(r store.Reader, account, region string) (string, string, error) {
	if region == "" {
		region = a.Quotas.Regions[0]
	} else if !slices.Contains(a.Quotas.Regions, region) {
		return "", "", apierr.New("InvalidParameterValue", "this cloud has no region %q; its regions are %v", region, a.Quotas.Regions)
	}
	row, err := accountNamed(r, account)
	if apierr.Is(err, "NoSuchEntity") {
		err = apierr.New("InvalidParameterValue", "account %q does not exist; `mica account list` shows the accounts", account)
	}
	return ptr.Val(row).ID, region, err
}

func (a *API) quotas(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	account, region, err := a.quotaPlace(v, r.FormValue("account"), r.FormValue("region"))
	if err != nil {
		return nil, err
	}
	out := []QuotaView{}
	for i := range a.Quotas.All {
		out = append(out, a.quotaView(v, account, region, &a.Quotas.All[i]))
	}
	return out, nil
}

func (a *API) quotaView(r store.Reader, account, region string, q *quota.Quota) QuotaView {
	row := quota.Row(r, account, region, q)
	view := QuotaView{Name: q.Name, Limit: a.Quotas.Of(r, account, region, q), Granted: row != nil && row.Granted}
	if n, ok := a.Quotas.Usage(r, account, region, q); ok {
		view.Used = &n
	}
	return view
}

func (a *API) grantQuota(r *http.Request) (any, error) {
	var in QuotaGrant
	d := json.NewDecoder(io.LimitReader(r.Body, 1<<20))
	d.DisallowUnknownFields()
	if err := d.Decode(&in); err != nil {
		return nil, apierr.New("InvalidParameterValue", "invalid quota request: %v", err)
	}
	err := a.DB.Update(r.Context(), store.Meta{Action: "GrantQuota", Actor: "operator"}, func(tx *store.Tx) error {
		if in.Request != "" {
			row, err := a.Quotas.Answer(tx, in.Request, !in.Deny)
			if err != nil {
				return apierr.New("InvalidParameterValue", "%v", err)
			}
			in.Account, in.Region, in.Name, in.Limit = row.Account, row.Region, row.Name, row.Wanted
			return nil
		}
		account, region, err := a.quotaPlace(tx, in.Account, in.Region)
		if err != nil {
			return err
		}
		in.Account, in.Region = account, region
		return a.grant(tx, account, region, Limits{in.Name: in.Limit})
	})
	return in, err
}

func (a *API) quotaRequests(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []QuotaRequestView{}
	for row := range store.QuotaRequests.List(v) {
		q := a.Quotas.Named(row.Name)
		if q == nil || (row.Status != quota.Pending && r.FormValue("all") == "") {
			continue
		}
		out = append(out, QuotaRequestView{
			ID: row.ID, Account: row.Account, Region: row.Region, Name: row.Name, Limit: a.Quotas.Of(v, row.Account, row.Region, q),
			Wanted: row.Wanted, Status: row.Status, By: row.By, Created: row.Created,
		})
	}
	slices.SortFunc(out, func(x, y QuotaRequestView) int { return x.Created.Compare(y.Created) })
	return out, nil
}
