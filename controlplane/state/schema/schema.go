// Package schema names what each version of the stored state added.
//
// During an upgrade, servers of two releases share one log, so the leader writes only what the schema in force has. Code
// that needs a newer table, field or meaning asks first, as in tx.Knows(schema.IPv6), and returns store.ErrUpgrading.
package schema

// Newest is the newest schema that this program knows. Raise it for a new table, a new field or a new meaning of a field,
// unless the newest schema has not been released.
const Newest = 27

// A Feature is something that a schema added.
type Feature struct{ since int }

// Number returns the schema that added the feature. It is 0 for the zero Feature, which every schema has.
func (f Feature) Number() int { return f.since }

// The features, in the order of their schemas.
var (
	KeyStates          = Feature{2} // access keys that are inactive, deleted or expiring, and their last use
	ScopedClientTokens = Feature{2} // client tokens that are stored under their action and scope
	MemberKeys         = Feature{2} // the keys that each server and host may present, and replacing the CA
	FixedJoinTokens    = Feature{2} // join tokens that set a host's zone, storage or size
	SealedSecrets      = Feature{2} // secrets that are encrypted in the state
	HostJournal        = Feature{2} // the form in which hosts store their assignments
	Strays             = Feature{2} // guests that run on a host although the state does not expect them
	Encryption         = Feature{2} // KMS keys and encrypted volumes
	BootRetries        = Feature{2} // restarting crashed guests, and trying other hosts
	Volumes            = Feature{2} // volumes besides the root volume, and changing volumes
	AccountSettings    = Feature{2} // an account's alias, password policy and EC2 defaults
	ImageOptions       = Feature{2} // images with Secure Boot, a TPM or a source

	ConsoleSessions  = Feature{3} // the list of console sessions
	SealedTargets    = Feature{3} // encrypted targets of event rules
	LazyVolumes      = Feature{3} // volumes that are used before their snapshot is loaded
	ImageTasks       = Feature{3} // importing and exporting images, and UefiData
	RootReplacement  = Feature{3} // replacing a root volume
	CIDRReservations = Feature{3} // subnet CIDR reservations
	InstanceConnect  = Feature{3} // EC2 Instance Connect and its endpoints

	HostFeatures    = Feature{4} // the features that each host reports
	Alarms          = Feature{4} // alarms and their history
	Hibernation     = Feature{4} // hibernation and instance store
	AllowedImages   = Feature{4} // the setting Allowed AMIs
	LoadBalancers   = Feature{4} // load balancers and target groups
	RetainedVolumes = Feature{4} // volumes in the Recycle Bin

	ScalingPolicies = Feature{5} // Auto Scaling beyond groups of a fixed size
	Spot            = Feature{5} // Spot instances and fleets
	LogFilters      = Feature{5} // metric filters, subscriptions and trails in log groups
	BalancerNodes   = Feature{5} // the nodes of load balancers, listener attributes and mutual TLS
	Topics          = Feature{5} // SNS topics

	GuestHardware = Feature{6} // the hardware that a boot keeps, and CPU options

	Backups = Feature{7} // backup plans and backups

	ZoneIDs = Feature{8} // zone IDs in stored launch requests

	ScalingOptions     = Feature{9} // instance requirements, bake times and further settings of Auto Scaling groups
	LaunchOptions      = Feature{9} // further members of launch templates, Spot requests and fleets
	DashboardTags      = Feature{9} // tags on dashboards
	ImportOptions      = Feature{9} // uploads, checksums and aliases of imported images
	CustomTypes        = Feature{9} // instance types of any size
	VPCEndpoints       = Feature{9} // VPC endpoints and AWS's prefix lists
	ConnectionTracking = Feature{9} // connection tracking settings of network interfaces
	IPv6Rules          = Feature{9} // IPv6 ranges in rules, routes and prefix lists
	RuleTransforms     = Feature{9} // transforms and regular expressions in listener rules
	ServicePolicies    = Feature{9} // the managed policies of service-linked roles
	LogGroupOptions    = Feature{9} // encryption, classes and deletion protection of log groups
	ParameterKeys      = Feature{9} // SecureString parameters under KMS keys, and changing a parameter's type

	LANs           = Feature{10} // the owner's networks that guests can join
	CPUModels      = Feature{10} // the processors of hosts, and a CPU model for each zone
	DedicatedCores = Feature{10} // the topology of hosts, and pinned vCPUs
	Devices        = Feature{10} // host devices that guests can have
	Peripherals    = Feature{10} // ISO images, CD drives and compatible hardware
	Windows        = Feature{10} // the platform Windows
	Rebalancing    = Feature{10} // moving guests to even out the load

	IPv6             = Feature{11} // IPv6 addresses
	EdgeRouting      = Feature{11} // what hosts announce to the owner's routers
	DNS              = Feature{11} // hosted zones, the cloud's domain and requested certificates
	EncryptedTunnels = Feature{11} // encryption of the tunnels between hosts
	ClientVPN        = Feature{11} // Client VPN endpoints
	PrivateLink      = Feature{11} // VPC endpoint services
	ClientAddresses  = Feature{11} // targets that see their clients' addresses
	ManagedNodes     = Feature{11} // Run Command and Session Manager

	Usage          = Feature{12} // the usage ledger, prices and budgets
	RunLimits      = Feature{12} // stopping and terminating instances by their tags
	AccountRemoval = Feature{12} // suspending, resetting and deleting accounts
	Classes        = Feature{12} // classes and the course

	Copies = Feature{13} // which machine has which copy of data
	Jobs   = Feature{13} // durable jobs

	Inheritance = Feature{14} // what a replaced root volume passes on

	AdoptedQuotas = Feature{15} // quotas that existing accounts adopt with room for what they use

	Queues            = Feature{16} // SQS
	LargeIPv6Subnets  = Feature{16} // IPv6 subnets that are larger than a /64
	BucketStores      = Feature{16} // several stores of objects on a server, and the jobs that move and restore a bucket
	BucketEncryption  = Feature{16} // the keys of buckets, and their default encryption
	ObjectLock        = Feature{16} // S3 Object Lock
	BucketCORS        = Feature{16} // the CORS rules of buckets
	BucketEvents      = Feature{16} // the event notifications of buckets
	BucketLogging     = Feature{16} // the server access logs of buckets
	BucketReplication = Feature{16} // the replication rules of buckets

	StoragePools = Feature{17} // further directories for a host's volumes, and the health of its drives
	Replication  = Feature{17} // replicas of instances on other hosts, and failover

	Witness    = Feature{17} // a server that only votes
	APIAddress = Feature{17} // one address for the API, which moves between the servers

	PeerCopies  = Feature{18} // second copies of snapshots, images, buckets and the state on other hosts
	ManagedCeph = Feature{18} // a Ceph cluster that Mica sets up
	FileSystems = Feature{18} // EFS

	Maintenance    = Feature{19} // jobs that maintain and upgrade machines, and scheduled stops
	MachineImports = Feature{19} // jobs that import machines
	KeptHardware   = Feature{19} // SCSI disks, a chosen UUID and watchdogs
	MemoryPressure = Feature{19} // hosts that are short of memory
	NextAddresses  = Feature{19} // the addresses to which servers are about to move

	SingleSignOn = Feature{20} // the organization's OpenID provider, and `mica login`
	Teachers     = Feature{20} // the teachers of a class
	ResizeJobs   = Feature{20} // jobs that restart an instance with another type

	Stacks = Feature{21} // CloudFormation

	Organizations = Feature{22} // units, service control policies, and images that are shared with them
	Automation    = Feature{22} // runbooks and maintenance windows
	Vaults        = Feature{22} // AWS Backup
	Config        = Feature{22} // AWS Config
	ImageBuilder  = Feature{22} // recipes, pipelines and their builds
	Inspector     = Feature{22} // advisories, and the sources of packages
	DataTransfer  = Feature{22} // in the ledger
	Anomalies     = Feature{22} // bands for metrics, and monitors for costs

	SelfTests        = Feature{23} // the job of `mica self-test`, and its temporary account
	TrustedAddresses = Feature{23} // email addresses that count although the OpenID provider has not verified them
	CephKeyRotation  = Feature{23} // the type of Ceph's keys, and replacing them
	StatusChecks     = Feature{23} // whether a running guest answers its host's probes
	CloudSettings    = Feature{23} // the operator's settings for the whole cloud
	CPUCredits       = Feature{23} // an account's default credit specifications
	GuestIdentity    = Feature{23} // the keys for IMDSv2 tokens and identity documents
	AmazonFirmware   = Feature{23} // guests whose SMBIOS names EC2 as the firmware's vendor
	BucketFailover   = Feature{23} // buckets that continue on another server, and the copies that they leave behind
	GuardRelease     = Feature{23} // running guests and file servers are released from the guardian
	BackupMachine    = Feature{23} // the machine whose disk has the backups
	Failback         = Feature{23} // rollbacks to the disks that a failover has kept
	DeletedResources = Feature{23} // further resources that stay listed after they were deleted
	HeldDisks        = Feature{23} // replicas from the disks that a move leaves behind
	MigrationBases   = Feature{23} // migrations that send only the changes since a replica
	PlacedReplicas   = Feature{23} // replicas in pools, their interrupted copies, and the operator's choices for them

	TemplateBooleans = Feature{24} // new stacks read the booleans of YAML 1.1
	PinnedInputs     = Feature{24} // a stack's version records its nested templates and its imported values
	UnknownResults   = Feature{24} // a Config rule can lack the data for a single resource
	AutomationParts  = Feature{24} // the runbook and the earlier steps of an execution have their own rows

	Problems      = Feature{25} // the problems that the leader has seen, and where it announces them
	MigrationJobs = Feature{25} // jobs that follow a migration
	AccountLinks  = Feature{25} // sign-in links for accounts outside a class
	Shutdown      = Feature{25} // the job that turns the whole cloud off
	LinkSessions  = Feature{25} // console sessions that record a sign-in with `mica console-login`

	Sites           = Feature{26} // backups at another cloud, and their recovery there
	VPNConnections  = Feature{26} // site-to-site VPN connections
	TransitGateways = Feature{26} // transit gateways, their attachments and their route tables
	RegionCopies    = Feature{26} // copies to other regions by AWS Backup and lifecycle policies

	HostSwap = Feature{27} // the swap space of hosts
)
