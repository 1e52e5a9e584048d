/** The account's rollbacks, clones, resizes, imports of machines and stack operations. */
import { hasCode, target } from "./api.ts";

export interface AccountJob {
  readonly JobId: string;
  readonly Kind: string;
  /** The ID of an instance, or the ARN of a stack. */
  readonly Subject?: string;
  readonly Name: string;
  readonly State: string;
  readonly Progress?: string;
  readonly Error?: string;
  /** The ID of the instance that the job has created. */
  readonly Result?: string;
  readonly StartedBy: string;
  readonly Created: string;
}

/** Lists the jobs of the account, or of one instance. */
export const listJobs = async (region: string, Subject?: string): Promise<AccountJob[]> =>
  (await target<{ Jobs?: AccountJob[] }>(region, "jobs", "MicaJobs.ListJobs", { Subject })).Jobs ?? [];

export const cancelJob = (region: string, JobId: string): Promise<unknown> => target(region, "jobs", "MicaJobs.CancelJob", { JobId });

/**
 * Begins to restart a running instance with another type, unless it could not start. Returns false during an upgrade from a
 * release without that job.
 */
export const startResize = (region: string, InstanceId: string, InstanceType: string): Promise<boolean> =>
  target(region, "jobs", "MicaJobs.StartResize", { InstanceId, InstanceType }).then(() => true, (e: unknown) => {
    if (hasCode(e, "UpgradeInProgress")) return false;
    throw e;
  });
