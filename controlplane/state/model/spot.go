package model

import (
	"time"
)

// Spot is what an instance has that runs in spare room.
type Spot struct {
	Request string    // sir-...; empty for an instance on demand
	Action  string    // at an interruption: terminate or stop
	AtRisk  time.Time // since when an interruption is likely
	Ends    time.Time // when it is interrupted; zero until it is given notice
	Why     string    // as status codes end: no-capacity or by-price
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
	MaxPrice             float64 // 0 is any
	From, Until, Created time.Time
	Tags                 Tags

	Instance, Zone       string
	State, Code, Message string
	Updated              time.Time
	// ActsFor is the user or role with whose permissions it launches its instance.
	ActsFor Delegation `since:"8"`
}

// SpotPrice is what Spot instances cost in a zone from a time on, as a share of the price on demand.
type SpotPrice struct {
	ID      string       // the zone
	History []PricePoint // the oldest first
}

// PricePoint is a change of a SpotPrice.
type PricePoint struct {
	At    time.Time
	Share float64
}

// Fleet launches instances of several sorts up to a capacity.
type Fleet struct {
	ID string // fleet- or sfr-, and a UUID
	Owned
	Request          []byte // JSON: parameters of CreateFleet
	Config           []byte `sealed:"alike"` // JSON: what RequestSpotFleet said, of which Request was made; empty for CreateFleet
	Created, Deleted time.Time
	Ends             bool // its instances end with it
	Members          []FleetMember
	Failure          Reason // of its last launch
	Tags             Tags
	// ActsFor is the user or role with whose permissions it launches its instances.
	ActsFor Delegation `since:"8"`
}

// FleetMember is an instance that a fleet has launched.
type FleetMember struct {
	Instance, Type string
	Option         int // which of the fleet's overrides it is of
	Weight         float64
	Spot           bool
}
