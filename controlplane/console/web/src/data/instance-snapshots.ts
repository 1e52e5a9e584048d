/** Snapshots of whole instances, rollbacks and clones. The server runs the same code as the `mica` command. */
import { json } from "./api.ts";
import { type Instance } from "./cloud.ts";
import type { InstanceSnapshot, Job } from "./types.gen.ts";

const path = (what: string, region: string, query: Record<string, string> = {}): string => `${what}/${region}?${new URLSearchParams(query)}`;

export const sizeOf = (s: InstanceSnapshot): number => (s.volumes ?? []).reduce((sum, v) => sum + v.size_gib, 0);

/** Lists the snapshots of one instance or of all instances, newest first. */
export const instanceSnapshots = (region: string, instance = ""): Promise<InstanceSnapshot[]> => json(path("instance-snapshots", region, { instance }));

export async function takeSnapshot(i: Instance, name: string): Promise<void> {
  await json(path("instance-snapshots", i.region), "POST", { Instance: i.id, Name: name });
}

export async function deleteSnapshot(region: string, s: InstanceSnapshot): Promise<void> {
  await json(path("instance-snapshots", region, { instance: s.instance_id, snapshot: s.id }), "DELETE");
}

/** Returns sentences that say what a rollback would do. It fails if the user lacks a permission. */
export const rollbackEffects = (i: Instance, s: InstanceSnapshot): Promise<string[]> => json(path("rollback", i.region, { instance: i.id, snapshot: s.id }));

export async function startRollback(i: Instance, s: InstanceSnapshot): Promise<void> {
  await json(path("rollback", i.region), "POST", { Instance: i.id, Snapshot: s.id });
}

/** The same for a return to the disks that a failover has kept. */
export const failbackEffects = (i: Instance): Promise<string[]> => json(path("rollback", i.region, { instance: i.id, "kept-disks": "true" }));

export async function startFailback(i: Instance): Promise<void> {
  await json(path("rollback", i.region), "POST", { Instance: i.id, KeptDisks: true });
}

/** An empty `snapshot` means the volumes' current content. */
export async function startClone(i: Instance, name: string, snapshot: string): Promise<void> {
  await json(path("clone", i.region), "POST", { Instance: i.id, Snapshot: snapshot, Name: name });
}

export const jobsOf = (i: Instance): Promise<Job[]> => json(path("instance-jobs", i.region, { instance: i.id }));

export const importsIn = async (region: string): Promise<(Job & { region: string })[]> =>
  (await json<Job[]>(path("instance-jobs", region))).filter((job) => job.kind === "import").map((job) => ({ ...job, region }));

export const dismissJob = (i: { readonly region: string }, job: Job): Promise<unknown> => json(path("instance-jobs", i.region, { id: job.id }), "DELETE");
