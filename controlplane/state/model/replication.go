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
	// BandwidthKiB limits what each host sends for all its replicas together, in KiB per second. 0 means no limit.
	BandwidthKiB int `since:"23"`
}

// ReplicaPlan says where and when the operator wants the replicas of an instance or a file system.
type ReplicaPlan struct {
	// Peer is the ID of the host that gets them, and Pool is the name of a pool there. Mica chooses those that are empty.
	Peer string
	Pool string
	// Requested is the state's time of the last `mica replication now`.
	Requested time.Time
	// OverQuota says why the account's quota allows no further replica, or is empty. Package replication writes it.
	OverQuota string
}

// ReplicaTransfer describes the copy of one volume for a replica.
type ReplicaTransfer struct {
	// Resumable says that its host records which blocks have arrived, so that a later snapshot can reuse them.
	Resumable bool
	// Reuses lists the interrupted snapshots whose blocks it may refer to. It is empty once the snapshot has failed.
	Reuses []string
	// BandwidthKiB is that of the ReplicationSettings.
	BandwidthKiB int

	// DataMiB is how much data the volume has, before compression. 0 means unknown.
	DataMiB int
	// Interrupted says that the snapshot is in the error state although nothing is wrong with its volume or its peer.
	Interrupted bool
	// NoRoom says that it has failed because its repository was too full.
	NoRoom bool
	// Failed is when it entered the error state.
	Failed time.Time

	// Furthest is the highest percentage that the preceding, interrupted replicas have reached. Stalls counts how many of the last
	// ones got no further.
	Furthest int
	Stalls   int
}

// A HeldDisk is the file that a volume has left on its previous host. That host keeps it until it has converted it into a replica.
type HeldDisk struct {
	// File is the volume ID under which the host keeps the file. No volume has that ID, so the volume itself can return at any time.
	File string
	// ImageDigest is the image that the file overlays, and EncryptedAs is the volume for which it was encrypted. Both may be empty.
	ImageDigest string
	EncryptedAs string
}

// IsHeld reports whether a snapshot's data is still a HeldDisk.
func (s *Snapshot) IsHeld() bool { return s.State == SnapshotPending && s.Held.File != "" }

// Protects reports whether a volume can return to a snapshot after the loss of its host.
func (s *Snapshot) Protects() bool { return s.Usable() || s.IsHeld() }

// PassphraseID returns the ID from which the passphrase of the volume's file is derived.
func (v *Volume) PassphraseID() string { return cmp.Or(v.EncryptedAs, v.ID) }
