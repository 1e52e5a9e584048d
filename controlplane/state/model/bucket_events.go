package model

import "time"

// BucketNotifications says where a bucket's events go. The zero value sends none.
type BucketNotifications struct {
	// Rules do not overlap, so an event matches at most one rule.
	Rules []NotificationRule
	// EventBridge sends all events to the owner's event bus in the bucket's region.
	EventBridge bool
}

// Is reports whether the bucket sends any events.
func (n BucketNotifications) Is() bool { return n.EventBridge || len(n.Rules) > 0 }

// NotificationRule sends some of a bucket's events to a queue or a topic.
type NotificationRule struct {
	ID     string
	Target string   // an ARN
	Events []string // such as s3:ObjectCreated:Put or s3:ObjectCreated:*
	// Prefix and Suffix are as the user wrote them, which may be URL-encoded.
	Prefix, Suffix string
}

// The values of BucketLogging.Format.
const (
	LogKeysSimple         = "Simple"
	LogKeysByEventTime    = "EventTime"
	LogKeysByDeliveryTime = "DeliveryTime"
)

// BucketLogging says where a bucket's server access log goes. The zero value means that there is no log.
type BucketLogging struct {
	Grant  BucketGrant
	Prefix string
	// Format selects the keys of the log's objects. It is empty if the user named none, which works like LogKeysSimple.
	Format string
}

// BucketReplication copies a bucket's new versions to other buckets of its account. Without rules, nothing is copied.
type BucketReplication struct {
	Role   string // the ARN, as the user wrote it
	Caller Delegation
	Rules  []ReplicationRule
	// Missed is when a change was first not replicated because too many were waiting. Saving the rules clears it.
	Missed time.Time
}

// ReplicationRule selects versions for one destination. If several rules for a destination match, the highest Priority counts.
type ReplicationRule struct {
	ID       string
	Enabled  bool
	Priority int64
	Prefix   string
	Tags     Tags
	// Legacy says that the rule has a Prefix instead of a Filter, and And that its filter has the element And.
	Legacy, And   bool
	DeleteMarkers bool

	Destination  string // a bucket's name
	StorageClass string // empty or STANDARD
	// KMSKey encrypts the replicas of objects with SSE-KMS. Without it, such objects are not replicated.
	KMSKey string
}

// PendingReplica is a version that must still be copied to one destination, or whose tags and lock must be.
type PendingReplica struct {
	ID string
	Owned
	Bucket, StableID string // of the source
	Destination      string
	Key, Version     string
	TagsOnly         bool

	Tries int
	Next  time.Time // the earliest time of the next attempt
	Error string    // of the last attempt
}
