package model

// BucketGrant lets a service use an S3 bucket for a resource, such as a trail or an import (ADR 213). The zero value
// means that the resource uses a folder instead.
type BucketGrant struct {
	Name string
	// Account owned the bucket when the user named it. Another account's bucket with the same name is never used.
	Account string
	// Caller is the user who named the bucket, or the role that the user passed.
	Caller Delegation
	// Token is sent to the hosts that write a log. They need it to deliver their lines.
	Token string
}

// Is reports whether there is a grant.
func (g BucketGrant) Is() bool { return g.Name != "" }

// FlowLogFiles are the options for a flow log's objects in a bucket.
type FlowLogFiles struct {
	Parquet bool
	Hive    bool // folders have the form NAME=VALUE
	Hourly  bool // each hour has a folder
}

// DefaultFlowFormat is EC2's default flow log format (Amazon VPC user guide, "Flow log records").
const DefaultFlowFormat = "${version} ${account-id} ${interface-id} ${srcaddr} ${dstaddr} ${srcport} ${dstport} " +
	"${protocol} ${packets} ${bytes} ${start} ${end} ${action} ${log-status}"

// FeatureBuckets says that the agent imports from, exports to and delivers logs to Mica's S3 buckets.
const FeatureBuckets = "buckets"
