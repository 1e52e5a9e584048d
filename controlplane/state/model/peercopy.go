package model

import "time"

// PeerCopyKind says what a PeerCopy is a copy of.
type PeerCopyKind string

// The kinds of peer copies, with their Subject.
const (
	PeerSnapshots PeerCopyKind = "snapshots" // Snapshot.Line
	PeerBucket    PeerCopyKind = "bucket"    // Bucket.StableID
	PeerImage     PeerCopyKind = "image"     // the digest of an imported image
	PeerState     PeerCopyKind = "state"     // empty
)

// Key names the data that has a kind and a subject.
func (k PeerCopyKind) Key(subject string) string { return string(k) + "/" + subject }

// RepositoryOn returns the repository in which a host keeps this kind of copy, or "".
func (k PeerCopyKind) RepositoryOn(h *Host) string {
	if k == PeerSnapshots {
		return h.Repository
	}
	return h.PeerCopies
}

// PeerCopy is a host's copy of data that only one other machine has. The row exists from before the first write until after the last
// deletion. Package backup writes it.
type PeerCopy struct {
	Kind       PeerCopyKind
	Subject    string
	Repository string
	// Folders are the snapshots that may have files there. Snapshot.PeerCopy says which of them are complete.
	// Collected are those among them that were already deleted at the last collection.
	Folders, Collected []string

	Saved    time.Time // when the last complete copy began; zero if the copy cannot be used
	Verified time.Time // when all of it was last read
	Next     time.Time // the earliest time at which a bucket or the state is copied again
	Problem  string    // why the last attempt failed
	Full     bool      // the Problem is a lack of space
	Removing bool

	// Repaired is when damage was last found in the copy or its original, and RepairedOn is the name of that host.
	Repaired   time.Time
	RepairedOn string
}

// ID returns the row's key.
func (c *PeerCopy) ID() string { return c.Kind.Key(c.Subject) + "/" + c.Repository }

// DamageNotCopied is the Damage of a snapshot that was missing from the peer copy which has replaced its repository.
const DamageNotCopied = "it was lost with its host before its peer copy was complete"

// IsIn reports whether a repository has the snapshot, as the original or as a peer copy.
func (s *Snapshot) IsIn(repository string) bool {
	return s.Repository == repository || (s.PeerCopy != "" && s.PeerCopy == repository)
}
