/** The self-test: its start, its results as they arrive, and its report. */
import { CircleCheck, CircleSlash, CircleX, FlaskConical } from "lucide";
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import { jobState } from "../data/job-state.ts";
import { save } from "../data/key.ts";
import type { OperatorJob, SelfTest } from "../data/types.gen.ts";
import { hostChoices } from "../forms/pools.tsx";
import type { Form } from "../parts/form.ts";
import { Facts, Loading, Nothing, Panel, Tile } from "../parts/layout.tsx";
import { MachineAccessNotice, openMachineForm } from "../parts/machine-access.tsx";
import { Condition } from "../parts/mark.tsx";
import { ErrorMessage, Part, useWork } from "../parts/parts.tsx";
import { setQuery, useRoute } from "../parts/route.ts";
import { useSorted } from "../parts/sorted.tsx";
import { Status } from "../parts/status.tsx";
import { dateTime } from "../words.ts";
import { mib } from "../words/pools.ts";
import { selfTestWords as w } from "../words/upgrade.ts";
import { JobPanel, JobsFailure, MaintenanceHead, isActive, useOperatorJobs } from "./operator-jobs.tsx";

type Result = NonNullable<SelfTest["results"]>[number];
type TestedHost = NonNullable<SelfTest["hosts"]>[number];

const startForm = (): Form => ({
  action: w.start,
  text: w.starts,
  fields: [
    { kind: "check", name: "all", label: w.allHosts, initial: true },
    { kind: "several", name: "hosts", label: w.hosts, choices: () => hostChoices(), when: (v) => !v.checked("all") },
    { kind: "check", name: "measure", label: w.measure },
  ],
  run: async (v, work) => {
    work.progress(w.preparing);
    const guests = await json("operator/self-tests/guests", "POST");
    await json("operator/self-tests", "POST", { guests, hosts: v.list("hosts"), measure: v.checked("measure") });
    setQuery("job", "");
  },
});

function Outcome({ r }: { r: Result }): VNode {
  const shapes = { pass: "running", fail: "failed", skip: "stopped", none: "pending" } as const;
  const status = r.status === "pass" || r.status === "fail" || r.status === "skip" ? r.status : "none";
  const figures = r.figures?.map((f) => `${f.name} ${f.value} ${f.unit}`).join(", ");
  const detail = [r.doing && w.doing(r.doing), r.detail, figures].filter(Boolean).join(" ");

  return <><Condition is={shapes[status]}>{w.statuses[status]}</Condition>{detail !== "" && <p class="why reason">{detail}</p>}</>;
}

function Results({ run }: { run: SelfTest }): VNode {
  const where = (r: Result): string => (r.hosts ?? []).map((n) => run.hosts?.[n]?.name).join(", ");
  const [headings, results] = useSorted("results", run.results ?? [], [
    [w.columns.check, (r) => r.check],
    [w.columns.hosts, where],
    [w.columns.result, (r) => r.status],
  ]);
  return (
    <table class="table">
      <thead><tr>{headings}</tr></thead>
      <tbody>
        {results.map((r) => (
          <tr key={`${r.check} ${where(r)}`}>
            <td class="tall">{r.check}</td>
            <td class="tall">{where(r)}</td>
            <td class="tall"><Outcome r={r} /></td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Hardware({ host: { name, hardware: h } }: { host: TestedHost }): VNode | null {
  if (h === undefined) return null;
  const t = w.hardware;
  return (
    <Panel title={name}>
      <Facts of={[
        h.machine !== undefined && [t.machine, h.machine],
        [t.processor, h.processor],
        [t.guests, w.capacity(h.cpus, mib(h.memory_mib), h.accel)],
        h.disks !== undefined && [t.disks, h.disks.join("; ")],
        h.nics !== undefined && [t.nics, h.nics.join("; ")],
        [t.system, `${h.system}, ${h.kernel}`],
        h.hypervisor !== undefined && [t.hypervisor, h.hypervisor],
        [t.confinement, h.confinement],
      ]} />
    </Panel>
  );
}

function Download({ id }: { id: string }): VNode {
  const [busy, error, run] = useWork();
  const download = async (): Promise<void> => {
    const report = await json(`operator/self-tests/${id}/report`);
    save("mica-self-test.json", `${JSON.stringify(report, null, 2)}\n`);
  };
  return (
    <div class="row wrap">
      <button class="btn small" disabled={busy} onClick={() => run(download)}>{w.download}</button>
      <span class="quiet">{w.anonymous}</span>
      <ErrorMessage of={error} />
    </div>
  );
}

function Run({ j }: { j: OperatorJob }): VNode {
  const active = isActive(j);
  const load = (): Promise<SelfTest> => json(`operator/self-tests/${j.id}`);
  const [run, failure] = useLoaded(load, [active], { keep: true, pause: (now) => (active || now === undefined ? 1000 : null) });
  const all = run?.results ?? [];
  const counted = (status: string): number => all.filter((r) => r.status === status).length;

  return (
    <>
      <JobPanel j={j}>{!active && <Download id={j.id} />}</JobPanel>
      {!active && <ErrorMessage of={failure} />}
      {run === undefined ? <Loading /> : (
        <>
          <div class="tiles">
            <Tile title={w.passed} icon={CircleCheck} value={counted("pass")} unit={w.outOf(all.length)} share={counted("pass") / Math.max(1, all.length)} fullIsGood />
            <Tile title={w.failed} icon={CircleX} value={counted("fail")} />
            <Tile title={w.skipped} icon={CircleSlash} value={counted("skip")} />
          </div>
          <Part title={w.results}><Results run={run} /></Part>
          {run.hosts?.some((h) => h.hardware !== undefined) && <div class="panels">{run.hosts.map((h) => <Hardware key={h.name} host={h} />)}</div>}
        </>
      )}
    </>
  );
}

export function SelfTestPage(): VNode {
  const [jobs, failure] = useOperatorJobs();
  const tests = jobs?.filter((j) => j.kind === "self-test");
  const wanted = useRoute().searchParams.get("job");
  const shown = tests?.find((j) => j.id === wanted) ?? tests?.[0];
  const others = tests?.filter((j) => j !== shown) ?? [];

  return (
    <>
      <MaintenanceHead tab="/maintenance/self-test">
        <button class="btn main" disabled={tests?.some(isActive)} onClick={() => openMachineForm(startForm())}>{w.start}…</button>
      </MaintenanceHead>
      <JobsFailure jobs={jobs} failure={failure} />
      {tests === undefined && failure === null && <Loading />}
      {tests?.length === 0 && <Nothing icon={FlaskConical} text={w.about} />}
      {shown !== undefined && <Run key={shown.id} j={shown} />}
      {others.length > 0 && (
        <Part title={w.earlier}>
          <ul class="work">
            {others.map((j) => (
              <li key={j.id} class="row wrap">
                <a href={`/maintenance/self-test?job=${j.id}`}>{dateTime(new Date(j.created))}</a>
                {j.subject}
                <Status is={jobState(j.state, j.error)} />
              </li>
            ))}
          </ul>
        </Part>
      )}
      <MachineAccessNotice what={w.needsAccess} />
    </>
  );
}
