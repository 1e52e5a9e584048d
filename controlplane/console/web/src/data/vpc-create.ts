/** Free address blocks for new VPCs and subnets. */
import { net } from "../words/network.ts";
import { formatBlock, freeBlock, parseBlock, type Block } from "./cidr.ts";
import { ipv4BlocksOf } from "./ipv6.ts";
import { describe, type Resource } from "./resources.ts";

/** The prefix lengths of the largest VPC, of a usual subnet, and of the smallest subnet. */
const largest = 16, usual = 24, smallest = 28;

export const blocksOf = (vpc: Resource): Block[] =>
  ipv4BlocksOf(vpc.node).map((block) => parseBlock(block));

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
