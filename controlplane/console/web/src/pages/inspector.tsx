/** Inspector's overview of all instances, the findings of one instance, and the operator's advisory feeds. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { dateOf } from "../data/commands.ts";
import { useLoaded } from "../data/hooks.ts";
import {
  feedPath, findingsOf, inspector, isEnabled, listFeeds, listScans, nameOf, pageOf, type Finding, type Package, type Scan,
} from "../data/inspector.ts";
import type { AdvisoryFeed } from "../data/types.gen.ts";
import { Link, When } from "../parts/cells.tsx";
import type { Form } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { List, type Row } from "../parts/list.tsx";
import { explained } from "../parts/mark.tsx";
import { Pager } from "../parts/pager.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { pageWords } from "../words/pages.ts";
import { natural } from "../words.ts";
import { inspectorWords as w } from "../words/inspector.ts";

/** The server computes the findings for each request, so these pages poll less often than others. */
const pollEvery = 20_000;

const severities = Object.keys(w.severities);
const shapes = { scanned: "running", notScanned: "failed", excluded: "stopped" } as const;
const statusOf = (s: Scan): VNode => explained(shapes[s.status], w.scan[s.status], s.why);

/** Without a current scan, a count is only a lower bound. */
function countOf(s: Scan, severity: string): string {
  const n = s.counts[severity] ?? 0;
  return s.status === "scanned" ? `${n}` : n > 0 ? `${n}+` : w.scan.unknown;
}

const worstFirst = (a: Scan, b: Scan): number =>
  severities.map((s) => (b.counts[s] ?? 0) - (a.counts[s] ?? 0)).find(Boolean) ?? natural(nameOf(a.id), nameOf(b.id));

async function settingRows(region: string): Promise<Row[]> {
  const on = await isEnabled(region), run = () => inspector(region, on ? "disable" : "enable", { resourceTypes: ["EC2"] });
  return [{
    id: region, cells: [explained(on ? "running" : "stopped", on ? w.setting.on : w.setting.off, w.setting.about)],
    actions: [on ? { name: w.setting.disable, sure: w.setting.disables, run } : { name: w.setting.enable, run }],
  }];
}

const scanRows = async (region: string): Promise<Row[]> => (await listScans(region)).sort(worstFirst).map((s) => ({
  id: s.id, actions: [],
  cells: [
    <Link to={pageOf(region, s.id)} name={nameOf(s.id)} />, statusOf(s),
    ...severities.map((severity) => <data value={s.counts[severity] ?? 0}>{countOf(s, severity)}</data>), <When at={dateOf(s.at)} />,
  ],
}));

const countColumns = Object.entries(w.severities).map(([severity, title]) => [title, severity === "all" ? "num" : "num p2"] as const);

export const Vulnerabilities = (): VNode => (
  <>
    <Head />
    <List title={w.setting.title} none="" load={settingRows} columns={[[w.status, "tall"]]} />
    <List polled={pollEvery} title={w.scan.title} none={w.scan.none} load={scanRows}
      columns={[[w.scan.instance], [w.status, "tall"], ...countColumns, [w.scan.last, "p3"]]} />
  </>
);

const installed = (p: Package): string => `${p.name} ${p.epoch ? `${p.epoch}:` : ""}${p.version}${p.release ? `-${p.release}` : ""}`;

function findingRow(f: Finding): Row {
  const details = f.packageVulnerabilityDetails, packages = details?.vulnerablePackages ?? [], advice = f.remediation.recommendation.text;
  return {
    id: f.findingArn, actions: [],
    cells: [
      f.severity.charAt(0) + f.severity.slice(1).toLowerCase(),
      <div class="reason">
        {details ? <a class="link" href={details.sourceUrl} target="_blank" rel="noreferrer">{f.title}</a> : f.title}
        {f.description !== advice && <p class="quiet">{f.description}</p>}
        <p class="why">{advice}</p>
      </div>,
      <>{packages.slice(0, 3).map((p) => <p>{installed(p)}</p>)}{packages.length > 3 && w.finding.more(packages.length - 3)}</>,
    ],
  };
}

function Findings({ region, scan, fixable }: { region: string; scan: Scan; fixable: boolean }): VNode {
  const [n, setPage] = useState(0);
  const [tokens, setTokens] = useState<Readonly<Record<number, string | undefined>>>({});
  const load = async (): Promise<Row[]> => {
    const { findings = [], nextToken } = await findingsOf(region, scan.id, fixable, tokens[n]);
    setTokens((known) => ({ ...known, [n + 1]: nextToken }));
    return findings.map(findingRow);
  };

  const none = scan.status !== "scanned" ? w.finding.unknown : fixable ? w.finding.noFixes : w.finding.none;
  return (
    <>
      <List global paged polled={pollEvery} key={n} title={w.finding.title} none={none} load={load}
        columns={[[w.finding.severity], [w.finding.one, "tall"], [w.finding.installed, "p2 tall"]]} />
      <Pager n={n} hasNext={Boolean(tokens[n + 1])} go={setPage} />
    </>
  );
}

export function InstanceFindings({ region, id }: { region: string; id: string }): VNode {
  const [scans, failure] = useLoaded(() => listScans(region, id), [useCloud().rest], { pause: () => pollEvery });
  const scan = scans?.[0], fixable = useRoute().searchParams.has("fixable");
  if (!scan) return <><Head /><ErrorMessage of={failure} />{scans && <p class="quiet">{w.scan.missing}</p>}</>;

  // New counts lead back to the first page, because a later page may have become empty.
  return (
    <>
      <Head title={nameOf(id)}><a class="btn small push" href={`/instances/${id}`}>{w.finding.open}</a></Head>
      <div>
        {statusOf(scan)}
        <p class="quiet">{Object.entries(w.severities).map(([severity, title]) => `${title}: ${countOf(scan, severity)}`).join(" · ")}</p>
      </div>
      <nav class="tabs" aria-label={w.finding.title}>
        <a href={pageOf(region, id)} aria-current={fixable ? undefined : "page"}>{w.finding.all}</a>
        <a href={`${pageOf(region, id)}?fixable`} aria-current={fixable ? "page" : undefined}>{w.finding.fixable}</a>
      </nav>
      <Findings key={`${fixable} ${scan.counts["all"]}`} region={region} scan={scan} fixable={fixable} />
    </>
  );
}

const addFeed: Form = {
  action: w.feed.add, text: w.feed.adds,
  fields: [
    { kind: "text", name: "release", label: w.feed.release, help: w.feed.releaseHelp },
    { kind: "text", name: "url", label: w.feed.url, help: w.feed.urlHelp, optional: true },
  ],
  run: (v) => json(feedPath(v.text("release")), "PUT", { url: v.text("url") }),
};

function feedState(f: AdvisoryFeed): VNode {
  if (f.loading) return explained("pending", w.feed.loading);
  return f.problem ? explained("failed", w.feed.problem, f.problem) : explained("running", w.feed.current);
}

const feedRows = async (): Promise<Row[]> => (await listFeeds()).map((f) => ({
  id: f.release,
  cells: [f.release, feedState(f), f.count, <When at={f.newest ? new Date(f.newest) : null} />, <p class="reason">{f.url ?? w.feed.imported}</p>],
  actions: [
    ...f.url && !f.loading ? [{ name: w.feed.download, run: () => json(feedPath(f.release), "PUT", { url: f.url }) }] : [],
    { name: pageWords.lists.delete, sure: w.feed.goes(f.release), run: () => json(feedPath(f.release), "DELETE") },
  ],
}));

export const AdvisoryFeeds = (): VNode => (
  <List main global polled title={w.feed.title} none={w.feed.none} load={feedRows} create={[addFeed]}
    columns={[[w.feed.release], [w.status, "tall"], [w.feed.count, "num p2"], [w.feed.newest, "p2"], [w.feed.source, "p3 tall"]]} />
);
