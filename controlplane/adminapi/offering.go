package adminapi

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/commitment"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// PathOfferings lists and creates offerings. Below an ID, /remove withdraws the offering.
	PathOfferings = "/v1/offerings"
	// PathCommitments lists the purchases of all accounts. Below an ID, /end ends the purchase early.
	PathCommitments = "/v1/commitments"
)

// NewOffering is a request to offer a Reserved Instance, or a Savings Plan if InstanceType is empty.
type NewOffering struct {
	InstanceType string  `json:"instance_type,omitempty"`
	Zone         string  `json:"zone,omitempty"`
	Family       string  `json:"family,omitempty"`
	Region       string  `json:"region,omitempty"` // empty is the zone's region or the first region
	TermHours    int32   `json:"term_hours"`
	Discount     float64 `json:"discount"` // percent
	Upfront      float64 `json:"upfront"`  // percent
}

// OfferingView is an offering.
type OfferingView struct {
	ID          string `json:"id"`
	Description string `json:"description"`
	NewOffering
}

// CommitmentView is a purchase.
type CommitmentView struct {
	ID          string       `json:"id"`
	Account     string       `json:"account"`
	AccountName string       `json:"account_name"`
	Offering    OfferingView `json:"offering"`
	Count       int          `json:"count"`
	Hourly      float64      `json:"hourly"` // for all of Count, including the share of the upfront fee
	State       string       `json:"state"`
	Start       time.Time    `json:"start"`
	End         time.Time    `json:"end"`
}

func (a *API) registerOfferings(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathOfferings, answer(a.offerings))
	handle("POST "+PathOfferings, withBody(a.addOffering))
	handle("POST "+PathOfferings+"/{id}/remove", answer(a.removeOffering))
	handle("GET "+PathCommitments, answer(a.commitments))
	handle("POST "+PathCommitments+"/{id}/end", answer(a.endCommitment))
}

func offeringView(o *model.Offering) OfferingView {
	return OfferingView{o.ID, commitment.Describe(o), NewOffering{
		InstanceType: o.InstanceType, Zone: o.Zone, Family: o.Family, Region: o.Region,
		TermHours: int32(o.Term.Hours()), Discount: o.Discount, Upfront: o.Upfront,
	}}
}

func (a *API) offerings(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []OfferingView{}
	for o := range store.Offerings.List(v) {
		out = append(out, offeringView(o))
	}
	slices.SortFunc(out, func(x, y OfferingView) int { return cmp.Compare(x.Description, y.Description) })
	return out, nil
}

func (a *API) addOffering(r *http.Request, in NewOffering) (any, error) {
	var out OfferingView
	err := a.DB.Update(r.Context(), store.Meta{Action: "CreateOffering", Actor: "operator"}, func(tx *store.Tx) error {
		o, err := a.offeringOf(tx, in)
		if err == nil {
			err = commitment.Offer(tx, o)
			out = offeringView(o)
		}
		return err
	})
	return out, err
}

// offeringOf checks what an offering covers.
func (a *API) offeringOf(r store.Reader, in NewOffering) (*model.Offering, error) {
	invalid := func(format string, args ...any) (*model.Offering, error) {
		return nil, apierr.New("InvalidParameterValue", format, args...)
	}
	o := &model.Offering{
		Purchase: model.PurchaseSavingsPlan, InstanceType: in.InstanceType, Zone: in.Zone, Family: in.Family,
		Term:     time.Duration(min(max(in.TermHours, 0), 1e6)) * time.Hour, // bounded, so that it cannot overflow
		Discount: in.Discount, Upfront: in.Upfront,
	}
	switch {
	case in.InstanceType != "" && in.Family != "":
		return invalid("specify an instance type for a Reserved Instance or a family for a Savings Plan, not both")
	case in.InstanceType != "":
		types := a.Services.Types
		o.Purchase, o.VCPUs, o.MemoryMiB = model.PurchaseReserved, types.Weight(o.InstanceType, "vcpu"), types.Weight(o.InstanceType, "memory-mib")
		if o.VCPUs == 0 {
			return nil, unknownInstanceType(o.InstanceType)
		}
	case in.Zone != "":
		return invalid("only a Reserved Instance can have a zone; specify its instance type")
	case in.Family == "" && in.Region != "":
		return invalid("a Savings Plan without a family applies in all regions; specify a family or no region")
	case in.Family == "":
		return o, nil
	case !familyName.MatchString(in.Family):
		return invalid("invalid family %q: expected the part of an instance type before the dot, such as t3", in.Family)
	}
	at := slices.IndexFunc(a.Quotas.Regions, func(region string) bool {
		return cmp.Or(in.Region, region) == region && (in.Zone == "" || store.HostsByZone.Has(r, store.Key(region, in.Zone)))
	})
	switch {
	case at < 0 && in.Zone != "":
		return invalid("no host is in the zone %q; `mica host list` shows the zones", in.Zone)
	case at < 0:
		return invalid("unknown region %q: the regions are %s", in.Region, strings.Join(a.Quotas.Regions, ", "))
	}
	o.Region = a.Quotas.Regions[at]
	return o, nil
}

var familyName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,30}$`)

func (a *API) removeOffering(r *http.Request) (any, error) {
	id := r.PathValue("id")
	return struct{}{}, a.DB.Update(r.Context(), store.Meta{Action: "DeleteOffering", Actor: "operator"}, func(tx *store.Tx) error {
		if store.Offerings.Get(tx, id) == nil {
			return apierr.WithStatus(http.StatusNotFound, "NotFound", "the offering %q does not exist; `mica offering ls` lists them", id)
		}
		return store.Offerings.Delete(tx, id)
	})
}

func (a *API) commitments(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []CommitmentView{}
	for c := range store.Commitments.List(v) {
		out = append(out, CommitmentView{
			ID: c.ID, Account: c.Account, AccountName: cmp.Or(ptr.Val(store.Accounts.Get(v, c.Account)).Name, c.Account),
			Offering: offeringView(&c.Offering), Count: c.Count, Hourly: c.Hourly * float64(c.Count),
			State: commitment.State(c, v.ReadOnly().Now()), Start: c.Start, End: c.End,
		})
	}
	slices.SortFunc(out, func(x, y CommitmentView) int { return y.Start.Compare(x.Start) })
	return out, nil
}

func (a *API) endCommitment(r *http.Request) (any, error) {
	id := r.PathValue("id")
	return struct{}{}, a.DB.Update(r.Context(), store.Meta{Action: "EndCommitment", Actor: "operator"}, func(tx *store.Tx) error {
		c := store.Commitments.Get(tx, id)
		if c == nil {
			return apierr.WithStatus(http.StatusNotFound, "NotFound", "the purchase %q does not exist; `mica offering purchases` lists them", id)
		}
		return commitment.End(tx, c)
	})
}
