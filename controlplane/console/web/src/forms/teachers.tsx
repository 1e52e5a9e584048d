/** The operator's forms that invite and appoint teachers, and that create the sign-in link of an account. */
import type { VNode } from "preact";
import { listUsage } from "../data/accounts.ts";
import { json } from "../data/api.ts";
import { classRoute, findClass } from "../data/classes.ts";
import { cloud } from "../data/cloud.ts";
import type { AccountLink, Class } from "../data/types.gen.ts";
import type { Choice, Form, FormField, Values } from "../parts/form.ts";
import { hasMachineAccess } from "../parts/machine-access.tsx";
import { Copy } from "../parts/parts.tsx";
import { dateOnly } from "../words.ts";
import { classWords } from "../words/classes.ts";
import { teacherWords as w } from "../words/teachers.ts";

const daysField: FormField = { kind: "number", name: "days", label: classWords.validFor, initial: 14, min: 1, max: 90 };
const linkOptions = (v: Values): object => ({ valid_for: `${v.number("days")}d`, console: location.origin });

const IssuedLink = ({ of }: { of: AccountLink }): VNode => (
  <>
    <p>{w.once(of.account_name, dateOnly(new Date(of.expires)))}</p>
    <p class="notice sign-in-link"><code>{of.url}</code><Copy text={() => of.url} /></p>
    {/^(localhost$|127\.|\[::1\])/.test(location.hostname) && <p class="notice warn">{w.loopback}</p>}
  </>
);

export const inviteTeacherForm = (className: string): Form => ({
  action: w.invite,
  text: w.inviteText,
  fields: [{ kind: "text", name: "name", label: w.name, help: w.nameHelp }, daysField],
  run: async (v, work) => {
    const link = await json<AccountLink>(classRoute(className, "teachers"), "POST", { name: v.text("name"), ...linkOptions(v) });
    void cloud.operator();
    work.show(<IssuedLink of={link} />);
  },
});

export async function accountLinkForm(account: { id: string; name: string }): Promise<Form> {
  const recover: FormField = { kind: "check", name: "recover", label: w.recover, help: w.recoverHelp };
  return {
    action: w.link,
    text: (v) => `${w.linkText(account.name)} ${v.checked("recover") ? "" : w.onlyUnused}`,
    fields: await hasMachineAccess() ? [daysField, recover] : [daysField],
    run: async (v, work) => {
      const route = v.checked("recover") ? "recovery-link" : "link";
      work.show(<IssuedLink of={await json<AccountLink>(`operator/accounts/${account.id}/${route}`, "POST", linkOptions(v))} />);
    },
  };
}

/** The API replaces all teachers, so this reads them again first. */
async function changeTeachers(className: string, change: (teachers: readonly string[]) => readonly string[]): Promise<void> {
  const current = await findClass(className);
  if (current === undefined) throw new Error(classWords.gone(className));

  await json(classRoute(className, "settings"), "PUT", { teachers: change(current.teachers ?? []) });
}

export const removeTeacher = (className: string, teacher: string): Promise<void> =>
  changeTeachers(className, (teachers) => teachers.filter((name) => name !== teacher));

export function appointTeacherForm(c: Class): Form {
  const choices = async (): Promise<Choice[]> => {
    const others = (await listUsage()).filter((a) => a.id !== cloud.session?.account && c.teachers?.includes(a.name) !== true);
    return [{ value: "", label: w.choose }, ...others.map((a) => ({ value: a.name || a.id, label: a.name || a.id }))];
  };
  return {
    action: w.appoint,
    text: w.appointText,
    fields: [{ kind: "select", name: "account", label: w.account, choices }],
    run: async (v) => {
      if (v.text("account") === "") throw new Error(`${w.choose}.`);
      await changeTeachers(c.name, (teachers) => [...teachers, v.text("account")]);
    },
  };
}
