/** Forms that create a backup plan, back up a resource, and restore a recovery point. */
import type { ComponentChildren } from "preact";
import { backup, nameOf, planPath, pointPath, type Plan, type Point, type Selection } from "../data/aws-backup.ts";
import { cloud } from "../data/cloud.ts";
import { listFileSystems } from "../data/file-systems.ts";
import { roleARN } from "../data/service-role.ts";
import { labelOf, listVolumes } from "../data/volumes.ts";
import { choicesOf, labelled, type Choice, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { moment } from "../words.ts";
import { awsBackupWords as w } from "../words/aws-backup.ts";
import { copyActionsOf, copyFields } from "./backup-copy.ts";
import { defaultRole, ensureVault, roleField } from "./backup-destination.ts";
import { tagFields } from "./commands.ts";
import { byLabel, inSelectedVpc, instancesByID, vpcField, zonesOf } from "./network-fields.ts";
import { localZone, scheduleFields, scheduleOf } from "./schedule-fields.ts";
import { previewSelector, typedTag, type Tag } from "./selector-preview.tsx";

/** Without `days`, backups are kept until they are deleted. */
export const storageFields = (days: number | undefined, vault: string): FormField[] => [
  { kind: "number", name: "days", label: w.keep, help: w.keepHelp, min: 1, optional: true, ...(days !== undefined && { initial: days }) },
  { kind: "text", name: "vault", label: w.vault.one, help: w.vault.help, initial: vault },
];
export const lifecycleOf = (v: Values): object | undefined => (v.number("days") > 0 ? { DeleteAfterDays: v.number("days") } : undefined);

const destinationFields: readonly FormField[] = [...storageFields(35, "Default"), roleField];

/** Creates the vault and the default role if they are missing, and returns the values of `destinationFields`. */
async function prepareDestination(v: Values, work: Work) {
  const BackupVaultName = v.text("vault"), IamRoleArn = await roleARN(v.text("role"), defaultRole, work);
  await ensureVault(v.region, BackupVaultName, work);
  return { BackupVaultName, IamRoleArn, Lifecycle: lifecycleOf(v) };
}

export const taggedSelection = (v: Values): Selection =>
  ({ ListOfTags: [{ ConditionType: "STRINGEQUALS", ConditionKey: v.text("key"), ConditionValue: v.text("value") }] });

export const previewSelection = (region: string, selector: Selection, tags: readonly Tag[]): Promise<ComponentChildren> =>
  previewSelector(region, { kind: "backup", selector, tags, noun: "resource" });

export const newPlan: Form = {
  action: w.plan.create, text: w.plan.text, regional: true,
  fields: [
    { kind: "text", name: "name", label: w.name }, ...tagFields,
    ...scheduleFields("cron(0 1 ? * * *)", localZone, w.plan.expressions), ...destinationFields, ...copyFields(),
  ],
  previewAfter: "value",
  preview: (v) => previewSelection(v.region, taggedSelection(v), [typedTag(v)]),
  run: async (v, work) => {
    const name = v.text("name"), { BackupVaultName, IamRoleArn, Lifecycle } = await prepareDestination(v, work);
    const Rules = [{
      RuleName: name, TargetBackupVaultName: BackupVaultName, Lifecycle, CopyActions: await copyActionsOf(v, work),
      ScheduleExpression: scheduleOf(v), ScheduleExpressionTimezone: v.text("zone"),
    }];
    const path = planPath(await backup<Plan>(v.region, "PUT", "backup/plans/", { BackupPlan: { BackupPlanName: name, Rules } }));
    work.undo(name, () => backup(v.region, "DELETE", path));

    await backup(v.region, "PUT", `${path}/selections/`, { BackupSelection: { SelectionName: name, IamRoleArn, ...taggedSelection(v) } });
  },
};

async function resourceChoices(v: Values): Promise<Choice[]> {
  const prefix = `arn:aws:ec2:${v.region}:${cloud.session?.account ?? ""}`;
  const label = (id: string, name?: string): string => (name ? `${name} (${id})` : id);
  switch (v.text("type")) {
    case "EFS":
      return byLabel((await listFileSystems(v.region)).map((f) => ({ value: f.FileSystemArn, label: label(f.FileSystemId, f.Name) })));
    case "EBS":
      return byLabel((await listVolumes(v.region)).map((x) => ({ value: `${prefix}:volume/${x.id}`, label: label(x.id, labelOf(x)) })));
    default:
      return (await instancesByID((i) => i.region === v.region && i.state !== "terminated"))
        .map((i) => ({ ...i, value: `${prefix}:instance/${i.value}` }));
  }
}

export const backUpNow: Form = {
  action: w.now.action, text: w.now.text, regional: true,
  fields: [
    { kind: "select", name: "type", label: w.type, choices: labelled(w.types), initial: "EC2" },
    { kind: "select", name: "resource", label: w.resource, choices: resourceChoices, dependsOn: ["type"] },
    ...destinationFields,
  ],
  run: async (v, work) => {
    await backup(v.region, "PUT", "backup-jobs", { ResourceArn: v.text("resource"), ...await prepareDestination(v, work) });
    go("/backup-jobs");
  },
};

type Metadata = Readonly<Record<string, string>>;

/** A copy from another region has no subnet, so its restore must choose one. */
const choosesNetwork = (saved: Metadata, v: Values): boolean => saved["SubnetId"] === undefined || v.checked("move");

/** The network changes only on request. Otherwise the first choice would replace a deleted subnet unnoticed. */
function networkFields(saved: Metadata): FormField[] {
  const { VpcId = "", SubnetId = "", SecurityGroupIds = "[]" } = saved;
  const when = (v: Values): boolean => choosesNetwork(saved, v), groups = JSON.parse(SecurityGroupIds) as string[];
  return [
    { kind: "check", name: "move", label: w.restore.move, when: () => SubnetId !== "" },
    { ...vpcField, initial: VpcId, when },
    { kind: "select", name: "subnet", label: w.restore.subnet, ...inSelectedVpc("subnet"), initial: SubnetId, when },
    { kind: "several", name: "groups", label: w.restore.groups, ...inSelectedVpc("group"), initial: groups, when },
  ];
}

const zoneField = ({ availabilityZone = "" }: Metadata): FormField =>
  ({ kind: "select", name: "zone", label: w.restore.zone, choices: async (v) => choicesOf(await zonesOf(v.region)), initial: availabilityZone });

/** The service takes all other settings from the recovery point. */
function changedSettings(p: Point, saved: Metadata, v: Values): Metadata {
  if (p.ResourceType !== "EC2") return { availabilityZone: v.text("zone") };
  return choosesNetwork(saved, v) ? { SubnetId: v.text("subnet"), SecurityGroupIds: JSON.stringify(v.list("groups")) } : {};
}

export async function restoreForm(region: string, p: Point): Promise<Form> {
  const { RestoreMetadata: saved } = await backup<{ RestoreMetadata: Metadata }>(region, "GET", `${pointPath(p)}/restore-metadata`);
  return {
    action: w.restore.of(nameOf(p)), submit: w.restore.action, region,
    text: `${w.restore.text(moment(new Date(p.CreationDate * 1000)))} ${w.restore.notes[p.ResourceType]}`,
    fields: [
      ...p.ResourceType === "EC2" ? networkFields(saved) : [zoneField(saved)],
      { kind: "check", name: "tags", label: w.restore.tags, help: w.restore.tagsHelp, initial: true },
      { kind: "text", name: "role", label: w.role, help: w.restore.roleHelp(defaultRole.name), optional: true },
    ],
    run: async (v, work) => {
      await backup(region, "PUT", "restore-jobs", {
        RecoveryPointArn: p.RecoveryPointArn, Metadata: changedSettings(p, saved, v), CopySourceTagsToRestoredResource: v.checked("tags"),
        IamRoleArn: v.text("role") === "" ? undefined : await roleARN(v.text("role"), defaultRole, work),
      });
      go("/backup-jobs");
    },
  };
}
