package model

import "time"

// ConnectKey is an SSH key that somebody sent to an instance by EC2 Instance Connect. It lets them in for a minute.
type ConnectKey struct {
	ID       string // store.Key(instance, user, digest of the key)
	Instance string
	User     string // in the guest; empty for the serial console
	Line     string // as in authorized_keys, without a comment
	By       string // the ARN of who sent it
	Request  string // the id of the call
	Ends     time.Time
}
