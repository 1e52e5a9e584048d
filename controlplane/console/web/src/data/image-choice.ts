/** The one rule by which all forms order, label and preselect images. */
import type { Choice } from "../parts/form.ts";
import { natural } from "../words.ts";
import { imageChoiceWords as w } from "../words/image-choice.ts";

/** In the order of trust. `mica launch` also looks among the caller's images first, and then among the operator's. */
const origins = ["own", "operator", "catalog", "shared", "backup", "snapshot"] as const;
export type Origin = (typeof origins)[number];

export interface Candidate {
  readonly id: string;
  readonly name: string;
  /** The ID of the account that owns the image. */
  readonly owner: string;
  readonly origin: Origin;
  readonly created: string;
  readonly arch: string;
  readonly iso: boolean;
}

export function originOf(tags: Readonly<Record<string, string>>, isOwn: boolean, isOperators: boolean): Origin {
  if ("mica:snapshot-of" in tags) return "snapshot";
  if ("aws:backup:source-resource" in tags) return "backup";
  if (isOwn) return "own";
  return isOperators ? "operator" : "shared";
}

/** Any account can publish an image under any name, and a backup contains another server's data and keys. */
export const mayPreselect = (i: Pick<Candidate, "origin">): boolean => i.origin === "own" || i.origin === "operator";

export const byTrust = (a: Candidate, b: Candidate): number =>
  origins.indexOf(a.origin) - origins.indexOf(b.origin) || b.created.localeCompare(a.created) || natural(a.name, b.name);

/** Returns the image with which the launch form starts. It prefers an image that the hosts can run, and then one that needs no installation. */
export function defaultImage<T extends Candidate>(images: readonly T[], architectures: readonly string[]): T | undefined {
  const trusted = images.filter(mayPreselect).sort(byTrust);
  const runnable = trusted.filter((i) => architectures.includes(i.arch));
  return runnable.find((i) => !i.iso) ?? runnable[0] ?? trusted[0];
}

export const ownerText = (i: Pick<Candidate, "origin" | "owner">): string => (i.origin === "shared" ? w.sharedBy(i.owner) : w.origins[i.origin]);

export const imageLabel = (i: Candidate): string => `${i.name || i.id} (${ownerText(i)}, ${i.id})`;

/** A select starts with its first choice. If that image must not be preselected, a prompt comes before it. */
export function imageChoices<T extends Candidate>(images: readonly T[], valueOf = (i: T): string => i.id): Choice[] {
  const sorted = images.toSorted(byTrust);
  const choices = sorted.map((i) => ({ value: valueOf(i), label: imageLabel(i) }));
  return sorted[0] === undefined || mayPreselect(sorted[0]) ? choices : [{ value: "", label: w.prompt, prompt: true }, ...choices];
}
