package model

import (
	"time"
)

// Spot has the fields of a Spot instance, which runs on spare capacity.
type Spot struct {
	Request string    // sir-...; empty for an On-Demand instance
	Action  string    // the interruption behavior: terminate or stop
	AtRisk  time.Time // when an interruption became likely
	Ends    time.Time // when it will be interrupted; zero until it gets an interruption notice
	Why     string    // the suffix of the status code: no-capacity or by-price
}

// The states of a Spot request.
const (
	SpotOpen      = "open"
	SpotActive    = "active"
	SpotDisabled  = "disabled" // its instance is stopped
	SpotClosed    = "closed"
	SpotCancelled = "cancelled"
)

// SpotRequest asks for one Spot instance.
type SpotRequest struct {
	ID string // sir-...
	Owned
	Launch               []byte `sealed:"alike"` // JSON: parameters of RunInstances
	Persistent           bool
	Action               string
	MaxPrice             float64 // 0 means no limit
	From, Until, Created time.Time
	Tags                 Tags

	Instance, Zone       string
	State, Code, Message string
	Updated              time.Time
	// ActsFor is the user or role whose permissions are used to launch the instance.
	ActsFor Delegation `since:"8,optional"`
}

// SpotPrice is the Spot price history of a zone. Each price is a fraction of the On-Demand price.
type SpotPrice struct {
	ID      string       // the zone
	History []PricePoint // oldest first
}

// PricePoint is a change of a SpotPrice.
type PricePoint struct {
	At    time.Time
	Share float64
}

// Fleet is an EC2 Fleet or a Spot Fleet. It launches instances of several types up to a target capacity.
type Fleet struct {
	ID string // fleet- or sfr-, and a UUID
	Owned
	Request          []byte // JSON: parameters of CreateFleet
	Config           []byte `sealed:"alike"` // JSON: the RequestSpotFleet input behind Request; empty for CreateFleet
	Created, Deleted time.Time
	Ends             bool // its instances are terminated with the fleet
	Members          []FleetMember
	Failure          Reason // why its last launch failed
	Tags             Tags
	// ActsFor is the user or role whose permissions the fleet uses to launch instances.
	ActsFor Delegation `since:"8,optional"`
}

// FleetMember is an instance that a fleet has launched.
type FleetMember struct {
	Instance, Type string
	Option         int // the index of the fleet's override that it was launched from
	Weight         float64
	Spot           bool
}
