package model

import (
	"time"
)

// UsageKind is what the ledger charges for.
type UsageKind string

// The kinds of usage. Quantities are in hours, except for storage and data transfer: see Unit.
const (
	UsageInstance UsageKind = "instance"        // Type is the instance type
	UsageCapacity UsageKind = "unused-capacity" // free slots of a capacity reservation; Type is the instance type
	UsageDevice   UsageKind = "device"          // Type is the class of a host device
	UsageVolume   UsageKind = "volume"          // Type is the volume type
	UsageSnapshot UsageKind = "snapshot"
	UsageBucket   UsageKind = "bucket"
	UsageFiles    UsageKind = "file-system"
	UsageAddress  UsageKind = "address" // a public IPv4 address; Type is AddressInUse or AddressIdle
	UsageNAT      UsageKind = "nat-gateway"
	UsageEndpoint UsageKind = "vpc-endpoint"
	UsageBalancer UsageKind = "load-balancer" // Type is application or network
	UsageTransfer UsageKind = "transfer"      // Type is one of TransferTypes
	UsageFee      UsageKind = "recurring-fee" // of a commitment; Type is the instance type of a Reserved Instance
	UsageUpfront  UsageKind = "upfront-fee"   // likewise; its quantity is zero
)

// The types of UsageAddress.
const (
	AddressInUse = "in-use"
	AddressIdle  = "idle"
)

// TransferTypes are the types of UsageTransfer.
var TransferTypes = []string{"internet-out", "internet-in", "zone", "nat"}

// HoursPerMonth converts between hourly and monthly prices.
const HoursPerMonth = 730

// Storage reports whether the kind is counted in GiB-months.
func (k UsageKind) Storage() bool {
	return k == UsageVolume || k == UsageSnapshot || k == UsageBucket || k == UsageFiles
}

// Unit returns the unit of the kind's quantities, as Cost Explorer names it.
func (k UsageKind) Unit() string {
	if k.Storage() {
		return "GB-Mo"
	}
	if k == UsageTransfer {
		return "GB"
	}
	return "Hrs"
}

// The purchase options of usage.
const (
	PurchaseOnDemand    = ""
	PurchaseSpot        = "spot"
	PurchaseReserved    = "reserved"
	PurchaseSavingsPlan = "savings-plan"
)

// UsageOther replaces tag values, and then types, once a day has too many lines.
const UsageOther = "(other)"

// UsageLine is the sum of a day's usage that agrees in all fields from Kind to Tags. A correction can make it negative.
type UsageLine struct {
	Kind       UsageKind
	Type       string
	Region     string
	Zone       string // empty for regional resources
	Purchase   string
	Commitment string // the ID of the commitment that covers the usage, or whose fee this is
	Tags       Tags   // the cost allocation tags

	Quantity float64 // in Kind.Unit()
	// Cost is what the account is charged: AWS's unblended cost. It is zero for usage that a commitment covers.
	Cost float64
	// Amortized moves a commitment's fees to the usage that it covers. Its UsageFee line keeps the unused rest.
	Amortized float64
	// OnDemand is the cost at On-Demand prices. It is zero for fees.
	OnDemand float64
}

// UsageDay has the usage of one account on one day. Package ledger writes it.
type UsageDay struct {
	Account string
	Day     time.Time // midnight, UTC
	Lines   []UsageLine
}

// UsageMark says up to when the ledger has charged a resource. An account's own mark, whose Resource is empty, applies
// to all its resources without a mark.
type UsageMark struct {
	Account  string
	Resource string
	Through  time.Time
}

// MeterReading has the bytes that one of a host's meters has counted since it was created, by type of data transfer.
type MeterReading struct {
	VPC        string
	Generation uint64
	Bytes      map[string]uint64
}

// TransferMeter has the totals up to which the ledger has charged one of a host's meters.
type TransferMeter struct {
	Host       string
	Generation uint64
	Bytes      map[string]uint64 // by type
	Charged    time.Time
}

// RunTime is how long a boot's guest ran.
type RunTime struct {
	// Began is when the servers learned that the guest runs. It is zero if that was before schema 12.
	Began time.Time
	// Measured is what the host's monotonic clock counted. The host reports it with the boot's end.
	Measured time.Duration
	// Assumed is the end that the ledger charged up to without a measurement. Package ledger writes it.
	Assumed time.Time
}

// BucketSize is the last measured size of a bucket's objects.
type BucketSize struct {
	Name string
	Owned
	Bytes int64
	Tags  Tags // the bucket's, when it was measured
}

// UsageSettings is the ledger's only row of settings.
type UsageSettings struct {
	Began   time.Time // earlier usage is not charged
	TagKeys []string  // the active cost allocation tags, sorted
	// TagsChanged has when each of TagKeys was activated.
	TagsChanged map[string]time.Time
}

// PriceList has the operator's prices from a time on.
type PriceList struct {
	From     time.Time
	Currency string
	Rates    map[string]float64 // the rates that differ from the defaults, by their names in package price
}

// Offering is a Reserved Instance or a Savings Plan that the operator sells.
type Offering struct {
	ID       string // a UUID
	Purchase string // PurchaseReserved or PurchaseSavingsPlan
	Region   string // empty for a Savings Plan without a Family
	Zone     string // of a zonal Reserved Instance
	Family   string // limits a Savings Plan to one instance family

	// The instance type of a Reserved Instance, and its size.
	InstanceType string
	VCPUs        int
	MemoryMiB    int

	Term     time.Duration
	Discount float64 // percent off the On-Demand price
	Upfront  float64 // percent of the term's price that is charged at the purchase
	Created  time.Time
}

// Commitment is an account's purchase of an offering.
type Commitment struct {
	ID string // a UUID
	Owned
	Offering Offering // as it was at the purchase
	Count    int      // Reserved Instances; 1 for a Savings Plan
	// Hourly is the hourly price of one of the Count units, including its share of the upfront fee.
	Hourly     float64
	Start, End time.Time
	// Reservation is the capacity reservation of a zonal Reserved Instance.
	Reservation string
	Tags        Tags
}

// UpfrontFee returns the fee for one of the Count units that is charged at the purchase.
func (c *Commitment) UpfrontFee() float64 {
	return c.Hourly * c.Offering.Term.Hours() * c.Offering.Upfront / 100
}

// RecurringFee returns the hourly fee for one of the Count units, without the upfront fee.
func (c *Commitment) RecurringFee() float64 { return c.Hourly * (100 - c.Offering.Upfront) / 100 }
