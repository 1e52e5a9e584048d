/** The parts of networks that the map draws. */
import { ec2, type Node } from "./api.ts";
import { ipv4BlocksOf, ipv6BlocksOf } from "./ipv6.ts";
import { pageWords } from "../words/pages.ts";

const w = pageWords.network;

/** A route target: an exit from a VPC, or a part of the VPC other than a subnet. */
export interface Way { readonly id: string; readonly name: string; readonly kind: string }

export interface Subnet {
  readonly id: string;
  readonly name: string;
  readonly cidr: string;
  /** The IPv6 block, or empty. */
  readonly ipv6: string;
  readonly zone: string;
  readonly free: string;
  /** The IDs of its route targets, and of the targets that no longer exist. */
  readonly ways: readonly string[];
  readonly lost: readonly string[];
}

export interface Vpc {
  readonly id: string;
  readonly name: string;
  readonly cidrs: readonly string[];
  readonly region: string;
  readonly subnets: readonly Subnet[];
  readonly ways: readonly Way[];
}

/** The names of the network resources that have been loaded, by ID. */
const called = new Map<string, string>();

/** The names of a region's networks. They are loaded only once, unless the map is open. */
export async function namesOf(region: string): Promise<(id: string) => string> {
  if (called.size === 0) await networksOf(region);
  return (id) => called.get(id) || id;
}

const targets = ["gatewayId", "natGatewayId", "vpcPeeringConnectionId", "egressOnlyInternetGatewayId", "transitGatewayId", "networkInterfaceId"];
const order = Object.keys(w.ways);

const ipv6Of = (subnet: Node): string => ipv6BlocksOf(subnet)[0] ?? "";

/** Returns a route table's targets, except the local route. Targets that no longer exist are returned separately. */
function routesOf(table: Node | undefined, ipv6: boolean): { ways: readonly string[]; lost: readonly string[] } {
  const ways = new Set<string>(), lost = new Set<string>();
  for (const r of table?.list("routeSet") ?? []) {
    if (!ipv6 && r.text("destinationIpv6CidrBlock") !== "") continue; // it carries no traffic
    const to = targets.map((t) => r.text(t)).find((t) => t !== "") ?? "";
    if (to !== "" && to !== "local") (r.text("state") === "blackhole" ? lost : ways).add(to);
  }
  return { ways: [...ways], lost: [...lost] };
}

export async function networksOf(region: string): Promise<readonly Vpc[]> {
  const [vpcs, subnets, tables, gateways, nats, peerings] = await Promise.all([
    ec2(region, "DescribeVpcs"), ec2(region, "DescribeSubnets"), ec2(region, "DescribeRouteTables"), ec2(region, "DescribeInternetGateways"), ec2(region, "DescribeNatGateways"), ec2(region, "DescribeVpcPeeringConnections"),
  ]);
  const name = (id: string, n: Node): void => void called.set(id, n.tags()["Name"] ?? "");
  for (const v of vpcs.list("vpcSet")) called.set(v.text("vpcId"), v.tags()["Name"] ?? (v.text("isDefault") === "true" ? w.usual : ""));
  for (const g of gateways.list("internetGatewaySet")) name(g.text("internetGatewayId"), g);
  for (const n of nats.list("natGatewaySet")) name(n.text("natGatewayId"), n);
  for (const p of peerings.list("vpcPeeringConnectionSet")) name(p.text("vpcPeeringConnectionId"), p);
  for (const s of subnets.list("subnetSet")) called.set(s.text("subnetId"), s.tags()["Name"] ?? (s.text("cidrBlock") || ipv6Of(s)));
  const wayOf = (id: string): Way => ({ id, name: called.get(id) || id, kind: w.ways[id.split("-")[0] as keyof typeof w.ways] ?? "" });
  const all = tables.list("routeTableSet");
  return vpcs.list("vpcSet").map((v) => {
    const id = v.text("vpcId"), own = all.filter((t) => t.text("vpcId") === id);
    const main = own.find((t) => t.list("associationSet").some((a) => a.text("main") === "true"));
    const inside = subnets.list("subnetSet").filter((s) => s.text("vpcId") === id).map((s): Subnet => ({
      id: s.text("subnetId"), name: s.tags()["Name"] ?? "", cidr: s.text("cidrBlock") || ipv6Of(s), zone: s.text("availabilityZone"),
      free: s.text("ipv6Native") === "true" ? "" : s.text("availableIpAddressCount"),
      ipv6: ipv6Of(s),
      ...routesOf(own.find((t) => t.list("associationSet").some((a) => a.text("subnetId") === s.text("subnetId"))) ?? main, ipv6Of(s) !== ""),
    }));
    inside.sort((a, b) => (a.name || a.cidr).localeCompare(b.name || b.cidr, "en", { numeric: true }));
    const ways = [...new Set(inside.flatMap((s) => [...s.ways, ...s.lost]))].map(wayOf);
    const rank = (x: Way): number => (order.indexOf(x.id.split("-")[0] ?? "") + 1) || order.length + 1;
    return {
      id, region, subnets: inside, ways: ways.sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name)), name: called.get(id) || id,
      cidrs: [...ipv4BlocksOf(v), ...ipv6BlocksOf(v)],
    };
  });
}
