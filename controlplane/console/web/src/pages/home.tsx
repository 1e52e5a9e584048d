/** The first page. The operator sees the whole cloud, and other users see their account. */
import type { ComponentChildren, VNode } from "preact";
import { condition, useCloud } from "../data/cloud.ts";
import { fleetLink } from "../data/fleet.ts";
import { useOverview } from "../data/overview.ts";
import { useProblems } from "../data/problems.ts";
import type { Overview, Problem } from "../data/types.gen.ts";
import { Later } from "../parts/later.tsx";
import { Loading } from "../parts/layout.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { ProblemList } from "../parts/problems.tsx";
import { words } from "../words.ts";
import { homeWords as w } from "../words/home.ts";
import { CapacityTiles, HostCards } from "./home-hosts.tsx";
import { AccountTiles, OwnInstances } from "./home-instances.tsx";
import { Setup } from "./home-setup.tsx";

/** The page shows at most this many problems of each severity. */
const shown = 4;

interface Attention {
  readonly title: string;
  /** The critical problems, the warnings, and the notices. Each is null if there are none. */
  readonly critical: VNode | null;
  readonly warnings: VNode | null;
  readonly notices: VNode | null;
}

function useAttention(): Attention {
  const [list, failure] = useProblems({ limit: 200 });
  const countOf = (severity: string): number => list?.counts?.[severity] ?? 0;
  const listOf = (severity: string): VNode | null => {
    const some = (list?.problems ?? []).filter((p: Problem) => p.severity === severity && p.muted !== true).slice(0, shown);
    if (countOf(severity) === 0) return null;
    return (
      <div class="stack">
        {some.length > 0 && <ProblemList of={some} />}
        {countOf(severity) > some.length && <a class="more" href="/problems">{w.allProblems(countOf(severity))}</a>}
      </div>
    );
  };

  const urgent = countOf("critical") + countOf("warning");
  const unknown = failure !== null && <div><b>{w.problemsUnknown}</b><ErrorMessage of={failure} /></div>;
  const notices = listOf("notice");
  return {
    // An old answer must not claim that all is well.
    title: urgent > 0 ? w.wrong(urgent) : list === undefined || failure !== null ? w.title : w.well,
    critical: unknown || listOf("critical"),
    warnings: listOf("warning"),
    notices: notices && <Part title={w.advice}>{notices}</Part>,
  };
}

const Heading = ({ title, children }: { title: string; children: ComponentChildren }): VNode => (
  <div class="head"><h1>{title}</h1><p class="sum">{children}</p></div>
);

/** The lower part of the page, which waits for the account's instances. */
function Activity(): VNode {
  const c = useCloud();
  return (
    <div class="panels">
      <OwnInstances />
      {c.loaded && <Later load={async () => (await import("./home-events.tsx")).Latest} with={{}} />}
    </div>
  );
}

function Summary({ of }: { of: Overview }): VNode {
  return (
    <>
      {w.running(of.running, of.hosts_up)}
      {of.running_elsewhere > 0 && <>, <a href={fleetLink()}>{w.elsewhere(of.running_elsewhere)}</a></>}.
      {of.stranded > 0 && ` ${w.stranded(of.stranded)}`}
    </>
  );
}

function OperatorHome(): VNode {
  const [overview, failure] = useOverview();
  const { title, critical, warnings, notices } = useAttention();
  return (
    <>
      <Heading title={title}>{overview !== undefined && <Summary of={overview} />}</Heading>
      {critical}
      {failure !== null && <div><b>{words.home.hostsUnknown}</b><ErrorMessage of={failure} /></div>}
      {overview === undefined && failure === null && <Loading />}
      {overview !== undefined && <><Setup of={overview.setup} /><CapacityTiles of={overview} /><HostCards of={overview} /></>}
      {warnings}
      {overview?.hosts?.some((h) => h.cpu_percent !== undefined) === true
        && <Later load={async () => (await import("./home-load.tsx")).HostsLoad} with={{ hosts: overview.hosts }} />}
      {notices}
      {(overview !== undefined || failure !== null) && <Activity />}
    </>
  );
}

function AccountHome(): VNode {
  const c = useCloud();
  const { title, critical, warnings, notices } = useAttention();
  const running = [...c.instances.values()].filter((i) => condition(i).shape === "running").length;
  const known = c.loaded && c.failure === null;
  return (
    <>
      <Heading title={title}>{known && `${w.running(running, 0)}.`}</Heading>
      {critical}
      {known && <AccountTiles />}
      {warnings}
      <Activity />
      {notices}
    </>
  );
}

export const Home = (): VNode => (useCloud().session?.operator === true ? <OperatorHome /> : <AccountHome />);
