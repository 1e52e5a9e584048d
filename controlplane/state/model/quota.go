package model

import "time"

// Quota is an account's quota in a region, if it is higher or lower than the default.
type Quota struct {
	ID string // store.Key of account, region and name
	Owned
	Name    string // such as vcpus-standard
	Granted bool   // Limit applies; otherwise the row only stores tags
	Limit   int
	Tags    Tags
}

// QuotaRequest is an account's request for a higher quota.
type QuotaRequest struct {
	ID string
	Owned
	Name    string
	Wanted  int
	Status  string // PENDING, APPROVED or DENIED
	By      string // the requester's ARN
	Created time.Time
	Updated time.Time
}
