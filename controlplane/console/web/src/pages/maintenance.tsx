/** The maintenance of hosts, and the server's plans for draining and maintaining them. */
import { Wrench } from "lucide";
import type { VNode } from "preact";
import { hasCode, json, messageOf } from "../data/api.ts";
import { accountName } from "../data/fleet-search.ts";
import type { Departure, Host, HostPlan } from "../data/types.gen.ts";
import { changeHost } from "../forms/hosts.ts";
import { hostChoices } from "../forms/pools.tsx";
import { Finding } from "../parts/findings.tsx";
import { confirm, openForm, type Form, type Values } from "../parts/form.ts";
import { Loading, Nothing } from "../parts/layout.tsx";
import { pageWords } from "../words/pages.ts";
import { withLabels } from "../words/machines.ts";
import { maintenanceWords as w } from "../words/maintenance.ts";
import { JobPanel, JobsFailure, MaintenanceHead, isActive, useOperatorJobs } from "./operator-jobs.tsx";

function Departures({ all }: { all: readonly Departure[] }): VNode {
  const stops = all.filter((d) => d.to === undefined);
  const name = (d: Departure): VNode => <><b>{d.name ?? d.instance}</b> ({accountName(d.account)})</>;
  return (
    <>
      <p>{w.departures(all.length - stops.length, stops.length)}</p>
      {stops.map((d) => (
        <Finding key={d.instance} is="warn"><p>{name(d)} {w.stops(d.erases === true)}.</p><p class="why">{d.why}</p></Finding>
      ))}
      {all.filter((d) => d.unprotected === true).map((d) => <Finding key={d.instance} is="warn">{name(d)} {w.unprotected}.</Finding>)}
    </>
  );
}

const fromOlderLeader = (failure: unknown): boolean => hasCode(failure, "UnknownRoute");

/** Asks the server what a drain would do, and then asks the operator. */
export async function askToDrain(h: Host): Promise<void> {
  const plan = await json<Departure[]>(`operator/hosts/${h.ID}/drain`).catch((e: unknown) => (fromOlderLeader(e) ? null : Promise.reject(e)));
  confirm({
    action: pageWords.hosts.drainHost(h.Name),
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

const advice = (text: string): string => withLabels(text, { "--allow-stop": w.allowStop, "--reboot": w.reboot });

async function planMaintenance(v: Values): Promise<VNode[]> {
  const host = v.text("host");
  const query = new URLSearchParams({
    ...(host === allHosts ? { all: "true" } : { host }),
    reboot: String(v.checked("reboot")),
    "allow-stop": String(v.checked("stop")),
    notice: `${v.number("notice")}m`,
  });

  const plans = await json<HostPlan[]>(`operator/maintenance/plan?${query}`);
  return plans.map((p) => (
    <div key={p.name} class="findings">
      <b>{p.name}</b>
      <Departures all={p.instances ?? []} />
      {p.hook !== undefined && <p class="why">{w.runs(p.hook)}</p>}
      {p.notes?.map((note) => <p key={note} class="why">{advice(note)}</p>)}
      {p.obstacles?.map((why) => <Finding key={why} is="failed">{w.blocked(advice(why))}</Finding>)}
    </div>
  ));
}

/** `host` is the ID of the host that is selected at first. */
export const maintainForm = (host = allHosts): Form => ({
  action: w.maintain,
  danger: true,
  fields: [
    { kind: "select", name: "host", label: w.hosts, initial: host, choices: async () => [{ value: allHosts, label: w.all }, ...await hostChoices()] },
    { kind: "check", name: "reboot", label: w.reboot },
    { kind: "check", name: "stop", label: w.allowStop },
    { kind: "number", name: "notice", label: w.notice, min: 0, max: 14 * 24 * 60, initial: 2, when: (v) => v.checked("stop") },
  ],
  preview: planMaintenance,
  run: (v) => {
    const all = v.text("host") === allHosts;
    const request = {
      all,
      hosts: all ? [] : [v.text("host")],
      reboot: v.checked("reboot"),
      allow_stop: v.checked("stop"),
      notice: v.number("notice") * 60e9,
    };
    return json("operator/maintenance", "POST", request).catch((e: unknown) => Promise.reject(new Error(advice(messageOf(e)))));
  },
});

export function MaintenancePage(): VNode {
  const [jobs, failure] = useOperatorJobs();

  // Only one of the operator's jobs runs at a time, so a job of another kind explains why none can start.
  const shown = jobs?.filter((j) => j.kind === "maintenance" || isActive(j));
  return (
    <>
      <MaintenanceHead tab="/maintenance">
        <button class="btn main" onClick={() => openForm(maintainForm())}>{w.maintain}…</button>
      </MaintenanceHead>
      <JobsFailure jobs={jobs} failure={failure} />
      {shown === undefined && failure === null && <Loading />}
      {shown?.length === 0 && <Nothing icon={Wrench} text={w.about} />}
      {shown !== undefined && shown.length > 0 && <div class="stack">{shown.map((j) => <JobPanel key={j.id} j={j} />)}</div>}
    </>
  );
}
