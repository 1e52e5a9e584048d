package model

import "time"

// FeatureSites says that a host keeps the copies of other sites, sends this cloud's, and loads volumes from such a copy.
const FeatureSites = "sites"

// The tags of a recovery at another site.
const (
	// TagRecoveredFrom names the site and the original of a recovered resource. It is only for people.
	TagRecoveredFrom = "mica:recovered-from"
	// TagRecoveryFor reserves an Elastic IP for the recovered instance with that name, so that a DNS record can exist before it.
	TagRecoveryFor = "mica:recovery-for"
)

// Site is another cloud that this cloud exchanges copies with. Package site writes it.
//
// The cloud that has issued an invitation accepts the other's connections, and keeps its backups. Two clouds can invite each
// other, and each then has one row with both halves.
type Site struct {
	Name    string
	Created time.Time

	// URL, CA and Secret are set if this cloud has accepted the other's invitation. CA is PEM.
	URL    string
	CA     []byte
	Secret string `sealed:"own"`
	// Rate limits the connections in each direction, in bits per second. Zero is no limit.
	Rate int64
	Sent SiteSent
	// Kept is what the other cloud has last said about the backups that it keeps for this one.
	Kept SiteStorage

	// Invited is set if this cloud has invited the other. The hashes are the SHA-256 of the other's secret and of the invitation.
	Invited        bool
	SecretHash     string
	InvitationHash string
	InvitationEnds time.Time
	// InvitationUsed means that the invitation was exchanged for the secret.
	InvitationUsed bool
	Held           SiteStorage

	// Host has the store for the other cloud's copies and for moves, in the directory Dir.
	Host, Dir string
	// Scrubbed counts the parts of the store that were read in the current pass. Swept is when unused blobs were last deleted.
	Scrubbed int
	Swept    time.Time

	// Contact is when the clouds last exchanged their news, accurate to some minutes. Trouble says why the last attempt failed.
	Contact time.Time
	Trouble string
	// News is the other cloud's last news as JSON. It can have the key of a move.
	News []byte `sealed:"own"`

	// MoveKey opens the instances that are moving to the other cloud. RecoveryKey opens the other cloud's copy during a recovery.
	MoveKey     []byte `sealed:"own"`
	RecoveryKey []byte `sealed:"own"`

	// Drill is the last rehearsal of a recovery of the other cloud here.
	Drill SiteDrill
}

// SendsBackups reports whether this cloud copies its backups to the site.
func (s *Site) SendsBackups() bool { return s.URL != "" }

// SiteSent is the newest backup that has arrived at the other site.
type SiteSent struct {
	Backup string
	Root   string    // the digest of the copy
	Made   time.Time // when the backup began
	Copied time.Time
	// Instances counts the instances that the other site can recover. Omitted says what it cannot recover.
	Instances int
	Omitted   []string
	// Seed is the digest of the copy on a disk that is on its way. Nothing is sent until the other site has imported it.
	Seed string
	// Trouble says why the last attempt failed.
	Trouble string
}

// SiteStorage describes the backups that one cloud keeps for another.
type SiteStorage struct {
	Quota int64 `json:"quota"`
	// Keep is how long a copy stays after the next one has arrived.
	Keep time.Duration `json:"keep"`
	Used int64         `json:"used"`

	Copies int `json:"copies"`
	// Newest is the digest of the newest copy. Made is when its backup began, by the sender's clock.
	Newest   string    `json:"newest,omitempty"`
	Made     time.Time `json:"made,omitzero"`
	Received time.Time `json:"received,omitzero"`
	// Interval is the time between the sender's backups, as far as it has said.
	Interval time.Duration `json:"interval,omitempty"`

	// Verified is when the last complete reading of the store began. Incomplete means that the newest copy has lost a blob.
	Verified   time.Time `json:"verified,omitzero"`
	Incomplete bool      `json:"incomplete,omitempty"`
	// Verifying is when the current reading began, or zero.
	Verifying time.Time `json:"verifying,omitzero"`
	// Trouble says why the store cannot be used or tidied.
	Trouble string `json:"trouble,omitempty"`
}

// SiteDrill is the result of a rehearsed recovery. The zero value means that there was none.
type SiteDrill struct {
	At   time.Time     `json:"at,omitzero"`
	Took time.Duration `json:"took,omitempty"` // until the last guest had answered
	// Made is when the backup began that the drill has used.
	Made time.Time `json:"made,omitzero"`
	// Passed and Failed count the instances.
	Passed int `json:"passed"`
	Failed int `json:"failed"`
	// Partial means that only chosen instances took part.
	Partial bool `json:"partial,omitempty"`
}

// SitePair records that an instance, VPC, subnet, route table or security group here was recovered from one at another site.
// Tags cannot do that, because their accounts can change them.
type SitePair struct {
	Site        string
	Here, There string
	Drill       bool // the resource belongs to a drill
}

// SiteSnapshot locates a snapshot in another site's copy. The zero value means an ordinary snapshot.
//
// Such a snapshot has no owner and is deleted from the start. Its row lasts until its volume has loaded.
type SiteSnapshot struct {
	Site   string
	Host   string // that has the copy
	Folder string // the snapshot's name in the copy
}
