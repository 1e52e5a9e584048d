package daemon

import (
	"time"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/internal/join"
)

// GlobalFlags declares --config and the settings that every command has.
func GlobalFlags(f *pflag.FlagSet) {
	f.String("config", "", "configuration file (YAML); MICA_* in the environment and flags win over it")
	commonFlags(f)
}

// commonFlags declares the settings that every command has.
func commonFlags(f *pflag.FlagSet) {
	f.String("data-dir", "/var/lib/mica", "where state, images and volumes are kept")
	f.String("run-dir", "/run/mica", "where sockets are")
	f.String("name-prefix", "mica", "what the names of this Mica's namespaces, links, chains and domains begin with")
}

// UpFlags declares the flags of `mica up`; their defaults are the configuration's.
func UpFlags(f *pflag.FlagSet) {
	apiFlags(f)
	hostFlags(f)
	clusterFlags(f, "")
}

// ServerFlags declares the flags of `mica server`.
func ServerFlags(f *pflag.FlagSet) {
	apiFlags(f)
	ClusterFlags(f)
	joinFlags(f)
	f.Bool("bootstrap", false, "begin a new cluster with this server, unless it has a state already")
}

// AgentFlags declares the flags of `mica agent`.
func AgentFlags(f *pflag.FlagSet) {
	hostFlags(f)
	joinFlags(f)
	f.String("zone", "", "zone of this host, a letter or a full name (default: the first)")
	f.String("listen-metrics", "", "address where anybody may read /metrics, such as 127.0.0.1:9180; empty for none")
	f.Lookup("host-zone").Hidden = true
	f.StringSlice("region", []string{"us-east-1"}, "regions that are served")
	_ = f.MarkHidden("region") // the servers say which
}

// ClusterFlags declares how a server takes part in a cluster, for commands that work on a server's data directory.
func ClusterFlags(f *pflag.FlagSet) { clusterFlags(f, ":"+join.DefaultPort) }

// apiFlags are a server's.
func apiFlags(f *pflag.FlagSet) {
	f.StringSlice("region", []string{"us-east-1"}, "regions served; `name` or name=a+b with its own zones")
	f.StringSlice("zones", []string{"a"}, "zones of regions that do not name theirs: letters or full names")
	f.String("account-id", "000000000001", "the operator's account: 12 digits")
	f.String("root-access-key", "", "access key id of the operator (default: one that is made once; mica aws-config tells it)")
	f.String("root-secret-key", "", "its secret, or @FILE: other users of this machine see the arguments of programs")
	f.String("listen", "127.0.0.1:8443", "address of the API over HTTPS; empty for none")
	f.String("listen-dns", "", "UDP address where the names of load balancers are answered, such as :5353; empty for none")
	f.String("listen-http", "127.0.0.1:8080", "address of the API over HTTP; empty for none")
	f.String("serial-console-listen", "", "address where ssh reaches guests' serial consoles; empty for none")
	f.StringSlice("server-name", nil, "further host names and addresses for the server's certificate")
	f.Duration("signature-skew", 5*time.Minute, "how far a request's clock may be off")
	f.String("key-file", "", "where the keys are that seal secrets and encrypted volumes, outside of the data directory: keep a copy (default: the data directory's path with .key)")
	f.Bool("pprof", false, "serve profiles to callers on this machine")
	f.Bool("throttle", true, "limit the rate of requests as EC2 does")
	f.String("instance-types", "", "file (YAML) with further instance types")
	f.Int("cpu-overcommit", 4, "vCPUs promised for each CPU of a host")
	f.Float64("memory-overcommit", 1, "memory promised, as a part of what a host has: more than 1 needs swap")
	f.Int("spot-reserve", 8, "percent of each zone that Spot instances leave free; they start while twice as much is")
	f.Float64("disk-overcommit", 10, "by how much volumes may grow, as a multiple of what is free on a host's disk")
	f.String("placement", "spread", "where guests go: spread (the emptiest host) or pack (the fullest)")
	f.Duration("clock-offset", 0, "by how much this server's clock is wrong, for tests")
	_ = f.MarkHidden("clock-offset")
	f.StringSlice("quota", nil, "`name=number` of what an account may have, such as vpcs-per-region=50; docs/quotas.md has the names")
	f.StringSlice("audit", usualAudit, "calls that are written down: changes, refused, reads; none for none")
	f.Duration("audit-keep", usualAuditKeep, "how long audited calls are kept, such as 2160h for 90 days; 0 for ever")
	f.String("trails", "", "where the buckets of accounts' trails are, the same for all servers: a folder, or s3://BUCKET/PREFIX?endpoint=https://HOST (default: trails in the leader's data directory)")
	f.StringSlice("event-command", nil, "`name=program` that rules of the operator's account may send events to, on standard input")
	f.StringSlice("event-reach", nil, "addresses and networks that events may be sent to, beside the internet")
	f.String("smtp", "", "the mail server for topics, on every server: smtp://HOST[:PORT], smtps://USER:PASSWORD@HOST, or @FILE; docs/metrics.md has the options, and mica mail test tries it")
	f.String("smtp-from", "", "the `address` that mail comes from")
	f.String("remote-write", "", "a Prometheus remote write `URL` that gets all samples too, on every server; or @FILE")
	f.StringSlice("image-bucket", nil, "`NAME=PLACE` of a bucket that accounts may import images from and export them to: a folder that all hosts have, or s3://BUCKET/PREFIX?endpoint=https://HOST; ACCOUNT/NAME=PLACE is for one account")
	f.StringSlice("image-reach", nil, "addresses and networks that accounts may import images from, beside the internet")
	f.StringSlice("issuer-reach", nil, "addresses and networks that accounts' OpenID Connect issuers may be in, besides the internet")
	f.String("metadata-tokens", "optional", "optional, or required: new instances take version 2 of the metadata service alone, unless their account or launch says otherwise")
	f.Duration("host-lease", 30*time.Second, "how long a host may be silent before it counts as down")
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
		f.String("public-pool", defaultPool, "public addresses, routed by this host; an installation keeps the one that it began with")
		f.Bool("public-pool-on-lan", false, "the pool is a range of the hosts' own network: they answer ARP for it there")
	}
}

// nestedFlag is a host's setting. Servers have it too, because they pass it to the hosts that join.
func nestedFlag(f *pflag.FlagSet) {
	if f.Lookup(nestedSetting) == nil {
		f.Bool(nestedSetting, false, "let guests run virtual machines unless their CpuOptions disable it; "+
			"installations that are older than this setting default to true")
	}
}

const nestedSetting = "nested-virtualization"

func metricFlags(f *pflag.FlagSet) {
	if f.Lookup("guest-metrics") == nil {
		f.Bool("guest-metrics", true, "measure what guests use, for CloudWatch; servers and hosts both need it")
	}
}

func logFlags(f *pflag.FlagSet) {
	if f.Lookup("log-level") == nil {
		f.String("log-level", "info", "debug, info, warn or error")
		f.String("log-format", "text", "text or json")
	}
}

// hostFlags are a host's.
func hostFlags(f *pflag.FlagSet) {
	logFlags(f)
	metricFlags(f)
	poolFlag(f)
	nestedFlag(f)
	f.String("host-name", "", "what this host is called; no two hosts have one name (default: the machine's)")
	f.String("host-zone", "", "zone of this host (default: the first)")
	f.String("hypervisor", "libvirt", "libvirt, or sim to simulate hosts and guests")
	f.String("libvirt-socket", "", "path of libvirt's socket (default: the first that is there)")
	f.String("accel", "auto", "auto (measured), kvm or tcg")
	f.String("emulator", "", "path of QEMU (default: libvirt's choice)")
	f.Int("mtu", 0, "MTU of guests' networks (default: 1500, less what tunnels to other hosts take)")
	f.Int("migration-port", 7446, "TCP port at the underlay address where other hosts' agents bring guests that move here; 0 for none")
	f.Bool("network-rates", true, "hold guests' interfaces to what their instance type may send and get")
	f.String("underlay", "", "address of this host among the others, by which guests of one VPC reach each other (default: that on the way to the servers)")
	f.Int("tunnel-port", 4789, "UDP port where other hosts' tunnels reach this one; each host may have another")
	f.StringSlice("guest-reach", nil, "addresses and networks that guests may begin connections to, beside the internet: machines of the cluster, 192.168.50.0/24")
	f.StringSlice("guest-resolvers", nil, "DNS servers that guests' questions go to, as address or address:port (default: those of this host's /etc/resolv.conf)")
	f.Bool("end-revoked-connections", false, "end open connections at once when no security group rule allows them any more; EC2 lets those that it tracks go on")
	f.String("storage-dir", "", "where images and volumes are kept (default: the data directory)")
	f.String("storage-name", "", "`name` of a storage that other hosts have too, at the same path: instances are then recovered when a host is lost, and mica guardian must run")
	f.String("ceph-pool", "", "keep new volumes as RBD images in this `pool` of Ceph; needs storage-name")
	f.String("ceph-user", "mica", "Ceph's `user` for that pool, without \"client.\"")
	f.String("ceph-config", "/etc/ceph/ceph.conf", "`file` that says where Ceph's monitors and the user's keyring are")
	f.String("snapshots", "", "where snapshots are kept, the same for all hosts: a folder, or s3://BUCKET/PREFIX?endpoint=https://HOST (default: snapshots in the data directory, for this host alone)")
	f.Bool("volumes-at-once", true, "use volumes of snapshots before all of the snapshot is on this host")
	f.Int("sim-hosts", 1, "number of simulated hosts, spread over the zones")
	f.Int("sim-vcpus", 64, "CPUs of each")
	f.String("sim-memory", "256G", "memory of each")
}

// clusterFlags are those of a server that has, or may get, others beside it.
func clusterFlags(f *pflag.FlagSet, listen string) {
	f.String("cluster-listen", listen, "address for other servers and hosts; empty for none")
	f.String("cluster-advertise", "", "where the others reach that address (default: the address itself, or this machine's first one)")
	f.Duration("certificate-life", 30*24*time.Hour, "how long members' certificates are good; they renew themselves")
	f.Duration("remove-dead-after", 24*time.Hour, "remove a server that is silent for so long, if the quorum is safe; 0 for never")
	f.Duration("upgrade-grace", 24*time.Hour, "how long after an upgrade of the last server the old program may come back; mica cluster upgrade --finish ends it at once")
	f.Duration("heartbeat", time.Second, "how long a server waits for the leader before it stands for election")
}

// joinFlags are those of what joins a cluster.
func joinFlags(f *pflag.FlagSet) {
	f.StringSlice("join", nil, "servers to join, such as https://10.0.0.1:7443; wanted once")
	f.String("token", "", "`token` to join with, or @FILE; mica token create makes one")
}
