/** Snapshots of whole instances, rollbacks and clones. The server runs the same code as the `mica` command. */
import { done, json, quoted } from "./api.ts";
import { cloud, type Instance } from "./cloud.ts";
import type { InstanceSnapshot, Job } from "./types.gen.ts";

const path = (what: string, region: string, query: Record<string, string> = {}): string => `${what}/${region}?${new URLSearchParams(query)}`;

/** Reports the equivalent command. */
function report(region: string, ...args: readonly string[]): void {
  const regional = cloud.regions.length > 1 ? ["--region", region] : [];
  done({ command: `mica ${[...args, ...regional].map(quoted).join(" ")}` });
}

export const sizeOf = (s: InstanceSnapshot): number => (s.volumes ?? []).reduce((sum, v) => sum + v.size_gib, 0);

/** Lists the snapshots of one instance or of all instances, newest first. */
export const instanceSnapshots = (region: string, instance = ""): Promise<InstanceSnapshot[]> => json(path("instance-snapshots", region, { instance }));

export async function takeSnapshot(i: Instance, name: string): Promise<void> {
  await json(path("instance-snapshots", i.region), "POST", { Instance: i.id, Name: name });
  report(i.region, "snapshot", i.id, ...(name === "" ? [] : [name]));
}

export async function deleteSnapshot(region: string, s: InstanceSnapshot): Promise<void> {
  await json(path("instance-snapshots", region, { snapshot: s.id }), "DELETE");
  report(region, "snapshot", s.instance_id, s.id, "--delete");
}

/** Returns sentences that say what a rollback would do. It fails if the user lacks a permission. */
export const rollbackEffects = (i: Instance, s: InstanceSnapshot): Promise<string[]> => json(path("rollback", i.region, { instance: i.id, snapshot: s.id }));

export async function startRollback(i: Instance, s: InstanceSnapshot): Promise<void> {
  await json(path("rollback", i.region), "POST", { Instance: i.id, Snapshot: s.id });
  report(i.region, "rollback", i.id, s.id);
}

/** An empty `snapshot` means the volumes' current content. */
export async function startClone(i: Instance, name: string, snapshot: string): Promise<void> {
  await json(path("clone", i.region), "POST", { Instance: i.id, Snapshot: snapshot, Name: name });
  report(i.region, "clone", i.id, name, ...(snapshot === "" ? [] : ["--from", snapshot]));
}

export const jobsOf = (i: Instance): Promise<Job[]> => json(path("instance-jobs", i.region, { instance: i.id }));

export const importsIn = async (region: string): Promise<(Job & { region: string })[]> =>
  (await json<Job[]>(path("instance-jobs", region))).filter((job) => job.kind === "import").map((job) => ({ ...job, region }));

export const dismissJob = (i: { readonly region: string }, job: Job): Promise<unknown> => json(path("instance-jobs", i.region, { id: job.id }), "DELETE");
