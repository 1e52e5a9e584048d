package store

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of the replicated state, a line each with its indexes. A table's name and
// its rows' field names stand in the log: do not rename them without raising Schema. One
// that came after the first schema says so: Define(...).Since(2).
// Index keys of several parts are made with Key; those of unique names begin with what
// they are unique in.
var (
	Accounts     = Define("accounts", func(r *model.Account) string { return r.ID }, unique("alias", func(r *model.Account) string { return r.Alias }))
	AccessKeys   = Define("access_keys", func(r *model.AccessKey) string { return r.ID }, by("account", func(r *model.AccessKey) string { return r.Account }))
	ClientTokens = Define("client_tokens", func(r *model.ClientToken) string { return r.ID }, by("resource", func(r *model.ClientToken) string { return r.Resource }))

	// Parameters have an index "owner" by Key(account, region).
	Parameters = Define("parameters", func(r *model.Parameter) string { return r.ID },
		by("owner", func(r *model.Parameter) string { return Key(r.Account, r.Region) })).Since(2)
	ParameterVersions = Define("parameter_versions", func(r *model.ParameterVersion) string { return r.ID }).Since(2)

	// KMSAliases are by the "key" that they name, and KMSGrants too.
	KMSKeys = Define("kms_keys", func(r *model.KMSKey) string { return r.ID },
		by("owner", func(r *model.KMSKey) string { return Key(r.Account, r.Region) }),
		by("binds_root", func(r *model.KMSKey) string {
			if !r.BindsRoot {
				return ""
			}
			return BindsRoot
		})).Since(2)
	KMSAliases = Define("kms_aliases", func(r *model.KMSAlias) string { return r.ID }, by("key", func(r *model.KMSAlias) string { return r.Key })).Since(2)
	KMSGrants  = Define("kms_grants", func(r *model.KMSGrant) string { return r.ID }, by("key", func(r *model.KMSGrant) string { return r.Key })).Since(2)

	// Quotas and QuotaRequests are by account and region; requests have an index "quota" by Key(account, region, name).
	Quotas        = Define("quotas", func(r *model.Quota) string { return r.ID }).Since(2)
	QuotaRequests = Define("quota_requests", func(r *model.QuotaRequest) string { return r.ID },
		by("quota", func(r *model.QuotaRequest) string { return Key(r.Account, r.Region, r.Name) })).Since(2)

	// EventRules have an index "listens", by Key(account, region), of those that are enabled and have a
	// pattern, and "due" by when a schedule is; Deliveries have "due" too, and "queue" by Key(account, queue, Due).
	EventRules = Define("event_rules", func(r *model.EventRule) string { return r.ID },
		by("listens", func(r *model.EventRule) string {
			if !r.Enabled || r.Pattern == "" {
				return ""
			}
			return Key(r.Account, r.Region)
		}),
		by("due", func(r *model.EventRule) string {
			if !r.Enabled || r.Next.IsZero() {
				return ""
			}
			return Due(r.Next)
		})).Since(2)
	Events = Define("events", func(r *model.Event) string { return r.ID },
		by("account", func(r *model.Event) string { return r.Account })).Since(2)
	Deliveries = Define("deliveries", func(r *model.Delivery) string { return r.ID },
		by("account", func(r *model.Delivery) string { return r.Account }),
		by("due", func(r *model.Delivery) string { return Due(r.Next) }),
		by("queue", func(r *model.Delivery) string { return Key(r.Account, r.Queue(), Due(r.Next)) })).Since(2)

	// Topics and Subscriptions have an index "owner" by Key(account, region).
	Topics        = Define("topics", func(r *model.Topic) string { return r.ID }, by("owner", func(r *model.Topic) string { return Key(r.Account, r.Region) })).Since(5)
	Subscriptions = Define("subscriptions", func(r *model.Subscription) string { return r.ID },
		by("owner", func(r *model.Subscription) string { return Key(r.Account, r.Region) }),
		by("topic", func(r *model.Subscription) string { return r.Topic })).Since(5)

	// Trails are by account, region and name.
	Trails = Define("trails", func(r *model.Trail) string { return r.ID }).Since(2)

	// ScalingGroups and LaunchConfigurations have a unique index "name" by Key(account, region, name); ScalingActivities
	// have "group", and "owner" by Key(account, region).
	ScalingGroups = Define("scaling_groups", func(r *model.ScalingGroup) string { return r.ID },
		unique("name", func(r *model.ScalingGroup) string { return Key(r.Account, r.Region, r.Name) })).Since(4)
	ScalingInstances = Define("scaling_instances", func(r *model.ScalingInstance) string { return r.ID },
		by("group", func(r *model.ScalingInstance) string { return r.Group }),
		by("owner", func(r *model.ScalingInstance) string { return Key(r.Account, r.Region) })).Since(4)
	ScalingActivities = Define("scaling_activities", func(r *model.ScalingActivity) string { return r.ID },
		by("group", func(r *model.ScalingActivity) string { return r.Group }),
		by("owner", func(r *model.ScalingActivity) string { return Key(r.Account, r.Region) })).Since(4)
	LaunchConfigurations = Define("launch_configurations", func(r *model.LaunchConfiguration) string { return r.ID },
		unique("name", func(r *model.LaunchConfiguration) string { return Key(r.Account, r.Region, r.Name) })).Since(4)

	Dashboards = Define("dashboards", func(r *model.Dashboard) string { return r.ID }, by("account", func(r *model.Dashboard) string { return r.Account })).Since(2)
	// Alarms are by account, region and name, and have an index "owner" by Key(account, region); their history is by account, region and time, and
	// has an index "alarm" by the key of the alarm.
	Alarms = Define("alarms", func(r *model.Alarm) string { return r.ID }, by("owner", func(r *model.Alarm) string { return Key(r.Account, r.Region) }),
		Index[*model.Alarm]{Name: "child", Keys: func(r *model.Alarm) []string { return r.Children }}).Since(4)
	AlarmHistory = Define("alarm_history", func(r *model.AlarmHistory) string { return r.ID }, by("alarm", func(r *model.AlarmHistory) string { return Key(r.Account, r.Region, r.Alarm) })).Since(4)

	// LogGroups have a unique index "name" by Key(account, region, name), LogStreams by Key(group's ID, name).
	LogGroups = Define("log_groups", func(r *model.LogGroup) string { return r.ID },
		unique("name", func(r *model.LogGroup) string { return Key(r.Account, r.Region, r.Name) })).Since(4)
	LogStreams = Define("log_streams", func(r *model.LogStream) string { return r.ID },
		unique("name", func(r *model.LogStream) string { return Key(r.Group, r.Name) })).Since(4)

	// Identities, ManagedPolicies and InstanceProfiles have a unique index "name"; see IAMName.
	Identities = Define("identities", func(r *model.Identity) string { return r.ID },
		unique("name", func(r *model.Identity) string { return IAMName(r.Account, r.Kind, r.Name) }),
		Index[*model.Identity]{Name: "policy", Keys: func(r *model.Identity) []string { return r.Attached }},
		Index[*model.Identity]{Name: "group", Keys: func(r *model.Identity) []string { return r.Groups }},
		by("boundary", func(r *model.Identity) string { return r.Boundary })).Since(2)
	ManagedPolicies = Define("managed_policies", func(r *model.ManagedPolicy) string { return r.ID },
		unique("name", func(r *model.ManagedPolicy) string { return IAMName(r.Account, "policy", r.Name) })).Since(2)
	InstanceProfiles = Define("instance_profiles", func(r *model.InstanceProfile) string { return r.ID },
		unique("name", func(r *model.InstanceProfile) string { return IAMName(r.Account, "instance-profile", r.Name) }),
		by("role", func(r *model.InstanceProfile) string { return r.Role })).Since(2)
	// Logins are by Key(account, holder). MFADevices have an index "holder" by the same.
	Logins     = Define("logins", func(r *model.Login) string { return r.ID }).Since(2)
	MFADevices = Define("mfa_devices", func(r *model.MFADevice) string { return r.ID }, by("holder", func(r *model.MFADevice) string {
		if r.Holder == "" {
			return ""
		}
		return Key(r.Account, r.Holder)
	})).Since(2)
	OIDCProviders = Define("oidc_providers", func(r *model.OIDCProvider) string { return r.ID }).Since(2)
	SessionKeys   = Define("session_keys", func(r *model.SessionKey) string { return r.ID }).Since(2)
	// ConsoleSessions have an index "user" by Key(account, user).
	ConsoleSessions = Define("console_sessions", func(r *model.ConsoleSession) string { return r.ID },
		by("user", func(r *model.ConsoleSession) string { return Key(r.Account, r.User) })).Since(3)

	Servers = Define("servers", func(r *model.Server) string { return r.ID }, unique("address", func(r *model.Server) string { return r.Address }))
	// Memberships have an index "removed" by role, of those that were removed.
	Memberships = Define("memberships", func(r *model.Membership) string { return r.ID }, by("removed", func(r *model.Membership) string {
		if r.Removed.IsZero() {
			return ""
		}
		return r.Role
	}))
	JoinTokens  = Define("join_tokens", func(r *model.JoinToken) string { return r.ID })
	Authorities = Define("authorities", func(r *model.Authority) string { return r.ID }).Since(2)
	SealKeys    = Define("seal_keys", func(r *model.SealKey) string { return r.ID }).Since(2)

	Hosts = Define("hosts", func(r *model.Host) string { return r.ID }, by("zone", func(r *model.Host) string { return Key(r.Region, r.Zone) }), unique("name", func(r *model.Host) string { return r.Name }))
	// HostUsage has two indexes for the scheduler, by RoomKey: "pack" has those with
	// least memory left first, "spread" those with least load.
	HostUsage = Define("host_usage", func(r *model.HostUsage) string { return r.ID },
		byFreeDevices("pack-devices", func(r *model.Room) int { return CoarseMiB(r.LeftMiB) }),
		byFreeDevices("spread-devices", func(r *model.Room) int { return coarseLoad(r.Load) }),
		by("pack", func(r *model.HostUsage) string { return roomKey(r, r.Room.LeftMiB) }),
		by("spread", func(r *model.HostUsage) string { return roomKey(r, r.Room.Load) }))

	RemovedHosts = Define("removed_hosts", func(r *model.RemovedHost) string { return r.ID })

	TunnelEncryption = Define("tunnel_encryption", func(r *model.TunnelEncryption) string { return r.ID }).Since(11)

	MirrorTargets = Define("mirror_targets", func(r *model.MirrorTarget) string { return r.ID },
		by("account", func(r *model.MirrorTarget) string { return r.Account }),
		by("interface", func(r *model.MirrorTarget) string { return r.Interface })).Since(11)
	MirrorFilters = Define("mirror_filters", func(r *model.MirrorFilter) string { return r.ID },
		by("account", func(r *model.MirrorFilter) string { return r.Account })).Since(11)
	MirrorRules = Define("mirror_rules", func(r *model.MirrorRule) string { return r.ID },
		by("account", func(r *model.MirrorRule) string { return r.Account }),
		by("filter", func(r *model.MirrorRule) string { return r.Filter })).Since(11)
	MirrorSessions = Define("mirror_sessions", func(r *model.MirrorSession) string { return r.ID },
		by("account", func(r *model.MirrorSession) string { return r.Account }),
		by("interface", func(r *model.MirrorSession) string { return r.Interface }),
		by("target", func(r *model.MirrorSession) string { return r.Target }),
		by("filter", func(r *model.MirrorSession) string { return r.Filter })).Since(11)

	CPUSettings       = Define("cpu_settings", func(r *model.CPUSetting) string { return r.ID }).Since(10)
	RebalanceSettings = Define("rebalance_settings", func(r *model.RebalanceSettings) string { return r.ID }).Since(10)
	RebalanceMoves    = Define("rebalance_moves", func(r *model.RebalanceMove) string { return r.ID },
		by("instance", func(r *model.RebalanceMove) string { return r.Instance })).Since(10)

	// DedicatedHosts have a unique index "host": a host is one Dedicated Host at most.
	DedicatedHosts = Define("dedicated_hosts", func(r *model.DedicatedHost) string { return r.ID },
		by("account", func(r *model.DedicatedHost) string { return r.Account }),
		unique("host", func(r *model.DedicatedHost) string { return r.Host }))
	// PlacementGroups have a unique index "name" by Key(account, region, name).
	PlacementGroups = Define("placement_groups", func(r *model.PlacementGroup) string { return r.ID },
		by("account", func(r *model.PlacementGroup) string { return r.Account }),
		unique("name", func(r *model.PlacementGroup) string { return Key(r.Account, r.Region, r.Name) }))
	GroupHosts = Define("group_hosts", func(r *model.GroupHost) string { return r.ID },
		by("group", func(r *model.GroupHost) string { return r.Group }))
	// CapacityReservations have an index "slot" by the hosts on which they keep room.
	CapacityReservations = Define("capacity_reservations", func(r *model.CapacityReservation) string { return r.ID },
		by("account", func(r *model.CapacityReservation) string { return r.Account }),
		by("state", func(r *model.CapacityReservation) string { return r.State }),
		Index[*model.CapacityReservation]{Name: "slot", Keys: func(r *model.CapacityReservation) []string { return slices.Sorted(maps.Keys(r.Slots)) }})

	// Strays have indexes "address", by subnet and private address, and "public".
	Strays = Define("strays", func(r *model.Stray) string { return r.ID },
		by("host", func(r *model.Stray) string { return r.Host }),
		by("instance", func(r *model.Stray) string { return r.Instance }),
		Index[*model.Stray]{Name: "address", Keys: func(r *model.Stray) []string { return r.Addresses }},
		Index[*model.Stray]{Name: "public", Keys: func(r *model.Stray) (out []string) {
			for _, a := range r.Public {
				out = append(out, a.String())
			}
			return out
		}}).Since(2)

	// An index costs 20 to 50 bytes a row, and a write: of what there may be a million of, only those that are read.
	Instances = Define("instances", func(r *model.Instance) string { return r.ID },
		by("account", func(r *model.Instance) string { return r.Account }),
		by("reservation", func(r *model.Instance) string { return r.ReservationID }),
		by("image", func(r *model.Instance) string { return r.ImageID }),
		by("placement_group", func(r *model.Instance) string { return r.Placement.GroupID }),
		by("run_limit", runLimitTags),
		by("profile", func(r *model.Instance) string {
			if r.Profile.ID == "" {
				return ""
			}
			return Key(r.Account, r.Region, r.Profile.ID)
		}),
		by("running", runningType))
	Reservations = Define("reservations", func(r *model.Reservation) string { return r.ID })
	ConnectKeys  = Define("connect_keys", func(r *model.ConnectKey) string { return r.ID },
		by("instance", func(r *model.ConnectKey) string { return r.Instance })).Since(3)
	Boots = Define("boots", func(r *model.Boot) string { return r.ID },
		by("instance", func(r *model.Boot) string { return r.Instance }),
		by("host", func(r *model.Boot) string { return r.Host }),
		by("waiting", func(r *model.Boot) string { // the few that control loops look for
			switch {
			case r.Incoming():
				return "incoming"
			case r.Phase >= model.PhaseEnded && r.Cause == model.EndFenced:
				return "fenced"
			case r.Cause == model.EndRestored:
				return "restored"
			}
			return ""
		}),
		by("spot", func(r *model.Boot) string { // by host, while they hold room
			if !r.Spot || r.Phase >= model.PhaseEnded {
				return ""
			}
			return r.Host
		}))

	SpotRequests = Define("spot_requests", func(r *model.SpotRequest) string { return r.ID },
		by("account", func(r *model.SpotRequest) string { return r.Account }),
		by("open", func(r *model.SpotRequest) string {
			if r.State != model.SpotOpen {
				return ""
			}
			return Key(r.Account, r.Region)
		}),
		by("region", func(r *model.SpotRequest) string { return r.Region })).Since(5)
	SpotPrices = Define("spot_prices", func(r *model.SpotPrice) string { return r.ID }).Since(5)
	Fleets     = Define("fleets", func(r *model.Fleet) string { return r.ID }, by("account", func(r *model.Fleet) string { return r.Account })).Since(5)
	SpotFleets = Define("spot_fleets", func(r *model.Fleet) string { return r.ID }, by("account", func(r *model.Fleet) string { return r.Account })).Since(5)

	// KeyPairs have a unique index "name" by Key(account, region, name).
	KeyPairs = Define("key_pairs", func(r *model.KeyPair) string { return r.ID }, by("account", func(r *model.KeyPair) string { return r.Account }), unique("name", func(r *model.KeyPair) string { return Key(r.Account, r.Region, r.Name) }))
	Images   = Define("images", func(r *model.Image) string { return r.ID },
		by("account", func(r *model.Image) string { return r.Account }),
		by("name", func(r *model.Image) string { return Key(r.Account, r.Region, r.Name) }),
		by("digest", func(r *model.Image) string { return r.Digest }),
		by("binned", func(r *model.Image) string { return binned(r.Bin) }))
	// Volumes have an index "host" by all hosts that have something of their files, and "loading" by the snapshots that they
	// still need. See VolumeGiB for "gib".
	Volumes = Define("volumes", func(r *model.Volume) string { return r.ID },
		by("account", func(r *model.Volume) string { return r.Account }),
		by("instance", func(r *model.Volume) string { return r.Instance }),
		Index[*model.Volume]{Name: "host", Keys: (*model.Volume).Hosts},
		by("loading", func(r *model.Volume) string {
			if !r.Loading {
				return ""
			}
			return r.SnapshotID
		}),
		by("binned", func(r *model.Volume) string { return binned(r.Bin) }),
		by("restore", func(r *model.Volume) string { return string(r.Restore) }),
		Index[*model.Volume]{Name: "gib", Keys: volumeSizes})
	// Snapshots have an index "busy" by the hosts that make or remove them, "owner" by Key(account, region), and
	// "shared" by the accounts that may use them besides their own.
	Snapshots = Define("snapshots", func(r *model.Snapshot) string { return r.ID },
		by("account", func(r *model.Snapshot) string { return r.Account }),
		by("volume", func(r *model.Snapshot) string { return r.Volume }),
		by("line", func(r *model.Snapshot) string { return r.Line }),
		by("backup", func(r *model.Snapshot) string { return r.Backup }),
		by("source", func(r *model.Snapshot) string { return r.Source }),
		by("owner", func(r *model.Snapshot) string { return Key(r.Account, r.Region) }),
		by("binned", func(r *model.Snapshot) string { return binned(r.Bin) }),
		Index[*model.Snapshot]{Name: "shared", Keys: (*model.Snapshot).SharedWith},
		Index[*model.Snapshot]{Name: "gib", Keys: snapshotSizes},
		by("open", func(r *model.Snapshot) string {
			if !r.Open() {
				return ""
			}
			return "open"
		}),
		by("busy", func(r *model.Snapshot) string {
			if !r.Busy() {
				return ""
			}
			return r.Host
		})).Since(2)

	// ImageTasks have an index "snapshot" by the snapshots that active ones import, and "busy" by the hosts that export.
	ImageTasks = Define("image_tasks", func(r *model.ImageTask) string { return r.ID },
		by("account", func(r *model.ImageTask) string { return r.Account }),
		Index[*model.ImageTask]{Name: "snapshot", Keys: func(r *model.ImageTask) (out []string) {
			for _, d := range r.Disks {
				if r.State == model.TaskActive {
					out = append(out, d.Snapshot)
				}
			}
			return out
		}},
		by("busy", func(r *model.ImageTask) string {
			if !r.Exports() {
				return ""
			}
			return r.Host
		})).Since(3)

	// FastLaunches have an index "image" by account and image.
	FastLaunches = Define("fast_launches", func(r *model.FastLaunch) string { return r.ID },
		by("account", func(r *model.FastLaunch) string { return r.Account }),
		by("region", func(r *model.FastLaunch) string { return r.Region }),
		by("image", func(r *model.FastLaunch) string { return Key(r.Account, r.Image) })).Since(4)

	// RootTasks have an index "busy" by the instances that are still to get their new root volumes.
	RootTasks = Define("root_tasks", func(r *model.RootTask) string { return r.ID },
		by("account", func(r *model.RootTask) string { return r.Account }),
		by("instance", func(r *model.RootTask) string { return r.Instance }),
		by("busy", func(r *model.RootTask) string {
			if !r.Busy() {
				return ""
			}
			return r.Instance
		})).Since(3)

	// RetentionRules have an index "owner" by Key(account, region).
	RetentionRules = Define("retention_rules", func(r *model.RetentionRule) string { return r.ID },
		by("owner", func(r *model.RetentionRule) string { return Key(r.Account, r.Region) })).Since(2)

	// LifecyclePolicies have an index "owner" by Key(account, region).
	LifecyclePolicies = Define("lifecycle_policies", func(r *model.LifecyclePolicy) string { return r.ID },
		by("owner", func(r *model.LifecyclePolicy) string { return Key(r.Account, r.Region) })).Since(2)

	BackupPlans = Define("backup_plans", func(r *model.BackupPlan) string { return r.ID }).Since(7)
	Backups     = Define("backups", func(r *model.Backup) string { return r.ID }).Since(7)

	// DefaultNetworks are by Key(account, region).
	DefaultNetworks  = Define("default_networks", func(r *model.DefaultNetwork) string { return r.ID })
	VPCs             = Define("vpcs", func(r *model.VPC) string { return r.ID }, by("account", func(r *model.VPC) string { return r.Account }), Index[*model.VPC]{Name: "ipv6", Unique: true, Keys: vpcIPv6Blocks})
	Subnets          = Define("subnets", func(r *model.Subnet) string { return r.ID }, by("account", func(r *model.Subnet) string { return r.Account }), by("vpc", func(r *model.Subnet) string { return r.VPC }), unique("vni", subnetVNI))
	RouteTables      = Define("route_tables", func(r *model.RouteTable) string { return r.ID }, by("account", func(r *model.RouteTable) string { return r.Account }), by("vpc", func(r *model.RouteTable) string { return r.VPC }))
	InternetGateways = Define("internet_gateways", func(r *model.InternetGateway) string { return r.ID }, by("account", func(r *model.InternetGateway) string { return r.Account }), by("vpc", func(r *model.InternetGateway) string { return r.VPC }))
	NetworkACLs      = Define("network_acls", func(r *model.NetworkACL) string { return r.ID }, by("account", func(r *model.NetworkACL) string { return r.Account }), by("vpc", func(r *model.NetworkACL) string { return r.VPC }))
	DHCPOptions      = Define("dhcp_options", func(r *model.DHCPOptions) string { return r.ID }, by("account", func(r *model.DHCPOptions) string { return r.Account }))

	// ElasticIPs have a unique index "public" by public address.
	ElasticIPs = Define("elastic_ips", func(r *model.ElasticIP) string { return r.ID },
		by("account", func(r *model.ElasticIP) string { return r.Account }),
		by("interface", func(r *model.ElasticIP) string { return r.Interface }),
		by("association", func(r *model.ElasticIP) string { return r.Association }),
		unique("public", func(r *model.ElasticIP) string { return r.PublicIP.String() }))
	NATGateways = Define("nat_gateways", func(r *model.NATGateway) string { return r.ID },
		by("account", func(r *model.NATGateway) string { return r.Account }),
		by("vpc", func(r *model.NATGateway) string { return r.VPC }),
		by("subnet", func(r *model.NATGateway) string { return r.Subnet }),
		by("interface", func(r *model.NATGateway) string { return r.Interface }),
		by("host", func(r *model.NATGateway) string { return r.Host }))
	// ConnectEndpoints are instance connect endpoints.
	ConnectEndpoints = Define("connect_endpoints", func(r *model.NATGateway) string { return r.ID },
		by("account", func(r *model.NATGateway) string { return r.Account }),
		by("vpc", func(r *model.NATGateway) string { return r.VPC }),
		by("interface", func(r *model.NATGateway) string { return r.Interface }),
		by("host", func(r *model.NATGateway) string { return r.Host })).Since(3)
	// BalancerNodes carry the traffic of load balancers, one in each of their subnets.
	BalancerNodes = Define("balancer_nodes", func(r *model.NATGateway) string { return r.ID },
		by("balancer", func(r *model.NATGateway) string { return r.Balancer }),
		by("interface", func(r *model.NATGateway) string { return r.Interface }),
		by("host", func(r *model.NATGateway) string { return r.Host })).Since(5)
	// Certificates have an index "owner" by Key(account, region).
	Certificates = Define("certificates", func(r *model.Certificate) string { return r.ID },
		by("owner", func(r *model.Certificate) string { return Key(r.Account, r.Region) })).Since(5)
	// LoadBalancers and target groups have a unique index "name" by Key(account, region, name).
	LoadBalancers = Define("load_balancers", func(r *model.LoadBalancer) string { return r.ID },
		by("account", func(r *model.LoadBalancer) string { return r.Account }),
		by("vpc", func(r *model.LoadBalancer) string { return r.VPC }),
		by("dns", func(r *model.LoadBalancer) string { return strings.ToLower(r.DNSName()) }),
		unique("name", func(r *model.LoadBalancer) string { return Key(r.Account, r.Region, r.Name) })).Since(4)
	// Listeners and their rules are by each target "group" that they forward to.
	TrustStores = Define("trust_stores", func(r *model.TrustStore) string { return r.ID },
		unique("name", func(r *model.TrustStore) string { return Key(r.Account, r.Region, r.Name) })).Since(5)
	Listeners = Define("listeners", func(r *model.Listener) string { return r.ID },
		by("trust_store", func(r *model.Listener) string { return r.Mutual.TrustStore }),
		by("balancer", func(r *model.Listener) string { return r.Balancer }),
		Index[*model.Listener]{Name: "group", Keys: func(r *model.Listener) []string { return model.GroupsOf(r.Actions) }},
		Index[*model.Listener]{Name: "certificate", Keys: func(r *model.Listener) []string { return r.Certificates }}).Since(4)
	ListenerRules = Define("listener_rules", func(r *model.ListenerRule) string { return r.ID },
		by("listener", func(r *model.ListenerRule) string { return r.Listener }),
		Index[*model.ListenerRule]{Name: "group", Keys: func(r *model.ListenerRule) []string { return model.GroupsOf(r.Actions) }}).Since(4)
	TargetGroups = Define("target_groups", func(r *model.TargetGroup) string { return r.ID },
		by("account", func(r *model.TargetGroup) string { return r.Account }),
		by("vpc", func(r *model.TargetGroup) string { return r.VPC }),
		unique("name", func(r *model.TargetGroup) string { return Key(r.Account, r.Region, r.Name) })).Since(4)
	// Targets are by their "group", and by the instance or address that they are.
	Targets = Define("targets", func(r *model.Target) string { return r.ID },
		by("group", func(r *model.Target) string { return r.Group }),
		by("target", func(r *model.Target) string { return r.Target })).Since(4)

	CIDRReservations = Define("cidr_reservations", func(r *model.CIDRReservation) string { return r.ID },
		by("account", func(r *model.CIDRReservation) string { return r.Account }),
		by("subnet", func(r *model.CIDRReservation) string { return r.Subnet })).Since(3)
	// Peerings are by each "vpc" and by each "account" of theirs.
	Peerings = Define("peerings", func(r *model.Peering) string { return r.ID },
		Index[*model.Peering]{Name: "account", Keys: func(r *model.Peering) []string { return []string{r.Requester.Account, r.Accepter.Account} }},
		Index[*model.Peering]{Name: "vpc", Keys: func(r *model.Peering) []string { return []string{r.Requester.VPC, r.Accepter.VPC} }})
	PrefixLists = Define("prefix_lists", func(r *model.PrefixList) string { return r.ID },
		by("account", func(r *model.PrefixList) string { return r.Account }))
	// LaunchTemplates have a unique index "name" by Key(account, region, name).
	LaunchTemplates = Define("launch_templates", func(r *model.LaunchTemplate) string { return r.ID },
		by("account", func(r *model.LaunchTemplate) string { return r.Account }),
		unique("name", func(r *model.LaunchTemplate) string { return Key(r.Account, r.Region, r.Name) })).Since(2)
	LaunchTemplateVersions = Define("launch_template_versions", func(r *model.LaunchTemplateVersion) string { return r.ID },
		by("template", func(r *model.LaunchTemplateVersion) string { return r.Template })).Since(2)
	FlowLogs = Define("flow_logs", func(r *model.FlowLog) string { return r.ID },
		by("account", func(r *model.FlowLog) string { return r.Account }),
		by("resource", func(r *model.FlowLog) string { return r.Resource }))
	InsightsPaths = Define("insights_paths", func(r *model.InsightsPath) string { return r.ID },
		by("account", func(r *model.InsightsPath) string { return r.Account }))
	InsightsAnalyses = Define("insights_analyses", func(r *model.InsightsAnalysis) string { return r.ID },
		by("account", func(r *model.InsightsAnalysis) string { return r.Account }),
		by("path", func(r *model.InsightsAnalysis) string { return r.Path }))
	EgressOnlyGateways = Define("egress_only_gateways", func(r *model.EgressOnlyGateway) string { return r.ID },
		by("account", func(r *model.EgressOnlyGateway) string { return r.Account }),
		by("vpc", func(r *model.EgressOnlyGateway) string { return r.VPC }))

	// SecurityGroups have a unique index "name" by Key(vpc, name).
	SecurityGroups = Define("security_groups", func(r *model.SecurityGroup) string { return r.ID },
		by("account", func(r *model.SecurityGroup) string { return r.Account }),
		by("vpc", func(r *model.SecurityGroup) string { return r.VPC }),
		unique("name", func(r *model.SecurityGroup) string { return Key(r.VPC, r.Name) }))
	// SecurityRules are by the "group" they are in and by the "source" group they name.
	SecurityRules = Define("security_rules", func(r *model.SecurityRule) string { return r.ID },
		by("account", func(r *model.SecurityRule) string { return r.Account }),
		by("group", func(r *model.SecurityRule) string { return r.Group }),
		by("source", func(r *model.SecurityRule) string { return r.Source }),
		by("prefix_list", func(r *model.SecurityRule) string { return r.PrefixList }))

	// Interfaces have unique indexes "address" by Key(subnet, private address) and "public"
	// by public address, of all addresses that they have, and "mac" by Key(vpc, MAC).
	Interfaces = Define("interfaces", func(r *model.Interface) string { return r.ID },
		by("account", func(r *model.Interface) string { return r.Account }),
		by("vpc", func(r *model.Interface) string { return r.VPC }),
		by("subnet", func(r *model.Interface) string { return r.Subnet }),
		by("instance", func(r *model.Interface) string { return r.Instance }),
		Index[*model.Interface]{Name: "group", Keys: func(r *model.Interface) []string { return r.Groups }},
		Index[*model.Interface]{Name: "address", Unique: true, Keys: interfaceAddresses},
		Index[*model.Interface]{Name: "public", Unique: true, Keys: interfacePublics},
		Index[*model.Interface]{Name: "ipv6", Unique: true, Keys: interfaceIPv6},
		Index[*model.Interface]{Name: "ipv6_lan_id", Unique: true, Keys: interfaceLANIDs},
		unique("mac", func(r *model.Interface) string { return Key(r.VPC, r.MAC) }))
)

// IAMName is where something of IAM is in its table's index "name". No two names of a kind differ in
// case alone. Without a name it is what all of the kind begin with.
func IAMName(account, kind, name string) string { return Key(account, kind, strings.ToLower(name)) }

// TemplateVersion is the key of a version of a launch template. The newest is the first in order.
func TemplateVersion(template string, number int64) string {
	return Key(template, fmt.Sprintf("%010d", 9_999_999_999-number))
}

// Due is a time as the indexes "due" have it: earlier ones come first.
func Due(at time.Time) string { return at.UTC().Format("2006-01-02T15:04:05.000000000") }

// BindsRoot is the one key of the index "binds_root".
const BindsRoot = "yes"

// InBin is the one key of the indexes "binned": they have what is in the recycle bin.
const InBin = "bin"

func binned(b model.Bin) string {
	if b.Holds() {
		return InBin
	}
	return ""
}

func subnetVNI(r *model.Subnet) string {
	if r.VNI == 0 {
		return ""
	}
	return strconv.Itoa(r.VNI)
}

func interfaceAddresses(r *model.Interface) (out []string) {
	for _, a := range r.GuestIPs() {
		if a.IsValid() {
			out = append(out, Key(r.Subnet, a.String()))
		}
	}
	return out
}

func interfacePublics(r *model.Interface) (out []string) {
	for _, a := range r.PublicIPs() {
		out = append(out, a.String())
	}
	return out
}

// RoomKey is where the hosts of a region, zone, architecture and owner are in the
// indexes of HostUsage, from a figure on.
func RoomKey(region, zone, arch, owner string, from int) string {
	digits := strconv.Itoa(1_000_000_000 + min(max(0, from), 999_999_999))
	return Key(region, zone, arch, owner, digits[1:]) // they sort as the numbers do
}

func roomKey(r *model.HostUsage, figure int) string {
	if !r.Room.Open || r.Room.LeftMiB <= 0 || r.VCPUs+r.ReservedVCPUs >= r.Room.VCPUs {
		return ""
	}
	return RoomKey(r.Room.Region, r.Room.Zone, r.Room.Arch, r.Owner, figure)
}
