/** Creating and deleting load balancers, listeners and targets. */
import type { Work } from "../parts/form.ts";
import { net } from "../words/network.ts";
import { balancing } from "../words/scaling.ts";
import { elb, numbered, pages, target, type Node, type Params } from "./api.ts";
import { cloud } from "./cloud.ts";
import { randomHex, toBase64 } from "./encoding.ts";
import { groupToOpen } from "./groups.ts";
import { describe, ifPermitted, isMainTable, labelsOf, type Resource } from "./resources.ts";
import { allowPort, createSecurityGroup, deleteGroupWhenFree, revokeReferences, revokeRules } from "./security-groups.ts";

/** Marks the security group that was created with a load balancer. Its value is the load balancer's name. */
const ownerTag = "mica:load-balancer";

export interface Balancer {
  readonly region: string;
  readonly arn: string;
  readonly name: string;
  readonly type: string;
  readonly vpc: string;
  readonly groups: readonly string[];
  readonly dualStack: boolean;
  readonly node: Node;
}

const balancerOf = (region: string, node: Node): Balancer => ({
  region, node, arn: node.text("LoadBalancerArn"), name: node.text("LoadBalancerName"), type: node.text("Type"), vpc: node.text("VpcId"),
  groups: node.list("SecurityGroups").map((g) => g.text()), dualStack: node.text("IpAddressType") === "dualstack",
});

const listAll = (region: string, member: string, params: Params): Promise<Node[]> =>
  pages((more) => elb(region, `Describe${member}`, { ...params, ...more }), member, "Marker", "NextMarker");

export const listBalancers = async (region: string, params: Params = {}): Promise<Balancer[]> =>
  (await listAll(region, "LoadBalancers", params)).map((n) => balancerOf(region, n));
export const listListeners = (b: Balancer): Promise<Node[]> => listAll(b.region, "Listeners", { LoadBalancerArn: b.arn });
/** Lists the target groups of a load balancer, or of the whole region. */
export const listTargetGroups = (region: string, balancer?: string): Promise<Node[]> => listAll(region, "TargetGroups", { LoadBalancerArn: balancer });

/** Returns the name in the ARN of a load balancer or target group. */
export const nameInARN = (arn: string): string => arn.split("/").at(-2) ?? arn;

const nodeDescription = (b: Balancer): string => `ELB ${b.arn.split(":loadbalancer/")[1]}`;

/** Returns the network interfaces of a load balancer's nodes, which hold its addresses. */
export const nodesOf = (b: Balancer): Promise<Resource[]> => describe(b.region, "interface", { description: nodeDescription(b) });

/** Returns the security group that was created with a load balancer, if it has one. */
export async function ownGroupOf(b: Balancer): Promise<Resource | undefined> {
  return (await describe(b.region, "group", { [`tag:${ownerTag}`]: b.name })).find((g) => b.groups.includes(g.id));
}

/** Returns a load balancer's own security group if it is certain that nothing else uses it. Only then may its rules be deleted. */
export async function unsharedGroupOf(b: Balancer): Promise<Resource | undefined> {
  const own = await ifPermitted(ownGroupOf(b));
  const members = own && (await ifPermitted(describe(b.region, "interface", { "group-id": own.id })));
  return members?.every((m) => m.node.text("description") === nodeDescription(b)) === true ? own : undefined;
}

export const isEncrypted = (protocol: string): boolean => protocol === "HTTPS" || protocol === "TLS";
/** The protocol of a listener's target group. The load balancer ends TLS. */
export const targetProtocol = (listener: string): string => ({ HTTPS: "HTTP", TLS: "TCP" })[listener] ?? listener;
const transports = (protocol: string): string[] => ({ UDP: ["udp"], TCP_UDP: ["tcp", "udp"] })[protocol] ?? ["tcp"];

/** Adds rules to `groups`, so that the security groups `sources` reach a target group's port and its health check. */
export async function admit(region: string, groups: readonly string[], sources: readonly string[], targetGroup: Node, work: Work): Promise<void> {
  const port = Number(targetGroup.text("Port")), checkPort = Number(targetGroup.text("HealthCheckPort")) || port;
  const needed = transports(targetGroup.text("Protocol")).map((protocol) => ({ protocol, port }));
  if (!needed.some((r) => r.protocol === "tcp" && r.port === checkPort)) needed.push({ protocol: "tcp", port: checkPort });
  for (const group of new Set(groups)) {
    for (const source of sources) {
      for (const rule of needed) await allowPort(region, group, { ...rule, source, description: balancing.ruleDescription }, work);
    }
  }
}

/** Returns the security groups by which targets can recognize a load balancer. It throws if there are none. */
export async function sourcesOf(b: Balancer): Promise<string[]> {
  if (b.groups.length === 0) throw new Error(balancing.target.cannotAdmit(b.name));
  const own = await ownGroupOf(b);
  return own === undefined ? b.groups.slice(0, 1) : [own.id];
}

interface Targets { readonly instances: readonly string[]; readonly admit: boolean }

export async function addTargets(b: Balancer, targetGroup: Node, t: Targets, work: Work): Promise<void> {
  if (t.instances.length === 0) return;
  const groups = t.instances.flatMap((id) => cloud.instances.get(id) ?? []).map(groupToOpen);
  if (t.admit) await admit(b.region, groups, await sourcesOf(b), targetGroup, work);
  const targets = numbered("Targets.member", t.instances.map((Id) => ({ Id })));
  await elb(b.region, "RegisterTargets", { TargetGroupArn: targetGroup.text("TargetGroupArn"), ...targets });
}

/** Imports a certificate, which may be followed by its chain, and returns its ARN. */
export async function importCertificate(region: string, pem: string, key: string, work: Work): Promise<string> {
  const body = { Certificate: toBase64(pem), PrivateKey: toBase64(key) };
  const { CertificateArn } = await target<{ CertificateArn: string }>(region, "acm", "CertificateManager.ImportCertificate", body);
  work.undo(CertificateArn, () => target(region, "acm", "CertificateManager.DeleteCertificate", { CertificateArn }));
  return CertificateArn;
}

export interface NewListener extends Targets {
  readonly protocol: string;
  readonly port: number;
  readonly certificate: string;
  /** The CIDR block to allow in the load balancer's own security group. */
  readonly source: string;
  /** The ARN of a target group. If it is empty, a group is created with `targetPort` and `instances`. */
  readonly targetGroup: string;
  readonly targetPort: number;
}

/** CreateTargetGroup returns an existing group of the same name, which undoing would then delete. So the name must be unused. */
async function createTargetGroup(b: Balancer, l: NewListener, work: Work): Promise<string> {
  const plain = `${b.name.slice(0, 21)}-${l.targetPort}`;
  const taken = (await listTargetGroups(b.region)).some((g) => g.text("TargetGroupName") === plain);
  const params = { Name: taken ? `${plain}-${randomHex(2)}` : plain, Protocol: targetProtocol(l.protocol), Port: l.targetPort, VpcId: b.vpc };
  const group = (await elb(b.region, "CreateTargetGroup", params)).at("TargetGroups", "member"), arn = group.text("TargetGroupArn");
  work.undo(params.Name, () => elb(b.region, "DeleteTargetGroup", { TargetGroupArn: arn }));
  await addTargets(b, group, l, work);
  return arn;
}

/** Adds a listener. `ownGroup` is the ID of the load balancer's own security group, if it has one. */
export async function addListener(b: Balancer, ownGroup: string | undefined, l: NewListener, work: Work): Promise<void> {
  work.progress(net.creating(balancing.listener.kind));
  const targetGroup = l.targetGroup || (await createTargetGroup(b, l, work));
  if (ownGroup !== undefined) {
    for (const source of b.dualStack && l.source === "0.0.0.0/0" ? [l.source, "::/0"] : [l.source]) {
      for (const protocol of transports(l.protocol)) await allowPort(b.region, ownGroup, { protocol, port: l.port, source }, work);
    }
  }
  await elb(b.region, "CreateListener", {
    LoadBalancerArn: b.arn, Protocol: l.protocol, Port: l.port, "Certificates.member.1.CertificateArn": l.certificate || undefined,
    "DefaultActions.member.1.Type": "forward", "DefaultActions.member.1.TargetGroupArn": targetGroup,
  });
}

/** Deletes a listener, and closes its port in the security group `own`. */
export async function removeListener(b: Balancer, listener: Node, own: Resource | undefined): Promise<void> {
  const port = listener.text("Port"), protocols = transports(listener.text("Protocol"));
  await elb(b.region, "DeleteListener", { ListenerArn: listener.text("ListenerArn") });
  if (own === undefined) return;
  await revokeRules(b.region, own.id, (r) =>
    r.text("isEgress") !== "true" && protocols.includes(r.text("ipProtocol")) && r.text("fromPort") === port && r.text("toPort") === port);
}

interface NewBalancer {
  readonly name: string;
  readonly type: string;
  readonly internal: boolean;
  readonly dualStack: boolean;
  readonly vpc: string;
  readonly subnets: readonly string[];
}

/** Throws if a subnet has no route to an internet gateway. The API accepts such a subnet, but its node could not answer clients. */
async function requirePublicSubnets(region: string, o: NewBalancer): Promise<void> {
  const tables = await ifPermitted(describe(region, "table", { "vpc-id": o.vpc }));
  if (tables === undefined) return;
  const isPublic = (subnet: string): boolean => {
    const table = tables.find((t) => t.node.list("associationSet").some((a) => a.text("subnetId") === subnet)) ?? tables.find((t) => isMainTable(t.node));
    return table?.node.list("routeSet").some((r) => r.text("gatewayId").startsWith("igw-") && r.text("state") === "active") === true;
  };
  const closed = o.subnets.filter((s) => !isPublic(s));
  if (closed.length > 0) throw new Error(balancing.privateSubnets(closed.map(await labelsOf(region, "subnet"))));
}

/** Creates a load balancer with its own security group and one listener. The new group makes the API refuse a name that is taken. */
export async function createBalancer(region: string, o: NewBalancer, l: NewListener, work: Work): Promise<void> {
  if (!o.internal) await requirePublicSubnets(region, o);
  work.progress(net.creating(net.kinds.balancer));
  const own = { vpc: o.vpc, name: `balancer-${o.name}-${randomHex(2)}`, description: balancing.groupDescription, tags: { [ownerTag]: o.name } };
  const group = await createSecurityGroup(region, own, work);
  const created = await elb(region, "CreateLoadBalancer", {
    Name: o.name, Type: o.type, Scheme: o.internal ? "internal" : undefined, "Subnets.member": o.subnets, "SecurityGroups.member": [group],
    IpAddressType: o.dualStack ? "dualstack" : undefined,
  });
  const b = balancerOf(region, created.at("LoadBalancers", "member"));
  work.undo(b.name, () => elb(region, "DeleteLoadBalancer", { LoadBalancerArn: b.arn }));
  await addListener(b, group, l, work);
}

/** Deletes a load balancer, the given target groups, and its own security group. It can be repeated after a failure. */
export async function deleteBalancer(b: Balancer, targetGroups: readonly Node[], own: Resource | undefined, work: Work): Promise<void> {
  await elb(b.region, "DeleteLoadBalancer", { LoadBalancerArn: b.arn });
  for (const g of targetGroups) await elb(b.region, "DeleteTargetGroup", { TargetGroupArn: g.text("TargetGroupArn") });
  if (own === undefined) return;
  work.progress(net.deleting(`${net.kinds.group} ${own.label}`));
  await revokeReferences(b.region, b.vpc, own.id);
  await deleteGroupWhenFree(b.region, own.id);
}
