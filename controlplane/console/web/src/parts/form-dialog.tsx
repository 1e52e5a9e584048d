/** The dialog that draws and runs a form. */
import { Fragment, type ComponentChildren, type VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { messageOf, requests } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { words } from "../words.ts";
import { draftKey, firstStep, forgetDrafts, keepDraft, takeDraft, type Entered, type Step } from "./form-draft.ts";
import { FormInput } from "./form-fields.tsx";
import { Values, choicesOf, initialValue, onOpenForm, openForm, type Form, type FormField, type Value, type Work } from "./form.ts";
import { Loading } from "./layout.tsx";
import { Dialog, Meter, ErrorMessage, useWork } from "./parts.tsx";

/** Returns the fields that are shown, and their values. A field's `when` sees only the shown fields above it. */
function shownFields(form: Form, entered: Entered): [FormField[], Values] {
  const regions = cloud.regions;
  const region = typeof entered["region"] === "string" ? entered["region"] : (form.region ?? regions[0] ?? "");
  const shown: FormField[] = [], kept: Record<string, Value | undefined> = { region };
  const values = new Values(region, kept, Object.fromEntries((form.fields ?? []).map((f) => [f.name, initialValue(f)])));
  if (form.regional === true && regions.length > 1) shown.push({ kind: "select", name: "region", label: words.form.region, choices: choicesOf(regions) });
  for (const f of form.fields ?? []) {
    if (f.when?.(values) === false) continue;
    shown.push(f);
    kept[f.name] = entered[f.name] ?? initialValue(f);
  }
  return [shown, values];
}

/** Runs a form. After a failure it removes what the form created, and names anything that it could not remove. */
async function runForm(form: Form, values: Values, work: Omit<Work, "undo">): Promise<void> {
  const missing = form.fields?.find((f) => f.kind === "several" && f.optional !== true && f.when?.(values) !== false && values.list(f.name).length === 0);
  if (missing !== undefined) throw new Error(words.form.selectOne(missing.label));
  const created: { what: string; remove: () => Promise<unknown> }[] = [];
  try {
    await requests.asOneAction(() => form.run(values, { ...work, undo: (what, remove) => created.unshift({ what, remove }) }));
  } catch (e) {
    const left: string[] = [];
    if (created.length > 0) work.progress(words.form.undoing);
    await requests.asOneAction(async () => {
      for (const c of created) await c.remove().catch(() => left.push(c.what));
    }, false);
    throw left.length === 0 ? e : new Error(words.form.leftOver(messageOf(e), left));
  } finally {
    cloud.refresh();
  }
}

/** Cancel has the focus if there is nothing to type before a confirmation, so that a repeated Enter does no harm. */
const startsAtCancel = (form: Form, fields: readonly FormField[]): boolean =>
  fields.length === 0 || form.danger === true && fields.every((f) => f.kind === "check" || f.kind === "several");

function isMissing(f: FormField, values: Values): boolean {
  if (f.optional === true || f.kind === "check") return false;
  if (f.kind === "file") return values.file(f.name) === null && values.files(f.name).length === 0;
  if (f.kind === "select") return !values.has(f.name);
  return f.kind === "several" ? values.list(f.name).length === 0 : values.text(f.name) === "";
}

/** Returns the form's preview, and whether it allows the form to be submitted. */
function usePreview(form: Form, fields: readonly FormField[], values: Values): [VNode | null, boolean] {
  const { preview } = form;
  const wanted = preview !== undefined && !fields.some((f) => isMissing(f, values));
  const key = JSON.stringify(fields.map(({ name }) => [values.raw(name), values.list(name), values.checked(name), values.file(name)?.name]));
  const [attempt, retry] = useState(0);
  const load = async (): Promise<{ key: string; content: ComponentChildren } | undefined> =>
    (wanted ? { key, content: await preview(values) } : undefined);
  const [answer, error] = useLoaded(load, [key, wanted, attempt], { clear: true, delay: fields.length === 0 ? 0 : 250 });
  if (!wanted) return [null, preview === undefined];

  if (error !== null) {
    const again = <button type="button" class="btn small" onClick={() => retry(attempt + 1)}>{words.form.checkAgain}</button>;
    return [<div class="preview"><ErrorMessage of={error} /><div>{again}</div></div>, false];
  }
  const ready = answer?.key === key;
  return [<div class="preview" role="status">{ready ? answer.content : <Loading />}</div>, ready];
}

interface Props {
  readonly form: Form;
  /** The first step, if the user has come to this form by Next or Back. */
  readonly first: Step | undefined;
  /** Receives the form's input, for the form that follows it. */
  readonly latest: { current: Step | undefined };
  readonly close: () => void;
}

/** Stays open if the action fails, and shows the error. */
function FormDialog({ form, first, latest, close }: Props): VNode {
  const [key] = useState(() => draftKey(form, location.pathname));
  const [draft, setDraft] = useState(() => takeDraft(key));
  const [entered, setEntered] = useState<Entered>(draft ?? {});
  const [step, setStep] = useState<{ text: string; share: number | undefined } | null>(null);
  const [result, setResult] = useState<ComponentChildren>(null);
  const [stopper, setStopper] = useState<AbortController | null>(null);
  const [busy, error, run] = useWork();
  const [fields, values] = shownFields(form, entered);
  const [preview, previewed] = usePreview(form, fields, values);

  const current = { key, form, entered };
  latest.current = current;

  // Escape and Back are easily pressed by mistake, so they keep the typed text. Cancel discards it.
  const leave = (): void => {
    for (const kept of [current, firstStep(first, current)]) {
      if (kept !== undefined) keepDraft(kept.key, kept.form, kept.entered);
    }
    close();
  };
  useLayoutEffect(() => { // Back closes the dialog, unless it is working or shows a result that is available only once
    if (!busy && result === null) addEventListener("popstate", leave);
    return () => removeEventListener("popstate", leave);
  });

  const stoppable = (): AbortSignal => {
    const controller = new AbortController();
    setStopper(controller);
    return controller.signal;
  };
  const submit = (e: SubmitEvent): void => {
    e.preventDefault();
    let shown: ComponentChildren = null;
    setStep(null);
    run(async () => {
      await runForm(form, values, { progress: (text, share) => setStep({ text, share }), stoppable, show: (r) => void (shown = r) });
      if (shown === null) close();
      else setResult(shown);
    });
  };
  if (result !== null) {
    const done = <div class="outcome"><div><button class="btn main" autofocus onClick={close}>{words.form.done}</button></div></div>;
    return <Dialog key="result" label={form.action} onClose={close}><div class="again"><h2>{form.action}</h2>{result}{done}</div></Dialog>;
  }
  const { back } = form;
  const startOver = (): void => {
    setDraft(undefined);
    setEntered({});
  };
  const text = typeof form.text === "function" ? (form.text as (v: Values) => ComponentChildren)(values) : form.text;
  return (
    <Dialog label={form.action} onClose={() => busy || leave()}>
      <form class={form.wide === true ? "again document" : "again"} onSubmit={submit}>
        <h2>{form.action}{form.danger === true && "?"}</h2>
        {typeof text === "string" ? text !== "" && <p>{text}</p> : text}
        {draft !== undefined && (
          <p class="notice row" role="status">
            {words.form.restored}<button type="button" class="btn small push" onClick={startOver}>{words.form.startOver}</button>
          </p>
        )}
        {fields.map((f) => (
          <Fragment key={f.name}>
            <FormInput field={f} values={values} set={(v) => setEntered((was) => ({ ...was, [f.name]: v }))} />
            {f.name === form.previewAfter && preview}
          </Fragment>
        ))}
        {!fields.some((f) => f.name === form.previewAfter) && preview}
        <div class="outcome">
          {busy && step !== null && <div class="field" role="status">{step.text}{step.share !== undefined && <Meter share={0} soon={step.share} />}</div>}
          <ErrorMessage of={error} />
          <div class="row wrap">
            <button class={form.danger === true ? "btn main danger" : "btn main"} disabled={busy || !previewed}>{form.submit ?? form.action}</button>
            {back !== undefined && <button type="button" class="btn" disabled={busy} onClick={() => openForm(back())}>{words.form.back}</button>}
            <button type="button" class="btn" disabled={busy} autofocus={startsAtCancel(form, fields)} onClick={close}>{words.form.cancel}</button>
            {busy && stopper !== null && <button type="button" class="btn" onClick={() => stopper.abort()}>{words.form.stop}</button>}
          </div>
        </div>
      </form>
    </Dialog>
  );
}

/** Shows the form that was opened last. The console has one of these. */
export function OpenForm(): VNode | null {
  const [open, setOpen] = useState<{ form: Form; first: Step | undefined; key: number; opener: Element | null } | null>(null);
  const opened = useRef(0);
  const latest = useRef<Step | undefined>(undefined);
  onOpenForm((form) => {
    const before = open === null ? undefined : latest.current;
    const isStep = before !== undefined && (form.back ?? before.form.back) !== undefined;
    setOpen({ form, first: isStep ? firstStep(open?.first, before) : undefined, key: ++opened.current, opener: document.activeElement });
  });
  useEffect(() => () => (open?.opener instanceof HTMLElement ? open.opener.focus() : undefined), [open]);
  useEffect(() => forgetDrafts, []); // this component ends with the session
  // A form can open the next form before it ends, so it closes only itself.
  const close = (): void => setOpen((now) => (now === open ? null : now));
  return open === null ? null : <FormDialog key={open.key} form={open.form} first={open.first} latest={latest} close={close} />;
}
