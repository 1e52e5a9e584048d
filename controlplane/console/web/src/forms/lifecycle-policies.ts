/** The forms that create a lifecycle policy, and change its target tags and its copies. */
import { cloud } from "../data/cloud.ts";
import { dlm, getPolicy, nounOf, targetOf, updatePolicy, type CopyRule } from "../data/lifecycle-policies.ts";
import { roleARN, type ServiceRole } from "../data/service-role.ts";
import { merging } from "../parts/form-merge.ts";
import { choicesOf, labelled, type Form, type FormField, type Values } from "../parts/form.ts";
import { awsBackupWords as w } from "../words/aws-backup.ts";
import { selectorWords } from "../words/selectors.ts";
import { tagFields } from "./commands.ts";
import { previewSelector, typedTag, type Tag } from "./selector-preview.tsx";
import { differs, editedTag, tagEditorFields } from "./tag-editor.ts";

async function tagsForm(region: string, id: string): Promise<Form> {
  const policy = await getPolicy(region, id);
  const old = (policy.PolicyDetails.TargetTags ?? []).map((t) => ({ key: t.Key, value: t.Value }));
  const tagsOf = (v: Values): Tag[] => old.map((tag, n) => editedTag(v, tag, n));
  const detailsOf = (v: Values): object => ({ ...policy.PolicyDetails, TargetTags: tagsOf(v).map((t) => ({ Key: t.key, Value: t.value })) });

  return {
    action: w.plan.resourcesOf(policy.Description),
    submit: selectorWords.save,
    text: w.policy.selects(nounOf(policy), old.length),
    fields: tagEditorFields(old),
    preview: (v) => previewSelector(region, { kind: "lifecycle-policy", selector: detailsOf(v), tags: tagsOf(v), noun: nounOf(policy) }),
    run: async (v) => {
      if (differs(tagsOf(v), old)) await updatePolicy(region, id, { PolicyDetails: detailsOf(v) });
    },
  };
}

export const editPolicyTags = merging(tagsForm);

/** The fields edit a schedule's first copy. They do not appear in a cloud with one region. */
function copyFields(old?: CopyRule): FormField[] {
  const when = (v: Values): boolean => v.checked("copy");
  const others = async (v: Values) => choicesOf(cloud.regions.filter((region) => region !== v.region));
  const days = { DAYS: 1, WEEKS: 7, MONTHS: 30, YEARS: 365 }[old?.RetainRule?.IntervalUnit ?? ""] ?? 1;
  return [
    { kind: "check", name: "copy", label: w.policy.copy, initial: old !== undefined, when: () => cloud.regions.length > 1 },
    { kind: "select", name: "copyRegion", label: w.copy.region, help: w.copy.regionHelp, choices: others, when, ...(old && { initial: targetOf(old) }) },
    { kind: "number", name: "copyDays", label: w.copy.keep, min: 1, initial: days * (old?.RetainRule?.Interval ?? 7), when },
  ];
}

/** Returns a schedule's copy rules as `copyFields` describe them. A KMS key belongs to one region, so another region needs a new rule. */
function copyRules(v: Values, [first, ...others]: readonly CopyRule[] = []): CopyRule[] {
  if (!v.checked("copy")) return others;

  const RetainRule = { Interval: v.number("copyDays"), IntervalUnit: "DAYS" };
  if (first === undefined || v.changed("copyRegion")) {
    return [{ Target: v.text("copyRegion"), Encrypted: first?.Encrypted ?? false, CopyTags: first?.CopyTags ?? true, RetainRule }, ...others];
  }
  return [v.changed("copyDays") ? { ...first, RetainRule } : first, ...others];
}

async function copiesForm(region: string, id: string, name: string): Promise<Form> {
  const { Description, PolicyDetails } = await getPolicy(region, id);
  const schedule = PolicyDetails.Schedules?.find((s) => s.Name === name);
  if (schedule === undefined) throw new Error(w.policy.scheduleGone(name));

  return {
    action: w.policy.copiesOf(Description),
    submit: selectorWords.save,
    text: w.policy.copiesText,
    region,
    fields: copyFields(schedule.CrossRegionCopyRules?.[0]),
    run: async (v) => {
      if (!v.changed("copy", "copyRegion", "copyDays")) return;

      const edited = { ...schedule, CrossRegionCopyRules: copyRules(v, schedule.CrossRegionCopyRules) };
      const Schedules = PolicyDetails.Schedules?.map((s) => (s === schedule ? edited : s));
      await updatePolicy(region, id, { PolicyDetails: { ...PolicyDetails, Schedules } });
    },
  };
}

export const editPolicyCopies = merging(copiesForm);

/** AWS has one default role for snapshots, and one for images. */
function defaultRole(v: Values): ServiceRole {
  const suffix = v.text("kind") === "INSTANCE" ? "ForAMIManagement" : "";
  return {
    name: `AWSDataLifecycleManagerDefaultRole${suffix}`, path: "/service-role/", service: "dlm.amazonaws.com",
    policies: [`AWSDataLifecycleManagerServiceRole${suffix}`],
  };
}

const selectorOf = (v: Values): object => ({
  PolicyType: v.text("kind") === "INSTANCE" ? "IMAGE_MANAGEMENT" : "EBS_SNAPSHOT_MANAGEMENT",
  ResourceTypes: [v.text("kind")],
  TargetTags: [{ Key: v.text("key"), Value: v.text("value") }],
});

export const newPolicy: Form = {
  action: w.policy.create, text: w.policy.text, regional: true,
  fields: [
    { kind: "text", name: "name", label: w.name },
    { kind: "select", name: "kind", label: w.policy.creates, choices: labelled(w.policy.kinds), initial: "VOLUME" },
    ...tagFields,
    { kind: "time", name: "time", label: w.policy.time, initial: "03:00" },
    { kind: "number", name: "count", label: w.policy.count, min: 1, max: 1000, initial: 7 },
    ...copyFields(),
    { kind: "text", name: "role", label: w.role, help: w.policy.roleHelp, optional: true },
  ],
  previewAfter: "value",
  preview: (v) => previewSelector(v.region, {
    kind: "lifecycle-policy", selector: selectorOf(v), tags: [typedTag(v)], noun: v.text("kind").toLowerCase(),
  }),
  run: async (v, work) => {
    const role = defaultRole(v);
    const ExecutionRoleArn = await roleARN(v.text("role") || role.name, role, work);
    const Schedules = [{
      Name: "Daily", CopyTags: true, CrossRegionCopyRules: copyRules(v),
      CreateRule: { Interval: 24, IntervalUnit: "HOURS", Times: [v.text("time")] },
      RetainRule: { Count: v.number("count") },
    }];
    await dlm(v.region, "POST", "policies", {
      Description: v.text("name"), State: "ENABLED", ExecutionRoleArn, PolicyDetails: { ...selectorOf(v), Schedules },
    });
  },
};
