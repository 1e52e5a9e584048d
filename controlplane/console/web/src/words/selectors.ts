/** The texts with which forms show what a tag or another selector matches. */
import { count, plural } from "../words.ts";

const shown = 8;
const few = (names: readonly string[]): string =>
  names.slice(0, shown).join(", ") + (names.length > shown ? ` and ${count(names.length - shown)} more` : "");

export const selectorWords = {
  matches: (noun: string, names: readonly string[]) => `Matches ${plural(names.length, noun)} now: ${few(names)}.`,
  nothing: (noun: string) => `No ${noun} matches now.`,
  near: (tag: string, n: number, noun: string) => `Not included: ${plural(n, noun)} with the similar tag “${tag}”. Tags must match exactly.`,
  otherValues: (tags: readonly string[]) => `Existing tags: ${few(tags)}.`,
  unknown: (reason: string) => `The console could not check what this matches: ${reason}`,
  stopped: (verb: string, names: readonly string[]) => `${plural(names.length, "instance")} cannot ${verb} while not running: ${few(names)}.`,
  unmanaged: (verb: string, names: readonly string[]) =>
    `${plural(names.length, "instance")} cannot ${verb}, because Systems Manager does not reach the guest: ${few(names)}.`,
  verbs: { patch: "be patched", command: "run commands" },
  objects: (keys: readonly string[], more: boolean) => `Matches now: ${keys.join(", ")}${more ? " and more" : ""}.`,
};
