package operator

// These routes fail buckets over, and manage the copies that they leave behind.
func init() {
	Routes = append(Routes,
		Route{Pattern: "GET buckets/kept"},
		Route{Pattern: "POST buckets/failover", Audit: "FailOverBuckets", Previews: true},
		Route{Pattern: "DELETE buckets/*/kept", Audit: "DiscardKeptBucket"},
	)
}
