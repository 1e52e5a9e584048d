/**
 * Forms as data. A page describes a form and passes it to `openForm`. The dialog in form-dialog.tsx draws it, runs it,
 * and shows its progress, error and result. The dialog is outside the page, so live updates never change typed text.
 */
import type { ComponentChildren } from "preact";

/** A `prompt` has an empty value, and asks the user to choose. A required field does not accept it. */
export interface Choice { readonly value: string; readonly label: string; readonly prompt?: boolean }

/** Choices, or a function that loads them. It is called again when the region or a field in `dependsOn` changes. */
export interface Choices {
  readonly choices: readonly Choice[] | ((v: Values) => Promise<readonly Choice[]>);
  readonly dependsOn?: readonly string[];
  /** Shown when there are no choices. It should say how to create one. */
  readonly none?: string;
}

export type FormField = {
  readonly name: string;
  readonly label: string;
  readonly help?: string;
  /** The field may be left empty. Check boxes always may. */
  readonly optional?: boolean;
  /** The field is shown only if this returns true. A hidden field has no value. */
  readonly when?: (v: Values) => boolean;
} & (
  | { readonly kind: "text" | "datetime-local" | "time" | "lines" | "password" | "new-password"; readonly initial?: string; readonly placeholder?: string }
  | { readonly kind: "number"; readonly initial?: number; readonly min?: number; readonly max?: number; readonly step?: number | "any" }
  | { readonly kind: "check"; readonly initial?: boolean }
  | { readonly kind: "file"; readonly accept?: string; readonly multiple?: boolean; readonly directory?: boolean }
  | ({ readonly kind: "select"; readonly initial?: string } & Choices)
  | ({ readonly kind: "several"; readonly initial?: readonly string[] } & Choices)
);

export type Value = string | boolean | readonly string[] | File | FileList;

export function initialValue(f: FormField): Value | undefined {
  if (f.kind === "file") return undefined;
  return typeof f.initial === "number" ? String(f.initial) : f.initial;
}

type ByName = Readonly<Record<string, Value | undefined>>;

/**
 * An empty text, an unchecked box and an empty list all equal a missing value. The order of a list does not matter.
 * A stored text is not trimmed, so that the user can remove a stray space from it.
 */
function comparable(v: Value | undefined, trim = true): unknown {
  if (Array.isArray(v)) return v.toSorted().join("\n");
  return trim && typeof v === "string" ? v.trim() : v || "";
}

/** What has been entered in a form, by field name. */
export class Values {
  constructor(readonly region: string, private readonly all: ByName, private readonly initial: ByName = {}) {}
  /**
   * Reports whether one of the fields differs from its initial value. An editor sends only the changed fields, because
   * somebody else may have changed the others while the form was open.
   */
  changed(...names: readonly string[]): boolean {
    const [now, was] = [this.all, this.initial];
    return names.some((name) => name in now && now[name] !== was[name] && comparable(now[name]) !== comparable(was[name], false));
  }
  /** Reports whether a field is shown and has a value, which may be empty. */
  has(name: string): boolean {
    return this.all[name] !== undefined;
  }
  /** The text as typed, for passwords. */
  raw(name: string): string {
    const v = this.all[name];
    return typeof v === "string" ? v : "";
  }
  /** The text without surrounding white space, or the value of a select. */
  text(name: string): string {
    return this.raw(name).trim();
  }
  /** Returns 0 for an empty field. */
  number(name: string): number {
    return Number(this.text(name));
  }
  checked(name: string): boolean {
    return this.all[name] === true;
  }
  list(name: string): readonly string[] {
    const v = this.all[name];
    return Array.isArray(v) ? (v as readonly string[]) : [];
  }
  files(name: string): File[] {
    const v = this.all[name];
    return v instanceof FileList ? Array.from(v) : [];
  }
  file(name: string): File | null {
    const v = this.all[name];
    return v instanceof File ? v : null;
  }
}

/** What a running form can do besides calling the API. */
export interface Work {
  /** Shows the current step. `share` is between 0 and 1. */
  progress(text: string, share?: number): void;
  /** Shows a Stop button while the form runs, and returns the signal that the button aborts. */
  stoppable(): AbortSignal;
  /** Registers how to remove what was just created. If the form then fails, these run in reverse order. */
  undo(what: string, remove: () => Promise<unknown>): void;
  /** Keeps the dialog open after success, to show something that is available only once, such as a secret. */
  show(result: ComponentChildren): void;
}

export interface Form {
  /** The heading and the submit button: "Create subnet", "Stop 2 instances". */
  readonly action: string;
  /** The submit button, if it differs from the heading. */
  readonly submit?: string;
  /** Returns the form of the previous step, for a Back button. */
  readonly back?: () => Form;
  /** The dialog has room to edit a document. */
  readonly wide?: boolean;
  /** What will happen. */
  readonly text?: ComponentChildren | ((v: Values) => ComponentChildren);
  /**
   * Asks the server what the form would do. The answer is shown below the fields, and is loaded again when they change.
   * It is not asked while a required field is empty. The form cannot be submitted until it has succeeded.
   */
  readonly preview?: (v: Values) => Promise<ComponentChildren>;
  /** The name of the field that the preview follows. At the end of a long form, a warning could be out of sight. */
  readonly previewAfter?: string;
  /** The action stops or deletes something, or cannot be undone. */
  readonly danger?: boolean;
  /** The form asks for a region if the cloud has several. Otherwise `Values.region` is `region`, or the first region. */
  readonly regional?: boolean;
  readonly region?: string;
  readonly fields?: readonly FormField[];
  readonly run: (v: Values, work: Work) => Promise<unknown>;
}

let show = (_: Form): void => {};
export const onOpenForm = (f: (form: Form) => void): void => {
  show = f;
};

export const openForm = (form: Form): void => show(form);

/** Asks before an action that stops or deletes something, or cannot be undone. */
export const confirm = (form: Omit<Form, "danger">): void => show({ ...form, danger: true });

/** Makes choices whose labels are their values. */
export const choicesOf = (values: readonly string[]): Choice[] => values.map((value) => ({ value, label: value }));

/** Makes choices from labels by value. */
export const labelled = (labels: Readonly<Record<string, string>>): Choice[] => Object.entries(labels).map(([value, label]) => ({ value, label }));
