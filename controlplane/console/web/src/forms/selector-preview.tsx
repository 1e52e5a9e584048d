/** Previews of what a form's tag selects now. They warn but never refuse, because resources can get the tag later. */
import type { ComponentChildren, VNode } from "preact";
import { ec2Pages, filtered, messageOf } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import { managedInstances } from "../data/commands.ts";
import { listFileSystems } from "../data/file-systems.ts";
import { describe } from "../data/resources.ts";
import { s3 } from "../data/s3.ts";
import { matchTag, type Candidate, type Matches } from "../data/tag-matches.ts";
import { Finding } from "../parts/findings.tsx";
import type { Values } from "../parts/form.ts";
import { natural } from "../words.ts";
import { selectorWords as w } from "../words/selectors.ts";

/** What the targets' guests must be able to do. */
export type Need = keyof typeof w.verbs;

const namesOf = (all: readonly Candidate[]): string[] => all.map((c) => c.name || c.id).sort(natural);

/** A user may be allowed to submit the form without being allowed to list what it matches. */
const orWarning = (preview: Promise<ComponentChildren>): Promise<ComponentChildren> =>
  preview.catch((e: unknown) => <Finding is="warn">{w.unknown(messageOf(e))}</Finding>);

function Matched({ of: { matched, near, otherValues }, noun }: { of: Matches; noun: string }): VNode {
  const hints = near.size === 0 && otherValues.length > 0;
  return (
    <>
      {matched.length > 0 && <Finding is="done">{w.matches(noun, namesOf(matched))}</Finding>}
      {matched.length === 0 && <Finding is="warn">{w.nothing(noun)} {hints && w.otherValues(otherValues)}</Finding>}
      {[...near].map(([tag, n]) => <Finding key={tag} is="warn">{w.near(tag, n, noun)}</Finding>)}
    </>
  );
}

const byTag = (candidates: readonly Candidate[], v: Values): Matches => matchTag(candidates, v.text("key"), v.text("value"));

async function instancesIn(region: string): Promise<Instance[]> {
  await cloud.whole();
  if (cloud.failure !== null) throw cloud.failure;
  return [...cloud.instances.values()].filter((i) => i.region === region && i.state !== "terminated");
}

async function unableTargets(region: string, targets: readonly Candidate[], need: Need | undefined): Promise<ComponentChildren> {
  if (need === undefined || targets.length === 0) return null;

  const online = new Set((await managedInstances(region)).filter((m) => m.PingStatus === "Online").map((m) => m.InstanceId));
  const isRunning = (c: Candidate): boolean => cloud.instances.get(c.id)?.state === "running";
  const stopped = targets.filter((c) => !isRunning(c));
  const unmanaged = targets.filter((c) => isRunning(c) && !online.has(c.id));
  return (
    <>
      {stopped.length > 0 && <Finding is="warn">{w.stopped(w.verbs[need], namesOf(stopped))}</Finding>}
      {unmanaged.length > 0 && <Finding is="warn">{w.unmanaged(w.verbs[need], namesOf(unmanaged))}</Finding>}
    </>
  );
}

function previewInstances(region: string, select: (all: readonly Instance[]) => Matches, need?: Need): Promise<ComponentChildren> {
  return orWarning(instancesIn(region).then(async (all) => {
    const matches = select(all);
    return <><Matched of={matches} noun="instance" />{await orWarning(unableTargets(region, matches.matched, need))}</>;
  }));
}

/** Like the other previews of tags, it reads the fields "key" and "value". */
export const previewTaggedInstances = (region: string, v: Values, need?: Need): Promise<ComponentChildren> =>
  previewInstances(region, (all) => byTag(all, v), need);

export const previewRunningInstances = (v: Values): Promise<ComponentChildren> =>
  previewInstances(v.region, (all) => byTag(all.filter((i) => i.state === "running"), v));

export const previewAllInstances = (region: string, need: Need): Promise<ComponentChildren> =>
  previewInstances(region, (matched) => ({ matched, near: new Map(), otherValues: [] }), need);

export const previewTaggedSubnets = (v: Values): Promise<ComponentChildren> =>
  orWarning(describe(v.region, "subnet").then((all) => {
    const subnets = all.map((s) => ({ id: s.id, name: s.name, tags: s.node.tags() }));
    return <Matched of={byTag(subnets, v)} noun="subnet" />;
  }));

/** An account can have many volumes, so this asks only for the usual spellings of the key. */
async function volumesWithKey(region: string, key: string): Promise<Candidate[]> {
  const lower = key.toLowerCase();
  const spellings = new Set([key, lower, key.toUpperCase(), lower.charAt(0).toUpperCase() + lower.slice(1)]);
  const tags = await ec2Pages(region, "DescribeTags", "tagSet", filtered({ "resource-type": "volume", key: [...spellings] }));
  return tags.map((t) => ({ id: t.text("resourceId"), name: "", tags: { [t.text("key")]: t.text("value") } }));
}

async function backupCandidates(region: string, key: string): Promise<Candidate[]> {
  const [instances, volumes, fileSystems] = await Promise.all([instancesIn(region), volumesWithKey(region, key), listFileSystems(region)]);
  const shared = fileSystems.map((f) => ({ id: f.FileSystemId, name: f.Name ?? "", tags: Object.fromEntries(f.Tags.map((t) => [t.Key, t.Value])) }));
  return [...instances, ...volumes, ...shared];
}

export const previewBackupSelection = (v: Values): Promise<ComponentChildren> =>
  orWarning(backupCandidates(v.region, v.text("key")).then((all) => <Matched of={byTag(all, v)} noun="resource" />));

export const previewPrefix = (bucket: string, prefix: string): Promise<ComponentChildren> =>
  orWarning(s3("GET", bucket, { "list-type": "2", "max-keys": "5", prefix }).then((page) => {
    const keys = page.all("Contents").map((object) => object.text("Key"));
    if (keys.length === 0) return <Finding is="warn">{w.nothing("object")}</Finding>;
    return <Finding is="done">{w.objects(keys, page.text("IsTruncated") === "true")}</Finding>;
  }));
