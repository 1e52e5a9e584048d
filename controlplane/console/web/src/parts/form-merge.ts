/** Keeps the editor of a resource from undoing what somebody else has changed while the editor was open. */
import { words } from "../words.ts";
import { Values, initialValue, type Form, type FormField, type Value } from "./form.ts";

/** For an API that accepts partial changes. `parts` has each field's part of the request, and only changed fields contribute. */
export function changedParts<Part extends object>(v: Values, parts: Readonly<Record<string, Part>>): Part {
  const changed = Object.entries(parts).filter(([name]) => v.changed(name));
  return Object.assign({}, ...changed.map(([, part]) => part));
}

const fieldIn = (form: Form, name: string): FormField | undefined => form.fields?.find((f) => f.name === name);

function initialIn(form: Form, name: string): Value | undefined {
  const field = fieldIn(form, name);
  return field && initialValue(field);
}

const listOf = (value: Value | undefined): readonly string[] => (Array.isArray(value) ? value : []);

/** Applies the user's changes to the current form's values. A list gains and loses only the items that the user has toggled. */
function merge(v: Values, opened: Form, current: Form): Values {
  const all: Record<string, Value | undefined> = {};
  const initial = Object.fromEntries((current.fields ?? []).map((f) => [f.name, initialValue(f)]));
  const merged = new Values(v.region, all, initial);

  for (const { name, kind, when } of current.fields ?? []) {
    if (when?.(merged) === false) continue;

    if (!v.changed(name)) {
      all[name] = initial[name];
    } else if (kind === "several") {
      const before = listOf(initialIn(opened, name));
      const kept = listOf(initial[name]).filter((item) => v.list(name).includes(item) || !before.includes(item));
      const added = v.list(name).filter((item) => !before.includes(item));
      all[name] = [...new Set([...kept, ...added])];
    } else {
      all[name] = kind === "check" ? v.checked(name) : v.raw(name);
    }
  }
  return merged;
}

/**
 * For an API that replaces a whole object. At submit, `reopen` reads the object again and returns its form, which then runs with
 * the user's changes. If somebody else has changed the same field, the form warns once before it overwrites that change.
 */
export function mergedAtSubmit(opened: Form, reopen: () => Promise<Form>): Form {
  let seen = opened;
  return {
    ...opened,
    run: async (v, work) => {
      const before = seen;
      const current = await reopen();
      seen = current;

      const values = merge(v, opened, current);
      const conflict = current.fields?.find((f) => f.kind !== "several" && values.changed(f.name) && initialValue(f) !== initialIn(before, f.name));
      if (conflict !== undefined) throw new Error(words.form.overtaken(conflict.label));

      return current.run(values, work);
    },
  };
}

/** Applies `mergedAtSubmit` to a function that reads an object and returns its form. */
export const merging = <Args extends unknown[]>(open: (...args: Args) => Promise<Form>) =>
  async (...args: Args): Promise<Form> => mergedAtSubmit(await open(...args), () => open(...args));
