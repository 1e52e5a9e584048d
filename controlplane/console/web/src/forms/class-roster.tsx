/** Forms that import a roster and create sign-in links. */
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { importRoster, newLinks, type ImportOptions } from "../data/classes.ts";
import { useLoaded } from "../data/hooks.ts";
import { save } from "../data/key.ts";
import type { Person, RosterChange, RosterResult, SignInLinks, Student } from "../data/types.gen.ts";
import type { Form, Values } from "../parts/form.ts";
import { Copy, ErrorMessage } from "../parts/parts.tsx";
import { dateOnly } from "../words.ts";
import { classWords as w } from "../words/classes.ts";

const details = (p: Person): string => [p.name, p.email, p.username, p.student_id].filter((text) => text !== "").join(" · ");

function summary(r: RosterResult): string {
  const n = (...actions: string[]): number => (r.changes ?? []).filter((c) => actions.includes(c.action)).length;
  return w.summary(n("add"), n("update", "restore"), r.unchanged, n("keep", "suspend"));
}

/** The lines that the teacher has ticked in the preview. */
interface Decisions { exclude: readonly number[]; same: readonly number[] }

interface ChangeProps {
  readonly change: RosterChange;
  readonly decided: Decisions;
  readonly toggle: (kind: keyof Decisions, line: number) => void;
}

function Change({ change: c, decided, toggle }: ChangeProps): VNode {
  const line = c.line ?? 0;
  const box = (kind: keyof Decisions): VNode => (
    <label class="row"><input type="checkbox" checked={decided[kind].includes(line)} onChange={() => toggle(kind, line)} />{w[kind](line)}</label>
  );
  return (
    <>
      <dt>{w.actions[c.action]}</dt>
      <dd>
        <bdi>{details(c)}</bdi>
        {c.before !== undefined && <div class="quiet">{w.was} <bdi>{details(c.before)}</bdi></div>}
        {c.warning !== undefined && <p class="notice warn">{w.check(c.warning)}</p>}
        {line > 0 && <div class="row wrap">{box("exclude")}{(c.namesake !== undefined || decided.same.includes(line)) && box("same")}</div>}
      </dd>
    </>
  );
}

interface PreviewProps {
  readonly name: string;
  readonly file: File;
  readonly options: ImportOptions;
  /** The form reads the decisions from this object. */
  readonly shared: Decisions;
}

function Preview({ name, file, options, shared }: PreviewProps): VNode {
  const [decided, setDecided] = useState<Decisions>({ exclude: [], same: [] });
  const doubtful = useRef(new Set<number>()); // a line keeps its place after a decision has removed its warning
  Object.assign(shared, decided);
  const toggle = (kind: keyof Decisions, line: number): void =>
    setDecided((d) => ({ ...d, [kind]: d[kind].includes(line) ? d[kind].filter((other) => other !== line) : [...d[kind], line] }));

  const chosen = { ...options, ...decided };
  const [result, error] = useLoaded(() => importRoster(name, file, chosen, true), [JSON.stringify(chosen)]);
  if (result === undefined) return error === null ? <p class="quiet">{w.reading}</p> : <ErrorMessage of={error} />;

  const f = result.format, columns = (f.columns ?? []).map((c) => `${c.number}=${c.field}`).join(", ");
  const warned = (result.changes ?? []).filter((c) => c.warning !== undefined);
  for (const c of warned) doubtful.current.add(c.line ?? 0);
  const rank = (c: RosterChange): number => (doubtful.current.has(c.line ?? 0) ? 0 : 1);
  const changes = [...result.changes ?? []].sort((a, b) => rank(a) - rank(b));
  return (
    <>
      <p role="status"><b>{summary(result)}</b> <span class="quiet">{w.format(f.encoding, f.separator, columns)}</span></p>
      <ErrorMessage of={error} />
      {f.guessed && <p class="notice warn">{w.guessed}</p>}
      {warned.length > 0 && <p class="notice warn">{w.doubtful(warned.length)}</p>}
      <div class="credentials" tabIndex={0} role="group" aria-label={w.preview}>
        {f.notes?.map((n) => <p class="quiet">{w.note(n.line, n.text)}</p>)}
        <dl class="facts">{changes.map((c) => <Change key={c.line ?? c.account_name} change={c} decided={decided} toggle={toggle} />)}</dl>
      </div>
    </>
  );
}

function IssuedLinks({ name, of }: { name: string; of: SignInLinks }): VNode | null {
  const links = of.links ?? [], first = links[0];
  const mailed = links.filter((l) => l.mailed === true).length, failed = links.filter((l) => l.mail_error !== undefined).length;
  return first === undefined ? null : (
    <>
      <p><b>{w.issued(links.length)}</b> {w.once(dateOnly(new Date(first.expires)))}</p>
      {/^(localhost$|127\.|\[::1\])/.test(location.hostname) && <p class="notice warn">{w.loopback}</p>}
      {mailed > 0 && <p>{w.mailed(mailed)}</p>}
      {failed > 0 && <p class="notice warn">{w.notMailed(failed)}</p>}
      <div><button class="btn" onClick={() => save(`${name}-links.csv`, of.csv ?? "")}>{w.download}</button></div>
      <div class="credentials" tabIndex={0} role="group" aria-label={w.links}>
        {links.map((l) => <>
          <div class="row"><bdi class="cut">{details(l)}</bdi><span class="push"><Copy text={() => l.url} /></span></div>
          {l.mail_error !== undefined && <p class="poor">{l.mail_error}</p>}
        </>)}
      </div>
    </>
  );
}

const optionsOf = (v: Values): ImportOptions => ({
  encoding: v.text("encoding"), skip: v.number("skip"), suspend_missing: v.checked("suspend"),
  columns: v.text("columns") === "" ? [] : v.text("columns").split(/[,;]/),
});

const overriding = (v: Values): boolean => v.checked("override");
const encodings = Object.entries(w.encodings).map(([value, script]) => ({ value, label: value === "" ? script : `${script} (${value})` }));

const mailField = { kind: "check", name: "mail", label: w.mail } as const;

export function importForm(name: string): Form {
  const decided: Decisions = { exclude: [], same: [] };
  return {
    action: w.import,
    text: (v: Values) => {
      const file = v.file("file"), options = optionsOf(v);
      if (file === null) return w.importText;
      const key = JSON.stringify([file.name, file.size, file.lastModified]); // decisions are about the lines of one file
      return <Preview key={key} name={name} file={file} options={options} shared={decided} />;
    },
    fields: [
      { kind: "file", name: "file", label: w.file },
      { kind: "check", name: "suspend", label: w.suspendMissing, help: w.suspendHelp },
      mailField,
      { kind: "check", name: "override", label: w.override },
      { kind: "select", name: "encoding", label: w.encoding, choices: encodings, when: overriding },
      { kind: "text", name: "columns", label: w.fields, help: w.fieldsHelp, optional: true, when: overriding },
      { kind: "number", name: "skip", label: w.skip, min: 0, optional: true, when: overriding },
    ],
    run: async (v, work) => {
      const file = v.file("file");
      if (file === null) throw new Error(w.importText);
      const result = await importRoster(name, file, { ...optionsOf(v), ...decided, mail: v.checked("mail") }, false);
      work.show(<><p>{summary(result)}</p><IssuedLinks name={name} of={result} /></>);
    },
  };
}

/** Without a student, it covers all students who have not used a link. */
export const linksForm = (name: string, student?: Student): Form => ({
  action: student === undefined ? w.links : w.link,
  text: student === undefined ? w.linksText : w.linkText(student.name || student.account_name),
  fields: [{ kind: "number", name: "days", label: w.validFor, initial: 14, min: 1, max: 90 }, mailField],
  run: async (v, work) => {
    const issued = await newLinks(name, student === undefined ? [] : [student.account], v.number("days"), v.checked("mail"));
    if (!issued.links?.length) throw new Error(w.nobodyWaits);
    work.show(<IssuedLinks name={student?.account_name ?? name} of={issued} />);
  },
});
