/** Stacked bars of a report's days or months, with the forecast on top. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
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

/** The number of steps on the axis of amounts, and the most dates below the bars. */
const steps = 4, mostDates = 6;

/** Returns a round number that is at least `highest`. */
function scaleTop(highest: number): number {
  const power = 10 ** Math.floor(Math.log10(highest || 1));
  return power * ([1, 2, 4, 6, 8, 10].find((factor) => factor * power >= highest) ?? 10);
}

/** Formats a day or a month of the report, which is in UTC. */
const labelOf = (time: string): string =>
  new Date(time).toLocaleDateString("en-GB", { timeZone: "UTC", month: "short", ...(time.length > 7 ? { day: "numeric" } : { year: "numeric" }) });

/** `groups` has the most expensive group first. The legend shows the amounts of the bar under the pointer. */
export function CostChart({ report, groups }: { report: Report; groups: readonly string[] }): VNode {
  const [pointed, point] = useState(-1);
  const bars = [...barsOf(report, groups.slice(0, colours))];
  const top = scaleTop(Math.max(0, ...bars.map(([, bar]) => sum(bar))));
  const names = [...Array.from({ length: colours }, (_, n) => groups[n] || w.unset), w.others, w.forecast];
  const title = report.query.step === "day" ? w.daily : w.monthly;
  const levels = Array.from({ length: steps + 1 }, (_, n) => n / steps);
  const [time, amounts] = bars[pointed] ?? [];
  const datesEvery = Math.ceil(bars.length / mostDates);

  return (
    <figure class="cost-chart panel">
      <figcaption class="row">
        <b>{title}</b>
        {time !== undefined && <span class="push quiet">{labelOf(time)}: {money(sum(amounts ?? []), report.currency)}</span>}
      </figcaption>
      <div class="amounts faint">{levels.map((level) => <span>{money(top * (1 - level), "")}</span>)}</div>
      <svg viewBox={`0 0 ${bars.length} 1`} preserveAspectRatio="none" role="img" aria-label={title} onMouseLeave={() => point(-1)}>
        {levels.map((level) => <path d={`M0 ${level}H${bars.length}`} />)}
        {bars.map(([, bar], x) => (
          <g onMouseEnter={() => point(x)}>
            <rect class="column" x={x} width="1" height="1" />
            {bar.map((amount, n) => amount > 0
              && <rect class={`layer-${n}`} x={x + 0.15} width="0.7" y={1 - sum(bar.slice(0, n + 1)) / top} height={amount / top} />)}
          </g>
        ))}
      </svg>
      <div class="dates faint">{bars.map(([date], x) => <span>{x % datesEvery === 0 && labelOf(date)}</span>)}</div>
      <div class="row wrap">
        {names.map((name, n) => bars.some(([, bar]) => bar[n] !== 0) && (
          <span class="cut"><i class={`layer-${n}`} />{name}{amounts !== undefined && ` ${money(amounts[n] ?? 0, report.currency)}`}</span>
        ))}
      </div>
    </figure>
  );
}
