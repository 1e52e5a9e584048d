/** The progress and the results of an account's jobs. */
import type { VNode } from "preact";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { dismissJob, importsIn } from "../data/instance-snapshots.ts";
import { isCanceled } from "../data/job-state.ts";
import type { Job } from "../data/types.gen.ts";
import { jobWords as w } from "../words/jobs.ts";
import { ErrorMessage, useWork } from "./parts.tsx";

export function JobNotice({ job, dismiss }: { job: Job; dismiss: () => void }): VNode {
  const says = job.kind === "clone" || job.kind === "resize" || job.kind === "import" ? w.jobs[job.kind] : w.jobs.rollback;
  if (!job.done) return <p class="notice" role="status">{says.running(job.name)} {job.step !== "" && `${job.step}. `}{w.continues}</p>;
  const canceled = isCanceled(job.error), failed = job.error !== "" && !canceled;
  return (
    <div class={failed ? "notice bad row wrap" : "notice row wrap"} role={failed ? "alert" : "status"}>
      <span class="reason">{failed ? `${says.failed(job.name)} ${job.error}` : canceled ? says.canceled(job.name) : says.done(job.name)}</span>
      {job.result !== "" && <a class="btn small" href={`/instances/${job.result}`}>{w.open(job.name)}</a>}
      <button class="btn plain small" onClick={dismiss}>{w.dismiss}</button>
    </div>
  );
}

/** Shows imports, which have no instance until their disks are copied. */
export function Imports(): VNode {
  const c = useCloud();
  const pause = (all?: readonly Job[]): number => (all?.some((job) => !job.done) === true ? 2000 : 15000);
  const [jobs] = useLoaded(() => c.inAllRegions(importsIn), [c.rest], { pause, keep: true }); // the page reports a missing permission
  const [, undismissed, run] = useWork();
  return (
    <>
      {jobs?.map((job) => <JobNotice key={job.id} job={job} dismiss={() => run(() => dismissJob(job, job).then(() => c.refresh()))} />)}
      <ErrorMessage of={undismissed} />
    </>
  );
}
