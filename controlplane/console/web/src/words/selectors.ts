/** The texts with which forms show what a tag or another selector matches. */
import type { SelectorNames as Names } from "../data/types.gen.ts";
import { count, plural } from "../words.ts";

const few = ({ count: all, first = [] }: Names): string => first.join(", ") + (all > first.length ? ` and ${count(all - first.length)} more` : "");

export const selectorWords = {
  key: "Tag key",
  keys: "Tag keys",
  value: "Tag value",
  values: "Tag values",
  instanceIDs: "Instance IDs",
  lines: "One on each line.",
  save: "Save",
  matches: (noun: string, names: Names) => `Matches ${plural(names.count, noun)} now: ${few(names)}.`,
  nothing: (noun: string) => `No ${noun} matches now.`,
  near: (tag: string, n: number, noun: string) => `Not included: ${plural(n, noun)} with the similar tag “${tag}”. Tags must match exactly.`,
  otherValues: (tags: Names) => `Existing tags: ${few(tags)}.`,
  unknown: (reason: string) => `The console could not check what this matches: ${reason}`,
  stopped: (verb: string, names: Names) => `${plural(names.count, "instance")} cannot ${verb} while not running: ${few(names)}.`,
  unmanaged: (verb: string, names: Names) =>
    `${plural(names.count, "instance")} cannot ${verb}, because Systems Manager does not reach the guest: ${few(names)}.`,
  verbs: { patch: "be patched", command: "run commands" },
  objects: (keys: readonly string[], more: boolean) => `Matches now: ${keys.join(", ")}${more ? " and more" : ""}.`,
};
