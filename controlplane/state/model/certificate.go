package model

import "time"

// Certificate is for listeners of load balancers. A user has imported it, or it has a CertificateRequest. A requested
// certificate has no Leaf, Chain and Key until it is issued.
type Certificate struct {
	ID string // its ARN
	Owned
	Leaf, Chain       string // PEM
	Key               string `sealed:"own"` // PEM
	Created, Imported time.Time
	Tags              Tags
}
