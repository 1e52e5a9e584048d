import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { useCluster } from "../data/cluster.ts";
import { fleetLink, useFleet } from "../data/fleet.ts";
import { useLoaded } from "../data/hooks.ts";
import { sh } from "../data/shell.ts";
import type { Host, HostCheck, HostDetail } from "../data/types.gen.ts";
import { changeHost, drainedFrom, startDrainedForm } from "../forms/hosts.ts";
import { textOf } from "../parts/cell-values.ts";
import { openForm } from "../parts/form.ts";
import { Condition, Mark } from "../parts/mark.tsx";
import { Command, Dialog, Meter, ErrorMessage, useWork } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { useSorted, type SortColumn } from "../parts/sorted.tsx";
import { count, since, words } from "../words.ts";
import { AddHost } from "./add-host.tsx";
import { Ceph } from "./ceph.tsx";
import { Inventory } from "./devices.tsx";
import { coreWords, dataWords, hostWords } from "../words/hosts.ts";
import { CPUModels } from "./cpu-models.tsx";
import { DedicatedCores } from "./host-cores.tsx";
import { BGPSessions } from "./host-edge.tsx";
import { HostGraphs } from "./host-graphs.tsx";
import { Drives, Pools } from "./host-storage.tsx";
import { FoldedLog } from "./log.tsx";
import { Maintenance, askToDrain } from "./maintenance.tsx";
import { Encryption } from "./encryption.tsx";
import { Rebalancing } from "./rebalancing.tsx";
import { Servers } from "./servers.tsx";

const w = words.hosts;

const columns: readonly SortColumn<Host>[] = [
  ["Name", (h) => h.Name], ["State", (h) => textOf(state(h))], ["Memory", (h) => h.MemoryMiB - (h.CephMiB ?? 0) - h.UsedMemoryMiB],
  ["vCPUs", (h) => h.UsedVCPUs, "num p3"], ["Disk", (h) => h.FreeMiB, "p3"], ["Instances", (h) => h.Guests, "num p2"],
  ["Zone", (h) => `${h.Zone} ${h.Rack}`, "p2"], ["Version", (h) => h.Program, "p4"],
];

export function Hosts(): VNode {
  const c = useFleet();
  const chosen = useRoute().searchParams.get("host"), graphed = c.hosts.find((h) => h.ID === chosen) ?? c.hosts[0];
  const cluster = useCluster();
  const [headings, hosts] = useSorted("hosts", c.hosts, columns);
  return (
    <>
      <div class="head"><h1>{w.title}</h1><span class="quiet">{!c.hostsKnown ? "" : c.hosts.length === 0 ? w.none : w.sum(c.hosts.filter((h) => h.Up).length)}</span><AddHost /></div>
      <table class="table hosts">
        <thead><tr>{headings}<td /></tr></thead>
        <tbody>{hosts.map((h) => <Line key={h.ID} h={h} />)}</tbody>
      </table>
      {c.operatorFailure !== null && <div><b>{words.home.hostsUnknown}</b><ErrorMessage of={c.operatorFailure} /></div>}
      {c.hosts.length > 0 && <Maintenance />}
      <Pools hosts={c.hosts} />
      {c.hosts.some((h) => h.CephMiB !== undefined) && <Ceph withDisks />}
      <Drives hosts={c.hosts} />
      {c.hosts.length > 0 && <Inventory />}
      <DedicatedCores hosts={c.hosts} />
      <BGPSessions hosts={c.hosts} />
      {graphed !== undefined && <HostGraphs host={graphed} all={c.hosts} />}
      {c.hosts.length > 1 && <><CPUModels /><Rebalancing /><Encryption /></>}
      {cluster !== "alone" && <Servers of={cluster} />}
      <FoldedLog />
    </>
  );
}

/** doctor.Check, which the server passes on unread. The import rules keep the generator from importing it. */
function Doctor({ h, close }: { h: Host; close: () => void }): VNode {
  const [checks, error] = useLoaded(() => json<HostCheck[]>(`operator/hosts/${h.ID}/doctor`), [h.ID]);
  const found = checks?.filter((c) => c.status !== "PASS") ?? [];
  return (
    <Dialog label={h.Name} onClose={close}>
      <div class="again findings">
        <h2>{h.Name}</h2><ErrorMessage of={error} />
        {error === null && <p role="status">{checks === undefined ? w.checking : w.passed(checks.length - found.length, checks.length)}</p>}
        {found.map((c) => <div key={c.name} class="event"><Mark is={c.status === "FAIL" ? "failed" : "warn"} /><div><p><b>{c.name}</b>: {c.detail}</p>{c.fix !== undefined && <p class="why">{c.fix}</p>}</div></div>)}
        <Command text="mica doctor" />
        <button class="btn" onClick={close}>{words.close}</button>
      </div>
    </Dialog>
  );
}

/** The dialog lists this many items, the lost ones first. */
const listed = 50;

function HostData({ h, close }: { h: Host; close: () => void }): VNode {
  const [detail, error] = useLoaded(() => json<HostDetail>(`operator/hosts/${h.ID}`), [h.ID]);
  const all = detail?.Only ?? [], lost = all.filter((i) => i.saved === undefined);
  return (
    <Dialog label={dataWords.title(h.Name)} onClose={close}>
      <div class="again findings">
        <h2>{dataWords.title(h.Name)}</h2><ErrorMessage of={error} />
        {error === null && <p role="status">{detail === undefined ? w.checking : dataWords.sum(h.Name, lost.length, all.length - lost.length)}</p>}
        {[...lost, ...all.filter((i) => i.saved !== undefined)].slice(0, listed).map((i) => (
          <div key={i.id} class="event">
            <Mark is={i.saved === undefined ? "failed" : "warn"} />
            <div><p><b>{i.name ?? i.id}</b>: {i.saved === undefined ? dataWords.lost(i.kind) : dataWords.returns(i.kind, since(new Date(i.saved)))}</p></div>
          </div>
        ))}
        {all.length > listed && <p class="why">{dataWords.more(all.length - listed)}</p>}
        {all.length > 0 && <><p>{h.Up ? dataWords.retire : dataWords.remove}</p><Command text={h.Up ? sh`mica host retire ${h.Name}` : sh`mica host remove --lost ${h.Name}`} /></>}
        <button class="btn" onClick={close}>{words.close}</button>
      </div>
    </Dialog>
  );
}

const Amount = ({ used, of, kind = "" }: { used: number; of: number; kind?: string }): VNode => (
  <td class={kind}>{of > 0 && <span class="row amount"><Meter share={used / of} /><span class="num">{count(Math.max(0, Math.round((of - used) / 1024)))}</span><span class="faint">GiB {w.free}</span></span>}</td>
);

/** Cordon, Drain and Uncordon. After Uncordon it offers to start the instances that the drain stopped. */
function Scheduling({ h, busy, run }: { h: Host; busy: boolean; run: (f: () => Promise<void>) => void }): VNode {
  const uncordon = async (): Promise<void> => {
    await changeHost(h, "uncordon");
    if (drainedFrom(h).length > 0) openForm(startDrainedForm(h));
  };
  if (h.Cordoned || h.Draining) return <button class="btn small" disabled={busy} onClick={() => run(uncordon)}>{w.uncordon}</button>;
  return (
    <>
      <button class="btn small p2" disabled={busy} onClick={() => run(() => changeHost(h, "cordon"))}>{w.cordon}</button>
      <button class="btn small" disabled={busy} onClick={() => run(() => askToDrain(h))}>{w.drain}…</button>
    </>
  );
}

function Line({ h }: { h: Host }): VNode {
  const [busy, error, run] = useWork();
  const [checking, check] = useState(false);
  const [showsData, showData] = useState(false);
  const stopped = drainedFrom(h).length;
  return (
    <tr>
      <td>
        <a class="link name" title={hostWords.instancesOn(h.Guests, h.Name)} href={fleetLink({ host: h.ID })}>{h.Name}</a>
        <span class="sub">{h.Zone}</span>
      </td>
      <td class="tall">
        {state(h)}
        {h.Trouble !== "" && <p class="why">{h.Trouble}</p>}
        {h.CoresProblem !== undefined && h.CoresProblem !== "" && <p class="why">{coreWords.problem(h.CoresProblem)}</p>}
        {stopped > 0 && <p class="why">{hostWords.stoppedByDrain(stopped)}</p>}
        {stopped > 0 && !h.Cordoned && <button class="btn small" onClick={() => openForm(startDrainedForm(h))}>{words.actions.start}…</button>}
        <ErrorMessage of={error} />
      </td>
      <Amount used={h.UsedMemoryMiB} of={h.MemoryMiB - (h.CephMiB ?? 0)} />
      <td class="num p3">{h.UsedVCPUs} <span class="faint">of {h.VCPUs}{h.Arch === "arm64" && ", arm64"}</span></td>
      <Amount used={h.DiskMiB - h.FreeMiB} of={h.DiskMiB} kind="p3" />
      <td class="num p2"><a class="link" href={fleetLink({ host: h.ID })} aria-label={hostWords.instancesOn(h.Guests, h.Name)}>{h.Guests}</a></td>
      <td class="p2 quiet">{h.Zone}{h.Rack !== "" && `, ${h.Rack}`}</td>
      <td class="p4 quiet">{h.Program}</td>
      <td class="num">{checking && <Doctor h={h} close={() => check(false)} />}{showsData && <HostData h={h} close={() => showData(false)} />}<span class="row">
        <button class="btn small p3" onClick={() => showData(true)}>{dataWords.open}</button>
        <button class="btn small p2" disabled={!h.Up} onClick={() => check(true)}>{w.check}</button>
        <Scheduling h={h} busy={busy} run={run} />
      </span></td>
    </tr>
  );
}

function state(h: Host): VNode {
  if (!h.Up) return <Condition is="failed">down for {since(new Date(h.UpChanged))}</Condition>;
  if (h.Maintenance !== undefined) return <><Condition is="moving">cordoned</Condition><p class="why">in maintenance</p></>;
  if (h.Draining) return <Condition is={h.Guests === 0 ? "stopped" : "moving"}>{hostWords.draining(h.Guests)}</Condition>;
  if (h.Cordoned) return <Condition is="stopped">cordoned</Condition>;
  if (h.Trouble !== "") return <span class="state"><Mark is="warn" />not ready</span>;
  return <Condition is="running">up</Condition>;
}
