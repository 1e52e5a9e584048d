/** Helpers for EC2's network resources: listing, naming, and deleting what is still being released. */
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";
import { ec2, ec2Pages, filtered, ignoring, sleep, type Filters, type Node, type Params } from "./api.ts";

/** The action, list member and ID member of each kind. */
const listings = {
  mirrorSession: ["DescribeTrafficMirrorSessions", "trafficMirrorSessionSet", "trafficMirrorSessionId"],
  mirrorTarget: ["DescribeTrafficMirrorTargets", "trafficMirrorTargetSet", "trafficMirrorTargetId"],
  mirrorFilter: ["DescribeTrafficMirrorFilters", "trafficMirrorFilterSet", "trafficMirrorFilterId"],
  vpc: ["DescribeVpcs", "vpcSet", "vpcId"],
  subnet: ["DescribeSubnets", "subnetSet", "subnetId"],
  table: ["DescribeRouteTables", "routeTableSet", "routeTableId"],
  acl: ["DescribeNetworkAcls", "networkAclSet", "networkAclId"],
  group: ["DescribeSecurityGroups", "securityGroupInfo", "groupId"],
  internet: ["DescribeInternetGateways", "internetGatewaySet", "internetGatewayId"],
  egress: ["DescribeEgressOnlyInternetGateways", "egressOnlyInternetGatewaySet", "egressOnlyInternetGatewayId"],
  nat: ["DescribeNatGateways", "natGatewaySet", "natGatewayId"],
  address: ["DescribeAddresses", "addressesSet", "allocationId"],
  interface: ["DescribeNetworkInterfaces", "networkInterfaceSet", "networkInterfaceId"],
  endpoint: ["DescribeVpcEndpoints", "vpcEndpointSet", "vpcEndpointId"],
  peering: ["DescribeVpcPeeringConnections", "vpcPeeringConnectionSet", "vpcPeeringConnectionId"],
  vpn: ["DescribeVpnGateways", "vpnGatewaySet", "vpnGatewayId"],
  siteVpn: ["DescribeVpnConnections", "vpnConnectionSet", "vpnConnectionId"],
  transit: ["DescribeTransitGateways", "transitGatewaySet", "transitGatewayId"],
  transitAttachment: ["DescribeTransitGatewayAttachments", "transitGatewayAttachments", "transitGatewayAttachmentId"],
  transitTable: ["DescribeTransitGatewayRouteTables", "transitGatewayRouteTables", "transitGatewayRouteTableId"],
  clientVpn: ["DescribeClientVpnEndpoints", "clientVpnEndpoint", "clientVpnEndpointId"],
} as const;

export type Kind = keyof typeof listings;

export interface Resource {
  readonly region: string;
  readonly kind: Kind;
  readonly id: string;
  /** The Name tag, or the name of a security group. It can be empty. */
  readonly name: string;
  /** The name if there is one, and otherwise "default", "main" or the ID. */
  readonly label: string;
  readonly node: Node;
}

export const isMainTable = (table: Node): boolean => table.list("associationSet").some((a) => a.text("main") === "true");

function resourceOf(region: string, kind: Kind, node: Node): Resource {
  const id = node.text(listings[kind][2]), name = node.text("groupName") || (node.tags()["Name"] ?? "");
  const isDefault = ["isDefault", "default", "defaultAssociationRouteTable"].some((member) => node.text(member) === "true");
  return { region, kind, id, name, node, label: name || (isDefault ? pageWords.network.usual : kind === "table" && isMainTable(node) ? net.table.main : id) };
}

/** The kinds that the API still lists for an hour after their deletion. */
const lingering: readonly Kind[] = ["endpoint", "vpn", "siteVpn", "transit", "transitAttachment", "transitTable"];

/** Lists the resources of a kind that match EC2 filters. */
export async function describe(region: string, kind: Kind, filters: Filters = {}): Promise<Resource[]> {
  const [action, member] = listings[kind];
  const listed = await ec2Pages(region, action, member, filtered(filters));
  return listed.filter((n) => !lingering.includes(kind) || n.text("state") !== "deleted").map((n) => resourceOf(region, kind, n));
}

/** Returns a function from ID to label. A user who may not list one of the kinds gets its IDs. */
export async function labelsOf(region: string, ...kinds: readonly Kind[]): Promise<(id: string) => string> {
  const all = await Promise.all(kinds.map((kind) => describe(region, kind).catch((): Resource[] => [])));
  const labels = new Map(all.flat().map((r) => [r.id, r.label]));
  return (id) => labels.get(id) ?? id;
}

/** Sets or removes the Name tag, if the name differs. */
export async function rename(r: Resource, name: string): Promise<void> {
  if (name === r.name) return;
  await ec2(r.region, name === "" ? "DeleteTags" : "CreateTags", { ResourceId: [r.id], "Tag.1.Key": "Name", "Tag.1.Value": name || undefined });
}

/** Returns undefined if the user may not make a request. Other failures are thrown. */
export const ifPermitted = <T>(request: Promise<T>): Promise<T | undefined> => ignoring(request, "UnauthorizedOperation", "AccessDenied");

/** Throws if the user may not make a request. A deletion of several steps calls it first, so that a refusal changes nothing. */
export async function requirePermission(region: string, action: string, params: Params): Promise<void> {
  await ignoring(ec2(region, action, { ...params, DryRun: true }), "DryRunOperation");
}

/** Asks once a second until `finished` returns true. It returns false after two minutes. */
export async function poll(finished: () => Promise<boolean>): Promise<boolean> {
  for (const end = Date.now() + 120_000; Date.now() < end; await sleep(1000)) {
    if (await finished()) return true;
  }
  return false;
}
