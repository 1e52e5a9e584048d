/** Forms that import a roster and create sign-in links. */
import type { VNode } from "preact";
import { importRoster, newLinks, type ImportOptions } from "../data/classes.ts";
import { useLoaded } from "../data/hooks.ts";
import { save } from "../data/key.ts";
import type { Person, RosterResult, SignInLinks, Student } from "../data/types.gen.ts";
import type { Form, Values } from "../parts/form.ts";
import { Copy, ErrorMessage } from "../parts/parts.tsx";
import { classWords as w } from "../words/classes.ts";

const details = (p: Person): string => [p.name, p.email, p.username, p.student_id].filter((text) => text !== "").join(" · ");

function summary(r: RosterResult): string {
  const n = (...actions: string[]): number => (r.changes ?? []).filter((c) => actions.includes(c.action)).length;
  return w.summary(n("add"), n("update", "restore"), r.unchanged, n("keep", "suspend"));
}

function Preview({ name, file, options }: { name: string; file: File; options: ImportOptions }): VNode {
  const [result, error] = useLoaded(() => importRoster(name, file, options, true), [file, JSON.stringify(options)], { clear: true });
  if (result === undefined) return error === null ? <p class="quiet">{w.reading}</p> : <ErrorMessage of={error} />;
  const f = result.format, columns = (f.columns ?? []).map((c) => `${c.number}=${c.field}`).join(", ");
  return (
    <>
      <p role="status"><b>{summary(result)}</b> <span class="quiet">{w.format(f.encoding, f.separator, columns)}</span></p>
      {f.guessed && <p class="notice warn">{w.guessed}</p>}
      <div class="credentials" tabIndex={0} role="group" aria-label={w.preview}>
        {f.notes?.map((n) => <p class="quiet">{w.note(n.line, n.text)}</p>)}
        <dl class="facts">{result.changes?.map((c) => <>
          <dt>{w.actions[c.action]}</dt>
          <dd><bdi>{details(c)}</bdi>{c.before !== undefined && <div class="quiet">{w.was} <bdi>{details(c.before)}</bdi></div>}</dd>
        </>)}</dl>
      </div>
    </>
  );
}

function IssuedLinks({ name, of }: { name: string; of: SignInLinks }): VNode | null {
  const links = of.links ?? [], first = links[0];
  return first === undefined ? null : (
    <>
      <p><b>{w.issued(links.length)}</b> {w.once(new Date(first.expires).toLocaleDateString("en-GB", { dateStyle: "long" }))}</p>
      {/^(localhost$|127\.|\[::1\])/.test(location.hostname) && <p class="notice warn">{w.loopback}</p>}
      <div><button class="btn" onClick={() => save(`${name}-links.csv`, of.csv ?? "")}>{w.download}</button></div>
      <div class="credentials" tabIndex={0} role="group" aria-label={w.links}>
        {links.map((l) => <div class="row"><bdi class="cut">{details(l)}</bdi><span class="push"><Copy text={() => l.url} /></span></div>)}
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

export const importForm = (name: string): Form => ({
  action: w.import,
  text: (v: Values) => {
    const file = v.file("file");
    return file === null ? w.importText : <Preview name={name} file={file} options={optionsOf(v)} />;
  },
  fields: [
    { kind: "file", name: "file", label: w.file },
    { kind: "check", name: "suspend", label: w.suspendMissing, help: w.suspendHelp },
    { kind: "check", name: "override", label: w.override },
    { kind: "select", name: "encoding", label: w.encoding, choices: encodings, when: overriding },
    { kind: "text", name: "columns", label: w.fields, help: w.fieldsHelp, optional: true, when: overriding },
    { kind: "number", name: "skip", label: w.skip, min: 0, optional: true, when: overriding },
  ],
  run: async (v, work) => {
    const file = v.file("file");
    if (file === null) throw new Error(w.importText);
    const result = await importRoster(name, file, optionsOf(v), false);
    work.show(<><p>{summary(result)}</p><IssuedLinks name={name} of={result} /></>);
  },
});

/** Without a student, it covers all students who have not used a link. */
export const linksForm = (name: string, student?: Student): Form => ({
  action: student === undefined ? w.links : w.link,
  text: student === undefined ? w.linksText : w.linkText(student.name || student.account_name),
  fields: [{ kind: "number", name: "days", label: w.validFor, initial: 14, min: 1, max: 90 }],
  run: async (v, work) => {
    const issued = await newLinks(name, student === undefined ? [] : [student.account], v.number("days"));
    if (!issued.links?.length) throw new Error(w.nobodyWaits);
    work.show(<IssuedLinks name={student?.account_name ?? name} of={issued} />);
  },
});
