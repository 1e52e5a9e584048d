package report

import (
	"math"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

// MixedUnits is the unit of a quantity that adds hours to storage.
const MixedUnits = "N/A"

// Sum has the amounts of some lines. See model.UsageLine.
type Sum struct {
	Cost, Amortized, OnDemand, Quantity float64
	// Normalized counts instance hours in units of a small instance.
	Normalized float64
	// Unit is the unit of Quantity, MixedUnits, or empty if nothing was added.
	Unit string
}

// Add adds a line's amounts.
func (s *Sum) Add(l *model.UsageLine) {
	s.Cost += l.Cost
	s.Amortized += l.Amortized
	s.OnDemand += l.OnDemand
	s.Quantity += l.Quantity
	if l.Kind == model.UsageInstance {
		s.Normalized += l.Quantity * NormalizationFactor(l.Type)
	}
	unit := l.Kind.Unit()
	if s.Unit == "" {
		s.Unit = unit
	} else if s.Unit != unit {
		s.Unit = MixedUnits
	}
}

var sizeFactors = map[string]float64{"nano": 0.25, "micro": 0.5, "small": 1, "medium": 2, "large": 4, "xlarge": 8}

// NormalizationFactor returns EC2's factor for an instance type's size, or 0 if the size is not one of EC2's.
func NormalizationFactor(instanceType string) float64 {
	_, size, _ := strings.Cut(instanceType, ".")
	if count, ok := strings.CutSuffix(size, "xlarge"); ok && count != "" {
		n, _ := strconv.Atoi(count)
		return float64(n) * sizeFactors["xlarge"]
	}
	return sizeFactors[size]
}

// Metric selects one amount of a Sum. It has Cost Explorer's name.
type Metric string

// The metrics that differ. Accounts share no commitments and get no other discounts, so the blended and net metrics
// equal one of these.
const (
	Unblended  Metric = "UnblendedCost"
	Amortized  Metric = "AmortizedCost"
	Quantity   Metric = "UsageQuantity"
	Normalized Metric = "NormalizedUsageAmount"
)

// Metrics lists all metrics.
var Metrics = []Metric{Amortized, "BlendedCost", "Net" + Amortized, "Net" + Unblended, Normalized, Unblended, Quantity}

// ParseMetric accepts both of AWS's spellings, such as UnblendedCost and UNBLENDED_COST.
func ParseMetric(name string) (Metric, bool) {
	for _, m := range Metrics {
		if strings.EqualFold(string(m), strings.ReplaceAll(name, "_", "")) {
			return m, true
		}
	}
	return "", false
}

// IsCost reports whether the metric is an amount of money.
func (m Metric) IsCost() bool { return m != Quantity && m != Normalized }

// Of returns the metric's amount.
func (m Metric) Of(s Sum) float64 {
	switch m {
	case Amortized, "Net" + Amortized:
		return s.Amortized
	case Quantity:
		return s.Quantity
	case Normalized:
		return s.Normalized
	}
	return s.Cost
}

// Round rounds an amount to ten decimals, which hides the errors of adding floats.
func Round(amount float64) float64 {
	if rounded := math.Round(amount*1e10) / 1e10; rounded != 0 {
		return rounded
	}
	return 0 // never -0
}

// Decimal formats an amount for programs, without an exponent.
func Decimal(amount float64) string { return strconv.FormatFloat(Round(amount), 'f', -1, 64) }

// Readable formats an amount for people. It has two decimals, or two significant digits if it is small.
func Readable(amount float64) string {
	decimals := 2
	if amount = Round(amount); amount != 0 && math.Abs(amount) < 0.01 {
		decimals = 1 - int(math.Floor(math.Log10(math.Abs(amount))))
	}
	return strconv.FormatFloat(amount, 'f', decimals, 64)
}
