/** IPv6 blocks of VPCs and subnets. */
import { ipv6Words as w } from "../words/ipv6.ts";
import { ec2, type Node } from "./api.ts";
import { describe, type Resource } from "./resources.ts";

/** The IPv6 CIDR block associations of a VPC or a subnet. The API also lists those that were removed recently. */
const ipv6Associations = (n: Node): Node[] =>
  n.list("ipv6CidrBlockAssociationSet").filter((a) => a.text("ipv6CidrBlockState", "state") === "associated");

export const ipv4BlocksOf = (vpc: Node): string[] =>
  vpc.list("cidrBlockAssociationSet").filter((a) => a.text("cidrBlockState", "state") === "associated").map((a) => a.text("cidrBlock"));

export const ipv6BlocksOf = (n: Node): string[] => ipv6Associations(n).map((a) => a.text("ipv6CidrBlock"));

/** The block by which a VPC or subnet is known: its IPv4 block, or the IPv6 block of an IPv6-only subnet. */
export const mainBlockOf = (n: Node): string => n.text("cidrBlock") || (ipv6BlocksOf(n)[0] ?? "");

/** The first four groups of a block as numbers. The API writes blocks in their shortest form. */
function groupsOf(block: string): number[] {
  const groups = (block.split("::")[0] ?? "").split(":").map((g) => parseInt(g, 16));
  return [0, 1, 2, 3].map((n) => groups[n] ?? 0);
}

/** The /64s in a subnet's block, which can be as large as a /56. */
function partsOf(block: string): number[][] {
  const [a = 0, b = 0, c = 0, first = 0] = groupsOf(block);
  return Array.from({ length: 2 ** (64 - Number(block.split("/")[1])) }, (_, n) => [a, b, c, first + n]);
}

/** Returns the first /64 of a VPC that no subnet has. */
export async function freeSubnetIPv6Block(region: string, vpc: string): Promise<string> {
  const [vpcs, subnets] = await Promise.all([describe(region, "vpc", { "vpc-id": vpc }), describe(region, "subnet", { "vpc-id": vpc })]);
  const blocks = vpcs.flatMap((v) => ipv6BlocksOf(v.node)), write = (groups: number[]): string => `${groups.map((g) => g.toString(16)).join(":")}::/64`;
  const taken = new Set(subnets.flatMap((s) => ipv6BlocksOf(s.node)).flatMap(partsOf).map(write));
  for (const [a = 0, b = 0, c = 0, first = 0] of blocks.map(groupsOf)) {
    for (let d = first; d < first + 256; d++) if (!taken.has(write([a, b, c, d]))) return write([a, b, c, d]);
  }
  throw new Error(blocks.length === 0 ? w.subnet.noVpcBlock : w.subnet.full);
}

export const setAssignIPv6 = (region: string, subnet: string, on: boolean): Promise<unknown> =>
  ec2(region, "ModifySubnetAttribute", { SubnetId: subnet, "AssignIpv6AddressOnCreation.Value": on });

/** Gives a VPC an IPv6 block, or removes all its IPv6 blocks. */
export async function setVpcIPv6({ region, id, node }: Resource, on: boolean): Promise<void> {
  if (on) await ec2(region, "AssociateVpcCidrBlock", { VpcId: id, AmazonProvidedIpv6CidrBlock: true });
  else for (const a of ipv6Associations(node)) await ec2(region, "DisassociateVpcCidrBlock", { AssociationId: a.text("associationId") });
}

/** Gives a subnet the next free IPv6 block of its VPC, or removes its block. */
export async function setSubnetIPv6({ region, id, node }: Resource, on: boolean): Promise<void> {
  if (on) await ec2(region, "AssociateSubnetCidrBlock", { SubnetId: id, Ipv6CidrBlock: await freeSubnetIPv6Block(region, node.text("vpcId")) });
  else for (const a of ipv6Associations(node)) await ec2(region, "DisassociateSubnetCidrBlock", { AssociationId: a.text("associationId") });
}

/** Whether a VPC has an IPv6 block. A user who may not list VPCs is not told that it has none. */
export const isDualStack = (region: string, vpc: string): Promise<boolean> =>
  describe(region, "vpc", { "vpc-id": vpc }).then((all) => all.some((v) => ipv6BlocksOf(v.node).length > 0), () => true);
