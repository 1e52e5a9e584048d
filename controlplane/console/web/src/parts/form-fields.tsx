/** The inputs of a form, one for each kind of field. */
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { words } from "../words.ts";
import type { Choice, Choices, FormField, Value, Values } from "./form.ts";
import { ErrorMessage, Tick } from "./parts.tsx";

interface Props<F = FormField> {
  readonly field: F;
  readonly values: Values;
  readonly set: (value: Value) => void;
}

const idOf = (f: FormField): string => `form-${f.name}`;
const helpID = (f: FormField): { "aria-describedby"?: string } => (f.help === undefined ? {} : { "aria-describedby": `${idOf(f)}-help` });
const Help = ({ of }: { of: FormField }): VNode | null => (of.help === undefined ? null : <span class="help" id={`${idOf(of)}-help`}>{of.help}</span>);

/** Returns null while the choices are loading. */
function useChoices(f: Choices, values: Values): [readonly Choice[] | null, failure: unknown] {
  const key = JSON.stringify([values.region, ...(f.dependsOn ?? []).map((name) => [values.raw(name), values.list(name), values.checked(name)])]);
  const [loaded, set] = useState<{ key: string; list: readonly Choice[]; failure: unknown } | null>(null);
  useEffect(() => {
    let current = true;
    const done = (list: readonly Choice[], failure: unknown): void => void (current && set({ key, list, failure }));
    if (typeof f.choices === "function") f.choices(values).then((list) => done(list, null), (e: unknown) => done([], e));
    return () => void (current = false);
  }, [key]);
  if (typeof f.choices !== "function") return [f.choices, null];
  return loaded?.key === key ? [loaded.list, loaded.failure] : [null, null];
}

function Select({ field, values, set }: Props<FormField & Choices>): VNode {
  const [choices, failure] = useChoices(field, values);
  const value = values.raw(field.name);
  useLayoutEffect(() => {
    if (choices !== null && !choices.some((c) => c.value === value)) set(choices[0]?.value ?? "");
    else if (choices !== null && !values.has(field.name)) set("");
  }, [choices, values.has(field.name)]);
  // A select without options is invalid, so the form cannot be submitted while they are loading.
  const required = choices === null || field.optional !== true && !choices.some((c) => c.value === "" && c.prompt !== true);
  return (
    <div class="field">
      <label for={idOf(field)}>{field.label}</label>
      <select class="input" id={idOf(field)} {...helpID(field)} required={required} value={value} onChange={(e) => set(e.currentTarget.value)}>
        {choices?.map((c) => <option key={c.value} value={c.value}>{c.label}</option>)}
      </select>
      <Help of={field} />
      {choices?.length === 0 && failure === null && <span class="help">{field.none ?? words.form.noChoices}</span>}
      <ErrorMessage of={failure} />
    </div>
  );
}

function Several({ field, values, set }: Props<FormField & Choices>): VNode {
  const [choices, failure] = useChoices(field, values);
  const chosen = values.list(field.name);
  useLayoutEffect(() => {
    if (choices !== null && failure === null) set(chosen.filter((v) => choices.some((c) => c.value === v)));
  }, [choices]);
  const toggle = (value: string): void => set(chosen.includes(value) ? chosen.filter((v) => v !== value) : [...chosen, value]);
  return (
    <fieldset class="field" {...helpID(field)}>
      <legend>{field.label}</legend>
      <div class="choices">{choices?.filter((c) => c.prompt !== true).map((c) => <Tick key={c.value} label={c.label} on={chosen.includes(c.value)} set={() => toggle(c.value)} />)}</div>
      <Help of={field} />
      {choices?.length === 0 && failure === null && <span class="help">{field.none ?? words.form.noChoices}</span>}
      <ErrorMessage of={failure} />
    </fieldset>
  );
}

function Input({ field: f, values, set }: Props): VNode | null {
  const common = { class: "input", id: idOf(f), required: f.optional !== true, ...helpID(f) };
  const typed = { ...common, value: values.raw(f.name), onInput: (e: { currentTarget: { value: string } }) => set(e.currentTarget.value) };
  switch (f.kind) {
    case "text":
      return <input {...typed} placeholder={f.placeholder} autocomplete="off" autocapitalize="none" spellcheck={false} />;
    case "lines":
      return <textarea {...typed} class="input editor" rows={6} placeholder={f.placeholder} spellcheck={false} />;
    case "password":
    case "new-password":
      return <input {...typed} type="password" autocomplete={f.kind === "password" ? "current-password" : "new-password"} />;
    case "datetime-local":
    case "time":
      return <input {...typed} type={f.kind} />;
    case "number":
      return <input {...typed} type="number" min={f.min} max={f.max} step={f.step} />;
    case "file":
      return <input {...common} class="file" type="file" accept={f.accept} multiple={f.multiple} {...(f.directory === true && { webkitdirectory: true })}
        onChange={({ currentTarget: { files } }) => set((f.multiple === true ? files : files?.[0]) ?? "")} />;
    default:
      return null;
  }
}

export function FormInput({ field, values, set }: Props): VNode {
  if (field.kind === "select") return <Select field={field} values={values} set={set} />;
  if (field.kind === "several") return <Several field={field} values={values} set={set} />;
  if (field.kind === "check") {
    const box = <input type="checkbox" class="check" id={idOf(field)} {...helpID(field)} checked={values.checked(field.name)} onChange={(e) => set(e.currentTarget.checked)} />;
    return <div class="field"><label class="row tick">{box}{field.label}</label><Help of={field} /></div>;
  }
  return <div class="field"><label for={idOf(field)}>{field.label}</label><Input field={field} values={values} set={set} /><Help of={field} /></div>;
}
