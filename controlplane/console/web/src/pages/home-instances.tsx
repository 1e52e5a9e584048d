/** The account's own instances and quotas on the first page. */
import { Boxes, Cpu, HardDrive, MemoryStick } from "lucide";
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { json } from "../data/api.ts";
import { byNeed, condition, useCloud, type Instance } from "../data/cloud.ts";
import { consoleLink } from "../data/instance-actions.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Quota } from "../data/types.gen.ts";
import { Loading, Panel, Tile } from "../parts/layout.tsx";
import { Mark, Named } from "../parts/mark.tsx";
import { count, plural, states, words } from "../words.ts";
import { homeWords as w } from "../words/home.ts";
import { Empty } from "./instances-empty.tsx";

/** Up to this many instances of a kind are shown by name. More are shown as squares. */
const written = 8;
/** At most this many instances get a square. Instances that need attention come first. */
const squares = 400;
/** A quota of this size stands for no limit. */
const unlimited = 1_000_000_000;

const quotaTiles = [["vcpus-standard", Cpu, ""], ["memory-gib", MemoryStick, " GiB"], ["volume-gib", HardDrive, " GiB"]] as const;

/** Quotas count in one region, so a cloud with several regions shows none here. Neither does a user who may not read them. */
export function AccountTiles(): VNode {
  const c = useCloud();
  const load = async (): Promise<Quota[]> => (c.regions.length === 1 ? json(`quotas/${c.firstRegion}`) : []);
  const [quotas] = useLoaded(load, [c.instances], { delay: 300 });
  const all = [...c.instances.values()];
  const countOf = (state: string): number => all.filter((i) => condition(i).shape === state).length;

  return (
    <div class="tiles">
      <Tile title={w.runningTile} icon={Boxes} value={count(countOf("running"))} note={w.stopped(countOf("stopped"))} />
      {quotaTiles.map(([name, icon, unit]) => {
        const { used, limit } = quotas?.find((q) => q.name === name) ?? { limit: 0 };
        if (used === undefined) return null;
        const ofLimit = limit >= unlimited ? { unit } : { unit: w.of(count(limit) + unit), share: used / Math.max(1, limit) };
        return <Tile key={name} title={w.quotas[name]} icon={icon} value={count(used)} {...ofLimit} />;
      })}
    </div>
  );
}

export function OwnInstances(): VNode | null {
  const c = useCloud();
  const all = useMemo(() => [...c.instances.values()].filter((i) => i.state !== "terminated").sort(byNeed), [c.instances, c.troubles]);
  if (c.failure !== null && all.length === 0) return null; // the frame shows the failure
  if (c.loaded && all.length === 0) return <div class="panel"><Empty /></div>;

  const groups = all.length <= written ? [] : kinds(all);
  return (
    <Panel title={c.session?.operator === true ? w.yourInstances : w.instances} more={<a class="push" href="/instances">{w.allInstances}</a>}>
      <PlannedStops all={all} />
      {all.length === 0 && <Loading />}
      <ul>
        {all.length <= written && all.map((i) => <Single key={i.id} i={i} />)}
        {groups.slice(0, written).map(([name, list]) => <Kind key={name} name={name} list={list} />)}
      </ul>
      {groups.length > written && <span class="faint more">{w.others(groups.slice(written).flatMap(([, list]) => list).length)}</span>}
    </Panel>
  );
}

/** One instance with its address. */
const Single = ({ i }: { i: Instance }): VNode => (
  <li class="single">
    <Named i={i} />
    <span class="quiet cut p3">{i.type}</span>
    <span class="cut">{i.publicAddress || i.address || i.ipv6}</span>
    {i.state === "running"
      ? <a class="num" href={consoleLink(i)} aria-label={`${words.actions.console}: ${i.name || i.id}`}>{words.actions.console}</a>
      : <span class="num quiet">{states[i.state]}</span>}
  </li>
);

/** Groups instances by the stem of their names: web-1 and web-2 are of the kind web. The largest group comes first. */
function kinds(all: readonly Instance[]): [string, Instance[]][] {
  const by = new Map<string, Instance[]>();
  for (const i of all) {
    const kind = i.name === "" ? i.type : i.name.replace(/[-_. ]*\d+$/, "") || i.name;
    (by.get(kind) ?? by.set(kind, []).get(kind))?.push(i);
  }
  return [...by].sort(([a, some], [b, others]) => others.length - some.length || a.localeCompare(b));
}

function Kind({ name, list }: { name: string; list: readonly Instance[] }): VNode {
  if (list.length === 1 && list[0] !== undefined) return <Single i={list[0]} />;
  const up = list.filter((i) => condition(i).shape === "running").length;
  return (
    <li class="group">
      <a class="name" href={`/instances?find=${encodeURIComponent(name)}`} title={name}><b>{name}</b></a>
      <span class="num">{count(up)}<span class="faint"> of {count(list.length)}</span></span>
      {list.length > written
        ? <span class="cells" role="img" aria-label={plural(list.length, "instance")}>{list.slice(0, squares).map((i) => <i class={condition(i).shape} title={`${i.name || i.id}: ${condition(i).label}`} />)}{list.length > squares && <span class="faint others">{w.others(list.length - squares)}</span>}</span>
        : <span class="names">{list.map((i) => <Named i={i} />)}</span>}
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
        <li key={why} class="event"><Mark is="stopped" /><div><p>{w.plannedStop(n)}</p><p class="why">{why}</p></div></li>
      ))}
    </ul>
  );
}
