package quota

// ReplicaGiB limits the volumes that have replicas on other hosts. No request creates a replica, so package replication checks it.
var ReplicaGiB = Quota{
	Name: "replica-gib", Default: Unlimited, Error: "VolumeLimitExceeded", Noun: "GiB of replicated volumes", AWS: "ebs",
	Title: "Size of all replicated volumes, in GiB", Capacity: true,
}
