/** Forms that change the selections and rules of a backup plan. */
import { backup, getRules, planPath, type Plan, type Rule, type Selection, type TagTest } from "../data/aws-backup.ts";
import { roleARN } from "../data/service-role.ts";
import { merging } from "../parts/form-merge.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { awsBackupWords as w } from "../words/aws-backup.ts";
import { selectorWords } from "../words/selectors.ts";
import { lifecycleOf, previewSelection, storageFields, taggedSelection } from "./aws-backup.ts";
import { copyActionsOf, copyChanged, copyFields } from "./backup-copy.ts";
import { defaultRole, ensureVault, roleField } from "./backup-destination.ts";
import { tagFields } from "./commands.ts";
import { scheduleFields, scheduleOf } from "./schedule-fields.ts";
import { typedTag, type Tag } from "./selector-preview.tsx";
import { differs, editedTag, linesOf, tagEditorFields } from "./tag-editor.ts";

const keyPrefix = /^(aws|ec2):ResourceTag\//;

const testsOf = (s: Selection): TagTest[] => [...s.ListOfTags ?? [], ...Object.values(s.Conditions ?? {}).flat()];
const tagOf = (t: TagTest): Tag => ({ key: t.ConditionKey.replace(keyPrefix, ""), value: t.ConditionValue ?? "" });

function editedSelection(old: Selection, v: Values): Selection {
  const tests = testsOf(old);
  const edit = (test: TagTest): TagTest => {
    const { key, value } = editedTag(v, tagOf(test), tests.indexOf(test));
    if (!differs({ key, value }, tagOf(test))) return test;
    return { ...test, ConditionKey: (keyPrefix.exec(test.ConditionKey)?.[0] ?? "") + key, ConditionValue: value };
  };

  return {
    ...old,
    ...(v.changed("resources") && { Resources: linesOf(v, "resources") }),
    ...(v.changed("excluded") && { NotResources: linesOf(v, "excluded") }),
    ...(old.ListOfTags && { ListOfTags: old.ListOfTags.map(edit) }),
    ...(old.Conditions && { Conditions: Object.fromEntries(Object.entries(old.Conditions).map(([name, list]) => [name, list.map(edit)])) }),
  };
}

/** The ARNs of `Resources` are required, because a selection with conditions but without them covers more. */
function arnFields({ Resources = [], NotResources = [] }: Selection): FormField[] {
  const field = (name: string, label: string, arns: readonly string[], optional: boolean): FormField[] =>
    (arns.length === 0 ? [] : [{ kind: "lines", name, label, help: selectorWords.lines, initial: arns.join("\n"), optional }]);
  return [...field("resources", w.plan.arns, Resources, false), ...field("excluded", w.plan.excluded, NotResources, true)];
}

/** The API cannot update a selection. The form adds the new selection before it deletes the old one, so the plan is never empty. */
export async function editSelection(region: string, plan: Plan, path: string, summary: (s: Selection) => string): Promise<Form> {
  const read = async (): Promise<Selection> => (await backup<{ BackupSelection: Selection }>(region, "GET", path)).BackupSelection;
  const old = await read();

  return {
    action: w.plan.resourcesOf(plan.BackupPlanName),
    submit: selectorWords.save,
    text: (v: Values) => w.plan.selects(summary(editedSelection(old, v))),
    fields: [...tagEditorFields(testsOf(old).map(tagOf)), ...arnFields(old)],
    preview: (v) => {
      const selection = editedSelection(old, v);
      return previewSelection(region, selection, testsOf(selection).map(tagOf));
    },
    run: async (v, work) => {
      const BackupSelection = editedSelection(old, v);
      if (!differs(BackupSelection, old)) return;

      await read(); // this fails if somebody else has replaced the selection
      const selections = `${planPath(plan)}/selections/`;
      const { SelectionId } = await backup<{ SelectionId: string }>(region, "PUT", selections, { BackupSelection });

      // A deletion whose answer was lost may have succeeded. The new selection then has to stay.
      work.undo(w.plan.newSelection, () => read().then(() => backup(region, "DELETE", selections + SelectionId)));
      await backup(region, "DELETE", path);
    },
  };
}

/** For a plan without selections. */
export const assignResources = (region: string, plan: Plan): Form => ({
  action: w.plan.resourcesOf(plan.BackupPlanName),
  submit: selectorWords.save,
  fields: [...tagFields, roleField],
  previewAfter: "value",
  preview: (v) => previewSelection(region, taggedSelection(v), [typedTag(v)]),
  run: async (v, work) => {
    const IamRoleArn = await roleARN(v.text("role"), defaultRole, work);
    const BackupSelection = { SelectionName: plan.BackupPlanName, IamRoleArn, ...taggedSelection(v) };
    await backup(region, "PUT", `${planPath(plan)}/selections/`, { BackupSelection });
  },
});

const editedRule = (old: Rule, v: Values): object => ({
  ...old,
  ...(v.changed("day", "time", "schedule") && { ScheduleExpression: scheduleOf(v) }),
  ...(v.changed("zone") && { ScheduleExpressionTimezone: v.text("zone") }),
  ...(v.changed("days") && { Lifecycle: lifecycleOf(v) }),
  ...(v.changed("vault") && { TargetBackupVaultName: v.text("vault") }),
});

/** An update replaces all rules of the plan, so the other rules are sent as they are. */
async function ruleForm(region: string, plan: Plan, name: string): Promise<Form> {
  const { BackupPlanName, Rules } = await getRules(region, plan);
  const rule = Rules.find((r) => r.RuleName === name);
  if (rule === undefined) throw new Error(w.plan.ruleGone(name));

  return {
    action: w.plan.scheduleOf(name),
    submit: selectorWords.save,
    text: w.plan.ruleText,
    region,
    fields: [
      ...scheduleFields(rule.ScheduleExpression, rule.ScheduleExpressionTimezone, w.plan.expressions),
      ...storageFields(rule.Lifecycle?.DeleteAfterDays, rule.TargetBackupVaultName),
      ...copyFields(rule.CopyActions),
    ],
    run: async (v, work) => {
      const edited = { ...editedRule(rule, v), ...(copyChanged(v) && { CopyActions: await copyActionsOf(v, work, rule.CopyActions) }) };
      if (!differs(edited, rule)) return;

      if (v.changed("vault")) await ensureVault(region, v.text("vault"), work);
      const inputs = Rules.map((r) => ({ ...(r === rule ? edited : r), RuleId: undefined }));
      await backup(region, "POST", planPath(plan), { BackupPlan: { BackupPlanName, Rules: inputs } });
    },
  };
}

export const editRule = merging(ruleForm);
