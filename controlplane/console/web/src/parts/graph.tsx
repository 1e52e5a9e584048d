/** Graphs of metrics over the last hour, day or week. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { cloudwatch, type Params } from "../data/api.ts";
import { words } from "../words.ts";

const w = words.graphs;

/** A graph has this many periods. */
const width = 60;
const height = 100;
const spans = [[60, w.hour], [1500, w.day], [10800, w.week]] as const;

/** A period's number from the left, and its value. */
export type Point = readonly [x: number, value: number];

/** A metric by its namespace, its name, and names and values of dimensions; or an expression over others. */
export interface Query { readonly id: string; readonly metric: readonly string[]; readonly stat: string; readonly expression?: string }

async function load(region: string, queries: readonly Query[], period: number): Promise<Map<string, Point[]>> {
  const start = (Math.floor(Date.now() / 1000 / period) - width) * period * 1000;
  const params: Params = { StartTime: new Date(start).toISOString(), EndTime: new Date(start + (width + 1) * period * 1000).toISOString(), ScanBy: "TimestampAscending" };
  queries.forEach(({ id, metric: [namespace, name, ...dimensions], stat, expression }, n) => {
    const query: Params = expression !== undefined ? { Expression: expression } : { "MetricStat.Stat": stat, "MetricStat.Period": period, "MetricStat.Metric.Namespace": namespace, "MetricStat.Metric.MetricName": name };
    dimensions.forEach((text, d) => (query[`MetricStat.Metric.Dimensions.member.${(d >> 1) + 1}.${d % 2 === 0 ? "Name" : "Value"}`] = text));
    for (const [member, value] of Object.entries({ Id: id, ...query })) params[`MetricDataQueries.member.${n + 1}.${member}`] = value;
  });
  const results = (await cloudwatch(region, "GetMetricData", params)).list("MetricDataResults");
  return new Map(results.map((r) => {
    const values = r.list("Values");
    return [r.text("Id"), r.list("Timestamps").map((t, n): Point => [Math.round((Date.parse(t.text()) - start) / 1000 / period), Number(values[n]?.text())])];
  }));
}

/** The points of each query by its id, asked for every ten seconds while the page is seen. */
export function usePoints(region: string, queries: readonly Query[], period: number): [Map<string, Point[]>, unknown] {
  const [data, setData] = useState(new Map<string, Point[]>());
  const [wrong, setWrong] = useState<unknown>(null);
  useEffect(() => {
    let current = true;
    const look = (): void => {
      if (document.hidden) return;
      load(region, queries, period).then((d) => current && (setData(d), setWrong(null)), (e: unknown) => current && setWrong(e));
    };
    look();
    const timer = setInterval(look, 10_000);
    return () => {
      current = false;
      clearInterval(timer);
    };
  }, [region, JSON.stringify(queries), period]);
  return [data, wrong];
}

/** The seconds of one period, and the menu that chooses them. */
export function usePeriod(): [number, VNode] {
  const [period, set] = useState<number>(spans[0][0]);
  return [period, <select class="push" aria-label={w.span} onChange={(e) => set(Number(e.currentTarget.value))}>{spans.map(([p, label]) => <option value={p}>{label}</option>)}</select>];
}

/** The line is broken where a period has no data. A point alone is a dot. */
const path = (points: readonly Point[], bottom: number, top: number): string =>
  points.map(([x, value], n) => `${points[n - 1]?.[0] === x - 1 ? "L" : "M"}${x} ${(height * (top - value) / (top - bottom)).toFixed(1)}h0`).join("");

interface Props {
  readonly title: string;
  readonly lines: readonly { readonly label: string; readonly points: readonly Point[] }[];
  readonly shown: (value: number) => string;
  /** The scale goes up to this at least. */
  readonly top?: number;
}

export function Graph({ title, lines, shown, top = 0 }: Props): VNode {
  const values = lines.flatMap((l) => l.points.map(([, value]) => value)), peak = Math.max(...values);
  return (
    <figure>
      <figcaption class="row wrap">
        <b>{title}</b>
        {lines.map((l, n) => l.points.length > 0 && <span class={`line-${n % 4}`}>{shown(l.points.at(-1)?.[1] ?? 0)} {l.label}</span>)}
      </figcaption>
      <svg class="graph" viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" aria-hidden="true">
        <path class="grid" d={`M0 0H${width}M0 ${height / 2}H${width}M0 ${height}H${width}`} />
        {lines.map((l, n) => <path class={`line-${n % 4}`} d={path(l.points, Math.min(0, ...values), Math.max(peak, top, 0) || 1)} />)}
      </svg>
      <span class="faint">{values.length > 0 ? w.peak(shown(peak)) : w.noData}</span>
    </figure>
  );
}
