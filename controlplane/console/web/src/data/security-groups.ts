/** Security groups that forms create for load balancers and Auto Scaling groups, and their rules. */
import type { Work } from "../parts/form.ts";
import { ec2, filtered, ignoring, numbered, tagged, type Node, type Params } from "./api.ts";
import { describe, poll } from "./resources.ts";

/** Deletes a group after the interfaces that are being removed have released it. */
export async function deleteGroupWhenFree(region: string, id: string): Promise<void> {
  const remove = (): Promise<unknown> => ec2(region, "DeleteSecurityGroup", { GroupId: id });
  const deleted = await poll(async () => (await ignoring(remove(), "DependencyViolation")) !== undefined);
  if (!deleted) await remove(); // for its error
}

interface NewGroup { readonly vpc: string; readonly name: string; readonly description: string; readonly tags?: Readonly<Record<string, string>> }

/** Creates a group and returns its ID. */
export async function createSecurityGroup(region: string, g: NewGroup, work: Work): Promise<string> {
  const params = { VpcId: g.vpc, GroupName: g.name, GroupDescription: g.description, ...tagged("security-group", g.tags ?? {}) };
  const id = (await ec2(region, "CreateSecurityGroup", params)).text("groupId");
  work.undo(id, () => deleteGroupWhenFree(region, id));
  return id;
}

/** The parameters of one rule of a security group. `peer` is a CIDR block, or the ID of a group or prefix list. */
export function permission(IpProtocol: string, ports: readonly (number | string)[], peer: string, Description?: string): Params {
  const [list, member] = peer.startsWith("sg-") ? ["Groups", "GroupId"] : peer.startsWith("pl-") ? ["PrefixListIds", "PrefixListId"]
    : peer.includes(":") ? ["Ipv6Ranges", "CidrIpv6"] : ["IpRanges", "CidrIp"];
  return numbered("IpPermissions", [{ IpProtocol, FromPort: ports[0], ToPort: ports[1], ...numbered(list, [{ [member]: peer, Description }]) }]);
}

/** An inbound rule for one port. `source` is a CIDR block or the ID of a group. */
interface PortRule { readonly protocol: string; readonly port: number; readonly source: string; readonly description?: string }

/** Adds an inbound rule unless the group already has it. */
export async function allowPort(region: string, group: string, r: PortRule, work: Work): Promise<void> {
  const params = { GroupId: group, ...permission(r.protocol, [r.port, r.port], r.source, r.description) };
  const added = await ignoring(ec2(region, "AuthorizeSecurityGroupIngress", params), "InvalidPermission.Duplicate");
  if (added === undefined) return;
  const ids = added.list("securityGroupRuleSet").map((x) => x.text("securityGroupRuleId"));
  work.undo(ids.join(", "), () => ec2(region, "RevokeSecurityGroupIngress", { GroupId: group, SecurityGroupRuleId: ids }));
}

/** Deletes the rules of a group that `matches` selects. */
export async function revokeRules(region: string, group: string, matches: (rule: Node) => boolean): Promise<void> {
  const rules = (await ec2(region, "DescribeSecurityGroupRules", filtered({ "group-id": group }))).list("securityGroupRuleSet");
  for (const r of rules.filter(matches)) {
    const action = r.text("isEgress") === "true" ? "RevokeSecurityGroupEgress" : "RevokeSecurityGroupIngress";
    await ec2(region, action, { GroupId: group, SecurityGroupRuleId: [r.text("securityGroupRuleId")] });
  }
}

/** Deletes the rules of other groups that refer to a group. They would prevent its deletion. */
export async function revokeReferences(region: string, vpc: string, id: string): Promise<void> {
  for (const g of await describe(region, "group", { "vpc-id": vpc })) {
    const peers = [...g.node.list("ipPermissions"), ...g.node.list("ipPermissionsEgress")].flatMap((p) => p.list("groups"));
    if (g.id === id || !peers.some((p) => p.text("groupId") === id)) continue;
    await revokeRules(region, g.id, (r) => r.text("referencedGroupInfo", "groupId") === id);
  }
}
