/** The fields that change the tags of an existing selector. A selector from another client can have several tags. */
import type { FormField, Values } from "../parts/form.ts";
import { selectorWords as w } from "../words/selectors.ts";
import type { Tag } from "./selector-preview.tsx";

export function tagEditorFields(tags: readonly Tag[]): FormField[] {
  const numbered = (label: string, n: number): string => (tags.length === 1 ? label : `${label} ${n + 1}`);
  return tags.flatMap(({ key, value }, n): FormField[] => [
    { kind: "text", name: `key-${n}`, label: numbered(w.key, n), initial: key },
    { kind: "text", name: `value-${n}`, label: numbered(w.value, n), initial: value, optional: value === "" },
  ]);
}

/** An untouched field keeps its exact text, which may begin or end with a space. */
export const editedText = (v: Values, name: string, initial: string): string => (v.raw(name) === initial ? initial : v.text(name));

export const editedTag = (v: Values, { key, value }: Tag, n: number): Tag =>
  ({ key: editedText(v, `key-${n}`, key), value: editedText(v, `value-${n}`, value) });

/** Returns the lines of a field that are not empty. */
export const linesOf = (v: Values, name: string): string[] => v.raw(name).split("\n").map((line) => line.trim()).filter(Boolean);

/** Reports whether an edited part of a request differs from the stored part. Both must have their members in the same order. */
export const differs = (edited: unknown, stored: unknown): boolean => JSON.stringify(edited) !== JSON.stringify(stored);
