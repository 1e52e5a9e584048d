/** Forms that create and change file systems and their mount targets. */
import { ec2, filtered } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { randomHex } from "../data/encoding.ts";
import { admitClients } from "../data/file-system-access.ts";
import { asTagged, efs, defaultSize, groupsOf, regionOf, sizeOf, sizeTag, type FileSystem, type MountTarget } from "../data/file-systems.ts";
import { setTag } from "../data/tags.ts";
import { merging } from "../parts/form-merge.ts";
import type { Choice, Form, Values } from "../parts/form.ts";
import { fileWords as w } from "../words/file-systems.ts";
import { inSelectedVpc, instanceChoices, vpcField } from "./network-fields.ts";

/** A number without a unit means GiB. */
const typedSize = (v: Values): string => v.text("size").replace(/\d$/, "$&GiB");

export const createFileSystem: Form = {
  action: w.create, regional: true,
  fields: [
    { kind: "text", name: "name", label: w.name },
    { kind: "text", name: "size", label: w.size, help: w.sizeHelp, initial: defaultSize },
    { kind: "check", name: "encrypt", label: w.encrypt, initial: true },
    { ...vpcField, optional: true },
    {
      kind: "several", name: "instances", label: w.clientInstances, optional: true, dependsOn: ["vpc"],
      choices: (v) => instanceChoices((i) => i.vpc === v.text("vpc")),
    },
    { kind: "several", name: "groups", label: w.clientGroups, help: w.clientsHelp, optional: true, ...inSelectedVpc("group") },
  ],
  run: async (v, work) => {
    const Tags = [{ Key: "Name", Value: v.text("name") }, { Key: sizeTag, Value: typedSize(v) }];
    const answer = await efs(v.region, "POST", "file-systems", { CreationToken: randomHex(16), Encrypted: v.checked("encrypt"), Tags });
    const { FileSystemId } = await answer.json() as FileSystem;
    work.undo(FileSystemId, () => efs(v.region, "DELETE", `file-systems/${FileSystemId}`));

    const instances = v.list("instances").flatMap((id) => cloud.instances.get(id) ?? []);
    const groups = v.list("groups");
    if (instances.length + groups.length === 0) return;

    work.progress(w.admitting);
    await admitClients(v.region, FileSystemId, { vpc: v.text("vpc"), instances, groups }, work);
  },
};

export const growFileSystem = (f: FileSystem): Form => ({
  action: w.grow, text: w.growHelp, fields: [{ kind: "text", name: "size", label: w.size, initial: sizeOf(f) }],
  run: (v) => setTag(asTagged(f), sizeTag, typedSize(v)),
});

const groupChoices = async (region: string, vpc: string): Promise<Choice[]> =>
  (await ec2(region, "DescribeSecurityGroups", filtered({ "vpc-id": vpc }))).list("securityGroupInfo")
    .map((g) => ({ value: g.text("groupId"), label: g.text("groupName") }));

export function addMountTarget(f: FileSystem): Form {
  const region = regionOf(f), subnets = async () => (await ec2(region, "DescribeSubnets")).list("subnetSet");
  return {
    action: w.addTarget,
    fields: [
      {
        kind: "select", name: "subnet", label: w.subnet,
        choices: async () => (await subnets()).map((s) => (
          { value: s.text("subnetId"), label: `${s.tags()["Name"] ?? s.text("subnetId")} (${s.text("cidrBlock")}, ${s.text("availabilityZone")})` })),
      },
      {
        kind: "several", name: "groups", label: w.groups, help: w.groupsHelp, dependsOn: ["subnet"],
        choices: async (v) => groupChoices(region, (await subnets()).find((s) => s.text("subnetId") === v.text("subnet"))?.text("vpcId") ?? ""),
      },
    ],
    run: (v) => {
      const { FileSystemId } = f, SubnetId = v.text("subnet"), SecurityGroups = v.list("groups");
      return efs(region, "POST", "mount-targets", { FileSystemId, SubnetId, SecurityGroups });
    },
  };
}

export const editGroups = merging(async (region: string, t: MountTarget): Promise<Form> => ({
  action: w.editGroups,
  fields: [{ kind: "several", name: "groups", label: w.groups, help: w.groupsHelp, initial: await groupsOf(region, t), choices: () => groupChoices(region, t.VpcId) }],
  run: (v) => efs(region, "PUT", `mount-targets/${t.MountTargetId}/security-groups`, { SecurityGroups: v.list("groups") }),
}));
