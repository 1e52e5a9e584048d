package main

// A figure is a benchmark that the manual shows.
type figure struct {
	prefix         string // of exactly one benchmark's name
	label          string
	baseline, unit string
	readme         bool // the README shows it too, so its label has its conditions
}

// figures are the benchmarks that users feel. Keep them to about twenty.
var figures = []figure{
	{"RunInstances to domain running", "Launching a tiny guest into a VPC that is in use, until `running`", "`virsh`", "s", true},
	{"30 launches at once", "30 such launches at once, until the last runs", "`virsh` in parallel", "s", false},
	{"first launch into a new VPC", "The first launch into a VPC", "A VPC that is in use", "s", false},
	{"RunInstances to SSH banner", "Launching Debian, until SSH answers", "QEMU", "s", false},
	{"first boot of Debian", "Instructions in the first boot of Mica's Debian image", "The untuned image", "billion", false},
	{"fast launch to SSH banner", "Fast launch of that image, until SSH answers", "A boot of the untuned image", "s", false},
	{"live migration pause", "Pause of an idle 256 MiB guest in a live migration", "", "s", true},

	{"storage: a guest's 4 KiB random I/O / raw", "Random 4 KiB I/O", "QEMU with the volume's rate limits", "runs/s", false},
	{"storage: a guest's 4 KiB random I/O / QEMU's without", "Random 4 KiB I/O", "QEMU without limits", "runs/s", false},
	{"storage: a guest's 1 MiB sequential I/O / raw", "Sequential 1 MiB I/O", "QEMU with the volume's rate limits", "runs/s", false},
	{"storage: a guest's 1 MiB sequential I/O / QEMU's without", "Sequential 1 MiB I/O", "QEMU without limits", "runs/s", false},

	{"kill -9 of the leader to the first write, p99 / etcd", "First write after the leader's process is killed, p99 of 100 kills", "etcd with its defaults", "s", false},
	{"launches by 1 client", "Launches into a cloud of 20,000 simulated instances, one client", "An empty cloud", "/s", false},
	{"launches by 32 clients", "The same with 32 clients", "An empty cloud", "/s", false},
	{"elastic: evaluating 10,000 alarms", "Evaluating 10,000 alarms", "", "s", false},

	{"elastic: requests a second through an ALB", "Requests through an Application Load Balancer", "HAProxy", "/s", false},
	{"elastic: requests a second through an NLB", "Requests through a Network Load Balancer", "No load balancer", "/s", false},

	{"backup: first, with read-back", "First backup to a folder", "restic", "MiB/s", false},
	{"backup: restore, with check / restic", "Verified restore from a folder", "restic", "MiB/s", false},
	{"backup: first, bucket at 50 ms / folder", "First backup to a bucket", "Mica to a folder", "MiB/s", false},
	{"backup: first, bucket at 50 ms / restic", "First backup to a bucket", "restic to that bucket", "MiB/s", false},
	{"backup: 1% changed, bucket at 50 ms / restic", "Backup to a bucket with 1% changed, volume size ÷ time", "restic to that bucket", "MiB/s", false},

	{"buckets: GET of 256 MiB / SeaweedFS", "Downloading an object of 256 MiB", "SeaweedFS", "MiB/s", false},
	{"buckets: PUT of 4 KiB / SeaweedFS", "Uploading objects of 4 KiB, 8 clients", "SeaweedFS", "/s", false},
}
