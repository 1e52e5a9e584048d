/** Forms that change which instances a maintenance window or an association acts on. */
import type { Targeted, WindowTarget } from "../data/automation.ts";
import { listed, ssm, type Texts } from "../data/commands.ts";
import { merging } from "../parts/form-merge.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { commandWords as c } from "../words/commands.ts";
import { selectorWords as w } from "../words/selectors.ts";
import { needOf } from "./commands.ts";
import { previewSelector, type Need, type Tag } from "./selector-preview.tsx";
import { differs, editedText, linesOf } from "./tag-editor.ts";

type Targets = NonNullable<Targeted["Targets"]>;

const isTag = (key: string): boolean => key.startsWith("tag:");
const withoutPrefix = (key: string): string => key.slice("tag:".length);

/** A target is a tag with its possible values, a list of tag keys, or a list of instance IDs. */
function targetFields(targets: Targets): FormField[] {
  return targets.flatMap(({ Key, Values: values }, n): FormField[] => {
    const numbered = (label: string): string => (targets.length === 1 ? label : `${label} ${n + 1}`);
    const list = (label: string): FormField =>
      ({ kind: "lines", name: `values-${n}`, label: numbered(label), help: w.lines, initial: values.join("\n") });
    if (!isTag(Key)) return [list(Key === "tag-key" ? w.keys : w.instanceIDs)];

    const [only = ""] = values;
    return [
      { kind: "text", name: `key-${n}`, label: numbered(w.key), initial: withoutPrefix(Key) },
      values.length > 1 ? list(w.values) : { kind: "text", name: `values-${n}`, label: numbered(w.value), initial: only, optional: only === "" },
    ];
  });
}

const editedTargets = (targets: Targets, v: Values): Targets => targets.map((t, n) => ({
  ...t,
  Key: isTag(t.Key) ? `tag:${editedText(v, `key-${n}`, withoutPrefix(t.Key))}` : t.Key,
  Values: v.raw(`values-${n}`) === t.Values.join("\n") ? t.Values : linesOf(v, `values-${n}`),
}));

const tagsIn = (targets: Targets): Tag[] =>
  targets.filter((t) => isTag(t.Key)).flatMap((t) => t.Values.map((value) => ({ key: withoutPrefix(t.Key), value })));

/** What acts on the targets. */
export interface Use { readonly kind: "command" | "window-command" | "automation"; readonly need?: Need }

function targetsForm(region: string, old: Targets, use: Use, text: string, save: (edited: Targets) => Promise<unknown>): Form {
  return {
    action: c.targets.edit,
    submit: w.save,
    text,
    fields: targetFields(old),
    preview: (v) => {
      const selector = editedTargets(old, v);
      return previewSelector(region, { ...use, selector, tags: tagsIn(selector), noun: "instance" });
    },
    run: async (v) => {
      const edited = editedTargets(old, v);
      if (differs(edited, old)) await save(edited);
    },
  };
}

async function windowTargetForm(region: string, WindowId: string, WindowTargetId: string, use: Use): Promise<Form> {
  const Filters = [{ Key: "WindowTargetId", Values: [WindowTargetId] }];
  const [target] = await listed<WindowTarget>(region, "DescribeMaintenanceWindowTargets", "Targets", { WindowId, Filters });
  if (target?.Targets === undefined) throw new Error(c.targets.gone);

  const save = (Targets: Targets): Promise<unknown> => ssm(region, "UpdateMaintenanceWindowTarget", { WindowId, WindowTargetId, Targets });
  return targetsForm(region, target.Targets, use, c.targets.ofWindow, save);
}

export const editWindowTarget = merging(windowTargetForm);

/** UpdateAssociation resets these settings if it does not get them. The version makes it refuse to overwrite a newer one. */
const keptSettings = [
  "AssociationId", "AssociationVersion", "AssociationName", "DocumentVersion", "Parameters", "ScheduleExpression",
  "ApplyOnlyAtCronInterval", "ComplianceSeverity", "MaxConcurrency", "MaxErrors",
] as const;

type Description = Texts<"Name"> & Targeted & Partial<Record<(typeof keptSettings)[number], unknown>>;

async function associationForm(region: string, AssociationId: string): Promise<Form> {
  const { AssociationDescription: old } = await ssm<{ AssociationDescription: Description }>(region, "DescribeAssociation", { AssociationId });
  const settings = Object.fromEntries(keptSettings.map((name) => [name, old[name]]));
  const text = c.targets.ofAssociation(old.Name, old.ApplyOnlyAtCronInterval !== true);

  const save = (Targets: Targets): Promise<unknown> => ssm(region, "UpdateAssociation", { ...settings, Targets });
  return targetsForm(region, old.Targets ?? [], { kind: "command", need: needOf(old.Name) }, text, save);
}

export const editAssociationTargets = merging(associationForm);
