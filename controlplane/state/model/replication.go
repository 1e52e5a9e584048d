package model

import (
	"cmp"
	"time"
)

// TagReplicate on an instance has the time between its replicas, such as 5m, or "off". It overrides ReplicationSettings.Every.
const TagReplicate = "mica:replicate"

// TagKeptFrom is on a volume that a failover has left on the old host. Its value is the volume whose disk it was.
const TagKeptFrom = "mica:kept-from"

// ReplicationSettingsID is the ID of the only ReplicationSettings.
const ReplicationSettingsID = "replication"

// ReplicationSettings are the cluster's settings for replicas. Without a row, they have their zero values.
type ReplicationSettings struct {
	ID string
	// Every is the time between the replicas of instances without TagReplicate. 0 means that they have none.
	Every time.Duration
	// Automatic makes the leader fail instances over when their host is lost and fenced.
	Automatic bool
}

// PassphraseID returns the ID from which the passphrase of the volume's file is derived.
func (v *Volume) PassphraseID() string { return cmp.Or(v.EncryptedAs, v.ID) }
