package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/advice"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
)

// Advice is the advice for one account or for all accounts, with the largest saving first.
type Advice struct {
	Currency string       `json:"currency"`
	Saving   float64      `json:"monthly_saving"`
	Items    []AdviceItem `json:"items"`
}

// AdviceItem is the advice for one resource.
type AdviceItem struct {
	advice.Item
	AccountName string `json:"account_name"`
}

func (a *API) listAdvice(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	var accounts []string
	if name := r.FormValue("account"); name != "" {
		account, _, err := a.quotaPlace(v, name, "")
		if err != nil {
			return nil, err
		}
		accounts = append(accounts, account)
	} else {
		for row := range store.Accounts.List(v) {
			accounts = append(accounts, row.ID)
		}
	}
	items, err := a.Advisor.For(r.Context(), v, v.Now(), accounts...)
	out := Advice{Currency: price.Current(v).Currency, Items: []AdviceItem{}}
	for _, item := range items {
		out.Items = append(out.Items, AdviceItem{item, store.Accounts.Get(v, item.Account).Name})
		out.Saving = advice.Round(out.Saving + item.Saving)
	}
	return out, err
}
