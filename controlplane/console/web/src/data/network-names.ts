/** The names of the network resources that an instance uses. */
import { pageWords } from "../words/pages.ts";
import { ec2, type Node } from "./api.ts";
import type { Instance } from "./cloud.ts";

/** Returns the names of the instance's VPC, subnet and security groups by ID. A user who may not read one gets no name for it. */
export async function networkNamesOf(i: Instance): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  if (i.vpc === "") return names;

  const describe = (action: string, parameter: string, ids: readonly string[], list: string): Promise<readonly Node[]> =>
    ids.length === 0 ? Promise.resolve([]) : ec2(i.region, action, { [parameter]: ids }).then((answer) => answer.list(list), () => []);
  const [vpcs, subnets, groups] = await Promise.all([
    describe("DescribeVpcs", "VpcId", [i.vpc], "vpcSet"),
    describe("DescribeSubnets", "SubnetId", [i.subnet], "subnetSet"),
    describe("DescribeSecurityGroups", "GroupId", i.groups, "securityGroupInfo"),
  ]);

  for (const v of vpcs) names.set(i.vpc, v.tags()["Name"] ?? (v.text("isDefault") === "true" ? pageWords.network.usual : ""));
  for (const s of subnets) names.set(i.subnet, s.tags()["Name"] ?? s.text("cidrBlock"));
  for (const g of groups) names.set(g.text("groupId"), g.text("groupName"));
  return names;
}
