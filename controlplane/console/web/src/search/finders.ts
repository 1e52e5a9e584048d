/** How search lists the resources of the core services. Each other service has its own file in this folder. */
import { alarmsIn } from "../data/alarms.ts";
import { cloudwatch, ec2Pages, json, pages, type Node, type Params } from "../data/api.ts";
import { listBalancers, listTargetGroups } from "../data/balancers.ts";
import { listBudgets } from "../data/budgets.ts";
import { listCertificates } from "../data/certificates.ts";
import { listClasses, listStudents } from "../data/classes.ts";
import { cloud, searchTextOf } from "../data/cloud.ts";
import { listMonitors } from "../data/cost-anomalies.ts";
import { listed, type Command, type Document } from "../data/commands.ts";
import { listExercises } from "../data/course.ts";
import { listChecks, listZones, targetOf } from "../data/dns.ts";
import { accountName, fleetTextOf } from "../data/fleet-search.ts";
import { fleetLink } from "../data/fleet.ts";
import * as iam from "../data/iam.ts";
import { listImages } from "../data/images.ts";
import { instanceSnapshots } from "../data/instance-snapshots.ts";
import { listJobs } from "../data/jobs.ts";
import { lessons } from "../data/lab.ts";
import { grantedLANs, operatedLANs } from "../data/lans.ts";
import { describe, type Kind } from "../data/resources.ts";
import { listBuckets } from "../data/s3.ts";
import { listScalingGroups } from "../data/scaling.ts";
import { topicName, topicsIn } from "../data/topics.ts";
import type { BackupStatus, Site } from "../data/types.gen.ts";
import { classLink } from "../data/visit.ts";
import { byName, global, regional, type Finder, type Found } from "./finder.ts";

/** Describes an item of EC2. Unless a tag names the item, the first of `members` does. */
function fromNode(n: Node, id: string, members: readonly string[]): Found {
  const tags = n.tags(), texts = members.map((member) => n.text(member));
  return { id, name: tags["Name"] || texts[0] || id, more: [...texts, ...Object.entries(tags).map((t) => t.join("="))].join(" ") };
}

const ec2Kind = (kind: string, [action, list, id]: readonly [string, string, string], members: readonly string[] = [], params: Params = {}): Finder =>
  regional(kind, (r) => ec2Pages(r, action, list, params), (n) => fromNode(n, n.text(id), members));

const networkKind = (kind: string, of: Kind, ...members: readonly string[]): Finder =>
  regional(kind, (r) => describe(r, of), (x) => fromNode(x.node, x.id, members));

/** Is like `networkKind` for resources that have their own pages. */
const networkPages = (kind: string, of: Kind, ...members: readonly string[]): Finder =>
  regional(kind, (r) => describe(r, of), (x) => ({ ...fromNode(x.node, x.id, members), to: `/network/${x.id}` }));

const principals = (kind: iam.Principal["kind"]): Finder => global(kind.toLowerCase(), () => iam.listIAM(`List${kind}s`, `${kind}s`), (n) => {
  const name = n.text(`${kind}Name`);
  return { id: n.text(`${kind}Id`), name, to: iam.pageOf({ kind, name }) };
});

/** Returns something from the operator's current view of the hosts and accounts. */
const ofOperator = <T>(list: () => readonly T[]) => (): Promise<readonly T[]> => cloud.operator().then(list);

async function allStudents(): Promise<Found[]> {
  const classes = await Promise.all((await listClasses()).map(async (c) => (await listStudents(c.name)).map((s): Found => ({
    id: s.account_name, name: `${s.name || s.email} (${c.name})`, more: [s.email, s.student_id, s.account].join(" "),
    to: `${classLink(c.name)}?students=${s.account}`,
  }))));
  return classes.flat();
}

export const finders = {
  instances: global("instance", () => cloud.whole().then(() => [...cloud.instances.values()]), (i) => (
    { id: i.id, name: i.name || i.id, more: searchTextOf(i), to: `/instances/${i.id}` })),
  launchTemplates: ec2Kind("launch template", ["DescribeLaunchTemplates", "launchTemplates", "launchTemplateId"], ["launchTemplateName"]),
  spotRequests: ec2Kind("Spot request", ["DescribeSpotInstanceRequests", "spotInstanceRequestSet", "spotInstanceRequestId"]),
  images: regional("image", listImages, (n) => fromNode(n, n.text("imageId"), ["name", "description"])),
  keyPairs: ec2Kind("key pair", ["DescribeKeyPairs", "keySet", "keyPairId"], ["keyName"]),

  volumes: ec2Kind("volume", ["DescribeVolumes", "volumeSet", "volumeId"]),
  snapshots: ec2Kind("snapshot", ["DescribeSnapshots", "snapshotSet", "snapshotId"], ["description", "volumeId"], { Owner: ["self"] }),
  instanceSnapshots: regional("instance snapshot", (r) => instanceSnapshots(r), (s) => ({ id: s.id, name: s.name, more: s.instance_name })),
  buckets: global("bucket", listBuckets, (b) => ({ ...byName(b.text("Name")), to: `/buckets/${b.text("Name")}` })),

  vpcs: networkKind("VPC", "vpc", "cidrBlock"),
  subnets: networkKind("subnet", "subnet", "cidrBlock"),
  securityGroups: networkPages("security group", "group", "groupName", "groupDescription"),
  acls: networkPages("network ACL", "acl"),
  routeTables: networkPages("route table", "table"),
  addresses: networkKind("Elastic IP", "address", "publicIp", "privateIpAddress"),
  internetGateways: networkKind("internet gateway", "internet"),
  natGateways: networkKind("NAT gateway", "nat"),
  egressGateways: networkKind("egress-only gateway", "egress"),
  vpnEndpoints: networkPages("Client VPN endpoint", "clientVpn", "description", "dnsName"),
  vpnConnections: networkPages("VPN connection", "siteVpn"),
  transitGateways: networkPages("transit gateway", "transit", "description"),
  transitTables: networkPages("transit gateway route table", "transitTable"),
  endpointServices: ec2Kind("endpoint service", ["DescribeVpcEndpointServiceConfigurations", "serviceConfigurationSet", "serviceId"], ["serviceName"]),
  endpoints: regional("endpoint", (r) => describe(r, "endpoint", { "vpc-endpoint-type": "Interface" }), (x) => fromNode(x.node, x.id, ["serviceName"])),
  mirrorSessions: networkKind("mirror session", "mirrorSession"),
  mirrorTargets: networkKind("mirror target", "mirrorTarget"),
  mirrorFilters: networkKind("mirror filter", "mirrorFilter"),
  zones: global("hosted zone", listZones, (z) => ({ id: z.id, name: z.name, to: `/network/${z.id}` })),
  healthChecks: global("health check", listChecks, (c) => ({ id: c.text("Id"), name: targetOf(c) })),
  lans: global<{ name: string }>("LAN", () => (cloud.session?.operator ? operatedLANs() : cloud.inAllRegions(grantedLANs)), (l) => byName(l.name)),

  balancers: regional("load balancer", (r) => listBalancers(r), (b) => (
    { id: b.node.text("DNSName"), name: b.name, to: `/scaling/load-balancers/${b.region}/${b.name}` })),
  targetGroups: regional("target group", (r) => listTargetGroups(r), (g) => byName(g.text("TargetGroupName"))),
  certificates: regional("certificate", (r) => listCertificates(r), (c) => ({ id: c.CertificateArn, name: c.DomainName })),
  scalingGroups: regional("Auto Scaling group", (r) => listScalingGroups(r), (g, region) => {
    const name = g.text("AutoScalingGroupName");
    return { ...byName(name), to: `/scaling/${region}/${encodeURIComponent(name)}` };
  }),

  alarms: regional("alarm", (r) => alarmsIn(r), (a) => byName(a.text("AlarmName"))),
  topics: regional("topic", topicsIn, (arn) => ({ id: arn, name: topicName(arn) })),
  dashboards: global("dashboard", () => pages((more) => cloudwatch(cloud.firstRegion, "ListDashboards", more), "DashboardEntries"), (d) => (
    { ...byName(d.text("DashboardName")), to: `/monitoring/${encodeURIComponent(d.text("DashboardName"))}` })),
  jobs: regional("job", listJobs, (j) => ({ id: j.JobId, name: j.Name, more: j.Kind })),
  commands: regional("command", (r) => listed<Command>(r, "ListCommands", "Commands", { MaxResults: 50 }, 50), (c, region) => (
    { id: c.CommandId, name: c.Comment || c.DocumentName, to: `/commands/${region}/${c.CommandId}` })),
  documents: regional("document", (r) => listed<Document>(r, "ListDocuments", "DocumentIdentifiers"), (d) => byName(d.Name)),

  users: principals("User"),
  roles: principals("Role"),
  costMonitors: global("cost monitor", listMonitors, (m) => byName(m.MonitorName)),
  budgets: global("budget", listBudgets, ([b]) => byName(b.BudgetName)),
  exercises: global("exercise", async () => [
    ...(await listExercises(cloud.firstRegion)).map((e) => ({ id: e.ExerciseId, title: e.Title })), ...lessons,
  ], (e) => ({ id: e.id, name: e.title, to: `/learn/${e.id}` })),

  hosts: global("host", ofOperator(() => cloud.hosts), (h) => ({
    id: h.ID, name: h.Name, to: `/hosts/${h.ID}`,
    more: [h.Zone, ...(h.Pools ?? []).map((p) => `pool ${p.Name}`), ...(h.Drives ?? []).map((d) => `drive ${d.Model} ${d.Serial}`)].join(" "),
  })),
  foreignInstances: global("instance of another account", ofOperator(() => cloud.fleet.Instances.filter((i) => i.Account !== cloud.session?.account)), (i) => (
    { id: i.ID, name: `${i.Name || i.ID} (${accountName(i.Account)})`, more: fleetTextOf(i), to: fleetLink({ find: i.ID }) })),
  accounts: global("account", ofOperator(() => Object.keys(cloud.fleet.Accounts)), (id) => ({ id, name: accountName(id), to: `/accounts/${id}` })),
  sites: global("site", () => json<Site[]>("operator/sites"), (s) => ({ ...byName(s.name), to: `/sites/${s.name}` })),
  backups: global("backup", async () => (await json<BackupStatus>("operator/backups/summary")).records ?? [], (b) => (
    { ...byName(b.id), more: `backup ${b.begun}`, to: `/backups/${b.id}` })),
  classes: global("class", listClasses, (c) => ({ ...byName(c.name), to: classLink(c.name) })),
  students: { kind: "student", list: allStudents },
} satisfies Record<string, Finder>;
