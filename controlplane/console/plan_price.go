package console

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
)

// launchPrice is what a launch would cost at On-Demand prices.
type launchPrice struct {
	Currency string  `json:"currency"`
	Hourly   float64 `json:"hourly"`  // while the instances run, with their volumes, devices and public addresses
	Monthly  float64 `json:"monthly"` // the same for a month
	Stopped  float64 `json:"stopped"` // a month of the volumes only
}

// priceOf adds up the rows that a launch would create.
func priceOf(prices price.List, changes []store.Change) launchPrice {
	p := launchPrice{Currency: prices.Currency}
	types, boots := map[string]string{}, []*model.Boot{}
	for _, change := range changes {
		if change.Before != nil {
			continue
		}
		switch row := change.After.(type) {
		case *model.Instance:
			types[row.ID] = row.Type
			for _, need := range row.Devices {
				p.Hourly += float64(need.Count) * prices.Of(model.UsageDevice, need.Class)
			}
		case *model.Boot:
			boots = append(boots, row)
		case *model.Volume:
			p.Stopped += float64(row.SizeGiB) * prices.Monthly(model.UsageVolume, row.Type)
		case *model.Interface:
			if row.PublicIP.IsValid() {
				p.Hourly += prices.Of(model.UsageAddress, model.AddressInUse)
			}
		}
	}
	for _, b := range boots {
		p.Hourly += prices.Instance(types[b.Instance], b.VCPUs, b.MemoryMiB)
	}
	p.Hourly += p.Stopped / model.HoursPerMonth
	p.Monthly = p.Hourly * model.HoursPerMonth
	return p
}
