/** What the launch form offers in a region. */
import { ec2, type Node } from "./api.ts";
import { offeredArchitectures } from "./architectures.ts";
import { catalogImages, offeredImages, type Image } from "./image-offer.ts";
import { loadCatalog } from "./images.ts";
import { listProfiles, type Profile } from "./instance-settings.ts";
import { ipv6BlocksOf, mainBlockOf } from "./ipv6.ts";
import { grantedLANs, type LAN } from "./lans.ts";
import type { Ports } from "./ports.ts";
import { hasCustomTypes, listSizes, type Size } from "./sizes.ts";

export interface Subnet {
  readonly id: string;
  readonly name: string;
  readonly zone: string;
  readonly vpc: string;
  readonly isDefault: boolean;
  readonly publicAddresses: boolean;
  /** The subnet has an IPv6 block, and it assigns an IPv6 address by default. */
  readonly dualStack: boolean;
  readonly ipv6Only: boolean;
  readonly assignsIPv6: boolean;
  /** The ARN of the subnet's LAN, and the device index at which its interfaces are on that LAN. Both can be empty. */
  readonly outpost: string;
  readonly localIndex: string;
}

/** An inbound rule. `source` is an IPv4 range, or the ID of a security group or prefix list. */
interface Inbound extends Ports { readonly source: string }

export interface Group {
  readonly id: string;
  readonly name: string;
  readonly description: string;
  readonly vpc: string;
  readonly inbound: readonly Inbound[];
}

export interface Offer {
  readonly region: string;
  /** The available images, and then the catalog's. */
  readonly images: readonly Image[];
  /** The architectures that the region has hosts for. */
  readonly architectures: readonly string[];
  readonly sizes: readonly Size[];
  readonly customTypes: boolean;
  readonly keys: readonly string[];
  readonly subnets: readonly Subnet[];
  readonly groups: readonly Group[];
  readonly lans: readonly LAN[];
  /** An error if the profiles cannot be listed. That does not prevent a launch. */
  readonly profiles: readonly Profile[] | Error;
}

export const anywhere = "0.0.0.0/0";

const subnetOf = (n: Node): Subnet => ({
  id: n.text("subnetId"), name: n.tags()["Name"] ?? mainBlockOf(n), zone: n.text("availabilityZone"), vpc: n.text("vpcId"),
  isDefault: n.text("defaultForAz") === "true", publicAddresses: n.text("mapPublicIpOnLaunch") === "true",
  dualStack: ipv6BlocksOf(n).length > 0 && n.text("cidrBlock") !== "",
  ipv6Only: n.text("ipv6Native") === "true", assignsIPv6: n.text("assignIpv6AddressOnCreation") === "true",
  outpost: n.text("outpostArn"), localIndex: n.text("enableLniAtDeviceIndex"),
});

function inboundOf(permission: Node): Inbound[] {
  const ports = { protocol: permission.text("ipProtocol"), from: Number(permission.text("fromPort")), to: Number(permission.text("toPort")) };
  const sources = (list: string, member: string): string[] => permission.list(list).map((s) => s.text(member));
  return [...sources("ipRanges", "cidrIp"), ...sources("groups", "groupId"), ...sources("prefixListIds", "prefixListId")]
    .map((source) => ({ ...ports, source }));
}

const groupOf = (n: Node): Group => ({
  id: n.text("groupId"), name: n.text("groupName"), description: n.text("groupDescription"), vpc: n.text("vpcId"),
  inbound: n.list("ipPermissions").flatMap(inboundOf),
});

/** Loads a region's offer. Images that are snapshots of an instance are left out, except for the image `wanted`. */
export async function offerOf(region: string, wanted: string): Promise<Offer> {
  const lans = grantedLANs(region).catch(() => []); // a policy need not allow this, and an older server does not know it
  const catalog = loadCatalog().catch(() => []); // the page of images shows why
  const [images, sizes, keys, subnets, groups, profiles, architectures, customTypes] = await Promise.all([
    offeredImages(region, wanted), listSizes(region), ec2(region, "DescribeKeyPairs"), ec2(region, "DescribeSubnets"),
    ec2(region, "DescribeSecurityGroups"), listProfiles(region).catch((e: unknown) => e as Error), offeredArchitectures(region),
    hasCustomTypes(region),
  ]);
  return {
    region, sizes, profiles, architectures, customTypes,
    images: [...images, ...catalogImages(await catalog, images, architectures[0] ?? "x86_64")],
    lans: await lans,
    keys: keys.list("keySet").map((k) => k.text("keyName")),
    subnets: subnets.list("subnetSet").map(subnetOf),
    groups: groups.list("securityGroupInfo").map(groupOf),
  };
}
