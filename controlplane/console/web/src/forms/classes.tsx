/** Forms that create, change, stop and delete a class. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { classRoute } from "../data/classes.ts";
import type { AccountContents, Class, ClassStopped } from "../data/types.gen.ts";
import { classLink } from "../data/visit.ts";
import { changedParts } from "../parts/form-merge.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { classWords as w } from "../words/classes.ts";
import { Losses, Resources } from "./account-state.tsx";

export const quotaLabels: Readonly<Record<string, string>> = {
  "vcpus-*": w.vcpus, "memory-gib": w.memory, "volume-gib": w.storage, "snapshot-gib": w.snapshots,
};

/** Returns the last day before a time as YYYY-MM-DD, in the browser's time zone. */
function lastDay(ends?: string): string {
  if (ends === undefined) return "";
  const at = new Date(Date.parse(ends) - 1);
  return new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

function endOf(day: string): string {
  if (day === "" || day === "now") return day;
  const end = new Date(`${day}T24:00`);
  if (Number.isNaN(end.getTime()) || lastDay(end.toISOString()) !== day) throw new Error(w.badDate);
  return end.toISOString();
}

const initially = (n?: number): { initial?: number } => (n === undefined ? {} : { initial: n });

/** The fields that a teacher may change too. */
const teacherFields = ["ends", "run", "idle"];

const settingFields = (c?: Class): FormField[] => [
  { kind: "text", name: "ends", label: w.columns.ends, help: w.endsHelp, placeholder: "YYYY-MM-DD", optional: true, initial: lastDay(c?.ends) },
  ...Object.entries(quotaLabels).map(([name, label]): FormField =>
    ({ kind: "number", name, label, min: 0, optional: true, ...initially(c?.quotas?.[name]) })),
  {
    kind: "number", name: "budget", label: w.columns.budget, help: w.budgetHelp, min: 0, step: "any", optional: true,
    ...initially(c?.budget || undefined),
  },
  { kind: "select", name: "period", label: w.period, choices: w.periods, initial: c?.budget_period ?? "term", when: (v) => v.text("budget") !== "" },
  { kind: "text", name: "run", label: w.maxRunTime, help: w.maxRunTimeHelp, optional: true, initial: c?.max_run_time ?? "" },
  { kind: "text", name: "idle", label: w.idleStop, help: w.idleStopHelp, optional: true, initial: c?.idle_stop ?? "" },
];

/** Returns only the changed settings. The server keeps the others, which somebody else may have changed meanwhile. */
function settingsOf(v: Values): object {
  if (v.text("budget") !== "" && v.number("budget") === 0) throw new Error(w.zeroBudget);

  const quotas = Object.keys(quotaLabels).filter((name) => v.changed(name)).map((name) => [name, v.text(name) === "" ? null : v.number(name)]);
  return {
    ...(v.changed("ends") && { ends: endOf(v.text("ends")) }),
    ...(quotas.length > 0 && { quotas: Object.fromEntries(quotas) }),
    ...changedParts<object>(v, {
      run: { max_run_time: v.text("run") },
      idle: { idle_stop: v.text("idle") },
      budget: { budget: v.number("budget") },
      period: { budget_period: v.text("period") },
    }),
  };
}

export const createClassForm: Form = {
  action: w.create,
  text: w.settingsText,
  fields: [
    { kind: "text", name: "name", label: w.columns.name, help: w.nameHelp, placeholder: "cloud-101" },
    ...settingFields(),
    { kind: "text", name: "teachers", label: w.teachers, help: w.teachersHelp, optional: true },
  ],
  run: async (v) => {
    const teachers = v.text("teachers").split(/[,;]/).map((name) => name.trim()).filter((name) => name !== "");
    const request = { name: v.text("name"), budget_period: v.text("period"), teachers, ...settingsOf(v) };
    go(classLink((await json<Class>("operator/classes", "POST", request)).name));
  },
};

export const settingsForm = (c: Class, operator: boolean): Form => ({
  action: w.change,
  text: operator ? w.settingsText : w.teacherText,
  fields: settingFields(c).filter((f) => operator || teacherFields.includes(f.name)),
  run: async (v) => json(classRoute(c.name, "settings"), "PUT", settingsOf(v)),
});

export const stopForm = (name: string): Form => ({
  action: w.stop,
  text: w.stopText,
  danger: true,
  run: async (_, work) => {
    const { stopped } = await json<ClassStopped>(classRoute(name, "stop"), "POST");
    work.show(<p>{w.stopped(stopped?.length ?? 0)}</p>);
  },
});

const Inventory = ({ of }: { of: AccountContents }): VNode =>
  <div class="credentials" tabIndex={0} role="group" aria-label={w.contents}><Resources of={of} /><Losses of={of} /></div>;

export const deleteForm = async (name: string): Promise<Form> => ({
  action: w.delete,
  text: <><p>{w.deleteText}</p><Inventory of={await json<AccountContents>(classRoute(name, "contents"))} /></>,
  danger: true,
  fields: [{ kind: "text", name: "name", label: w.confirm, help: w.confirmHelp(name) }],
  run: async (v) => {
    if (v.text("name").normalize() !== name) throw new Error(w.confirmHelp(name));
    await json(classRoute(name, "delete"), "POST");
    go("/classes");
  },
});
