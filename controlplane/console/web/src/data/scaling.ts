/** Creating and changing Auto Scaling groups. */
import type { Work } from "../parts/form.ts";
import { scaling } from "../words/scaling.ts";
import { autoscaling, ec2, ec2Pages, elb, filtered, pages, tagged, type Node, type Params } from "./api.ts";
import { admit, listBalancers, sourcesOf } from "./balancers.ts";
import { randomHex, toBase64 } from "./encoding.ts";
import { describe } from "./resources.ts";
import { allowPort, createSecurityGroup } from "./security-groups.ts";

/** Marks the launch template that was created with a group. Its value is the group's name. */
const ownerTag = "mica:scaling-group";

const cpuMetric = "ASGAverageCPUUtilization";

export const listScalingGroups = (region: string, names: readonly string[] = []): Promise<Node[]> =>
  pages((more) => autoscaling(region, "DescribeAutoScalingGroups", { "AutoScalingGroupNames.member": names, ...more }), "AutoScalingGroups");

export const listTemplates = (region: string, params: Params = {}): Promise<Node[]> =>
  ec2Pages(region, "DescribeLaunchTemplates", "launchTemplates", params);

const templateIDOf = (group: Node): string => group.text("LaunchTemplate", "LaunchTemplateId") ||
  group.text("MixedInstancesPolicy", "LaunchTemplate", "LaunchTemplateSpecification", "LaunchTemplateId");

/** Returns the template that was created with a group, unless another group also uses it. */
export async function ownTemplateOf(region: string, group: Node): Promise<Node | undefined> {
  const id = templateIDOf(group);
  const [templates, groups] = await Promise.all([
    listTemplates(region, filtered({ "tag-key": ownerTag })), listScalingGroups(region),
  ]);
  if (groups.filter((g) => templateIDOf(g) === id).length > 1) return undefined;
  return templates.find((t) => t.text("launchTemplateId") === id && t.tags()[ownerTag] === group.text("AutoScalingGroupName"));
}

/** Returns a group's policy that tracks average CPU, if it has one. */
export async function cpuPolicyOf(region: string, name: string): Promise<Node | undefined> {
  const policies = await pages((more) => autoscaling(region, "DescribePolicies", { AutoScalingGroupName: name, ...more }), "ScalingPolicies");
  return policies.find((p) => p.text("TargetTrackingConfiguration", "PredefinedMetricSpecification", "PredefinedMetricType") === cpuMetric);
}

export const targetCPU = (policy: Node | undefined): number => Number(policy?.text("TargetTrackingConfiguration", "TargetValue") ?? 0);

/** Sets the target CPU in percent, and keeps the other settings of an existing policy. 0 deletes the policy. */
export async function setTargetCPU(region: string, name: string, percent: number, existing?: Node): Promise<void> {
  if (percent === targetCPU(existing)) return;
  const policy = { AutoScalingGroupName: name, PolicyName: existing?.text("PolicyName") ?? "target-cpu" };
  if (percent === 0) return void (await autoscaling(region, "DeletePolicy", policy));
  await autoscaling(region, "PutScalingPolicy", {
    ...policy,
    PolicyType: "TargetTrackingScaling",
    Enabled: existing?.text("Enabled") || undefined,
    EstimatedInstanceWarmup: existing?.text("EstimatedInstanceWarmup") || undefined,
    "TargetTrackingConfiguration.DisableScaleIn": existing?.text("TargetTrackingConfiguration", "DisableScaleIn") || undefined,
    "TargetTrackingConfiguration.PredefinedMetricSpecification.PredefinedMetricType": cpuMetric,
    "TargetTrackingConfiguration.TargetValue": percent,
  });
}

export interface Template { readonly id: string; readonly version: string }

interface NewTemplate {
  readonly image: string;
  readonly type: string;
  readonly key: string;
  readonly ssh: boolean;
  readonly userData: string;
  readonly groups: readonly string[];
}

/** Creates a launch template, with a new security group as its first group. */
export async function createTemplate(region: string, group: { name: string; vpc: string }, t: NewTemplate, work: Work): Promise<Template> {
  const name = `scaling-${group.name.replace(/[^\w.-]+/g, "-").slice(0, 100)}-${randomHex(2)}`;
  const own = await createSecurityGroup(region, { vpc: group.vpc, name, description: scaling.groupDescription }, work);
  if (t.ssh) await allowPort(region, own, { protocol: "tcp", port: 22, source: "0.0.0.0/0" }, work);
  const created = await ec2(region, "CreateLaunchTemplate", {
    LaunchTemplateName: name,
    "LaunchTemplateData.ImageId": t.image,
    "LaunchTemplateData.InstanceType": t.type,
    "LaunchTemplateData.KeyName": t.key || undefined,
    "LaunchTemplateData.UserData": t.userData === "" ? undefined : toBase64(`${t.userData}\n`),
    "LaunchTemplateData.SecurityGroupId": [own, ...t.groups],
    ...tagged("launch-template", { [ownerTag]: group.name }),
  });
  const id = created.text("launchTemplate", "launchTemplateId");
  work.undo(name, () => ec2(region, "DeleteLaunchTemplate", { LaunchTemplateId: id }));
  return { id, version: "1" };
}

/** Returns the first security group of the instances that a template launches in a VPC. */
async function firstGroupOf(region: string, t: Template, vpc: string): Promise<string> {
  const versions = await ec2(region, "DescribeLaunchTemplateVersions", { LaunchTemplateId: t.id, LaunchTemplateVersion: [t.version] });
  const data = versions.at("launchTemplateVersionSet", "item", "launchTemplateData");
  const [id] = [...data.list("securityGroupIdSet"), ...data.list("networkInterfaceSet", "item", "groupSet")];
  if (id !== undefined) return id.text();
  return (await describe(region, "group", { "vpc-id": vpc, "group-name": data.text("securityGroupSet", "item") || "default" }))[0]?.id ?? "";
}

/** Lets the load balancers of a target group reach the instances that a template launches. */
export async function admitBalancers(region: string, t: Template, targetGroupARN: string, work: Work): Promise<void> {
  const group = (await elb(region, "DescribeTargetGroups", { "TargetGroupArns.member": [targetGroupARN] })).at("TargetGroups", "member");
  const arns = group.list("LoadBalancerArns").map((a) => a.text());
  if (arns.length === 0) throw new Error(scaling.noBalancer(group.text("TargetGroupName")));
  const sources = await Promise.all((await listBalancers(region, { "LoadBalancerArns.member": arns })).map(sourcesOf));
  await admit(region, [await firstGroupOf(region, t, group.text("VpcId"))], sources.flat(), group, work);
}

export interface Sizes { readonly MinSize: number; readonly DesiredCapacity: number; readonly MaxSize: number }

interface NewScalingGroup {
  readonly name: string;
  readonly template: Template;
  readonly subnets: readonly string[];
  readonly sizes: Sizes;
  readonly targetGroup: string;
  readonly cpu: number;
}

/** Creates a group whose instances get its name. */
export async function createScalingGroup(region: string, g: NewScalingGroup, work: Work): Promise<void> {
  await autoscaling(region, "CreateAutoScalingGroup", {
    AutoScalingGroupName: g.name,
    ...g.sizes,
    "LaunchTemplate.LaunchTemplateId": g.template.id,
    "LaunchTemplate.Version": g.template.version,
    VPCZoneIdentifier: g.subnets.join(","),
    "TargetGroupARNs.member": g.targetGroup === "" ? [] : [g.targetGroup],
    "Tags.member.1.Key": "Name", "Tags.member.1.Value": g.name, "Tags.member.1.PropagateAtLaunch": true,
  });
  work.undo(g.name, () => autoscaling(region, "DeleteAutoScalingGroup", { AutoScalingGroupName: g.name, ForceDelete: true }));
  await setTargetCPU(region, g.name, g.cpu);
}
