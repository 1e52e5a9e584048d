/** Deleting a VPC with its parts. */
import type { Work } from "../parts/form.ts";
import { net } from "../words/network.ts";
import { ec2 } from "./api.ts";
import { cloud } from "./cloud.ts";
import { deleteInternetGateway, deleteNatGateway, natAddressTag } from "./gateways.ts";
import { describe, ifPermitted, isMainTable, requirePermission, type Resource } from "./resources.ts";
import { revokeReferences } from "./security-groups.ts";

/** Names a resource with its kind: "subnet shop-public-a". */
export const withKind = (r: Resource): string => `${net.kinds[r.kind]} ${r.kind === "address" ? r.node.text("publicIp") : r.label}`;

/** Names what a network interface belongs to. */
export function ownerOf(eni: Resource): string {
  const instance = eni.node.text("attachment", "instanceId"), balancer = /^ELB \w+\/([^/]+)\//.exec(eni.node.text("description"))?.[1];
  if (instance !== "") return `${net.kinds.instance} ${cloud.instances.get(instance)?.name || instance}`;
  const nat = /\bnat-[0-9a-f]+/.exec(eni.node.text("description"))?.[0];
  if (nat !== undefined) return `${net.kinds.nat} ${nat}`;
  const attachment = /\btgw-attach-[0-9a-f]+/.exec(eni.node.text("description"))?.[0];
  if (attachment !== undefined) return `${net.kinds.transitAttachment} ${attachment}`;
  return balancer !== undefined ? `${net.kinds.balancer} ${balancer}` : withKind(eni);
}

/** Throws if there are users, and names them. */
export function refuseIfUsed(r: Resource, users: readonly string[]): void {
  if (users.length > 0) throw new Error(net.vpc.inUse(r.label, [...new Set(users)]));
}

export async function activePeerings(region: string, vpc: string): Promise<Resource[]> {
  const all = await describe(region, "peering", { "status-code": "active" });
  return all.filter((p) => p.node.text("requesterVpcInfo", "vpcId") === vpc || p.node.text("accepterVpcInfo", "vpcId") === vpc);
}

/** Names what is in the VPC and is not deleted with it, such as instances. */
async function usersOf({ region, id }: Resource, nats: readonly Resource[]): Promise<string[]> {
  const [interfaces, endpoints, peerings, vpns, clientVpns] = await Promise.all([
    describe(region, "interface", { "vpc-id": id }), describe(region, "endpoint", { "vpc-id": id }), activePeerings(region, id),
    describe(region, "vpn", { "attachment.vpc-id": id, "attachment.state": "attached" }), ifPermitted(describe(region, "clientVpn")),
  ]);
  const ofNats = nats.flatMap((n) => n.node.list("natGatewayAddressSet").map((a) => a.text("networkInterfaceId")));
  const others = [...endpoints.filter((e) => e.node.text("state") !== "deleted"), ...peerings, ...vpns];
  others.push(...(clientVpns ?? []).filter((e) => e.node.text("vpcId") === id));
  return [...interfaces.filter((i) => !ofNats.includes(i.id)).map(ownerOf), ...others.map(withKind)];
}

/** Returns what is deleted with a VPC, in the order of deletion. It throws if the VPC is in use. */
export async function partsOf(vpc: Resource): Promise<Resource[]> {
  const { region, id } = vpc, inside = { "vpc-id": id };
  const [nats, addresses, subnets, tables, acls, groups, internet, egress] = await Promise.all([
    describe(region, "nat", inside), describe(region, "address", { "tag-key": natAddressTag }), describe(region, "subnet", inside),
    describe(region, "table", inside), describe(region, "acl", inside), describe(region, "group", inside),
    describe(region, "internet", { "attachment.vpc-id": id }), describe(region, "egress"),
  ]);
  const liveNats = nats.filter((n) => /^(pending|available|deleting)$/.test(n.node.text("state")));
  refuseIfUsed(vpc, await usersOf(vpc, liveNats));
  const allocations = liveNats.flatMap((n) => n.node.list("natGatewayAddressSet").map((a) => a.text("allocationId")));
  return [
    ...liveNats, ...addresses.filter((a) => allocations.includes(a.id)), ...subnets, ...tables.filter((t) => !isMainTable(t.node)),
    ...acls.filter((a) => a.node.text("default") !== "true"), ...groups.filter((g) => g.name !== "default"), ...internet,
    ...egress.filter((g) => g.node.list("attachmentSet").some((a) => a.text("vpcId") === id)),
  ];
}

function deletePart({ region, kind, id }: Resource, vpc: string): Promise<unknown> {
  switch (kind) {
    case "nat": return deleteNatGateway(region, id);
    case "address": return ec2(region, "ReleaseAddress", { AllocationId: id });
    case "subnet": return ec2(region, "DeleteSubnet", { SubnetId: id });
    case "table": return ec2(region, "DeleteRouteTable", { RouteTableId: id });
    case "acl": return ec2(region, "DeleteNetworkAcl", { NetworkAclId: id });
    case "group": return revokeReferences(region, vpc, id).then(() => ec2(region, "DeleteSecurityGroup", { GroupId: id }));
    case "internet": return deleteInternetGateway(region, id, vpc);
    default: return ec2(region, "DeleteEgressOnlyInternetGateway", { EgressOnlyInternetGatewayId: id });
  }
}

/** Returns the agreed Elastic IPs whose NAT gateway an earlier attempt has deleted. */
async function freedAddresses(region: string, agreed: readonly Resource[]): Promise<Resource[]> {
  const addresses = await describe(region, "address", { "tag-key": natAddressTag });
  return addresses.filter((a) => a.node.text("associationId") === "" && agreed.some((p) => p.id === a.id));
}

/** Deletes a VPC and the parts that the user agreed to. It checks again first, so it can also resume after a failure. */
export async function deleteVpc(vpc: Resource, agreed: readonly Resource[], work: Work): Promise<void> {
  await requirePermission(vpc.region, "DeleteVpc", { VpcId: vpc.id });
  const parts = await partsOf(vpc);
  refuseIfUsed(vpc, parts.filter((p) => !agreed.some((a) => a.id === p.id)).map(withKind));
  parts.push(...(await freedAddresses(vpc.region, agreed)).filter((a) => !parts.some((p) => p.id === a.id)));
  for (const [n, part] of parts.entries()) {
    work.progress(net.deleting(withKind(part)), n / parts.length);
    await deletePart(part, vpc.id);
  }
  await ec2(vpc.region, "DeleteVpc", { VpcId: vpc.id });
}
