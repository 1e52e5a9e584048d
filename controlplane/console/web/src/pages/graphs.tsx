/** What an instance has used, from CloudWatch. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { cloudwatch, type Params } from "../data/api.ts";
import type { Instance } from "../data/cloud.ts";
import { Part, Wrong } from "../parts/parts.tsx";
import { words } from "../words.ts";

const w = words.graphs;

interface Kind {
  readonly title: string;
  /** The metrics are percentages; else they count bytes. */
  readonly percent: boolean;
  readonly lines: readonly (readonly [metric: string, label: string])[];
}

const kinds: readonly Kind[] = [
  { title: w.cpu, percent: true, lines: [["CPUUtilization", ""]] },
  { title: w.memory, percent: true, lines: [["MemoryUtilization", ""]] },
  { title: w.disk, percent: false, lines: [["EBSReadBytes", w.read], ["EBSWriteBytes", w.written]] },
  { title: w.network, percent: false, lines: [["NetworkIn", w.received], ["NetworkOut", w.sent]] },
];

/** A graph has this many periods. */
const width = 60;
const height = 100;
const spans = [[60, w.hour], [1500, w.day], [10800, w.week]] as const;

/** A period's number from the left, and its value. */
type Point = readonly [x: number, value: number];

async function load(i: Instance, period: number): Promise<Map<string, Point[]>> {
  const start = (Math.floor(Date.now() / 1000 / period) - width) * period * 1000;
  const params: Params = { StartTime: new Date(start).toISOString(), EndTime: new Date(start + (width + 1) * period * 1000).toISOString(), ScanBy: "TimestampAscending" };
  kinds.flatMap((k) => k.lines).forEach(([metric], n) => {
    const stat = { Stat: "Average", Period: period, "Metric.Namespace": "AWS/EC2", "Metric.MetricName": metric, "Metric.Dimensions.member.1.Name": "InstanceId", "Metric.Dimensions.member.1.Value": i.id };
    params[`MetricDataQueries.member.${n + 1}.Id`] = `m${metric}`;
    for (const [name, value] of Object.entries(stat)) params[`MetricDataQueries.member.${n + 1}.MetricStat.${name}`] = value;
  });
  const results = (await cloudwatch(i.region, "GetMetricData", params)).list("MetricDataResults");
  return new Map(results.map((r) => {
    const values = r.list("Values");
    return [r.text("Id").slice(1), r.list("Timestamps").map((t, n): Point => [Math.round((Date.parse(t.text()) - start) / 1000 / period), Number(values[n]?.text())])];
  }));
}

/** Bytes are counted by the minute, and shown by the second. */
function shown(kind: Kind, value: number): string {
  if (kind.percent) return `${value.toFixed(value > 0 && value < 10 ? 1 : 0)}%`;
  const power = Math.max(0, Math.min(3, Math.floor(Math.log10(value / 60) / 3)));
  return `${Math.round(value / 60 / 1000 ** power)} ${["B", "kB", "MB", "GB"][power]}/s`;
}

/** The line is broken where a period has no data. A point alone is a dot. */
const path = (points: readonly Point[], top: number): string =>
  points.map(([x, value], n) => `${points[n - 1]?.[0] === x - 1 ? "L" : "M"}${x} ${(height * (1 - value / top)).toFixed(1)}h0`).join("");

function Graph({ kind, data }: { kind: Kind; data: Map<string, Point[]> }): VNode {
  const lines = kind.lines.map(([metric, label]) => ({ label, points: data.get(metric) ?? [] }));
  const peak = Math.max(0, ...lines.flatMap((l) => l.points.map(([, value]) => value)));
  return (
    <figure>
      <figcaption class="row wrap">
        <b>{kind.title}</b>
        {lines.map((l, n) => l.points.length > 0 && <span class={`line-${n}`}>{shown(kind, l.points.at(-1)?.[1] ?? 0)} {l.label}</span>)}
      </figcaption>
      <svg class="graph" viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" aria-hidden="true">
        <path class="grid" d={`M0 0H${width}M0 ${height / 2}H${width}M0 ${height}H${width}`} />
        {lines.map((l, n) => <path class={`line-${n}`} d={path(l.points, kind.percent ? 100 : Math.max(peak, 1))} />)}
      </svg>
      <span class="faint">{lines.some((l) => l.points.length > 0) ? w.peak(shown(kind, peak)) : w.noData}</span>
    </figure>
  );
}

export function Graphs({ i }: { i: Instance }): VNode {
  const [period, setPeriod] = useState<number>(spans[0][0]);
  const [data, setData] = useState(new Map<string, Point[]>());
  const [wrong, setWrong] = useState<unknown>(null);
  useEffect(() => {
    let current = true;
    const look = (): void => {
      if (document.hidden) return;
      load(i, period).then((d) => current && (setData(d), setWrong(null)), (e: unknown) => current && setWrong(e));
    };
    look();
    const timer = setInterval(look, 10_000);
    return () => {
      current = false;
      clearInterval(timer);
    };
  }, [i.id, period]);
  const choice = <select class="push" aria-label={w.span} onChange={(e) => setPeriod(Number(e.currentTarget.value))}>{spans.map(([p, label]) => <option value={p}>{label}</option>)}</select>;
  return (
    <div class="graphs">
      <Part title={w.title} more={choice}>
        <Wrong of={wrong} />
        <div class="figures">{kinds.map((k) => <Graph kind={k} data={data} />)}</div>
      </Part>
    </div>
  );
}
