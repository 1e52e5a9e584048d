/** What the search box finds: anything by its id, name, address or tags, and what can be done. */
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { autoscaling, cloudwatch, ec2, elb, iam, pages, type Node } from "../data/api.ts";
import { matching, useCloud, type Cloud } from "../data/cloud.ts";
import { succeeded } from "../data/everywhere.ts";
import { listFileSystems, pageOf } from "../data/file-systems.ts";
import { accountName, searchFleet } from "../data/fleet-search.ts";
import { fleetLink } from "../data/fleet.ts";
import { useLoaded } from "../data/hooks.ts";
import type { FleetInstance, Host } from "../data/types.gen.ts";
import { Frame } from "../frame.tsx";
import { Id, Link } from "../parts/cells.tsx";
import { filterOf } from "../parts/list.tsx";
import { useRoute } from "../parts/route.ts";
import { hasWords, words } from "../words.ts";
import { accountWords } from "../words/accounts.ts";
import { fileWords } from "../words/file-systems.ts";

const w = words.finding, k = w.kinds;

/** `more` is searched and not shown. */
interface Hit { readonly kind: string; readonly name: string; readonly id: string; readonly more: string; readonly to: string }

const listed = (page: string, list: string) => (id: string): string => `${page}?${filterOf(list)}=${encodeURIComponent(id)}`;

/** Makes hits of items. Each has an id, and the first of its other members names it unless a tag does. */
const hits = (kind: string, to: (id: string) => string, id: string, ...members: readonly string[]) => (all: readonly Node[]): Hit[] => all.map((n) => ({
  kind, id: n.text(id), name: n.tags()["Name"] || n.text(members[0] ?? id) || n.text(id), to: to(n.text(id)),
  more: [...members.map((m) => n.text(m)), ...Object.entries(n.tags()).map((t) => t.join("="))].join(" "),
}));

const described = async (region: string, action: string, member: string, params = {}): Promise<Node[]> => (await ec2(region, action, params)).list(member);

const inRegion = (r: string): Promise<Hit[]>[] => [
  described(r, "DescribeVolumes", "volumeSet").then(hits(k.volume, listed("/storage", words.lists.volumes), "volumeId")),
  described(r, "DescribeSnapshots", "snapshotSet", { Owner: ["self"] }).then(hits(k.snapshot, listed("/storage", words.lists.snapshots), "snapshotId", "description", "volumeId")),
  listFileSystems(r).then((all) => all.map((f) => (
    { kind: fileWords.one, name: f.Name || f.FileSystemId, id: f.FileSystemId, more: f.Tags.map((t) => `${t.Key}=${t.Value}`).join(" "), to: pageOf(f) }))),
  described(r, "DescribeImages", "imagesSet").then(hits(k.image, listed("/images", words.places.images), "imageId", "name", "description")),
  described(r, "DescribeLaunchTemplates", "launchTemplates").then(hits(k.template, listed("/images", words.templates.title), "launchTemplateId", "launchTemplateName")),
  described(r, "DescribeVpcs", "vpcSet").then(hits(k.vpc, () => "/network", "vpcId", "cidrBlock")),
  described(r, "DescribeSubnets", "subnetSet").then(hits(k.subnet, listed("/network/subnets", words.lists.subnets), "subnetId", "cidrBlock")),
  described(r, "DescribeSecurityGroups", "securityGroupInfo").then(hits(k.group, (id) => `/network/${id}`, "groupId", "groupName", "groupDescription")),
  described(r, "DescribeNetworkAcls", "networkAclSet").then(hits(k.acl, (id) => `/network/${id}`, "networkAclId")),
  described(r, "DescribeAddresses", "addressesSet").then(hits(k.address, listed("/network/addresses", words.addresses.title), "allocationId", "publicIp", "privateIpAddress")),
  described(r, "DescribeKeyPairs", "keySet").then(hits(k.key, listed("/access", words.keys.title), "keyPairId", "keyName")),
  pages((more) => autoscaling(r, "DescribeAutoScalingGroups", more), "AutoScalingGroups").then(hits(k.scaling, (name) => `/scaling/${r}/${encodeURIComponent(name)}`, "AutoScalingGroupName")),
  pages((more) => elb(r, "DescribeLoadBalancers", more), "LoadBalancers", "Marker", "NextMarker").then(hits(k.balancer, listed("/scaling", words.scaling.balancers), "DNSName", "LoadBalancerName")),
  pages((more) => cloudwatch(r, "DescribeAlarms", more), "MetricAlarms").then(hits(k.alarm, listed("/monitoring", words.monitoring.alarms), "AlarmName")),
];

const inAccount = (r: string): Promise<Hit[]>[] => [
  pages((more) => iam(r, "ListUsers", more), "Users", "Marker").then(hits(k.user, (name) => `/access/users/${encodeURIComponent(name)}`, "UserName", "UserName", "UserId")),
  pages((more) => iam(r, "ListRoles", more), "Roles", "Marker").then(hits(k.role, (name) => `/access/roles/${encodeURIComponent(name)}`, "RoleName", "RoleName", "RoleId")),
];

const accountHits = (c: Cloud): Hit[] =>
  Object.keys(c.fleet.Accounts).map((id) => ({ kind: k.account, name: accountName(id), id, more: "", to: listed("/accounts", accountWords.list)(id) }));

const foreignHit = (i: FleetInstance): Hit =>
  ({ kind: k.instance, name: `${i.Name || i.ID} (${accountName(i.Account)})`, id: i.ID, more: "", to: fleetLink({ find: i.ID }) });

const hostDetails = (h: Host): string =>
  [h.Zone, ...(h.Pools ?? []).map((p) => `pool ${p.Name}`), ...(h.Drives ?? []).map((d) => `drive ${d.Model} ${d.Serial}`)].join(" ");

const operatorPages = ["/hosts", "/backups", "/accounts"];

/** Of one kind no more are shown. */
const most = 10;

export function Find(): VNode {
  const c = useCloud();
  const text = useRoute().searchParams.get("q") ?? "";
  const regions = c.regions;
  useEffect(() => void c.operator(), [text]);
  const load = (): Promise<Hit[]> => succeeded([...regions.flatMap(inRegion), ...regions.slice(0, 1).flatMap(inAccount)]); // what somebody may not list is not found
  const [others] = useLoaded(load, [regions.join(" "), text]);
  const has = hasWords(text), counts = new Map<string, number>();
  const instances = matching([...c.instances.values()], text);
  const everyones = searchFleet(c.fleet.Instances, text), foreign = everyones.filter((i) => i.Account !== c.session?.account);
  const found = [
    ...instances.slice(0, most).map((i): Hit => ({ kind: k.instance, name: i.name || i.id, id: i.id, more: "", to: `/instances/${i.id}` })),
    ...foreign.slice(0, most).map(foreignHit),
    ...[
      ...accountHits(c),
      ...c.hosts.map((h): Hit => ({ kind: k.host, name: h.Name, id: h.ID, more: hostDetails(h), to: "/hosts" })),
      ...(others ?? []),
      ...Object.entries(w.actions).filter(([to]) => !operatorPages.includes(to) || c.session?.operator === true)
        .map(([to, [name, more]]): Hit => ({ kind: k.action, name, id: "", more, to })),
    ].filter((h) => has(`${h.name} ${h.id} ${h.more}`)),
  ];
  const shown = found.filter((h) => (counts.set(h.kind, (counts.get(h.kind) ?? 0) + 1).get(h.kind) ?? 0) <= most);
  return (
    <Frame title={w.title(text)}>
      <div class="head">
        <h1>{w.title(text)}</h1>
        {instances.length > 0 && <a href={`/instances?find=${encodeURIComponent(text)}`}>{w.asList(instances.length)}</a>}
        {foreign.length > 0 && <a href={fleetLink({ find: text })}>{w.asFleet(everyones.length)}</a>}
      </div>
      {shown.length > 0 && (
        <table class="table">
          <thead><tr><th>Name</th><th>Type</th><th class="p2 wide">ID</th></tr></thead>
          <tbody>{shown.map((h) => <tr key={h.kind + h.id + h.to}><td><Link to={h.to} name={h.name} /></td><td class="quiet">{h.kind}</td><td class="p2 wide cut">{h.id !== h.name && <Id of={h.id} />}</td></tr>)}</tbody>
        </table>
      )}
      <p class="quiet" role="status">{others === undefined ? w.looking : found.length === 0 ? w.none : found.length > shown.length ? w.more(found.length - shown.length) : ""}</p>
    </Frame>
  );
}
