/** All classes, and one class with its students. For the operator and for teachers. */
import type { VNode } from "preact";
import { classProgress, classUsage, listClasses, listStudents } from "../data/classes.ts";
import { cloud } from "../data/cloud.ts";
import { fleetLink } from "../data/fleet.ts";
import { save } from "../data/key.ts";
import { money } from "../data/money.ts";
import type { Class, Student } from "../data/types.gen.ts";
import { beginVisit, classLink } from "../data/visit.ts";
import { removalForm, resumeForm } from "../forms/account-state.tsx";
import { importForm, linksForm } from "../forms/class-roster.tsx";
import { createClassForm, deleteForm, lastDay, quotaLabels, settingsForm, stopForm } from "../forms/classes.tsx";
import { useResource } from "../parts/answer.ts";
import { Called, Link } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { count } from "../words.ts";
import { classWords as w } from "../words/classes.ts";
import { CourseProgress } from "./course-progress.tsx";

const t = w.columns;
const classColumns = [[t.name], [t.state], [w.students, "num"], [t.ends, "p2"], [t.budget, "p2"]] as const;
const studentColumns = [
  [t.student], [t.account, "p3"], [t.state, "p2"], [t.running, "num p2"], [t.volumes, "num p3"], [t.spent, "num p2"], [t.budget, "num"],
] as const;

const isOperator = (): boolean => cloud.session?.operator === true;

const budgetOf = (c: Class): string => (c.budget === 0 ? w.unset : w.perStudent(money(c.budget, c.currency), c.budget_period));

const classRow = (c: Class): Row =>
  ({ id: c.name, cells: [<Link to={classLink(c.name)} name={c.name} />, c.state, count(c.size), lastDay(c.ends), budgetOf(c)], actions: [] });

function budgetUse({ budget: b }: Student): VNode | string {
  if (b === undefined || b.state === "inactive") return "";
  return b.state === "ok" ? `${Math.floor(100 * b.spent / b.amount)}%` : <b class="poor">{w.usedUp}</b>;
}

function studentActions(c: Class, s: Student): Action[] {
  if (s.state === "deleting" || s.state === "resetting") return [];
  const account = { id: s.account, name: s.account_name }, reset = formAction(w.reset, () => removalForm(account, "reset"));
  if (s.state === "suspended" || s.state === "dropped") {
    if (!isOperator()) return [];
    return [formAction(w.resume, () => resumeForm(account)), reset, formAction(w.remove, () => removalForm(account, "delete"))];
  }
  return [
    { name: w.open, singleRow: true, run: () => beginVisit(s.account) },
    formAction(w.link, () => linksForm(c.name, s)),
    reset,
  ];
}

const studentRow = (c: Class, s: Student): Row => ({
  id: [s.account, s.email, s.student_id].join(" "), // the filter searches it
  cells: [
    <Called name={s.name || s.email} id={s.account_name} />, s.account_name, <span title={s.problem}>{s.state}</span>,
    isOperator() ? <Link to={fleetLink({ account: s.account })} name={w.share(s.running, s.instances)} /> : w.share(s.running, s.instances),
    `${count(s.volume_gib)} GiB`,
    money(s.spent, c.currency), budgetUse(s),
  ],
  actions: studentActions(c, s),
});

function Actions({ of: c }: { of: Class }): VNode {
  const [busy, error, run] = useWork();
  const download = (label: string, what: string, load: (c: Class) => Promise<string>): VNode =>
    <button class="btn small" disabled={busy} onClick={() => run(async () => save(`${c.name}-${what}.csv`, await load(c)))}>{label}</button>;
  return (
    <span class="push row wrap">
      <FormButton label={w.stop} form={() => stopForm(c.name)} />
      <ErrorMessage of={error} />
      {download(w.export, "usage", classUsage)}
      {download(w.exportProgress, "progress", classProgress)}
      <FormButton label={w.change} form={() => settingsForm(c, isOperator())} />
      {isOperator() && <FormButton label={w.delete} form={() => deleteForm(c.name)} />}
    </span>
  );
}

export function ClassPage({ name }: { name: string }): VNode {
  const [c, error] = useResource(async () => (await listClasses()).find((other) => other.name === name), true);
  if (!c) return <><h1>{name}</h1><ErrorMessage of={c === null ? w.gone(name) : error} /></>;
  const settings = [
    [t.ends, lastDay(c.ends)], [t.budget, budgetOf(c)], [w.maxRunTime, c.max_run_time], [w.idleStop, c.idle_stop],
    [w.teachers, c.teachers?.join(", ")],
    ...Object.entries(c.quotas ?? {}).map(([quota, limit]) => [quotaLabels[quota] ?? quota, count(limit)]),
  ];
  return (
    <>
      <Head title={name}>{c.state !== "deleting" && <Actions of={c} />}</Head>
      {c.state !== "active" && <p class="notice warn">{c.state === "ended" ? w.ended : w.deleting(c.size)}</p>}
      <dl class="facts">{settings.map(([label, value]) => <><dt>{label}</dt><dd>{value || w.unset}</dd></>)}</dl>
      <List global polled title={w.students} none={w.noStudents} columns={studentColumns}
        load={async () => (await listStudents(name)).map((s) => studentRow(c, s))}
        create={c.state === "active" ? [importForm(name), linksForm(name)] : []} />
      {c.size > 0 && <CourseProgress ofClass={name} />}
    </>
  );
}

export function Classes(): VNode {
  const load = async (): Promise<Row[]> => (await listClasses()).map(classRow);
  return (
    <>
      <List main global polled title={w.list} none={w.none} columns={classColumns} load={load} create={isOperator() ? [createClassForm] : []} />
      <p class="quiet">{w.about}</p>
    </>
  );
}
