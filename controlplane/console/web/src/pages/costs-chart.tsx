/** Stacked bars of a report's days or months, with the forecast on top. */
import type { VNode } from "preact";
import { dateOf, dayMs, stepOf, totalOf, type Report } from "../data/costs.ts";
import { money } from "../data/money.ts";
import { costWords as w } from "../words/costs.ts";

/** The number of groups that have their own colour. */
const colours = 5;

/** Returns the amounts of each bar: one for each named group, then all other groups, then the forecast. */
function barsOf({ query, rows, forecast }: Report, named: readonly string[]): Map<string, number[]> {
  const bars = new Map<string, number[]>(), now = Date.now(), end = Date.parse(query.end);
  const add = (time: string, layer: number, amount: number): void => {
    const bar = bars.get(time) ?? new Array<number>(colours + 2).fill(0);
    bars.set(time, bar.with(layer, (bar[layer] ?? 0) + Math.max(0, amount)));
  };
  const perMs = forecast === undefined || end <= now ? 0 : (forecast - totalOf(rows)) / (end - now);
  for (let day = Date.parse(query.start); day < end; day += dayMs) {
    add(stepOf(query, dateOf(day)), colours + 1, perMs * Math.min(dayMs, Math.max(0, day + dayMs - now)));
  }
  for (const r of rows) add(r.time, named.includes(r.group) ? named.indexOf(r.group) : colours, r.cost);
  return bars;
}

const sum = (amounts: readonly number[]): number => amounts.reduce((a, b) => a + b, 0);

/** `groups` has the most expensive group first. */
export function CostChart({ report, groups }: { report: Report; groups: readonly string[] }): VNode {
  const bars = [...barsOf(report, groups.slice(0, colours))], top = Math.max(...bars.map(([, bar]) => sum(bar)));
  const names = [...Array.from({ length: colours }, (_, n) => groups[n] || w.unset), w.others, w.forecast];
  const title = report.query.step === "day" ? w.daily : w.monthly;
  return (
    <figure class="cost-chart">
      <figcaption class="row"><b>{title}</b><span class="push faint">{money(top, report.currency)}</span></figcaption>
      <svg viewBox={`0 0 ${bars.length} 1`} preserveAspectRatio="none" role="img" aria-label={title}>
        {bars.map(([time, bar], x) => bar.map((amount, n) => amount > 0 && (
          <rect class={`layer-${n}`} x={x + 0.1} width="0.8" y={1 - sum(bar.slice(0, n + 1)) / top} height={amount / top}>
            <title>{`${time}, ${names[n]}: ${money(amount, report.currency)}`}</title>
          </rect>
        )))}
      </svg>
      <div class="row faint">{bars[0]?.[0]}<span class="push">{bars.at(-1)?.[0]}</span></div>
      <div class="row wrap">{names.map((name, n) => bars.some(([, bar]) => bar[n] !== 0) && <span class="cut"><i class={`layer-${n}`} />{name}</span>)}</div>
    </figure>
  );
}
