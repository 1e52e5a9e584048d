package settings

import (
	"net/netip"
	"time"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/internal/crypto/join"
)

// Server holds the settings that `mica server` has and `mica agent` lacks.
type Server struct {
	// The operator's account and the cloud's zones.
	Zones     []string `flag:"zones"`
	AccountID string   `flag:"account-id"`
	RootKey   string   `flag:"root-access-key"`
	RootPass  string   `flag:"root-secret-key"`
	KeyFile   string   `flag:"key-file"`

	// Listeners and names.
	Listen       string   `flag:"listen"`
	ListenHTTP   string   `flag:"listen-http"`
	ListenDNS    string   `flag:"listen-dns"`
	DNSDomain    string   `flag:"dns-domain"`
	NameServers  []string `flag:"dns-name-servers"`
	SerialListen string   `flag:"serial-console-listen"`
	ServerName   []string `flag:"server-name"`

	// The API and the process.
	Skew         time.Duration `flag:"signature-skew"`
	Pprof        bool          `flag:"pprof"`
	Throttle     bool          `flag:"throttle"`
	ServerMemory string        `flag:"server-memory"`
	ClockOffset  time.Duration `flag:"clock-offset"`

	// Certificates and reverse proxies.
	TLSCert         string   `flag:"tls-cert"`
	TLSKey          string   `flag:"tls-key"`
	TLSCA           string   `flag:"tls-ca"`
	ACMEName        []string `flag:"acme-name"`
	ACMEDirectory   string   `flag:"acme-directory"`
	ACMEEmail       string   `flag:"acme-email"`
	ACMECA          string   `flag:"acme-ca"`
	ACMEAcceptTerms bool     `flag:"acme-accept-terms"`
	PublicURL       string   `flag:"public-url"`
	TrustedProxy    []string `flag:"trusted-proxy"`

	// Instances and their placement.
	TypesFile   string        `flag:"instance-types"`
	CPURatio    float64       `flag:"cpu-overcommit"`
	MemRatio    float64       `flag:"memory-overcommit"`
	SpotReserve int           `flag:"spot-reserve"`
	DiskRatio   float64       `flag:"disk-overcommit"`
	Placement   string        `flag:"placement"`
	Quota       []string      `flag:"quota"`
	Metadata    string        `flag:"metadata-tokens"`
	HostLease   time.Duration `flag:"host-lease"`

	// The audit log and S3.
	Audit        []string      `flag:"audit"`
	AuditKeep    time.Duration `flag:"audit-keep"`
	Trails       string        `flag:"trails"`
	Buckets      string        `flag:"buckets"`
	BucketStores []string      `flag:"bucket-stores"`

	// Systems outside the cloud.
	EventCommand     []string `flag:"event-command"`
	EventReach       []string `flag:"event-reach"`
	SMTP             string   `flag:"smtp"`
	SMTPFrom         string   `flag:"smtp-from"`
	RemoteWrite      string   `flag:"remote-write"`
	ImageBucket      []string `flag:"image-bucket"`
	ImageReach       []string `flag:"image-reach"`
	Catalog          string   `flag:"catalog"`
	IssuerReach      []string `flag:"issuer-reach"`
	HealthCheckReach []string `flag:"health-check-reach"`

	// The cluster.
	ClusterListen    string        `flag:"cluster-listen"`
	ClusterAdvertise string        `flag:"cluster-advertise"`
	Bootstrap        bool          `flag:"bootstrap"`
	Witness          bool          `flag:"witness"`
	CertificateLife  time.Duration `flag:"certificate-life"`
	RemoveDeadAfter  time.Duration `flag:"remove-dead-after"`
	UpgradeGrace     time.Duration `flag:"upgrade-grace"`
	Heartbeat        time.Duration `flag:"heartbeat"`

	// Check derives these fields from the settings above.
	Proxies             []netip.Prefix    `flag:"-"`
	Quotas              map[string]int    `flag:"-"`
	AuditedCalls        trail.What        `flag:"-"`
	EventCommands       map[string]string `flag:"-"`
	EventNetworks       []netip.Prefix    `flag:"-"`
	Mailer              *eventbus.Mailer  `flag:"-"` // nil without smtp
	ImageBuckets        map[string]string `flag:"-"`
	ImageNetworks       []netip.Prefix    `flag:"-"`
	IssuerNetworks      []netip.Prefix    `flag:"-"`
	HealthCheckNetworks []netip.Prefix    `flag:"-"`
}

// ServerFlags declares the flags of `mica server`.
func ServerFlags(f *pflag.FlagSet) {
	apiFlags(f)
	ClusterFlags(f)
	joinFlags(f)
	f.Bool("bootstrap", false, "create a new cluster with this server; ignored if the server already has state")
	f.Bool(WitnessSetting, false, "join as a witness, which votes but stores no buckets, images or telemetry and runs no instances; "+
		"required only at the first start")
}

// ClusterFlags declares how a server takes part in a cluster, for commands that work on a server's data directory.
func ClusterFlags(f *pflag.FlagSet) { clusterFlags(f, ":"+join.DefaultPort) }

// apiFlags declares the flags of the control plane, which `mica up` and `mica server` share.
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
	powerOffFlag(f)
	metricFlags(f)
	poolFlag(f)
	nestedFlag(f)
}

// remoteFlags declares the settings for clients on other machines: certificates and reverse proxies.
func remoteFlags(f *pflag.FlagSet) {
	f.String("tls-cert", "", "PEM `file` with your own certificate and its chain, for the names that it lists; reloaded when it changes")
	f.String("tls-key", "", "PEM `file` with the private key for --tls-cert (default: the certificate's file)")
	f.String("tls-ca", "", "PEM `file` with the private CA that issued your certificate or your proxy's, for the profile of mica aws-config")
	f.StringSlice("acme-name", nil, "DNS `names` for which to get certificates by ACME; the CA must reach --listen on port 443 of each name")
	f.String("acme-directory", "", "directory `URL` of the ACME server for --acme-name and, with --listen-dns, for the certificates that "+
		"accounts request from ACM; empty disables such requests")
	f.String("acme-email", "", "contact `address` for the ACME account")
	f.String("acme-ca", "", "PEM `file` with the CA of a private ACME server (default: the system's CAs)")
	f.Bool("acme-accept-terms", false, "agree to the terms of service of the ACME server; required to get any certificate from it")
	f.String("public-url", "", "`URL` at which clients reach the API and the web console through a reverse proxy or a forwarded port, "+
		"such as https://cloud.example.org")
	f.StringSlice("trusted-proxy", nil, "IP addresses and CIDR `networks` of reverse proxies whose X-Forwarded-For, X-Forwarded-Proto and "+
		"X-Forwarded-Host headers are trusted")
}

// clusterFlags declares the flags of the cluster port and of Raft. listen is the default of cluster-listen.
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

// Now returns this server's wall clock, which checks signatures and is the source of the cloud's time. Leases and
// elections use monotonic clocks, and certificates use the machine's clock without the offset.
func (c *Server) Now() time.Time { return time.Now().Add(c.ClockOffset) }

// Policy returns the scheduler's settings.
func (c *Server) Policy() scheduler.Policy {
	return scheduler.Policy{
		Strategy: scheduler.Strategy(c.Placement), SpotReserve: c.SpotReserve,
		VCPUPercent: int(c.CPURatio*100 + 0.5), MemoryPercent: int(c.MemRatio*100 + 0.5), DiskPercent: int(c.DiskRatio*100 + 0.5),
	}
}
