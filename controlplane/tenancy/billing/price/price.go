// Package price has the operator's prices. A change applies from the moment that it is made.
package price

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
)

// The two rates that give the price of an instance type without its own rate. All other rates are named after a
// model.UsageKind, optionally followed by a colon and a type: volume:gp2.
const (
	VCPU   = "vcpu"
	Memory = "memory"
)

// DefaultCurrency is the currency until the operator names another.
const DefaultCurrency = "USD"

const (
	maxRates = 500
	maxRate  = 1e9
	// keptLists bounds the history, which only has to cover usage that is not charged yet.
	keptLists = 50
)

// defaults are near EC2's prices, so that budgets and Spot limits written for EC2 make sense. Data transfer is free.
var defaults = map[string]float64{
	VCPU: 0.001, Memory: 0.01, "device": 0,
	"volume": 0.08, "snapshot": 0.05, "bucket": 0.023, "file-system": 0.30,
	"address": 0.005, "nat-gateway": 0.045, "vpc-endpoint": 0.01, "load-balancer": 0.0225,
	"transfer:internet-out": 0, "transfer:internet-in": 0, "transfer:zone": 0, "transfer:nat": 0,
}

// types has the kinds that can have a rate for each type. An empty list allows any name.
var types = map[model.UsageKind][]string{
	model.UsageInstance: {},
	model.UsageDevice:   {},
	model.UsageVolume:   {"gp2", "gp3", "io1", "io2", "sc1", "st1", "standard"},
	model.UsageAddress:  {model.AddressIdle, model.AddressInUse},
	model.UsageBalancer: {model.BalancerApplication, model.BalancerNetwork},
}

var (
	validType     = lazy.Regexp(`^[\w.-]{1,100}$`)
	validCurrency = lazy.Regexp(`^[\pL\p{Sc}][\pL\pM\p{Sc}]{0,15}$`)
)

// List is a price list. The zero value has the default rates.
type List model.PriceList

// History has price lists, oldest first. It is never empty.
type History []List

// ReadHistory returns the defaults, followed by the operator's recent lists.
func ReadHistory(r store.Reader) History {
	h := History{{Currency: DefaultCurrency}}
	for row := range store.PriceLists.List(r) {
		h = append(h, List(*row))
	}
	if len(h) > keptLists { // older lists may be gone, and the oldest kept list is nearer to them than the defaults
		return h[1:]
	}
	return h
}

// At returns the list in force at a time, and when the next list begins. That is zero for the newest list.
func (h History) At(t time.Time) (l List, until time.Time) {
	i := len(h) - 1
	for ; i > 0 && h[i].From.After(t); i-- {
		until = h[i].From
	}
	return h[i], until
}

// Current returns the newest list.
func Current(r store.Reader) List {
	h := ReadHistory(r)
	return h[len(h)-1]
}

func (l List) rate(name string) float64 {
	if rate, ok := l.Rates[name]; ok {
		return rate
	}
	return defaults[name]
}

// Instance returns the On-Demand price of an instance for an hour, without its devices and volumes.
func (l List) Instance(instanceType string, vCPUs, memoryMiB int) float64 {
	if rate, ok := l.Rates["instance:"+instanceType]; ok {
		return rate
	}
	return l.rate(VCPU)*float64(vCPUs) + l.rate(Memory)*float64(memoryMiB)/1024
}

// Of returns the price of one unit of anything but an instance: a GiB-month of storage, a GiB of data transfer, otherwise an hour.
func (l List) Of(kind model.UsageKind, typ string) float64 {
	if rate, ok := l.Rates[string(kind)+":"+typ]; ok {
		return rate
	}
	return l.rate(string(kind))
}

// Monthly returns the price of one GiB or one resource for a month. Like Of, it is not for instances.
func (l List) Monthly(kind model.UsageKind, typ string) float64 {
	if kind.Storage() {
		return l.Of(kind, typ)
	}
	return l.Of(kind, typ) * model.HoursPerMonth
}

// All returns every rate by name, including the defaults.
func (l List) All() map[string]float64 {
	all := maps.Clone(defaults)
	maps.Copy(all, l.Rates)
	return all
}

// Spot returns the Spot price that is a share of an On-Demand price, with the six decimals that EC2 shows.
func Spot(onDemand, share float64) float64 { return math.Round(1e6*share*onDemand) / 1e6 }

// Unit returns what a rate is the price of.
func Unit(name string) string {
	switch kind, _, _ := strings.Cut(name, ":"); {
	case kind == Memory:
		return "GiB-hour"
	case model.UsageKind(kind).Storage():
		return "GiB-month"
	case model.UsageKind(kind) == model.UsageTransfer:
		return "GiB"
	}
	return "hour"
}

// Set changes rates from now on. A nil rate returns to its default, and an empty currency keeps the current currency.
func Set(tx *store.Tx, currency string, rates map[string]*float64) error {
	old := Current(tx)
	next := model.PriceList{From: tx.Now(), Currency: cmp.Or(currency, old.Currency), Rates: map[string]float64{}}
	if !validCurrency.MatchString(next.Currency) {
		return invalid("invalid currency %q: expected up to 16 letters, such as EUR or credits", currency)
	}
	maps.Copy(next.Rates, old.Rates)
	for _, name := range slices.Sorted(maps.Keys(rates)) {
		if err := checkName(name); err != nil {
			return err
		}
		switch rate := rates[name]; {
		case rate == nil:
			delete(next.Rates, name)
		case *rate >= 0 && *rate <= maxRate:
			next.Rates[name] = *rate
		default:
			return invalid("invalid price %v for %s: expected 0 to %.0f", *rate, name, maxRate)
		}
	}
	if len(next.Rates) > maxRates {
		return invalid("a price list can have at most %d prices", maxRates)
	}
	if next.Currency == old.Currency && maps.Equal(next.Rates, old.Rates) {
		return nil
	}
	if err := store.PriceLists.Put(tx, &next); err != nil {
		return err
	}
	if all := slices.Collect(store.PriceLists.List(tx)); len(all) > keptLists {
		return store.PriceLists.Delete(tx, store.Due(all[0].From))
	}
	return nil
}

func checkName(name string) error {
	if _, ok := defaults[name]; ok {
		return nil
	}
	kind, typ, _ := strings.Cut(name, ":")
	allowed, typed := types[model.UsageKind(kind)]
	switch {
	case !typed || !validType.MatchString(typ):
		return invalid("unknown price %q: expected instance:TYPE, volume:TYPE, device:CLASS, or one of %s",
			name, strings.Join(slices.Sorted(maps.Keys(defaults)), ", "))
	case len(allowed) > 0 && !slices.Contains(allowed, typ):
		return invalid("unknown price %q: the types of %s are %s", name, kind, strings.Join(allowed, ", "))
	}
	return nil
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}
