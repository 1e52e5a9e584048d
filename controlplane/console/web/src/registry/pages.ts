/** Every page of the console, in the order of the navigation. A service outside the core declares its pages in its own file. */
import { automation } from "./automation.ts";
import { awsBackup } from "./aws-backup.ts";
import { config } from "./config.ts";
import { experiments } from "./experiments.ts";
import { fileSystems } from "./file-systems.ts";
import { help } from "./help.ts";
import { hosts, replication } from "./hosts.ts";
import { imageBuilder } from "./image-builder.ts";
import { inspector } from "./inspector.ts";
import { machines, pools } from "./machines.ts";
import { organization } from "./organization.ts";
import { page, type Page } from "./page.ts";
import { problems } from "./problems.ts";
import { secrets } from "./secrets.ts";
import { sites } from "./sites.ts";
import { stacks } from "./stacks.ts";

export const pages: readonly Page[] = [
  page({
    title: "Home", addresses: ["/"], group: "Home", phone: true, keys: "gh",
    keywords: "overview problems warnings capacity", command: "problems*",
    manual: "how-to/console",
    view: "Home",
  }),

  ...hosts,

  page({
    title: "Instances", addresses: ["/instances"], group: "Instances", phone: true, keys: "gi",
    keywords: "start stop reboot terminate delete vm guest console resize clone notes protection recovery", finds: ["instances"], command: "listing of instances",
    manual: "how-to/instances",
    view: async () => (await import("../pages/instances.tsx")).Instances,
  }),
  page({
    title: "Instance",
    addresses: [
      "/instances/{id}", "/instances/{id}/{tab:console}", "/instances/{id}/{tab:screen}", "/instances/{id}/{tab:metrics}",
      "/instances/{id}/{tab:storage}", "/instances/{id}/{tab:network}", "/instances/{id}/{tab:snapshots}",
      "/instances/{id}/{tab:activity}", "/instances/{id}/{tab:hood}",
    ],
    parent: "/instances",
    command: "DescribeInstances",
    view: async () => (await import("../pages/instance.tsx")).InstancePage,
  }),
  page({
    title: "Launch an instance", addresses: ["/launch"], parent: "/instances", keys: "n",
    keywords: "run create new vm guest",
    view: async () => (await import("../pages/launch.tsx")).Launch,
  }),
  page({
    title: "All instances", addresses: ["/instances?accounts=all"], audience: "operator", group: "Instances",
    keywords: "accounts fleet tenants migrate stop", finds: ["foreignInstances"],
    manual: "how-to/accounts",
    view: async () => (await import("../pages/fleet.tsx")).AllInstances,
  }),
  page({
    title: "AMIs", addresses: ["/images"], group: "Instances",
    keywords: "images catalog import upload iso ova share", finds: ["images"], command: "DescribeImages",
    manual: "how-to/images",
    view: async () => (await import("../pages/images.tsx")).Images,
  }),
  page({
    title: "Launch templates", addresses: ["/launch-templates"], aliases: ["/images?launch-templates"],
    group: "Instances",
    keywords: "version", finds: ["launchTemplates"], command: "DescribeLaunchTemplates",
    manual: "how-to/auto-scaling",
    view: async () => (await import("../pages/launch-templates.tsx")).LaunchTemplates,
  }),
  page({
    title: "Auto Scaling groups", addresses: ["/scaling"], group: "Instances",
    keywords: "asg scale capacity", finds: ["scalingGroups"], command: "DescribeAutoScalingGroups",
    manual: "how-to/auto-scaling",
    view: async () => (await import("../pages/scaling.tsx")).ScalingGroups,
  }),
  page({
    title: "Auto Scaling group", addresses: ["/scaling/{region}/{name}"], parent: "/scaling",
    command: "DescribeScalingActivities",
    view: async () => (await import("../pages/scaling-group.tsx")).ScalingGroupPage,
  }),
  page({
    title: "Key pairs", addresses: ["/key-pairs"], aliases: ["/access?key-pairs"], group: "Instances",
    keywords: "ssh import public", finds: ["keyPairs"], command: "DescribeKeyPairs",
    manual: "how-to/connect",
    view: async () => (await import("../pages/key-pairs.tsx")).KeyPairs,
  }),
  page({
    title: "Spot requests", addresses: ["/spot-requests"], aliases: ["/scaling?spot-requests"], group: "Instances",
    keywords: "cancel interruption", finds: ["spotRequests"], command: "DescribeSpotInstanceRequests",
    manual: "how-to/spot",
    view: async () => (await import("../pages/spot-requests.tsx")).SpotRequests,
  }),

  pools,
  page({
    title: "Volumes", addresses: ["/storage"], group: "Storage", keys: "gv",
    keywords: "elastic block store ebs disk storage attach resize", finds: ["volumes"], command: "DescribeVolumes",
    manual: "how-to/volumes",
    view: async () => (await import("../pages/volume-list.tsx")).VolumeList,
  }),
  page({
    title: "Buckets", addresses: ["/buckets"], group: "Storage", keys: "gb",
    keywords: "s3 objects storage upload download", finds: ["buckets"], command: "ListBuckets",
    manual: "how-to/buckets",
    view: async () => (await import("../pages/buckets.tsx")).Buckets,
  }),
  page({
    title: "Bucket", addresses: ["/buckets/{bucket}", "/buckets/{bucket}/{tab:versions}", "/buckets/{bucket}/{tab:settings}"],
    parent: "/buckets",
    command: "ListObjects",
    view: async () => (await import("../pages/buckets.tsx")).BucketPage,
  }),
  ...fileSystems,

  page({
    title: "Network map", addresses: ["/network"], group: "Network", keys: "gn",
    keywords: "test reachability path packet", command: "DescribeRouteTables",
    manual: "how-to/networking",
    view: async () => (await import("../pages/network.tsx")).NetworkMap,
  }),
  page({
    title: "Reachability", addresses: ["/network/reach"], group: "Network",
    keywords: "matrix port",
    manual: "how-to/security-groups",
    view: async () => (await import("../pages/matrix.tsx")).Matrix,
  }),
  page({
    title: "Security groups", addresses: ["/network/rules"], group: "Network", keys: "gs",
    keywords: "open a port firewall rules", finds: ["securityGroups"], command: "DescribeSecurityGroups",
    manual: "how-to/security-groups",
    view: async () => (await import("../pages/security-groups.tsx")).SecurityGroups,
  }),
  page({
    title: "Security group", addresses: ["/network/{id:sg-}"], parent: "/network/rules",
    command: "DescribeSecurityGroupRules",
    view: async () => (await import("../pages/rules.tsx")).Group,
  }),
  page({
    title: "Elastic IPs", addresses: ["/network/addresses"], group: "Network",
    keywords: "public address allocate associate release", finds: ["addresses"], command: "DescribeAddresses",
    manual: "how-to/public-addresses",
    view: async () => (await import("../pages/addresses.tsx")).Addresses,
  }),
  page({
    title: "VPCs", addresses: ["/network/vpcs"], group: "Network",
    keywords: "network wizard cidr", finds: ["vpcs"], command: "DescribeVpcs",
    manual: "how-to/networking",
    view: async () => (await import("../pages/vpcs.tsx")).Vpcs,
  }),
  page({
    title: "Subnets", addresses: ["/network/subnets"], group: "Network",
    keywords: "network cidr zone", finds: ["subnets"], command: "DescribeSubnets",
    manual: "how-to/networking",
    view: async () => (await import("../pages/subnets.tsx")).Subnets,
  }),
  page({
    title: "Route tables", addresses: ["/network/routes"], group: "Network",
    keywords: "network routes routing", finds: ["routeTables"], command: "DescribeRouteTables",
    manual: "how-to/networking",
    view: async () => (await import("../pages/routes.tsx")).RouteTables,
  }),
  page({
    title: "Route table", addresses: ["/network/{id:rtb-}"], parent: "/network/routes",
    command: "DescribeRouteTables",
    view: async () => (await import("../pages/routes.tsx")).RouteTable,
  }),
  page({
    title: "Gateways", addresses: ["/network/gateways"], group: "Network",
    keywords: "internet nat egress-only",
    finds: ["internetGateways", "natGateways", "egressGateways"], command: "DescribeInternetGateways",
    manual: "how-to/networking",
    view: async () => (await import("../pages/gateways.tsx")).Gateways,
  }),
  page({
    title: "DNS", addresses: ["/network/dns"], group: "Network",
    keywords: "route 53 route53 hosted zones records domain health checks",
    finds: ["zones", "healthChecks"], command: "route53/*/hostedzone",
    manual: "how-to/dns-zones",
    view: async () => (await import("../pages/dns.tsx")).Zones,
  }),
  page({
    title: "Hosted zone", addresses: ["/network/{id:Z}"], parent: "/network/dns",
    command: "route53/*/rrset",
    view: async () => (await import("../pages/dns.tsx")).ZonePage,
  }),
  page({
    title: "LANs", addresses: ["/network/lans"], group: "Network",
    keywords: "vlan home dhcp mdns outpost bridge", finds: ["lans"], command: ["DescribeLocalGateways", "operator/lans"],
    manual: "how-to/lan",
    view: async () => (await import("../pages/lans.tsx")).LANs,
  }),

  page({
    title: "Backups", addresses: ["/backups"], audience: "operator", group: "Backups",
    keywords: "back up restore schedule verify", finds: ["backups"], command: "operator/backups/summary",
    manual: "how-to/backups",
    view: async () => (await import("../pages/backups.tsx")).Backups,
  }),
  page({
    title: "Backup", addresses: ["/backups/{id}"], audience: "operator", parent: "/backups",
    view: async () => (await import("../pages/backup-contents.tsx")).BackupContents,
  }),
  ...sites,
  replication,
  page({
    title: "Instance snapshots", addresses: ["/storage/instance-snapshots"], aliases: ["/storage?instance-snapshots"],
    group: "Backups",
    keywords: "roll back rollback clone", finds: ["instanceSnapshots"], command: "instance-snapshots/*",
    manual: "how-to/snapshots",
    view: async () => (await import("../pages/snapshot-lists.tsx")).InstanceSnapshots,
  }),
  page({
    title: "Volume snapshots", addresses: ["/storage/snapshots"], aliases: ["/storage?volume-snapshots"],
    group: "Backups",
    keywords: "elastic block store ebs backup restore", finds: ["snapshots"], command: "DescribeSnapshots",
    manual: "how-to/snapshots",
    view: async () => (await import("../pages/snapshot-lists.tsx")).VolumeSnapshots,
  }),
  ...awsBackup,

  ...problems,
  page({
    title: "Alarms", addresses: ["/monitoring"], group: "Monitoring",
    keywords: "cloudwatch metrics mute", finds: ["alarms"], command: "DescribeAlarms",
    manual: "how-to/cloudwatch",
    view: async () => (await import("../pages/monitoring.tsx")).Alarms,
  }),
  page({
    title: "Notification topics", addresses: ["/topics"], aliases: ["/monitoring?notification-topics", "/monitoring?subscriptions"],
    group: "Monitoring",
    keywords: "sns subscriptions email webhook", finds: ["topics"], command: "ListTopics",
    manual: "how-to/cloudwatch",
    view: async () => (await import("../pages/topics.tsx")).Topics,
  }),
  page({
    title: "Dashboards", addresses: ["/dashboards"], aliases: ["/monitoring?dashboards"], group: "Monitoring",
    keywords: "cloudwatch metrics graphs", finds: ["dashboards"], command: "ListDashboards",
    manual: "how-to/cloudwatch",
    view: async () => (await import("../pages/monitoring.tsx")).Dashboards,
  }),
  page({
    title: "Dashboard", addresses: ["/monitoring/{name}"], parent: "/dashboards",
    command: "GetDashboard",
    view: async () => (await import("../pages/monitoring.tsx")).Dashboard,
  }),
  page({
    title: "Event history", addresses: ["/account"], group: "Monitoring",
    keywords: "audit log trail cloudtrail", command: "LookupEvents",
    manual: "how-to/audit",
    view: async () => (await import("../pages/account.tsx")).EventHistory,
  }),

  page({
    title: "Jobs", addresses: ["/jobs"], group: "Jobs", keys: "gj",
    keywords: "tasks running background progress rollback clone import maintenance upgrade migrate migration", finds: ["jobs"], command: ["ListJobs", "operator/jobs"],
    manual: "how-to/console",
    view: async () => (await import("../pages/jobs.tsx")).Jobs,
  }),

  page({
    title: "Accounts", addresses: ["/accounts"], audience: "operator", group: "Accounts",
    keywords: "create quotas limits suspend", finds: ["accounts"], command: "operator/accounts/usage",
    manual: "how-to/accounts",
    view: async () => (await import("../pages/accounts.tsx")).Accounts,
  }),
  page({
    title: "Account", addresses: ["/accounts/{id}"], audience: "operator", parent: "/accounts",
    command: "operator/accounts/*/contents",
    view: async () => (await import("../pages/account-state.tsx")).AccountState,
  }),
  page({
    title: "Classes", addresses: ["/classes"], audience: "teachers", group: "Accounts",
    keywords: "students roster teacher invite appoint grades", finds: ["classes", "students"], command: "operator/classes",
    manual: "how-to/classes",
    view: async () => (await import("../pages/classes.tsx")).Classes,
  }),
  page({
    title: "Class", addresses: ["/classes/{name}", "/classes/{name}/{tab:settings}"], audience: "teachers", parent: "/classes",
    command: "operator/classes/*/students",
    view: async () => (await import("../pages/classes.tsx")).ClassPage,
  }),
  page({
    title: "Users", addresses: ["/access"], group: "Accounts",
    keywords: "iam access keys policy check permissions", finds: ["users"], command: "ListUsers",
    manual: "how-to/access",
    view: async () => (await import("../pages/access.tsx")).Users,
  }),
  page({
    title: "User", addresses: ["/access/users/{name}"], parent: "/access",
    command: "ListAttachedUserPolicies",
    view: async () => (await import("../pages/identity.tsx")).UserPage,
  }),
  page({
    title: "Roles", addresses: ["/access/roles"], aliases: ["/access?roles"], group: "Accounts",
    keywords: "iam access trust policy instance profile", finds: ["roles"], command: "ListRoles",
    manual: "how-to/access",
    view: async () => (await import("../pages/access.tsx")).Roles,
  }),
  page({
    title: "Role", addresses: ["/access/roles/{name}"], parent: "/access/roles",
    command: "GetRole",
    view: async () => (await import("../pages/identity.tsx")).RolePage,
  }),
  ...organization,

  page({
    title: "Load balancers", addresses: ["/scaling/load-balancers"], aliases: ["/scaling?load-balancers"],
    group: "Load balancing",
    keywords: "elb alb nlb listener", finds: ["balancers"], command: "DescribeLoadBalancers",
    manual: "how-to/load-balancers",
    view: async () => (await import("../pages/balancers.tsx")).Balancers,
  }),
  page({
    title: "Load balancer", addresses: ["/scaling/load-balancers/{region}/{name}"], parent: "/scaling/load-balancers",
    command: "DescribeLoadBalancers",
    view: async () => (await import("../pages/balancer.tsx")).BalancerPage,
  }),
  page({
    title: "Target groups", addresses: ["/scaling/target-groups"], aliases: ["/scaling?target-groups", "/scaling?targets"],
    group: "Load balancing",
    keywords: "health", finds: ["targetGroups"], command: "DescribeTargetGroups",
    manual: "how-to/load-balancers",
    view: async () => (await import("../pages/balancers.tsx")).TargetGroups,
  }),
  page({
    title: "Certificates", addresses: ["/certificates"], aliases: ["/scaling?certificates"], group: "Load balancing",
    keywords: "acm tls https ssl", finds: ["certificates"], command: "ListCertificates",
    manual: "how-to/certificates",
    view: async () => (await import("../pages/certificates.tsx")).Certificates,
  }),

  page({
    title: "Network ACLs", addresses: ["/network/acls"], aliases: ["/network/rules?network-acls"], group: "Advanced network",
    keywords: "nacl firewall rules", finds: ["acls"], command: "DescribeNetworkAcls",
    manual: "how-to/security-groups",
    view: async () => (await import("../pages/security-groups.tsx")).NetworkACLs,
  }),
  page({
    title: "Network ACL", addresses: ["/network/{id:acl-}"], parent: "/network/acls",
    command: "DescribeNetworkAcls",
    view: async () => (await import("../pages/rules.tsx")).Acl,
  }),
  page({
    title: "Client VPN", addresses: ["/network/vpn"], group: "Advanced network",
    keywords: "openvpn endpoints remote", finds: ["vpnEndpoints"], command: "DescribeClientVpnEndpoints",
    manual: "how-to/client-vpn",
    view: async () => (await import("../pages/client-vpn.tsx")).ClientVpns,
  }),
  page({
    title: "Client VPN endpoint", addresses: ["/network/{id:cvpn-endpoint-}"], parent: "/network/vpn",
    command: "DescribeClientVpnEndpoints",
    view: async () => (await import("../pages/client-vpn.tsx")).ClientVpn,
  }),
  page({
    title: "Site-to-site VPN", addresses: ["/network/site-vpn"], group: "Advanced network",
    keywords: "wireguard ipsec tunnel link office", finds: ["vpnConnections"], command: "DescribeVpnConnections",
    manual: "how-to/site-vpn",
    view: async () => (await import("../pages/site-vpn.tsx")).SiteVpns,
  }),
  page({
    title: "VPN connection", addresses: ["/network/{id:vpn-}"], parent: "/network/site-vpn",
    command: "DescribeVpnConnections",
    view: async () => (await import("../pages/site-vpn.tsx")).SiteVpn,
  }),
  page({
    title: "Transit gateways", addresses: ["/network/transit-gateways"], group: "Advanced network",
    keywords: "tgw hub spoke attachments", finds: ["transitGateways", "transitTables"], command: "DescribeTransitGateways",
    manual: "how-to/transit-gateways",
    view: async () => (await import("../pages/transit.tsx")).TransitGateways,
  }),
  // The ID of a table also begins like that of a gateway, so its page comes first.
  page({
    title: "Transit gateway route table", addresses: ["/network/{id:tgw-rtb-}"], parent: "/network/transit-gateways",
    command: "SearchTransitGatewayRoutes",
    view: async () => (await import("../pages/transit.tsx")).TransitTable,
  }),
  page({
    title: "Transit gateway", addresses: ["/network/{id:tgw-}"], parent: "/network/transit-gateways",
    command: "DescribeTransitGatewayAttachments",
    view: async () => (await import("../pages/transit.tsx")).TransitGateway,
  }),
  page({
    title: "PrivateLink", addresses: ["/network/privatelink"], group: "Advanced network",
    keywords: "interface endpoints services",
    finds: ["endpointServices", "endpoints"], command: "DescribeVpcEndpointServiceConfigurations",
    manual: "how-to/privatelink",
    view: async () => (await import("../pages/privatelink.tsx")).PrivateLink,
  }),
  page({
    title: "Traffic mirroring", addresses: ["/network/mirroring"], group: "Advanced network",
    keywords: "capture packets ids suricata zeek tcpdump",
    finds: ["mirrorSessions", "mirrorTargets", "mirrorFilters"], command: "DescribeTrafficMirrorSessions",
    manual: "how-to/mirroring",
    view: async () => (await import("../pages/mirroring.tsx")).Mirroring,
  }),

  ...stacks,
  page({
    title: "Commands", addresses: ["/commands"], group: "Automation",
    keywords: "run command patch ssm systems manager documents associations inventory sessions",
    finds: ["commands", "documents"], command: "ListCommands",
    manual: "how-to/run-command",
    view: async () => (await import("../pages/commands.tsx")).Commands,
  }),
  page({
    title: "Command", addresses: ["/commands/{region}/{id}"], parent: "/commands",
    command: "ListCommandInvocations",
    view: async () => (await import("../pages/command.tsx")).CommandPage,
  }),
  page({
    title: "Managed instance", addresses: ["/commands/{region}/{id:i-}"], parent: "/commands",
    command: "DescribeInstancePatches",
    view: async () => (await import("../pages/command.tsx")).ManagedInstancePage,
  }),
  ...automation,
  page({
    title: "Event rules", addresses: ["/event-rules"], group: "Automation",
    keywords: "eventbridge events schedule pattern targets webhook",
    finds: [async () => (await import("../search/event-rules.ts")).eventRules], command: "ListRules",
    manual: "how-to/audit",
    view: async () => (await import("../pages/event-rules.tsx")).EventRules,
  }),
  ...experiments,
  page({
    title: "Tags", addresses: ["/tags"], group: "Automation",
    keywords: "editor label clean up", command: "GetResources",
    manual: "how-to/tags",
    view: async () => (await import("../pages/tags.tsx")).Tags,
  }),

  ...imageBuilder,

  ...secrets,
  ...config,
  ...inspector,

  page({
    title: "Usage", addresses: ["/costs"], group: "Costs", keys: "gc",
    keywords: "bill forecast spend explorer export csv data transfer",
    command: ["GetCostAndUsage", "operator/usage?*by=day*", "operator/usage?*by=month*"],
    manual: "how-to/costs",
    view: async () => (await import("../pages/costs.tsx")).Costs,
  }),
  page({
    title: "Budgets", addresses: ["/costs/budgets"], group: "Costs",
    keywords: "spending limit alert", finds: ["budgets"], command: "DescribeBudgets",
    manual: "how-to/budgets",
    view: async () => (await import("../pages/budgets.tsx")).Budgets,
  }),
  page({
    title: "Cost anomalies", addresses: ["/costs/anomalies"], group: "Costs",
    keywords: "unusual spending anomaly detection", finds: ["costMonitors"], command: "GetAnomalyMonitors",
    manual: "how-to/anomalies",
    view: async () => (await import("../pages/cost-anomalies.tsx")).CostAnomalies,
  }),
  page({
    title: "Commitments", addresses: ["/costs/commitments"], group: "Costs",
    keywords: "reserved instances savings plans", command: "DescribeReservedInstances",
    manual: "how-to/prices",
    view: async () => (await import("../pages/commitments.tsx")).Commitments,
  }),
  page({
    title: "Prices", addresses: ["/costs/prices"], audience: "operator", group: "Costs",
    keywords: "currency offerings", command: "operator/prices",
    manual: "how-to/prices",
    view: async () => (await import("../pages/prices.tsx")).Prices,
  }),
  page({
    title: "Advice", addresses: ["/costs/advice"], group: "Costs",
    keywords: "idle unused savings rightsize", command: ["ListRecommendations", "operator/advice"],
    manual: "how-to/advice",
    view: async () => (await import("../pages/advice.tsx")).AdvicePage,
  }),

  page({
    title: "Learn", addresses: ["/learn"], group: "Help", keys: "gl",
    keywords: "course lab tutorial", finds: ["exercises"], command: "ListExercises",
    manual: "how-to/course",
    view: async () => (await import("../pages/learn.tsx")).Learn,
  }),
  page({
    title: "Exercise", addresses: ["/learn/{lesson}"], parent: "/learn",
    command: "GetExercise",
    view: async () => (await import("../pages/learn.tsx")).Lesson,
  }),
  ...help,

  page({
    title: "Password and MFA", addresses: ["/account/security"], group: "My account",
    keywords: "change two-factor authenticator",
    manual: "how-to/access",
    view: async () => (await import("../pages/account.tsx")).OwnSecurity,
  }),
  page({
    title: "Quotas", addresses: ["/account/quotas"], group: "My account",
    keywords: "limits",
    manual: "how-to/accounts",
    view: async () => (await import("../pages/account.tsx")).Quotas,
  }),
  page({
    title: "Sessions", addresses: ["/account/sessions"], group: "My account",
    keywords: "sign out browser",
    manual: "how-to/console",
    view: async () => (await import("../pages/account.tsx")).Sessions,
  }),

  ...machines,

  page({
    title: "More", addresses: ["/more"],
    view: async () => (await import("../pages/more.tsx")).More,
  }),
  page({
    title: "Search", addresses: ["/find"],
    view: async () => (await import("../pages/find.tsx")).Find,
  }),
  page({
    title: "Join a class", addresses: ["/join"], audience: "anyone",
    view: async () => (await import("../pages/join.tsx")).Join,
  }),
  page({
    title: "Command-line sign-in", addresses: ["/login"], audience: "anyone",
    view: async () => (await import("../pages/login.tsx")).Login,
  }),
];
