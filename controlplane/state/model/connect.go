package model

import "time"

// ConnectKey is an SSH public key that was sent to an instance with EC2 Instance Connect. It is valid for one minute.
type ConnectKey struct {
	ID       string // store.Key(instance, user, digest of the key)
	Instance string
	User     string // the guest's OS user; empty for the serial console
	Line     string // as in authorized_keys, without a comment
	By       string // the caller's ARN
	Request  string // the request ID
	Ends     time.Time
}
