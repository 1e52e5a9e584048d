/** All classes, and one class with its students. For the operator and for teachers. */
import type { VNode } from "preact";
import { classProgress, classUsage, findClass, listClasses, listStudents } from "../data/classes.ts";
import { listProgress } from "../data/course.ts";
import { fleetLink } from "../data/fleet.ts";
import { save } from "../data/key.ts";
import { money } from "../data/money.ts";
import type { Class, CourseProgress, Student } from "../data/types.gen.ts";
import { beginVisit, classLink } from "../data/visit.ts";
import { removalForm, resumeForm } from "../forms/account-state.tsx";
import { importForm, linksForm } from "../forms/class-roster.tsx";
import { createClassForm, deleteForm, settingsForm, stopForm } from "../forms/classes.tsx";
import { inviteTeacherForm } from "../forms/teachers.tsx";
import { useResource } from "../parts/answer.ts";
import { Link } from "../parts/cells.tsx";
import { openForm, type Form } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Loading, Tabs } from "../parts/layout.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { Menu, type MenuItem } from "../parts/menu.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { Status } from "../parts/status.tsx";
import { count, words } from "../words.ts";
import { classWords as w } from "../words/classes.ts";
import { teacherWords } from "../words/teachers.ts";
import { ClassSettings, budgetOf, isOperator, lastDayOf } from "./class-settings.tsx";
import { latestStep, progressCells } from "./course-progress.tsx";

const t = w.columns;
const classColumns = [[t.name], [t.state], [w.students, "num"], [t.ends, "p2"], [t.budget, "p2"]] as const;
const studentColumns = [
  [t.student], [t.state, "p3"], [t.running, "num p2"], [t.volumes, "num p3"], [t.spent, "num p2"], [t.budget, "num p2"], [t.progress], [t.latest, "p3"],
] as const;

const classRow = (c: Class): Row =>
  ({ id: c.name, cells: [<Link to={classLink(c.name)} name={c.name} />, <Status is={c.state} />, count(c.size), lastDayOf(c), budgetOf(c)], actions: [] });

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

function studentRow(c: Class, s: Student, progress: CourseProgress | undefined): Row {
  const running = w.share(s.running, s.instances);
  return {
    id: [s.account, s.email, s.student_id].join(" "), // the filter searches it
    cells: [
      <div class="student"><bdi>{s.name || s.email}</bdi> <span class="faint">{s.account_name}</span></div>,
      <span title={s.problem}><Status is={s.state} /></span>,
      isOperator() ? <Link to={fleetLink({ account: s.account })} name={running} /> : running,
      `${count(s.volume_gib)} GiB`,
      money(s.spent, c.currency),
      budgetUse(s),
      progressCells(progress),
      latestStep(progress),
    ],
    actions: studentActions(c, s),
  };
}

async function studentRows(c: Class): Promise<Row[]> {
  const [students, progress] = await Promise.all([listStudents(c.name), listProgress(c.name)]);
  const byAccount = new Map(progress.map((p) => [p.Account, p]));
  return students.map((s) => studentRow(c, s, byAccount.get(s.account)));
}

function Actions({ of: c }: { of: Class }): VNode {
  const [busy, error, run] = useWork();
  const active = c.state === "active";
  const opens = (name: string, form: () => Form | Promise<Form>, danger = false): MenuItem =>
    ({ name: `${name}…`, danger, run: () => run(async () => openForm(await form())) });
  const download = (name: string, what: string, load: (c: Class) => Promise<string>): MenuItem =>
    ({ name, disabled: busy, run: () => run(async () => save(`${c.name}-${what}.csv`, await load(c))) });

  return (
    <span class="push row wrap">
      <ErrorMessage of={error} />
      <Menu label={words.actionsOf(c.name)} text={w.menu} items={[
        opens(w.change, () => settingsForm(c, isOperator())),
        isOperator() && opens(teacherWords.invite, () => inviteTeacherForm(c.name)),
        active && opens(w.links, () => linksForm(c.name)),
        download(w.export, "usage", classUsage),
        download(w.exportProgress, "progress", classProgress),
        opens(w.stop, () => stopForm(c.name), true),
        isOperator() && opens(w.delete, () => deleteForm(c.name), true),
      ]} />
      {active && <button class="btn main" onClick={() => openForm(importForm(c.name))}>{w.import}…</button>}
    </span>
  );
}

export function ClassPage({ name, tab }: { name: string; tab: string }): VNode {
  const [c, error] = useResource(() => findClass(name), true);
  if (c === undefined && error === null) return <><Head title={name} /><Loading /></>;
  if (!c) return <><Head title={name} /><ErrorMessage of={c === null ? w.gone(name) : error} /></>;

  const students = classLink(name);
  const settings = `${students}/settings`;
  return (
    <>
      <Head title={name}>
        {c.state !== "deleting" && <Actions of={c} />}
        <p class="sum">{w.keyFacts(lastDayOf(c), budgetOf(c), c.teachers?.join(", ") || w.unset)}</p>
      </Head>
      {c.state !== "active" && <p class="notice warn">{c.state === "ended" ? w.ended : w.deleting(c.size)}</p>}
      <Tabs label={name} tabs={[[w.students, students], [w.settingsTab, settings]]} current={tab === "" ? students : settings} />
      {tab === ""
        ? <List global polled title={w.students} none={w.noStudents} columns={studentColumns} load={() => studentRows(c)} />
        : <ClassSettings of={c} />}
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
