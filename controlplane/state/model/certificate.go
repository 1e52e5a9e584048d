package model

import "time"

// Certificate is one that a user has imported for listeners of load balancers.
type Certificate struct {
	ID string // its ARN
	Owned
	Leaf, Chain       string // PEM
	Key               string `sealed:"own"` // PEM
	Created, Imported time.Time
	Tags              Tags
}
