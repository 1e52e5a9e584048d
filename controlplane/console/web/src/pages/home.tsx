import type { VNode } from "preact";
import { ec2, messageOf } from "../data/api.ts";
import { useBackups } from "../data/backups.ts";
import { byNeed, condition, type Cloud, type Instance } from "../data/cloud.ts";
import { useEverywhere } from "../data/everywhere.ts";
import { fleetLink, useFleet } from "../data/fleet.ts";
import { lastFailures, snapshotsOf, type Snapshot } from "../data/snapshots.ts";
import type { Host } from "../data/types.gen.ts";
import { Head } from "../parts/head.tsx";
import { Later } from "../parts/later.tsx";
import { Mark, Named } from "../parts/mark.tsx";
import { Meter, Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { count, plural, since, states, words } from "../words.ts";
import { Empty } from "./instances.tsx";

/** Up to this many instances of a kind are shown by name. More are shown as squares. */
const written = 12;
/** At most this many instances get a square. Instances that need attention come first. */
const squares = 400;

export function Home(): VNode {
  const c = useFleet();
  const all = [...c.instances.values()].filter((i) => i.state !== "terminated").sort(byNeed);
  const broken = all.filter((i) => i.state === "failed");
  const impaired = all.filter((i) => i.state === "running" && condition(i).shape === "failed");
  const moving = all.filter((i) => i.state === "pending" || i.state === "stopping" || i.state === "moving");
  const down = c.hosts.filter((h) => !h.Up || h.Trouble !== "");
  const failed = useEverywhere((r) => [snapshotsOf(r).then(lastFailures)]);
  const operators = useOperatorProblems(c);
  const n = broken.length + impaired.length + down.length + failed.length + operators.length;
  const known = c.failure === null && (c.loaded || all.length > 0);
  if (known && all.length === 0 && n === 0 && c.fleet.Instances.length === 0) return <><Head /><Empty /></>;
  return (
    <>
      <div class="head"><h1>{n > 0 ? words.home.wrong(n) : known ? words.home.well : words.home.title}</h1><p class="sum">{known && <Summary c={c} own={all} />}</p></div>
      <div class={c.hosts.length > 0 ? "home" : "home alone"}>
        <div class="stack">
          {n > 0 && <ul class="events">{operators}{down.map((h) => <Down h={h} />)}{broken.map((i) => <Stopped i={i} />)}{impaired.slice(0, written).map((i) => <Impaired i={i} />)}{failed.slice(0, written).map((s) => <FailedSnapshot s={s} all={all} />)}</ul>}
          <PlannedStops all={all} />
          {c.loaded && <Later load={async () => (await import("./attention.tsx")).Attention} with={{}} />}
          {moving.length > 0 && (
            <Part title={words.home.motion}>
              <ul class="events">{moving.slice(0, written).map((i) => <li class="event"><Mark is={i.state} /><p><a class="name" href={`/instances/${i.id}`}><b>{i.name || i.id}</b></a> {states[i.state]}</p></li>)}</ul>
            </Part>
          )}
          {all.length > 0 && <Part title={words.home.running} more={all.length > written && <span class="faint push p2">{words.home.squares}</span>}>
            <ul>{all.length <= written ? all.map((i) => <Single i={i} />) : kinds(all).map(([name, list]) => <Kind name={name} list={list} />)}</ul>
          </Part>}
          {c.loaded && <Later load={async () => (await import("./attention.tsx")).Latest} with={{}} />}
        </div>
        {c.hosts.length > 0 && (
          <div class="stack">
            <Part title={words.home.room} more={<a class="push" href="/hosts">{words.hosts.title}</a>}><ul>{c.hosts.map((h) => <Room h={h} />)}</ul></Part>
            {c.hosts.some((h) => h.CephMiB !== undefined) && <Later load={async () => (await import("./ceph.tsx")).Ceph} with={{ withDisks: false }} />}
            {c.loaded && <Later load={async () => (await import("./outlook.tsx")).IfItDies} with={{}} />}
          </div>
        )}
      </div>
    </>
  );
}

/** Counts the running instances. For the operator, this includes the instances of other accounts. */
function Summary({ c, own }: { c: Cloud; own: readonly Instance[] }): VNode {
  const others = c.fleet.Instances.filter((i) => i.Account !== c.session?.account);
  const elsewhere = others.filter((i) => i.State === "running").length, here = own.filter((i) => i.state === "running").length;
  return <>{words.home.sum(here + elsewhere, c.hosts.length)}{others.length > 0 && <>, <a href={fleetLink()}>{words.home.elsewhere(elsewhere)}</a></>}.</>;
}

/** Returns a list item for each problem that only the operator sees. A check that fails is a problem too. */
function useOperatorProblems(c: Cloud): VNode[] {
  const [backups, failure] = useBackups(30);
  const reasonOf = (e: unknown): string[] => (e === null ? [] : [messageOf(e)]);
  const problems = [
    { title: words.home.backups, to: "/backups", reasons: backups?.problems ?? [] },
    { title: words.home.backupsUnknown, to: "/backups", reasons: reasonOf(failure) },
    { title: words.home.hostsUnknown, to: "/hosts", reasons: reasonOf(c.operatorFailure) },
  ];
  return problems.filter((p) => p.reasons.length > 0).map(({ title, to, reasons }) => (
    <li key={title} class="event"><Mark is="failed" /><div><p><a href={to}>{title}</a></p>{reasons.map((text) => <p class="why">{text}</p>)}</div></li>
  ));
}

/** One instance with its address. The instance's page begins with its serial console. */
const Single = ({ i }: { i: Instance }): VNode => (
  <li class="single">
    <Named i={i} />
    <span class="quiet cut p2">{i.type}</span>
    <span class="cut">{i.publicAddress || i.address || i.ipv6}</span>
    {i.state === "running"
      ? <a class="num" href={`/instances/${i.id}`} aria-label={`${words.actions.console}: ${i.name || i.id}`}>{words.actions.console}</a>
      : <span class="num quiet">{states[i.state]}</span>}
  </li>
);

/** Groups instances by the stem of their names: web-1 and web-2 are of the kind web. */
function kinds(all: readonly Instance[]): [string, Instance[]][] {
  const by = new Map<string, Instance[]>();
  for (const i of all) {
    const kind = i.name === "" ? i.type : i.name.replace(/[-_. ]*\d+$/, "") || i.name;
    (by.get(kind) ?? by.set(kind, []).get(kind))?.push(i);
  }
  return [...by].sort(([a], [b]) => a.localeCompare(b));
}

function Kind({ name, list }: { name: string; list: readonly Instance[] }): VNode {
  if (list.length === 1 && list[0] !== undefined) return <Single i={list[0]} />;
  const up = list.filter((i) => i.state === "running").length;
  return (
    <li class="group">
      <a class="name" href={`/instances?find=${encodeURIComponent(name)}`} title={name}><b>{name}</b></a>
      <span class="num">{count(up)}<span class="faint"> of {count(list.length)}</span></span>
      {list.length > written
        ? <span class="cells" role="img" aria-label={plural(list.length, "instance")}>{list.slice(0, squares).map((i) => <i class={condition(i).shape} title={`${i.name || i.id}: ${condition(i).label}`} />)}{list.length > squares && <span class="faint others">{words.home.others(list.length - squares)}</span>}</span>
        : <span class="names">{list.map((i) => <Named i={i} />)}</span>}
    </li>
  );
}

function Stopped({ i }: { i: Instance }): VNode {
  const [busy, error, run] = useWork();
  return (
    <li class="event">
      <Mark is="failed" />
      <div><p><a class="name" href={`/instances/${i.id}`}><b>{i.name || i.id}</b></a> {words.home.stopped}</p><p class="why">{i.why}</p><ErrorMessage of={error} /></div>
      <button class="btn" disabled={busy} onClick={() => run(async () => void await ec2(i.region, "StartInstances", { InstanceId: [i.id] }))}>{words.home.start}</button>
    </li>
  );
}

function Impaired({ i }: { i: Instance }): VNode {
  const { label, why } = condition(i);
  return (
    <li class="event">
      <Mark is="failed" />
      <div><p><a class="name" href={`/instances/${i.id}`}><b>{i.name || i.id}</b></a>: {label}</p><p class="why">{why || words.home.failsCheck}</p></div>
    </li>
  );
}

/** Says why somebody else has stopped instances, such as a teacher or a budget. That is not a problem. */
function PlannedStops({ all }: { all: readonly Instance[] }): VNode | null {
  const counts = new Map<string, number>();
  for (const i of all) if (i.state === "stopped" && i.reasonCode.startsWith("Server.")) counts.set(i.why, (counts.get(i.why) ?? 0) + 1);
  if (counts.size === 0) return null;
  return (
    <ul class="events">
      {[...counts].map(([why, n]) => (
        <li key={why} class="event"><Mark is="stopped" /><div><p>{words.home.plannedStop(n)}</p><p class="why">{why}</p></div></li>
      ))}
    </ul>
  );
}

function FailedSnapshot({ s, all }: { s: Snapshot; all: readonly Instance[] }): VNode {
  const i = all.find((x) => x.volumes.some((v) => v.id === s.volume));
  return (
    <li class="event">
      <Mark is="failed" />
      <div><p><a href={i === undefined ? "/storage/snapshots" : `/instances/${i.id}`}>{words.home.snapshot(i?.name || s.volume)}</a></p><p class="why">{s.reason}</p></div>
    </li>
  );
}

const Down = ({ h }: { h: Host }): VNode => (
  <li class="event"><Mark is={h.Up ? "warn" : "failed"} /><div><p><a class="name" href="/hosts"><b>{h.Name}</b></a> {h.Up ? "is not accepting new instances" : `${words.home.down} for ${since(new Date(h.UpChanged))}`}</p><p class="why">{h.Trouble || plural(h.Guests, "instance")}</p></div></li>
);

function Room({ h }: { h: Host }): VNode {
  const memory = h.MemoryMiB - (h.CephMiB ?? 0);
  const free = Math.max(0, memory - h.UsedMemoryMiB) / 1024;
  return <li class="room"><a class="cut" href="/hosts" title={h.Name}>{h.Name}</a><Meter share={memory <= 0 ? 0 : h.UsedMemoryMiB / memory} /><span class="num">{h.Draining ? (h.Guests === 0 ? "drained" : "draining") : `${free.toFixed(free < 10 ? 1 : 0)} GiB free`}</span></li>;
}
