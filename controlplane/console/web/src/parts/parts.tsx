/** The small components that all pages share. Names are those of components.css. */
import type { ComponentChildren, VNode } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { Failure, messageOf } from "../data/api.ts";
import { words } from "../words.ts";
import { PageTitle } from "./head.tsx";
import { Mark } from "./mark.tsx";

/** A section of a page. The `main` section has the page's title as its heading. */
export function Part({ title, main = false, more, children }: { title: string; main?: boolean; more?: ComponentChildren; children: ComponentChildren }): VNode {
  const pageTitle = useContext(PageTitle);
  return <section class="part"><header>{main ? <h1>{pageTitle}</h1> : <h2>{title}</h2>}{more}</header>{children}</section>;
}

export function Meter({ share, soon = 0 }: { share: number; soon?: number }): VNode {
  const kind = share > 0.95 ? "bad" : share > 0.85 ? "warn" : "";
  return (
    <svg class="meter" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
      <rect class={kind} width={Math.min(100, share * 100).toFixed(1)} height="1" />
      {soon > 0 && <rect class="soon" x={(share * 100).toFixed(1)} width={(soon * 100).toFixed(1)} height="1" />}
    </svg>
  );
}

/** Copies a text and returns whether that worked. Only pages on HTTPS or localhost have the clipboard API. */
async function copyText(text: string, button: HTMLElement): Promise<boolean> {
  if (window.isSecureContext) return navigator.clipboard.writeText(text).then(() => true, () => false);
  // Nothing outside a modal dialog can be selected.
  const area = (button.closest("dialog") ?? document.body).appendChild(document.createElement("textarea"));
  area.value = text;
  area.focus({ preventScroll: true });
  area.select();
  const copied = document.activeElement === area && document.execCommand("copy");
  area.remove();
  button.focus();
  return copied;
}

/** A button that copies a text. A failure stays on the button until the next try. */
export function Copy({ text, children = words.copy }: { text: () => string; children?: ComponentChildren }): VNode {
  const [result, setResult] = useState("");
  const copy = async (button: HTMLElement): Promise<void> => {
    if (!await copyText(text(), button)) return setResult(words.notCopied);
    setResult(words.copied);
    setTimeout(() => setResult(""), 1500);
  };
  return <button type="button" class="copy" onClick={(e) => void copy(e.currentTarget)}>{result || children}</button>;
}

export const Command = ({ text }: { text: string }): VNode => <div class="cmd"><code>{text}</code><Copy text={() => text} /></div>;

/** Shows an error with its code, or nothing if there is no error. */
export function ErrorMessage({ of }: { of: unknown }): VNode | null {
  if (of === null || of === undefined) return null;
  const text = messageOf(of);
  return (
    <p class="error" role="alert">
      <Mark is="failed" />
      <span>{text}{of instanceof Failure && of.showsCode && of.code !== "" && <span class="faint" title={`${words.failed.request} ${of.request}`}> {of.code}</span>}</span>
    </p>
  );
}

export function Field({ label, help, children }: { label: string; help?: string; children: (id: string) => VNode }): VNode {
  const id = `f-${label.toLowerCase().replace(/[^a-z]+/g, "-")}`;
  return <div class="field"><label for={id}>{label}</label>{children(id)}{help !== undefined && <span class="help">{help}</span>}</div>;
}

export function Tick({ label, on, set }: { label: string; on: boolean; set: (on: boolean) => void }): VNode {
  return <label class="row"><input type="checkbox" class="check" checked={on} onChange={(e) => set(e.currentTarget.checked)} />{label}</label>;
}

/** A native dialog element. It traps the keyboard focus, and Esc closes it. */
export function Dialog({ label, onClose, children }: { label: string; onClose?: () => void; children: ComponentChildren }): VNode {
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => ref.current?.showModal(), []);
  const cancel = (e: Event): void => {
    e.preventDefault();
    onClose?.();
  };
  return <dialog ref={ref} class="dialog" aria-label={label} onCancel={cancel}>{children}</dialog>;
}

/** Runs asynchronous work, and keeps whether it is running and its error. */
export function useWork(): [busy: boolean, error: unknown, run: (f: () => Promise<void>) => void] {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<unknown>(null);
  const run = (f: () => Promise<void>): void => {
    setBusy(true);
    setError(null);
    f().catch(setError).finally(() => setBusy(false));
  };
  return [busy, error, run];
}

/** Is like `useWork` for what a form does when it is submitted. */
export function useSubmit(work: () => Promise<void>): [busy: boolean, error: unknown, submit: (e: SubmitEvent) => void] {
  const [busy, error, run] = useWork();
  return [busy, error, (e) => (e.preventDefault(), run(work))];
}
