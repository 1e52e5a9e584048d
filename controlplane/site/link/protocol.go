package link

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/sitecopy"
)

// Prefix begins the protocol's paths on the API's port. No bucket's name begins with an underscore.
const Prefix = "/_mica/site/v1/"

// The paths below Prefix. No request deletes or changes anything that was stored.
const (
	PathRedeem  = "redeem"   // POST a Redemption, with the invitation's secret
	PathNews    = "news"     // POST News, and get the other site's
	PathCopies  = "copies"   // GET the list of sitecopy.Copy; POST a Commitment
	PathMissing = "missing/" // POST, followed by a root's digest
	PathBlobs   = "blobs/"   // GET or PUT, followed by the blob's digest
	PathVerify  = "verify"   // POST to have all blobs read again
)

// MaxMessage is the size of the largest JSON body in bytes.
const MaxMessage = 4 << 20

// Redemption exchanges an invitation for a secret that only the invited site knows.
type Redemption struct {
	SecretHash string `json:"secret_hash"`
}

// Commitment says that a copy has been sent completely.
type Commitment struct {
	Root sitecopy.Digest `json:"root"`
	Kind sitecopy.Kind   `json:"kind"`
}

// News is what one site tells the other, about once a minute. It always describes the present, so a lost message costs nothing.
type News struct {
	// Storage and CA come from the inviting site. CA has the next CA too while it is being replaced.
	Storage *model.SiteStorage `json:"storage,omitempty"`
	CA      []byte             `json:"ca,omitempty"`
	// Interval comes from the invited site. It is the time between its backups.
	Interval time.Duration `json:"interval,omitempty"`

	// Guests are the listener's instances that the speaker has recovered, by the listener's IDs.
	Guests map[string]Guest `json:"guests,omitempty"`
	// Drill is the speaker's last rehearsal of recovering the listener.
	Drill model.SiteDrill `json:"drill,omitzero"`

	Offer  *Offer  `json:"offer,omitempty"`
	Answer *Answer `json:"answer,omitempty"`
}

// Guest is a recovered instance.
type Guest struct {
	ID      string `json:"id"` // the speaker's
	Running bool   `json:"running,omitempty"`
}

// Offer says that the speaker wants to move instances to the listener.
type Offer struct {
	Move string `json:"move"` // the ID of the speaker's job
	// Root is the newest copy of the instances, and Key opens its description.
	Root sitecopy.Digest `json:"root"`
	Key  []byte          `json:"key"`
	// Final means that the instances were stopped before this copy. The speaker starts them again only if the Answer allows it.
	Final bool `json:"final,omitempty"`
}

// Answer says that the speaker's operator has accepted an Offer.
type Answer struct {
	Move string `json:"move"`
	// Has is the newest copy that the speaker has completely.
	Has sitecopy.Digest `json:"has,omitzero"`
	// Progress says what the speaker's job is doing.
	Progress string `json:"progress,omitempty"`
	// Ended means that the speaker creates no more instances. Arrived then has the listener's IDs of those that it has.
	Ended   bool     `json:"ended,omitempty"`
	Arrived []string `json:"arrived,omitempty"`
	Error   string   `json:"error,omitempty"`
}
