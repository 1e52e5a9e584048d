package model

import (
	"net/netip"
	"slices"
	"time"
)

// Server is a server of the cluster, with the address that it advertises to the other members.
type Server struct {
	ID      string
	Name    string // a display name
	Address string // the address of its cluster port
	Version string
	Joined  time.Time
	// IPv6 are its machine's IPv6 addresses, sorted, without link-local ones. Guests cannot reach them.
	IPv6 []netip.Addr `since:"11,optional"`
	// BucketStore is the ID of the store of S3 objects that it has, or empty. See Bucket.Store.
	BucketStore string `since:"13,optional"`
	// OtherStores are the sorted IDs of its further stores.
	OtherStores []string `since:"16,optional"`
	// Images are the sorted digests of the imported images whose files it has.
	Images []string `since:"13,optional"`
	// Witness says that it only votes. It stores no buckets, images or telemetry.
	Witness bool `since:"17,optional"`
	// NextAddress is the address to which its cluster port is about to move. Hosts try both addresses.
	NextAddress string `since:"19,optional" json:",omitempty"`
}

// Equal reports whether two rows have the same content.
func (s *Server) Equal(o Server) bool {
	return s.ID == o.ID && s.Name == o.Name && s.Address == o.Address && s.Version == o.Version && s.Joined.Equal(o.Joined) &&
		slices.Equal(s.IPv6, o.IPv6) && s.BucketStore == o.BucketStore && slices.Equal(s.OtherStores, o.OtherStores) &&
		slices.Equal(s.Images, o.Images) && s.Witness == o.Witness && s.NextAddress == o.NextAddress
}

// Stores returns the IDs of all its stores of S3 objects.
func (s *Server) Stores() []string {
	return slices.DeleteFunc(append([]string{s.BucketStore}, s.OtherStores...), func(id string) bool { return id == "" })
}

// APIAddress is the address at which one of the servers answers the API. There is at most one row.
type APIAddress struct {
	ID string // APIAddressID

	// The operator sets the address.
	IP   netip.Addr
	Port int

	// Holder is the server to which the leader has assigned the address. It is empty if no server can hold it.
	Holder string
}

// APIAddressID is the ID of the only APIAddress.
const APIAddressID = "api"

// Membership records that a server or a host was issued a certificate, and whether it is still a member. The rows of
// removed members are kept, so that their IDs are never reused.
type Membership struct {
	ID     string // the server's or host's ID
	Role   string // server or host
	CA     string // digest of the CA that signed its certificate
	Joined time.Time
	// Removed is when the member was removed. It is zero for a current member.
	Removed time.Time
	// Keys are the digests of the member's accepted public keys, in the format of pki.Identity. The last key is that of
	// the current certificate. The key that requested the renewal comes before it and stays valid, because the response
	// may have been lost. If Keys is empty, the first key that the member presents is recorded.
	Keys []string `since:"2,optional"`
	// Fixed has the values that the operator set for a host. Its VCPUs and MemoryMiB are upper limits. For the other
	// values, the host's report is used.
	Fixed Claims `since:"2,optional"`
}

// Authority records the CA rotation that is in progress or finished last. If there is no row, the cluster uses its
// original CA.
type Authority struct {
	ID       string // digest of the new CA's certificate
	Old      string // digest of the old CA's certificate
	Begun    time.Time
	Complete time.Time     // when all members had a certificate from the new CA
	Keep     time.Duration // how long the old CA stays trusted after Complete
	Dropped  time.Time     // when the old CA stopped being trusted; zero until then
}

// Claims are the properties that a host reports about itself and that the rest of the cluster relies on.
type Claims struct {
	Zone      string
	Storage   string // see Host.Storage
	VCPUs     int
	MemoryMiB int
}

// OwnStorage is the value of Claims.Storage with which the operator fixes a host's storage to its local disk.
const OwnStorage = "none"

// JoinToken lets its holder join the cluster. The secret itself is not stored.
type JoinToken struct {
	ID      string
	Hash    string // SHA-256 of the secret, in hex
	Role    string // server or host
	Host    string // the only host that may use the token; empty means any host
	Created time.Time
	Expires time.Time
	Revoked bool
	// Once limits a server token to one server. Tokens from schema 1 can be reused until they expire. A host token is
	// always limited to one host.
	Once bool `since:"2,optional"`
	// Fixed is copied to the Membership of the host that joins with the token.
	Fixed Claims `since:"2"`
	// Used is when the token was last used, and UsedBy is the member that used it. The same key may repeat a request
	// with a single-use token, because the response may have been lost.
	Used    time.Time
	UsedBy  string
	UsedKey string // digest of the key that was signed
}

// Spent reports whether the token is single-use and has been used.
func (t *JoinToken) Spent() bool { return (t.Once || t.Role == "host") && !t.Used.IsZero() }

// Shut returns the reason if the token is revoked or expired at the given time, and "" otherwise.
func (t *JoinToken) Shut(now time.Time) (why string) {
	switch {
	case t.Revoked:
		return "it was revoked"
	case !now.Before(t.Expires):
		return "it expired at " + t.Expires.UTC().Format(time.RFC3339)
	}
	return ""
}

// SealKey identifies a key that seals secrets. The key itself is stored only in the servers' key files.
type SealKey struct {
	ID   string // the key's name in package seal
	Made time.Time
	// InForce is when the key was activated. It is zero until a majority of the voters have the key. New secrets are
	// sealed with the key that was activated last.
	InForce time.Time
}
