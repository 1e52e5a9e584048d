/** The operator's LANs. The EC2 API shows them as Outposts, each with a local gateway. */
import { ec2, json, recipe, type Params } from "./api.ts";
import type { OperatedLAN } from "./types.gen.ts";
import { suggestSubnetBlock } from "./vpc-create.ts";

/** A LAN that is granted to the user's account. */
export interface LAN { readonly name: string; readonly arn: string }

export async function grantedLANs(region: string): Promise<LAN[]> {
  const all = (await ec2(region, "DescribeLocalGateways")).list("localGatewaySet");
  return all.map((n) => ({ name: n.tags()["Name"] ?? "", arn: n.text("outpostArn") })).sort((a, b) => a.name.localeCompare(b.name));
}

export const operatedLANs = (): Promise<OperatedLAN[]> => json("operator/lans");

/** The LAN interface of a launch. `subnet` is empty while the subnet for it does not exist. */
export interface LANOrder extends LAN { readonly only: boolean; readonly subnet: string }

export const deviceIndex = (only: boolean): number => (only ? 0 : 1);

/** Creates the subnet for a LAN interface, as `mica launch --lan` does. Without a zone, the API chooses one that has the LAN. */
export async function createLANSubnet(region: string, lan: LANOrder, vpc: string, zone: string): Promise<void> {
  const name = `lan-${lan.name}${lan.only ? "-only" : ""}`, cidr = await suggestSubnetBlock(region, vpc);
  await recipe(region, "subnet", { vpc, name, zone, cidr, outpost: lan.arn, lan_index: deviceIndex(lan.only) });
}

/** The parameters of RunInstances for the interfaces of an instance on a LAN. */
export function lanInterfaces(lan: LANOrder, subnet: string, groups: readonly string[]): Params {
  const local = { "NetworkInterface.1.DeviceIndex": deviceIndex(lan.only), "NetworkInterface.1.SubnetId": lan.subnet };
  if (lan.only) return local;
  return { ...local, "NetworkInterface.2.DeviceIndex": 0, "NetworkInterface.2.SubnetId": subnet || undefined, "NetworkInterface.2.SecurityGroupId": groups };
}
