/** Previews of what a form's tags select now. They warn but never refuse, because resources can get the tags later. */
import type { ComponentChildren, VNode } from "preact";
import { json, messageOf } from "../data/api.ts";
import { s3 } from "../data/s3.ts";
import type { SelectorPreview } from "../data/types.gen.ts";
import { Finding } from "../parts/findings.tsx";
import type { Values } from "../parts/form.ts";
import { selectorWords as w } from "../words/selectors.ts";

/** What the targets' guests must be able to do. */
export type Need = keyof typeof w.verbs;

export interface Tag { readonly key: string; readonly value: string }

/** Reads the fields "key" and "value". */
export const typedTag = (v: Values): Tag => ({ key: v.text("key"), value: v.text("value") });

interface Query {
  /** The kinds are in controlplane/services/selectors.go. */
  readonly kind: "backup" | "lifecycle-policy" | "command" | "window-command" | "automation" | "experiment";
  /** The part of the form's request that selects resources. */
  readonly selector: object;
  /** The server looks for existing tags that resemble these. */
  readonly tags: readonly Tag[];
  readonly noun: string;
  readonly need?: Need;
}

/** A user may be allowed to submit the form without being allowed to list what it matches. */
const orWarning = (preview: Promise<ComponentChildren>): Promise<ComponentChildren> =>
  preview.catch((e: unknown) => <Finding is="warn">{w.unknown(messageOf(e))}</Finding>);

function Matches({ of, noun, need }: { of: SelectorPreview; noun: string; need: Need }): VNode {
  const similar = Object.entries(of.similar ?? {});
  const hints = similar.length === 0 && of.other_values.count > 0;
  return (
    <>
      {of.matched.count > 0 && <Finding is="done">{w.matches(noun, of.matched)}</Finding>}
      {of.matched.count === 0 && <Finding is="warn">{w.nothing(noun)} {hints && w.otherValues(of.other_values)}</Finding>}
      {similar.map(([tag, n]) => <Finding key={tag} is="warn">{w.near(tag, n, noun)}</Finding>)}
      {of.stopped.count > 0 && <Finding is="warn">{w.stopped(w.verbs[need], of.stopped)}</Finding>}
      {of.unmanaged.count > 0 && <Finding is="warn">{w.unmanaged(w.verbs[need], of.unmanaged)}</Finding>}
    </>
  );
}

/** Asks the service that would do the work. */
export function previewSelector(region: string, { noun, need = "command", ...query }: Query): Promise<ComponentChildren> {
  const answer = json<SelectorPreview>(`matches/${region}`, "POST", query);
  return orWarning(answer.then((preview) => <Matches of={preview} noun={noun} need={need} />));
}

export const previewPrefix = (bucket: string, prefix: string): Promise<ComponentChildren> =>
  orWarning(s3("GET", bucket, { "list-type": "2", "max-keys": "5", prefix }).then((page) => {
    const keys = page.all("Contents").map((object) => object.text("Key"));
    if (keys.length === 0) return <Finding is="warn">{w.nothing("object")}</Finding>;
    return <Finding is="done">{w.objects(keys, page.text("IsTruncated") === "true")}</Finding>;
  }));
