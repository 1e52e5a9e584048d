package model

import (
	"net/netip"
	"slices"
	"time"
)

// Server is a server of the cluster: where the others reach it, as it said itself.
type Server struct {
	ID      string
	Name    string // for people
	Address string // of its cluster port
	Version string
	Joined  time.Time
	// IPv6 are its machine's IPv6 addresses, sorted, without link-local ones. Guests cannot reach them.
	IPv6 []netip.Addr `since:"11"`
	// BucketStore is the ID of the store of S3 objects that it has, or empty. See Bucket.Store.
	BucketStore string `since:"13"`
	// Images are the sorted digests of the imported images whose files it has.
	Images []string `since:"13"`
}

// Equal reports whether two rows have the same content.
func (s *Server) Equal(o Server) bool {
	return s.ID == o.ID && s.Name == o.Name && s.Address == o.Address && s.Version == o.Version && s.Joined.Equal(o.Joined) &&
		slices.Equal(s.IPv6, o.IPv6) && s.BucketStore == o.BucketStore && slices.Equal(s.Images, o.Images)
}

// Membership says that a server or a host was given a certificate, and whether it is
// still good. Rows of removed members stay until the last certificate of theirs has ended.
type Membership struct {
	ID     string // the server's or the host's
	Role   string // server or host
	CA     string // digest of the authority that signed
	Joined time.Time
	// Removed is when the member was shut out; zero while it is in.
	Removed time.Time
	// Keys are digests of the public keys with which it is let in, as pki.Identity has them: that
	// of its certificate, and before it the one of the certificate that this was renewed with, as
	// the answer may have been lost. Without any the first one that it shows is written here.
	Keys []string `since:"2"`
	// Fixed is what the operator says of a host; the host's word counts for the rest.
	Fixed Claims `since:"2"`
}

// Authority is the certificate authority that took another's place last, or is about to. While
// there is none the one of the beginning is in force.
type Authority struct {
	ID       string // digest of its certificate
	Old      string // and of that whose place it takes
	Begun    time.Time
	Complete time.Time     // when all members had a certificate by it
	Keep     time.Duration // how long the old one is trusted after that
	Dropped  time.Time     // when it was trusted no more; zero until then
}

// Claims are what a host says of itself, and what others rely on.
type Claims struct {
	Zone      string
	Storage   string // as Host has it
	VCPUs     int
	MemoryMiB int
}

// OwnStorage stands, where the operator fixes a host's storage, for its own disk.
const OwnStorage = "none"

// JoinToken lets its holder join. The secret itself is kept nowhere.
type JoinToken struct {
	ID      string
	Hash    string // SHA-256 of the secret, in hex
	Role    string // server or host
	Host    string // the one host that may use it; empty for any
	Created time.Time
	Expires time.Time
	Revoked bool
	// Once says that a server's token is good for one server. Those of schema 1 are good until
	// they expire. A host's is good for one host whatever this says.
	Once bool `since:"2"`
	// Fixed is for the membership of the host that joins with it.
	Fixed Claims `since:"2"`
	// Used is when it was used last, and UsedBy by whom. Of a token that is good once the same
	// key may ask again, as the answer may have been lost.
	Used    time.Time
	UsedBy  string
	UsedKey string // digest of the key that was signed
}

// Spent reports whether the token was good once and has been used.
func (t *JoinToken) Spent() bool { return (t.Once || t.Role == "host") && !t.Used.IsZero() }

// Shut says why a token cannot be used at a time; empty if it can.
func (t *JoinToken) Shut(now time.Time) (why string) {
	switch {
	case t.Revoked:
		return "it was revoked"
	case !now.Before(t.Expires):
		return "it expired at " + t.Expires.UTC().Format(time.RFC3339)
	}
	return ""
}

// SealKey is a key that secrets are sealed with. The key itself is in the servers' key files alone.
type SealKey struct {
	ID   string // as package seal names it
	Made time.Time
	// InForce is since when it seals; zero until most servers have it. The latest one seals.
	InForce time.Time
}
