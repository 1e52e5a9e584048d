package model

import "time"

// Quota is what an account was granted of something in a region, beyond or below what all have.
type Quota struct {
	ID string // store.Key of account, region and name
	Owned
	Name    string // vcpus-standard
	Granted bool   // Limit holds; else the row has tags alone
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
	By      string // ARN of who asked
	Created time.Time
	Updated time.Time
}
