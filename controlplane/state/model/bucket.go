package model

import (
	"strings"
	"time"

	"github.com/micacloud/mica/internal/aws/arn"
)

// The values of Bucket.Versioning, which is empty until versioning is first enabled.
const (
	VersioningEnabled   = "Enabled"
	VersioningSuspended = "Suspended"
)

// OwnerEnforced is the value of Bucket.Ownership that turns ACLs off.
const OwnerEnforced = "BucketOwnerEnforced"

// Bucket is an S3 bucket. Its objects are in an object store, not in the state.
type Bucket struct {
	Name string // unique in the cloud
	Owned
	// Store identifies the directory or external store that has the objects.
	Store string
	// ID is the bucket's name in that store. It is never reused, and clients never see it.
	ID      string
	Created time.Time
	Tags    Tags

	Versioning string
	Policy     string // as iam.BindPolicy returned it
	Public     bool   // Policy grants public access
	// Block is the public access block. HasBlock distinguishes a block with all settings off from no block.
	Block     PublicAccessBlock
	HasBlock  bool
	Ownership string
	// LogDelivery says that the ACL is log-delivery-write instead of private.
	LogDelivery bool

	Lifecycle []BucketRule
	// TransitionMinimum is only returned with the rules, because there are no transitions.
	TransitionMinimum string

	// Key is the bucket's secret for SSE-S3: 32 random bytes, encrypted with the owner's KMS key alias/aws/s3 and
	// BucketKeyContext. It is empty until the schema has it, and is replaced only if it is lost. No action returns it.
	Key        []byte           `since:"16,optional"`
	Encryption BucketEncryption `since:"16"`
	Lock       BucketLock       `since:"16"`
	CORS       []CORSRule       `since:"16"`

	Notifications BucketNotifications `since:"16"`
	Replication   BucketReplication   `since:"16"`
	Logging       BucketLogging       `since:"16"`
}

// BucketKeyContext is the encryption context of Bucket.Key.
var BucketKeyContext = map[string]string{"mica:service": "s3"}

// The values of BucketEncryption.Algorithm.
const (
	EncryptionS3  = "AES256"
	EncryptionKMS = "aws:kms"
)

// BucketEncryption is the encryption of new objects whose requests name none. The zero value means that there is no setting.
type BucketEncryption struct {
	Algorithm string
	// KeyID is the KMS key as the user wrote it. Empty means alias/aws/s3.
	KeyID string
	// BucketKey is S3's setting BucketKeyEnabled. It is not related to Bucket.Key.
	BucketKey bool
	// BlockCustomerKeys refuses new objects with SSE-C.
	BlockCustomerKeys bool
}

// BucketLock is a bucket's Object Lock configuration. Enabled is never turned off.
type BucketLock struct {
	Enabled bool
	// Mode is GOVERNANCE or COMPLIANCE if new versions have a default retention. Either Days or Years is then positive.
	Mode        string
	Days, Years int64
}

// CORSRule lets pages from other origins use a bucket. An origin or a header can have one "*".
type CORSRule struct {
	ID                        string
	Origins, Methods, Headers []string
	Expose                    []string // the response headers that the page may read
	MaxAge                    int64    // the seconds for which a browser may cache a preflight response
	HasMaxAge                 bool
}

// ARN returns the bucket's ARN.
func (b *Bucket) ARN() string { return BucketARN(b.Name) }

// StableID returns ID without the store's prefix, so the result stays the same when a restore puts the bucket into
// another store. A bucket whose store was lost has no such prefix until the leader has replaced the bucket.
func (b *Bucket) StableID() string { return strings.TrimPrefix(b.ID, b.Store+"-") }

// BucketARN returns the ARN of a bucket, or of an object given as BUCKET/KEY.
func BucketARN(name string) string { return arn.Of("s3", "", "", name) }

// PublicAccessBlock has S3's four settings against public access.
type PublicAccessBlock struct {
	BlockACLs, IgnoreACLs, BlockPolicy, Restrict bool
}

// The forms in which a BucketRule's filter was written. Clients expect to read the same form back.
const (
	FilterEmpty  = "empty"  // <Filter/>
	FilterSingle = "single" // <Filter> with one condition
	FilterAnd    = "and"    // <Filter><And>
	FilterLegacy = "legacy" // <Prefix> in the rule itself
)

// BucketRule is a lifecycle rule. Zero values mean that a condition or action is absent.
type BucketRule struct {
	ID      string
	Enabled bool

	Filter          string
	Prefix          string
	Tags            Tags
	Larger, Smaller int64 // exclusive bounds on the size in bytes
	HasLarger       bool  // because 0 is a bound too

	Days           int64 // the age in days at which a current version expires
	Date           time.Time
	DeleteMarkers  bool // removes delete markers that have no older version
	NoncurrentDays int64
	KeepNoncurrent int64 // the number of newest noncurrent versions that never expire
	UploadDays     int64 // the age in days at which an incomplete multipart upload is aborted
}
