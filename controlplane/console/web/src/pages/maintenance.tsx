/** The server's plans for draining and maintaining hosts, and the operator's jobs, on the Hosts page. */
import type { VNode } from "preact";
import { hasCode, json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import { useLoaded } from "../data/hooks.ts";
import { isCanceled, jobState } from "../data/job-state.ts";
import type { Departure, Host, HostPlan, OperatorJob } from "../data/types.gen.ts";
import { changeHost } from "../forms/hosts.ts";
import { When } from "../parts/cells.tsx";
import { confirm, openForm, type Form, type Values } from "../parts/form.ts";
import { Condition, Mark } from "../parts/mark.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { Status } from "../parts/status.tsx";
import { words } from "../words.ts";
import { maintenanceWords as w } from "../words/maintenance.ts";

function Departures({ all }: { all: readonly Departure[] }): VNode {
  const stops = all.filter((d) => d.to === undefined);
  return (
    <>
      <p>{w.departures(all.length - stops.length, stops.length)}</p>
      {stops.map((d) => (
        <div key={d.instance} class="event">
          <Mark is="warn" />
          <div><p><b>{d.name ?? d.instance}</b> ({accountName(d.account)}) {w.stops(d.erases === true)}.</p><p class="why">{d.why}</p></div>
        </div>
      ))}
      {all.filter((d) => d.unprotected === true).map((d) => (
        <div key={d.instance} class="event">
          <Mark is="warn" />
          <div><p><b>{d.name ?? d.instance}</b> ({accountName(d.account)}) {w.unprotected}.</p></div>
        </div>
      ))}
    </>
  );
}

const fromOlderLeader = (failure: unknown): boolean => hasCode(failure, "UnknownRoute");

/** Asks the server what a drain would do, and then asks the operator. */
export async function askToDrain(h: Host): Promise<void> {
  const plan = await json<Departure[]>(`operator/hosts/${h.ID}/drain`).catch((e: unknown) => (fromOlderLeader(e) ? null : Promise.reject(e)));
  confirm({
    action: words.hosts.drainHost(h.Name),
    text: (
      <div class="findings">
        <p>{w.cordons}</p>
        {plan === null ? <p>{w.noPlan}</p> : <Departures all={plan} />}
        {plan?.some((d) => d.to !== undefined) && <p class="why">{w.failedMigration}</p>}
      </div>
    ),
    run: () => changeHost(h, "drain"),
  });
}

const allHosts = "all";

function Plans({ v }: { v: Values }): VNode {
  const host = v.text("host") || allHosts;
  const query = `${host === allHosts ? "all=true" : `host=${host}`}&reboot=${v.checked("reboot")}&allow-stop=${v.checked("stop")}`;
  const [plans, failure] = useLoaded(() => json<HostPlan[]>(`operator/maintenance/plan?${query}`), [query], { clear: true });
  return (
    <div class="findings">
      <ErrorMessage of={failure} />
      {plans === undefined && failure === null && <p role="status">{w.planning}</p>}
      {plans?.map((p) => (
        <div key={p.name}>
          <b>{p.name}</b>
          <Departures all={p.instances ?? []} />
          {p.hook !== undefined && <p class="why">{w.runs(p.hook)}</p>}
          {p.notes?.map((note) => <p key={note} class="why">{note}</p>)}
          {p.obstacles?.map((why) => <div key={why} class="event"><Mark is="failed" /><p>{w.blocked(why)}</p></div>)}
        </div>
      ))}
    </div>
  );
}

const maintainForm = (): Form => ({
  action: w.maintain,
  danger: true,
  text: (v: Values) => <Plans v={v} />,
  fields: [
    { kind: "select", name: "host", label: w.hosts, initial: allHosts, choices: [{ value: allHosts, label: w.all }, ...cloud.hosts.map((h) => ({ value: h.ID, label: h.Name }))] },
    { kind: "check", name: "reboot", label: w.reboot },
    { kind: "check", name: "stop", label: w.allowStop },
    { kind: "number", name: "notice", label: w.notice, min: 0, max: 14 * 24 * 60, initial: 2, when: (v) => v.checked("stop") },
  ],
  run: (v) => {
    const host = v.text("host"), all = host === allHosts, reboot = v.checked("reboot"), stop = v.checked("stop"), minutes = v.number("notice");
    return json("operator/maintenance", "POST", { all, hosts: all ? [] : [host], reboot, allow_stop: stop, notice: minutes * 60e9 });
  },
});

function JobLine({ j }: { j: OperatorJob }): VNode {
  const running = j.state === "running", again = j.ending === true;
  const cancel = (): void => confirm({ action: w.cancel(again), text: w.cancels(again), run: () => json(`operator/jobs/${j.id}/cancel`, "POST") });
  return (
    <tr>
      <td class="p2"><When at={new Date(j.created)} /></td>
      <td class="tall">{w.job(j.kind, j.subject)}</td>
      <td class="tall">
        {running ? <Condition is="moving">{w.step(j.done, j.steps)}</Condition> : <Status is={jobState(j.state, j.error)} />}
        <p>{j.progress ?? (isCanceled(j.error) || j.error)} {again && w.ending}</p>
        {j.log?.slice(-shownLines).map((line) => <p key={line} class="why">{line}</p>)}
        {running && <button class="btn small" onClick={cancel}>{w.cancel(again)}…</button>}
      </td>
    </tr>
  );
}

const shownJobs = 5, shownLines = 5;

export function Maintenance(): VNode | null {
  const [jobs, failure] = useLoaded(() => json<OperatorJob[]>("operator/jobs"), [], { keep: true, pause: () => 2000 });
  if (jobs === undefined && (failure === null || fromOlderLeader(failure))) return null;
  return (
    <Part title={w.title} more={<button class="push btn small" onClick={() => openForm(maintainForm())}>{w.maintain}…</button>}>
      <ErrorMessage of={failure} />
      {jobs?.length === 0 && <p class="quiet">{w.none}</p>}
      {jobs !== undefined && jobs.length > 0 && (
        <table class="table moves">
          <thead><tr><th class="p2">{w.columns.started}</th><th>{w.columns.job}</th><th>{w.columns.state}</th></tr></thead>
          <tbody>{jobs.slice(0, shownJobs).map((j) => <JobLine key={j.id} j={j} />)}</tbody>
        </table>
      )}
    </Part>
  );
}
