/** Graphs of metrics over the last hour, day or week. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { cloudwatch, type Params } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import { pageWords } from "../words/pages.ts";
import { Chart } from "./chart.tsx";

const w = pageWords.graphs;

/** The number of periods in a graph, by the seconds of one period. */
const periods = new Map([[60, 60], [300, 288], [1800, 336]]);
const spans = [[60, w.hour], [300, w.day], [1800, w.week]] as const;

/** A period's start in seconds since 1970, and its value. */
type Point = readonly [time: number, value: number];

/** Returns the start of each period up to the current period. */
function timesOf(period: number): number[] {
  const last = Math.floor(Date.now() / 1000 / period), n = periods.get(period) ?? 0;
  return Array.from({ length: n + 1 }, (_, k) => (last - n + k) * period);
}

/** A metric by its namespace, its name, and names and values of dimensions; or an expression over others. */
export interface Query { readonly id: string; readonly metric: readonly string[]; readonly stat: string; readonly expression?: string }

/** A result of the query `id`. An expression can have several results, such as the two edges of a band. */
interface Series { readonly id: string; readonly label: string; readonly points: readonly Point[] }

async function load(region: string, queries: readonly Query[], period: number): Promise<Series[]> {
  const times = timesOf(period), start = (times[0] ?? 0) * 1000;
  const params: Params = { StartTime: new Date(start).toISOString(), EndTime: new Date(start + times.length * period * 1000).toISOString(), ScanBy: "TimestampAscending" };
  queries.forEach(({ id, metric: [namespace, name, ...dimensions], stat, expression }, n) => {
    const query: Params = expression !== undefined ? { Expression: expression } : { "MetricStat.Stat": stat, "MetricStat.Period": period, "MetricStat.Metric.Namespace": namespace, "MetricStat.Metric.MetricName": name };
    dimensions.forEach((text, d) => (query[`MetricStat.Metric.Dimensions.member.${(d >> 1) + 1}.${d % 2 === 0 ? "Name" : "Value"}`] = text));
    for (const [member, value] of Object.entries({ Id: id, ...query })) params[`MetricDataQueries.member.${n + 1}.${member}`] = value;
  });
  const results = (await cloudwatch(region, "GetMetricData", params)).list("MetricDataResults");
  return results.map((r) => {
    const values = r.list("Values");
    const points = r.list("Timestamps").map((t, n): Point => [Math.round(Date.parse(t.text()) / 1000 / period) * period, Number(values[n]?.text())]);
    return { id: r.text("Id"), label: r.text("Label"), points };
  });
}

/** The results of the queries, asked for every ten seconds while the page is seen. */
export function usePoints(region: string, queries: readonly Query[], period: number): [Series[], unknown] {
  const keys = [region, JSON.stringify(queries), period];
  const [data = [], error] = useLoaded(() => load(region, queries, period), keys, { keep: true, pause: () => 10_000 });
  return [data, error];
}

/** The seconds of one period, and the menu that chooses them. */
export function usePeriod(): [number, VNode] {
  const [period, set] = useState<number>(spans[0][0]);
  return [period, <select class="push" aria-label={w.span} onChange={(e) => set(Number(e.currentTarget.value))}>{spans.map(([p, label]) => <option value={p}>{label}</option>)}</select>];
}

interface Props {
  readonly title: string;
  readonly period: number;
  readonly lines: readonly { readonly label: string; readonly points: readonly Point[] }[];
  readonly shown: (value: number) => string;
  /** The scale goes up to this at least. */
  readonly top?: number;
}

export function Graph({ period, lines, ...rest }: Props): VNode {
  const times = timesOf(period);
  const aligned = lines.map(({ label, points }) => {
    const byTime = new Map(points);
    return { label, values: times.map((time) => byTime.get(time) ?? null) };
  });
  return <Chart {...rest} times={times} lines={aligned} />;
}

export const percent = (value: number): string => `${value.toFixed(value > 0 && value < 10 ? 1 : 0)}%`;

export function rate(perSecond: number): string {
  const power = Math.max(0, Math.min(3, Math.floor(Math.log10(perSecond) / 3)));
  return `${Number((perSecond / 1000 ** power).toPrecision(3))} ${["B", "kB", "MB", "GB"][power]}/s`;
}

/** The metrics of an instance or a host. `disk` is the prefix of its disk metrics. A sample counts the bytes of `seconds`. */
interface Machine { readonly region: string; readonly metric: (name: string) => string[]; readonly disk: string; readonly seconds: number; readonly ioWait?: boolean }

/** The graphs of a machine's CPU, memory, disk and network. `empty` is true if the answer has no points. */
export function useUsage(m: Machine, period: number): [figures: VNode, error: unknown, empty: boolean] {
  const share = { shown: percent, top: 100, divisor: 1 }, bytes = { shown: (n: number) => rate(n), top: 1000, divisor: m.seconds };
  const graphs = [
    { ...share, title: w.cpu, lines: m.ioWait === true ? [["CPUUtilization", w.busy], ["IOWait", w.ioWait]] as const : [["CPUUtilization", ""]] as const },
    { ...share, title: w.memory, lines: [["MemoryUtilization", ""]] },
    { ...bytes, title: w.disk, lines: [[`${m.disk}ReadBytes`, w.read], [`${m.disk}WriteBytes`, w.written]] },
    { ...bytes, title: w.network, lines: [["NetworkIn", w.received], ["NetworkOut", w.sent]] },
  ] as const;
  const queries = graphs.flatMap((g) => g.lines.map(([name]) => ({ id: `m${name}`, metric: m.metric(name), stat: "Average" })));
  const [data, error] = usePoints(m.region, queries, period);

  const pointsOf = (name: string, divisor: number): readonly Point[] =>
    (data.find((r) => r.id === `m${name}`)?.points ?? []).map(([time, value]) => [time, value / divisor]);
  const figures = graphs.map((g) => <Graph {...g} period={period} lines={g.lines.map(([name, label]) => ({ label, points: pointsOf(name, g.divisor) }))} />);
  return [<div class="figures">{figures}</div>, error, data.length > 0 && data.every((r) => r.points.length === 0)];
}
