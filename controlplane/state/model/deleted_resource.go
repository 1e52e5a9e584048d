package model

import "time"

// DeletedResource is an EC2 resource that is still listed after its deletion. It is in its own table, so only the
// Describe actions see it. It counts against no quota, and blocks no other deletion.
type DeletedResource struct {
	ID string // of the resource
	Owned
	Type    string // as in ARNs
	Deleted time.Time
	Row     []byte // the resource's last row, as JSON
}
