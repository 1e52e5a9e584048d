package daemon

import (
	"time"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/internal/crypto/join"
)

// GlobalFlags declares --config and the settings that every command has.
func GlobalFlags(f *pflag.FlagSet) {
	f.String("config", "", "YAML configuration `file`; flags and MICA_* environment variables override it (default: no file is read)")
	commonFlags(f)
}

// commonFlags declares the settings that every command has.
func commonFlags(f *pflag.FlagSet) {
	f.String("data-dir", "/var/lib/mica", "`directory` for state, images and volumes; do not move it after the first start")
	f.String("run-dir", "/run/mica", "`directory` for sockets")
	f.String("name-prefix", "mica", "`prefix` for the names of network namespaces, links, iptables chains and libvirt domains: "+
		"1 to 8 lower-case letters and digits, starting with a letter")
}

// UpFlags declares the flags of `mica up`; their defaults are the configuration's.
func UpFlags(f *pflag.FlagSet) {
	apiFlags(f)
	hostFlags(f)
	clusterFlags(f, "")
	joinFlags(f)
}

// ServerFlags declares the flags of `mica server`.
func ServerFlags(f *pflag.FlagSet) {
	apiFlags(f)
	ClusterFlags(f)
	joinFlags(f)
	f.Bool("bootstrap", false, "create a new cluster with this server; ignored if the server already has state")
	f.Bool(witnessSetting, false, "join as a witness, which votes but stores no buckets, images or telemetry and runs no instances; "+
		"required only at the first start")
}

// AgentFlags declares the flags of `mica agent`.
func AgentFlags(f *pflag.FlagSet) {
	hostFlags(f)
	joinFlags(f)
	f.String("zone", "", "availability `zone` of this host, as a letter or a full name (default: the first zone)")
	metricsFlag(f)
	f.Lookup("host-zone").Hidden = true
	f.StringSlice("region", []string{"us-east-1"}, "regions to serve")
	_ = f.MarkHidden("region") // the servers say which
}

// ClusterFlags declares how a server takes part in a cluster, for commands that work on a server's data directory.
func ClusterFlags(f *pflag.FlagSet) { clusterFlags(f, ":"+join.DefaultPort) }

func metricsFlag(f *pflag.FlagSet) {
	f.String("listen-metrics", "", "`HOST:PORT` on which to serve /metrics without authentication, such as 127.0.0.1:9180; empty disables it")
}

// apiFlags are a server's.
func apiFlags(f *pflag.FlagSet) {
	metricsFlag(f)
	f.StringSlice("region", []string{"us-east-1"}, "`regions` to serve, each as NAME, or as NAME=a+b to list its zones; "+
		"do not rename or remove a region that is in use")
	f.StringSlice("zones", []string{"a"}, "availability `zones` for regions that do not list their own, as letters or full names; "+
		"do not rename or remove a zone that is in use")
	f.String("account-id", "000000000001", "12-digit `ID` of the operator's account; choose it before the first start")
	f.String("root-access-key", "", "access key `ID` of the operator's account; requires --root-secret-key (default: generated at the first start; "+
		"see mica aws-config)")
	f.String("root-secret-key", "", "secret `key` for --root-access-key, or @FILE to read it from a file; "+
		"prefer @FILE, because other users can see command lines")
	f.String("listen", "127.0.0.1:8443", "`HOST:PORT` on which to serve the API and the web console over HTTPS; empty disables HTTPS")
	f.String("listen-dns", "", "`HOST:PORT` on which to answer DNS queries, over UDP and TCP, for public hosted zones and the names of "+
		"instances and load balancers, such as :5353; empty disables it")
	f.StringSlice("dns-name-servers", nil, "host `names` at which resolvers reach --listen-dns, for the NS and SOA records of new hosted zones "+
		"(default: ns. followed by --dns-domain, or else ns.mica.invalid)")
	f.String("dns-domain", "", "`domain` that replaces amazonaws.com in the public names of instances and load balancers, such as "+
		"cloud.home.arpa; set it on every server; earlier names keep resolving")
	f.String("listen-http", "127.0.0.1:8080", "`HOST:PORT` on which to serve the API over unencrypted HTTP; "+
		"keep it on 127.0.0.1; empty disables HTTP")
	f.String("serial-console-listen", "", "`HOST:PORT` on which to serve instances' serial consoles over SSH, such as :8022; empty disables it")
	f.StringSlice("server-name", nil, "additional host `names` and IP addresses for the API's TLS certificate; "+
		"list those that clients on other machines use")
	f.Duration("signature-skew", 5*time.Minute, "maximum difference between the time of a signed request and the server's clock")
	f.String("key-file", "", "`file` with the keys that encrypt secrets and encrypted volumes; "+
		"it must be outside the data directory, and you must keep a copy (default: the path of the data directory plus .key)")
	f.Bool("pprof", false, "serve Go profiles at /debug/pprof/ to clients on this machine")
	f.Bool("throttle", true, "limit API request rates as EC2 does, and each account's share of the server's time")
	f.String("server-memory", "", "`size` of the memory that the server may use, such as 4G; at least 512M "+
		"(default: the memory of the machine or cgroup)")
	f.String("instance-types", "", "YAML `file` that adds instance types or replaces built-in types of the same name")
	f.Float64("cpu-overcommit", 4, "`number` of vCPUs that can be allocated per host CPU, such as 2.5; at least 1")
	f.Float64("memory-overcommit", 1, "memory that can be allocated, as a `ratio` of the host's memory, from 0.1 to 10; "+
		"a ratio above 1 requires swap")
	f.Int("spot-reserve", 8, "`percent` of each zone's memory and vCPUs that Spot Instances must leave free, from 0 to 50; "+
		"they start only if twice that much is free")
	f.Float64("disk-overcommit", 10, "total amount by which a host's volumes may still grow, as a `ratio` of its free disk space, from 0.1 to 1000")
	f.String("placement", "spread", "placement `strategy` for instances: spread (prefer the emptiest host) or pack (prefer the fullest)")
	f.Duration("clock-offset", 0, "offset to add to this server's clock, for tests")
	_ = f.MarkHidden("clock-offset")
	f.StringSlice("quota", nil, "default quotas for all accounts, each as `NAME=NUMBER`, such as vpcs-per-region=50; "+
		"see docs/reference/quotas.md for the names")
	f.StringSlice("audit", usualAudit, "`kinds` of API calls to record in the audit log: any of changes, refused and reads; "+
		"none disables the audit log")
	f.Duration("audit-keep", usualAuditKeep, "how long to keep audit log entries, such as 90d; 0 keeps them forever")
	f.String("buckets", "", "`location` of new S3 buckets: a directory, which servers may share, or s3://PREFIX?endpoint=https://HOST "+
		"(default: buckets in the data directory of one server)")
	f.StringSlice("bucket-stores", nil, "further `locations` of S3 buckets, in the same form as buckets; "+
		"a bucket gets there with mica bucket move")
	f.String("trails", "", "`location` of the buckets for CloudTrail trails, the same on all servers: "+
		"a directory or s3://BUCKET/PREFIX?endpoint=https://HOST (default: trails in the leader's data directory)")
	f.StringSlice("event-command", nil, "programs that the operator's EventBridge rules can use as targets, each as `NAME=PROGRAM` with an "+
		"absolute path; the program receives the event on standard input")
	f.StringSlice("event-reach", nil, "IP addresses and CIDR `networks` that webhooks of rules, topics, alarms and log subscriptions may reach, in "+
		"addition to the internet")
	f.String("smtp", "", "`URL` of the mail server for SNS topics: smtp://HOST[:PORT], smtps://USER:PASSWORD@HOST, or @FILE; "+
		"set it on every server, with --smtp-from; empty disables email; see docs/how-to/cloudwatch.md for options")
	f.String("smtp-from", "", "sender `address` of email; required with --smtp")
	f.String("remote-write", "", "Prometheus remote write `URL` that receives a copy of all metric samples, or @FILE; "+
		"set it on every server; empty disables it")
	f.StringSlice("image-bucket", nil, "buckets for image imports and exports, each as `NAME=PLACE`, or ACCOUNT/NAME=PLACE for only one account; "+
		"PLACE is a directory that all hosts share or s3://BUCKET/PREFIX?endpoint=https://HOST")
	f.String("catalog", "", "YAML `file` that extends or replaces the image catalog (default: /etc/mica/images.yaml if it exists)")
	f.StringSlice("image-reach", nil, "IP addresses and CIDR `networks` that accounts may import images from, in addition to the internet")
	f.StringSlice("health-check-reach", nil, "IP addresses and CIDR `networks` that Route 53 health checks may connect to, in addition to "+
		"the internet and the account's own public addresses")
	f.StringSlice("issuer-reach", nil, "IP addresses and CIDR `networks` in which accounts' OpenID Connect issuers may be, in "+
		"addition to the internet")
	f.String("metadata-tokens", "optional", "default metadata service `mode` of new instances: optional (IMDSv1 and IMDSv2) or required (IMDSv2 "+
		"only); an account default or the launch request overrides it")
	f.Duration("host-lease", 30*time.Second, "how long a host may be unreachable before it is marked down; at least 1s")
	remoteFlags(f)
	acceptMap(f, "region", "+")
	acceptMap(f, "quota", "")
	acceptMap(f, "event-command", "")
	acceptMap(f, "image-bucket", "")
	logFlags(f)
	metricFlags(f)
	poolFlag(f)
	nestedFlag(f)
}

const (
	// defaultPool is in the range for benchmarks (RFC 2544): home networks, Docker, VPNs and
	// the internet have other ones, and Linux routes it. Programs that give out made-up
	// addresses take the lower half, 198.18.0.0/16.
	defaultPool = "198.19.0.0/16"
	// firstPool was the default before there was a settings file from the start. It is in
	// Tailscale's range.
	firstPool = "100.127.0.0/16"
)

// poolFlag and logFlags are servers' and hosts'.
func poolFlag(f *pflag.FlagSet) {
	if f.Lookup("public-pool") == nil {
		f.String("public-pool", defaultPool, "IPv4 `network` (CIDR) from which public addresses are allocated; "+
			"choose it before the first start, because an existing installation keeps its pool")
		f.Bool("public-pool-on-lan", false, "the public pool is part of the hosts' LAN, so hosts answer ARP requests for its addresses")
		sharedEdgeFlags(f)
		f.String("ipv6-pool", "", "IPv6 `network` (CIDR) that is routed to the hosts, from which each VPC gets a /56; "+
			"without it, VPCs get unique local addresses")
	}
}

// nestedFlag is a host's setting. Servers have it too, because they pass it to the hosts that join.
func nestedFlag(f *pflag.FlagSet) {
	if f.Lookup(nestedSetting) == nil {
		f.Bool(nestedSetting, false, "let instances run virtual machines unless their CpuOptions disable it; "+
			"on by default in installations that predate this setting")
	}
}

const nestedSetting = "nested-virtualization"

func metricFlags(f *pflag.FlagSet) {
	if f.Lookup("guest-metrics") == nil {
		f.Bool("guest-metrics", true, "collect instance metrics for CloudWatch; must be enabled on both servers and hosts")
	}
}

func logFlags(f *pflag.FlagSet) {
	if f.Lookup("log-level") == nil {
		f.String("log-level", "info", "log `level`: debug, info, warn or error")
		f.String("log-format", "text", "log `format`: text or json")
	}
}

// hostFlags are a host's.
func hostFlags(f *pflag.FlagSet) {
	logFlags(f)
	metricFlags(f)
	poolFlag(f)
	nestedFlag(f)
	f.String("host-name", "", "`name` of this host, which must be unique in the cluster (default: the machine's host name)")
	f.String("host-zone", "", "availability `zone` of this host, as a letter or a full name (default: the first zone)")
	f.String("hypervisor", "libvirt", "hypervisor `driver`: libvirt, or sim to simulate hosts and guests")
	f.String("libvirt-socket", "", "`path` of the libvirt socket (default: the first standard path that exists)")
	f.String("accel", "auto", "acceleration `mode`: kvm, tcg (software emulation), or auto to use KVM if a test boot succeeds")
	archFlags(f)
	f.String("emulator", "", "`path` of the QEMU binary (default: chosen by libvirt)")
	f.String("dedicated-cpus", "", "`list` of CPUs, such as 2-7,10-15, to set aside for instance types with dedicated cores; "+
		"it must name all threads of each core")
	f.Bool("memory-sharing", false, "let the kernel's KSM merge identical memory pages of this host's guests; "+
		"a guest can then detect what other guests have in memory")
	f.Int("mtu", 0, "MTU of guest networks in `bytes`; 0 means 1500, or the underlay's MTU minus 50 if that is smaller")
	f.Int("migration-port", 7446, "TCP `port` on the underlay address for incoming live migrations; 0 disables them")
	f.Bool("network-rates", true, "limit each instance's network bandwidth to that of its instance type")
	f.String("underlay", "", "IPv4 `address` of this host for VXLAN tunnels and live migration between hosts (default: "+
		"the address that it uses to reach the servers)")
	f.Int("tunnel-port", 4789, "UDP `port` on which this host receives VXLAN traffic; it can differ between hosts")
	f.Int("wireguard-port", 7447, "first of two consecutive UDP `port`s on which this host receives encrypted tunnels; it can differ between hosts")
	bgpFlags(f)
	f.StringSlice("guest-reach", nil, "IP addresses and CIDR `networks` that guests may connect to, in addition to the internet, "+
		"such as 192.168.50.0/24")
	f.StringSlice("guest-resolvers", nil, "upstream DNS `servers` for guests, each as ADDRESS or ADDRESS:PORT (default: "+
		"the servers in this host's /etc/resolv.conf)")
	f.Bool("end-revoked-connections", false, "close established connections as soon as no security group rule allows them; "+
		"EC2 keeps tracked connections open")
	f.String("storage-dir", "", "`directory` for images and volumes (default: the data directory)")
	f.String("storage-name", "", "`name` of the shared storage at --storage-dir, which other hosts mount at the same path; "+
		"instances on it are recovered when a host fails; requires mica guardian; empty means local storage")
	f.String("ceph-pool", "", "Ceph `pool` in which to create new volumes as RBD images; requires --storage-name and --storage-dir; "+
		"empty stores volumes as files")
	f.String("ceph-user", "mica", "Ceph `user` for --ceph-pool, without the \"client.\" prefix")
	f.String("ceph-config", "/etc/ceph/ceph.conf", "Ceph configuration `file`, which names the monitors and the user's keyring")
	f.String("snapshots", "", "`location` of snapshots, the same on all hosts: a directory or s3://BUCKET/PREFIX?endpoint=https://HOST (default: "+
		"snapshots in the data directory, which only this host can read)")
	f.Bool("volumes-at-once", true, "make a volume created from a snapshot usable while its data is still loading; "+
		"if false, the host first downloads the whole snapshot")
	f.Int("sim-hosts", 1, "`number` of simulated hosts, spread across the zones (with --hypervisor sim)")
	f.StringSlice("sim-cpu-models", nil, "`processors` that the simulated hosts of a zone have in turn: "+
		"qemu64, Nehalem, Haswell, Skylake-Server or Icelake-Server")
	f.Int("sim-arm64-hosts", 0, "`number` of the simulated hosts that are arm64, counted from the last")
	f.Int("sim-vcpus", 64, "`number` of CPUs of each simulated host")
	f.Int("sim-devices", 0, "`number` of GPUs, of USB sticks and of disks that each simulated host has")
	f.String("sim-memory", "256G", "memory `size` of each simulated host, with the unit M, G or T")
	f.String("maintenance-hook", "", "executable `file` that mica host maintain runs as root when this host is empty "+
		"(default: /etc/mica/maintenance-hook, if it exists and Mica runs as a systemd service)")
	f.String("reboot-command", "", "shell `command` with which mica host maintain reboots this host (default: systemctl reboot, if Mica runs as a systemd service)")
}

// clusterFlags are those of a server that has, or may get, others beside it.
func clusterFlags(f *pflag.FlagSet, listen string) {
	f.String("cluster-listen", listen, "`HOST:PORT` on which to accept other servers and hosts; required for mica server; "+
		"if empty, no other machine can join until mica token create or the web console opens the port")
	f.String("cluster-advertise", "", "`HOST[:PORT]` at which other servers and hosts reach this server (default: "+
		"--cluster-listen, with this machine's first address if it names no specific address)")
	f.Duration("certificate-life", 30*24*time.Hour, "lifetime of server and host certificates, which are renewed automatically")
	f.Duration("remove-dead-after", 24*time.Hour, "remove a server that has been unreachable for this long, unless that would endanger the quorum; "+
		"0 never removes servers")
	f.Duration("upgrade-grace", 24*time.Hour, "how long a rollback stays possible after the last server is upgraded; "+
		"mica cluster upgrade --finish ends this period early")
	f.Duration("heartbeat", time.Second, "how long a server waits without contact from the leader before it starts an election")
}

// joinFlags are those of what joins a cluster.
func joinFlags(f *pflag.FlagSet) {
	f.StringSlice("join", nil, "`URLs` of servers in the cluster to join, such as https://10.0.0.1:7443; required only at the first start")
	f.String("token", "", "join `token` from mica token create, or @FILE to read it from a file; required only at the first start")
}
