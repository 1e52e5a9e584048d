package model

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
