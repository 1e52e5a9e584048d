/** The tab of a class with its limits and its teachers. */
import type { VNode } from "preact";
import { listUsage } from "../data/accounts.ts";
import { findClass } from "../data/classes.ts";
import { cloud } from "../data/cloud.ts";
import { money } from "../data/money.ts";
import type { Class } from "../data/types.gen.ts";
import { quotaLabels, settingsForm } from "../forms/classes.tsx";
import { accountLinkForm, appointTeacherForm, inviteTeacherForm, removeTeacher } from "../forms/teachers.tsx";
import { Link } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Facts, Panel, type Fact } from "../parts/layout.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { count, dateOnly } from "../words.ts";
import { classWords as w } from "../words/classes.ts";
import { teacherWords } from "../words/teachers.ts";

export const isOperator = (): boolean => cloud.session?.operator === true;

export const budgetOf = (c: Class): string => (c.budget === 0 ? w.unset : w.perStudent(money(c.budget, c.currency), c.budget_period));

/** A class ends at the midnight after its last day. */
export const lastDayOf = (c: Class): string => (c.ends === undefined ? w.unset : dateOnly(new Date(Date.parse(c.ends) - 1)));

async function teacherRows(className: string): Promise<Row[]> {
  const teachers = (await findClass(className))?.teachers ?? [];
  if (!isOperator()) return teachers.map((name) => ({ id: name, cells: [name], actions: [] }));

  return (await listUsage()).filter((a) => teachers.includes(a.name || a.id)).map((account) => {
    const name = account.name || account.id;
    return {
      id: account.id,
      cells: [<Link to={`/accounts/${account.id}`} name={name} />],
      actions: [
        formAction(teacherWords.link, () => accountLinkForm(account)),
        { name: teacherWords.remove, sure: teacherWords.removes(name), run: () => removeTeacher(className, name) },
      ],
    };
  });
}

export function ClassSettings({ of: c }: { of: Class }): VNode {
  const facts: Fact[] = [
    [w.columns.ends, lastDayOf(c)],
    [w.columns.budget, budgetOf(c)],
    [w.maxRunTime, c.max_run_time || w.unset],
    [w.idleStop, c.idle_stop || w.unset],
    ...Object.entries(c.quotas ?? {}).map(([quota, limit]): Fact => [quotaLabels[quota] ?? quota, count(limit)]),
  ];
  return (
    <>
      <Panel title={w.limits} more={<span class="push row"><FormButton label={w.change} form={() => settingsForm(c, isOperator())} /></span>}>
        <Facts of={facts} />
      </Panel>
      <List global polled title={teacherWords.title} none={teacherWords.none} columns={[[teacherWords.account]]}
        load={() => teacherRows(c.name)} create={isOperator() ? [inviteTeacherForm(c.name), appointTeacherForm(c)] : []} />
    </>
  );
}
