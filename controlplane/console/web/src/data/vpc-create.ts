/** The VPC wizard: planning subnets, and creating a VPC with its gateways and routes. */
import type { Work } from "../parts/form.ts";
import { net } from "../words/network.ts";
import { ec2 } from "./api.ts";
import { formatBlock, freeBlock, parseBlock, toCIDR, type Block } from "./cidr.ts";
import { createInternetGateway, createNatGateway } from "./gateways.ts";
import { createEgressGateway, freeSubnetIPv6Block, setAssignIPv6 } from "./ipv6.ts";
import { describe, tagged, type Resource } from "./resources.ts";

export interface VpcOrder {
  readonly name: string;
  /** Empty for an IPv6-only subnet. */
  readonly cidr: string;
  readonly zones: readonly string[];
  readonly public: boolean;
  readonly private: boolean;
  readonly nat: boolean;
  readonly ipv6: boolean;
}

export interface NewSubnet {
  readonly name: string;
  /** Empty for an IPv6-only subnet. */
  readonly cidr: string;
  readonly zone: string;
  readonly public: boolean;
  /** The subnet gets the next free IPv6 block, and assigns IPv6 addresses on launch. */
  readonly ipv6: boolean;
}

/** The prefix lengths of the largest VPC, of a usual subnet, and of the smallest subnet. */
const largest = 16, usual = 24, smallest = 28;

export const blocksOf = (vpc: Resource): Block[] =>
  vpc.node.list("cidrBlockAssociationSet").filter((a) => a.text("cidrBlockState", "state") === "associated").map((a) => parseBlock(a.text("cidrBlock")));

/** Returns a /16 that overlaps no VPC in the regions, or nothing if 10.0.0.0/8 is full. */
export async function suggestVpcBlock(regions: readonly string[]): Promise<string> {
  const taken = (await Promise.all(regions.map((r) => describe(r, "vpc")))).flat().flatMap(blocksOf);
  const free = freeBlock(parseBlock("10.0.0.0/8"), largest, taken);
  return free === undefined ? "" : formatBlock(free);
}

/** Returns the first free /24 of a VPC, or else its largest free block. */
export async function suggestSubnetBlock(region: string, vpc: string): Promise<string> {
  const [vpcs, subnets] = await Promise.all([describe(region, "vpc", { "vpc-id": vpc }), describe(region, "subnet", { "vpc-id": vpc })]);
  const taken = subnets.map((s) => s.node.text("cidrBlock")).filter((cidr) => cidr !== "").map(parseBlock);
  for (let bits = usual; bits <= smallest; bits++) {
    const free = vpcs.flatMap(blocksOf).map((b) => freeBlock(b, bits, taken)).find((b) => b !== undefined);
    if (free !== undefined) return formatBlock(free);
  }
  throw new Error(net.subnet.full);
}

/** Divides a VPC into subnets of at most /24. If it can, it leaves half of the VPC free for later subnets. */
export function planSubnets(o: VpcOrder): NewSubnet[] {
  const whole = parseBlock(o.cidr);
  if (whole.bits < largest || whole.bits > smallest) throw new Error(net.vpc.badSize(formatBlock(whole)));
  const wanted = [...(o.public ? ["public"] : []), ...(o.private ? ["private"] : [])].flatMap((kind) => o.zones.map((zone) => ({ kind, zone })));
  const bits = Math.min(smallest, Math.max(usual, whole.bits + Math.ceil(Math.log2(wanted.length)) + 1));
  const taken: Block[] = [];
  return wanted.map(({ kind, zone }) => {
    const block = freeBlock(whole, bits, taken);
    if (block === undefined) throw new Error(net.vpc.tooSmall(formatBlock(whole), wanted.length));
    taken.push(block);
    return { name: `${o.name || "vpc"}-${kind}-${zone.slice(-1)}`, cidr: formatBlock(block), zone, public: kind === "public", ipv6: o.ipv6 };
  });
}

/** Creates a subnet and returns its ID. With an empty `table` it uses the VPC's main route table. */
export async function createSubnet(region: string, vpc: string, s: NewSubnet, table: string, work: Work): Promise<string> {
  work.progress(net.creating(`${net.kinds.subnet} ${s.name || s.cidr}`));
  const Ipv6CidrBlock = s.ipv6 ? await freeSubnetIPv6Block(region, vpc) : undefined;
  const ipv4 = s.cidr === "" ? { Ipv6Native: true } : { CidrBlock: s.cidr };
  const params = { VpcId: vpc, ...ipv4, Ipv6CidrBlock, AvailabilityZone: s.zone, ...tagged("subnet", { Name: s.name }) };
  const id = (await ec2(region, "CreateSubnet", params)).text("subnet", "subnetId");
  work.undo(id, () => ec2(region, "DeleteSubnet", { SubnetId: id }));
  if (s.public) await ec2(region, "ModifySubnetAttribute", { SubnetId: id, "MapPublicIpOnLaunch.Value": true });
  if (s.ipv6) await setAssignIPv6(region, id, true);
  if (table !== "") await ec2(region, "AssociateRouteTable", { RouteTableId: table, SubnetId: id });
  return id;
}

/** Creates a route table and returns its ID. */
export async function createRouteTable(region: string, vpc: string, name: string, work: Work): Promise<string> {
  const id = (await ec2(region, "CreateRouteTable", { VpcId: vpc, ...tagged("route-table", { Name: name }) })).text("routeTable", "routeTableId");
  work.undo(id, () => ec2(region, "DeleteRouteTable", { RouteTableId: id }));
  return id;
}

/** Creates a VPC. Route tables come before subnets, because undoing runs in reverse and a table in use cannot be deleted. */
export async function createVpc(region: string, o: VpcOrder, work: Work): Promise<void> {
  const subnets = planSubnets(o);
  work.progress(net.creating(net.kinds.vpc));
  const params = { CidrBlock: toCIDR(o.cidr), AmazonProvidedIpv6CidrBlock: o.ipv6 || undefined, ...tagged("vpc", { Name: o.name }) };
  const vpc = (await ec2(region, "CreateVpc", params)).text("vpc", "vpcId");
  work.undo(vpc, () => ec2(region, "DeleteVpc", { VpcId: vpc }));
  await ec2(region, "ModifyVpcAttribute", { VpcId: vpc, "EnableDnsHostnames.Value": true });
  const publicTable = o.public ? await createRouteTable(region, vpc, `${o.name}-public`, work) : "";
  const privateTable = o.private ? await createRouteTable(region, vpc, `${o.name}-private`, work) : "";
  if (o.public) {
    const gateway = await createInternetGateway(region, `${o.name}-internet`, vpc, work);
    await ec2(region, "CreateRoute", { RouteTableId: publicTable, DestinationCidrBlock: "0.0.0.0/0", GatewayId: gateway });
    if (o.ipv6) await ec2(region, "CreateRoute", { RouteTableId: publicTable, DestinationIpv6CidrBlock: "::/0", GatewayId: gateway });
  }
  if (o.private && o.ipv6) {
    const gateway = await createEgressGateway(region, `${o.name}-egress`, vpc, work);
    await ec2(region, "CreateRoute", { RouteTableId: privateTable, DestinationIpv6CidrBlock: "::/0", EgressOnlyInternetGatewayId: gateway });
  }
  const ids: string[] = [];
  for (const s of subnets) ids.push(await createSubnet(region, vpc, s, s.public ? publicTable : privateTable, work));
  if (o.nat) {
    const gateway = await createNatGateway(region, { name: `${o.name}-nat`, subnet: ids[0] ?? "", allocation: "" }, work);
    await ec2(region, "CreateRoute", { RouteTableId: privateTable, DestinationCidrBlock: "0.0.0.0/0", NatGatewayId: gateway });
  }
}
