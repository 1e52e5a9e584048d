/** Keeps what was typed into a form that was closed with Escape or Back, until the same form opens again. */
import { initialValue, type Form, type Value } from "./form.ts";

export type Entered = Readonly<Record<string, Value | undefined>>;

const drafts = new Map<string, Entered>();

/** The initial values and the text tell the forms of two resources apart. A draft also ends when its resource has changed. */
export const draftKey = (form: Form, page: string): string =>
  JSON.stringify([page, form.action, typeof form.text === "string" ? form.text : "", form.fields?.map((f) => [f.name, initialValue(f)])]);

/** Passwords and files are not kept. Neither is a confirmation, which must be typed each time. */
export function keepDraft(key: string, form: Form, entered: Entered): void {
  const fields = (form.fields ?? []).filter((f) => !["password", "new-password", "file"].includes(f.kind) && entered[f.name] !== undefined);
  const typed = fields.some((f) => !["select", "several", "check"].includes(f.kind) && entered[f.name] !== (initialValue(f) ?? ""));
  if (!typed || form.danger === true) return;

  drafts.set(key, Object.fromEntries(["region", ...fields.map((f) => f.name)].map((name) => [name, entered[name]])));
}

/** A form that is open, and what has been entered in it. */
export interface Step { readonly key: string; readonly form: Form; readonly entered: Entered }

/**
 * Returns the draft of the first step of a form with several steps. `first` is undefined during the first visit of that step.
 * The Back button opens it as a new form, whose initial values are the earlier input.
 */
export function firstStep(first: Step | undefined, current: Step): Step | undefined {
  if (current.form.back !== undefined) return first;
  if (first === undefined) return current;

  const initial = Object.fromEntries((current.form.fields ?? []).map((f) => [f.name, initialValue(f)]));
  return { ...first, entered: { ...first.entered, ...initial, ...current.entered } };
}

/** Returns a form's draft, and forgets it. */
export function takeDraft(key: string): Entered | undefined {
  const draft = drafts.get(key);
  drafts.delete(key);
  return draft;
}

/** What was typed into forms that are whole pages, by address. */
export const pageDrafts = new Map<string, unknown>();

/** Forgets all drafts, so that the next user of this tab does not see them. */
export function forgetDrafts(): void {
  drafts.clear();
  pageDrafts.clear();
}
