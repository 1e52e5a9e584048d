/** Imports of machines from other hypervisors: a source's machines, and the copies that are under way. */
import { Import } from "lucide";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { cloud, useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { cancelJob, listJobs, type AccountJob } from "../data/jobs.ts";
import type { ImportRun, SourceMachine } from "../data/types.gen.ts";
import { sourceForm } from "../forms/import-source.tsx";
import { bridgesOf, importForm, listMachines, machineName, resumeForm, type Listing } from "../forms/import.tsx";
import { When, instance } from "../parts/cells.tsx";
import { confirm, openForm } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Loading, Nothing, Panel } from "../parts/layout.tsx";
import { MachineAccessNotice, openMachineForm } from "../parts/machine-access.tsx";
import { Condition, explained } from "../parts/mark.tsx";
import { ErrorMessage, Meter, Part, useWork } from "../parts/parts.tsx";
import { importWords as w } from "../words/import.ts";
import { mib } from "../words/pools.ts";

type ImportJob = AccountJob & { readonly region: string };

const isReady = (m: SourceMachine): boolean => m.Error === undefined && m.InstanceId === undefined;
const isActive = (run: ImportRun): boolean => run.state === "waiting" || run.state === "running";

/** Adds the instances that were imported after the source was read. */
function withResults(listing: Listing, runs: readonly ImportRun[], jobs: readonly ImportJob[]): Listing {
  const done = runs.filter((run) => run.state === "succeeded" && run.request.address === listing.source.address);
  const machines = listing.machines.map((m) => {
    const run = done.find(({ request }) => (request.machines?.[0] ?? request.address) === m.Source);
    const id = jobs.find((job) => job.JobId === run?.job)?.Result ?? "";
    return (cloud.instances.get(id)?.state ?? "terminated") === "terminated" ? m : { ...m, InstanceId: id };
  });
  return { ...listing, machines };
}

function MachineState({ m }: { m: SourceMachine }): VNode {
  if (m.InstanceId !== undefined) return <span class="row wrap"><Condition is="running">{w.imported}</Condition>{instance(m.InstanceId)}</span>;
  return m.Error === undefined ? <Condition is="stopped">{w.ready}</Condition> : explained("failed", w.notReady, m.Error);
}

function Machines({ listing, set }: { listing: Listing; set: (listing: Listing) => void }): VNode {
  const [busy, error, run] = useWork();
  const refresh = (): void => run(async () => set(await listMachines(listing.source)));
  const t = w.columns;
  return (
    <Part title={w.machinesOf(listing.source.address)} more={<button class="push btn small" disabled={busy} onClick={refresh}>{w.refresh}</button>}>
      <ErrorMessage of={error} />
      <table class="table">
        <thead><tr><th>{t.machine}</th><th>{t.state}</th><th class="p2">{t.size}</th><th class="p3">{t.disks}</th><th class="p3">{t.networks}</th><td /></tr></thead>
        <tbody>
          {listing.machines.map((m) => (
            <tr key={m.Source}>
              <td class="tall reason"><b>{machineName(m)}</b> {m.Source !== machineName(m) && <span class="tag">{m.Source}</span>}</td>
              <td class="tall"><MachineState m={m} /></td>
              <td class="p2">{m.Machine !== undefined && w.size(m.Machine.CPUs, mib(m.Machine.MemoryMiB))}</td>
              <td class="p3 tall">{m.Machine?.Disks?.map((d) => d.Name).join(", ")}</td>
              <td class="p3 tall">{bridgesOf([m]).join(", ")}</td>
              <td class="num deeds"><button class="btn plain small" onClick={() => openForm(importForm(listing, [m.Source]))}>{w.import}…</button></td>
            </tr>
          ))}
        </tbody>
      </table>
    </Part>
  );
}

/** The job's step ends with a percentage while the disks are copied. */
function Progress({ job }: { job: ImportJob | undefined }): VNode | null {
  const percent = job?.State === "running" ? job.Progress?.match(/(\d+)%/)?.[1] : undefined;
  return percent === undefined ? null : <Meter share={0} soon={Number(percent) / 100} />;
}

function RunPanel({ run, job }: { run: ImportRun; job: ImportJob | undefined }): VNode {
  const [busy, error, work] = useWork();
  const name = job?.Name ?? run.request.name ?? run.request.machines?.[0] ?? run.request.address;
  const unfinished = isActive(run) || job?.State === "running";

  const remove = (): Promise<unknown> => json(`operator/imports/${run.id}`, "DELETE");
  const dismiss = (): void => work(() => remove().then(() => cloud.refresh()));
  const resume = (): void => openMachineForm(resumeForm(run, name));

  const shape = ({ running: "moving", waiting: "pending", succeeded: "running", failed: "failed" } as const)[run.state] ?? "stopped";
  const detail = { running: job?.Progress, waiting: w.waits, interrupted: w.interrupted, failed: run.error }[run.state];
  const buttons = (
    <span class="push row wrap">
      <When at={new Date(run.created)} />
      {run.state === "succeeded" && job?.Result !== undefined && <a class="btn small" href={`/instances/${job.Result}`}>{w.open}</a>}
      {(run.state === "interrupted" || run.state === "failed") && <button class="btn small" onClick={resume}>{w.resume}…</button>}
      {unfinished
        ? <button class="btn small" onClick={() => confirm({ action: w.cancel, text: w.cancels(name), run: remove })}>{w.cancel}…</button>
        : <button class="btn plain small" disabled={busy} onClick={dismiss}>{w.dismiss}</button>}
    </span>
  );

  return (
    <Panel title={name} more={buttons}>
      <div class="work">
        <p class="row wrap" role="status">
          <Condition is={shape}>{w.states[run.state] ?? run.state}</Condition>
          <span class="reason">{detail}</span>
          <span class="push faint reason">{run.request.address}</span>
        </p>
        <Progress job={job} />
        <ErrorMessage of={error} />
        {run.output !== undefined && <details open={run.state === "failed"}><summary>{w.output}</summary><pre class="transcript">{run.output}</pre></details>}
      </div>
    </Panel>
  );
}

function ForeignJob({ job }: { job: ImportJob }): VNode {
  const cancel = (): void => confirm({ action: w.cancel, text: w.cancels(job.Name), run: () => cancelJob(job.region, job.JobId) });
  return (
    <Panel title={job.Name} more={<button class="push btn small" onClick={cancel}>{w.cancel}…</button>}>
      <div class="work">
        <Condition is="moving">{job.Progress}</Condition>
        <Progress job={job} />
        <p class="why">{w.elsewhere}</p>
      </div>
    </Panel>
  );
}

async function loadImports(): Promise<{ runs: ImportRun[]; jobs: ImportJob[] }> {
  const runs = await json<ImportRun[]>("operator/imports");
  const jobs = await cloud.inAllRegions(async (region) => (await listJobs(region)).map((job) => ({ ...job, region })));
  return { runs, jobs: jobs.filter((job) => job.Kind === "import") };
}

export function ImportPage(): VNode {
  const c = useCloud();
  const [listed, setListing] = useState<Listing | null>(null);
  const [now, failure] = useLoaded(loadImports, [c.refreshed], { keep: true, pause: (all) => (all?.runs.some(isActive) === false ? 5000 : 1000) });
  const { runs = [], jobs = [] } = now ?? {};
  const listing = listed && withResults(listed, runs, jobs);
  const foreign = jobs.filter((job) => job.State === "running" && !runs.some((run) => run.job === job.JobId));
  const none = runs.length + foreign.length === 0;

  const importAll = (of: Listing): void => openForm(importForm(of, of.machines.filter(isReady).map((m) => m.Source)));
  return (
    <>
      <Head>
        <span class="push row wrap">
          <button class={listing === null ? "btn main" : "btn"} onClick={() => openMachineForm(sourceForm(setListing))}>{w.choose}…</button>
          {listing !== null && <button class="btn main" onClick={() => importAll(listing)}>{w.importSeveral}…</button>}
        </span>
      </Head>
      <ErrorMessage of={failure} />
      {listing !== null && <Machines listing={listing} set={setListing} />}
      {now === undefined && failure === null && <Loading />}
      {now !== undefined && none && listing === null && <Nothing icon={Import} text={w.about} />}
      {!none && (
        <Part title={w.runs}>
          {runs.map((run) => <RunPanel key={run.id} run={run} job={jobs.find((job) => job.JobId === run.job)} />)}
          {foreign.map((job) => <ForeignJob key={job.JobId} job={job} />)}
        </Part>
      )}
      <MachineAccessNotice what={w.needsAccess} />
    </>
  );
}
