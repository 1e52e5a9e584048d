package adminapi

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// PathPrices returns the Prices, and takes a PriceChange with PUT.
const PathPrices = "/v1/prices"

// Prices is the operator's price list.
type Prices struct {
	Currency string      `json:"currency"`
	Prices   []PriceView `json:"prices"`
}

// PriceView is one price.
type PriceView struct {
	Name    string  `json:"name"`
	Price   float64 `json:"price"`
	Unit    string  `json:"unit"`
	Default bool    `json:"default"`
}

// PriceChange has the prices to change by name. A null price returns to its default.
type PriceChange struct {
	Currency string              `json:"currency,omitempty"`
	Prices   map[string]*float64 `json:"prices,omitempty"`
}

func (a *API) registerPrices(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathPrices, answer(a.prices))
	handle("PUT "+PathPrices, withBody(a.setPrices))
	a.registerOfferings(handle)
}

func (a *API) prices(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	list := price.Current(v)
	out, all := Prices{Currency: list.Currency}, list.All()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		_, changed := list.Rates[name]
		out.Prices = append(out.Prices, PriceView{name, all[name], price.Unit(name), !changed})
	}
	return out, nil
}

func (a *API) setPrices(r *http.Request, in PriceChange) (any, error) {
	for name, rate := range in.Prices {
		if instanceType, ok := strings.CutPrefix(name, "instance:"); ok && rate != nil && a.Services.Types.Weight(instanceType, "vcpu") == 0 {
			return nil, unknownInstanceType(instanceType)
		}
	}
	err := a.DB.Update(r.Context(), store.Meta{Action: "SetPrices", Actor: "operator"}, func(tx *store.Tx) error {
		return price.Set(tx, in.Currency, in.Prices)
	})
	if err != nil {
		return nil, err
	}
	return a.prices(r)
}

func unknownInstanceType(name string) error {
	return apierr.New("InvalidParameterValue", "the instance type %q does not exist; `aws ec2 describe-instance-types` lists the types", name)
}
