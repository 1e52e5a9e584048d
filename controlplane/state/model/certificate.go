package model

import "time"

// Certificate is a TLS certificate for load balancer listeners. It was either imported by a user or has a
// CertificateRequest. A requested certificate has no Leaf, Chain and Key until it is issued.
type Certificate struct {
	ID string // its ARN
	Owned
	Leaf, Chain       string // PEM
	Key               string `sealed:"own"` // PEM
	Created, Imported time.Time
	Tags              Tags
}
