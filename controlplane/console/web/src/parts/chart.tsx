/** A chart over time, with axes, the values under the pointer, and zoom. It is drawn by uPlot. */
import { Maximize2 } from "lucide";
import { createContext, type VNode } from "preact";
import { useContext, useLayoutEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import { useTheme } from "../data/theme.ts";
import { dateTime, words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { chartWords as w } from "../words/charts.ts";
import { Icon } from "./icon.tsx";
import { Dialog } from "./parts.tsx";

/** The charts inside belong to something that has stopped, so they have no current value. */
export const MeasurementEnded = createContext(false);

export interface Line {
  readonly label: string;
  /** One value for each of the chart's times. The line has a gap at null. */
  readonly values: readonly (number | null)[];
}

export interface ChartProps {
  readonly title: string;
  /** Seconds since 1970, in ascending order. */
  readonly times: readonly number[];
  readonly lines: readonly Line[];
  readonly shown: (value: number) => string;
  /** The scale goes up to this at least. */
  readonly top?: number;
}

/** The charts of a page share their pointer and their zoom. */
const syncKey = "page";
const colours = 5;
const dashes = [[], [6, 3], [2, 3], [8, 3, 2, 3]];

/** Returns the colour of a design token as #rrggbb. A canvas cannot resolve light-dark() itself. */
function colourOf(token: string, within: HTMLElement): string {
  const probe = within.appendChild(document.createElement("i"));
  probe.style.color = `var(--${token})`;
  const channels = getComputedStyle(probe).color.match(/\d+/g) ?? [];
  probe.remove();
  return `#${channels.slice(0, 3).map((n) => Number(n).toString(16).padStart(2, "0")).join("")}`;
}

const hourAndMinute = new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit" });
const dayAndMonth = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" });

/** Labels a tick with its time, or with its day at midnight. */
function tickLabel(seconds: number): string {
  const at = new Date(seconds * 1000);
  return (at.getHours() + at.getMinutes() === 0 ? dayAndMonth : hourAndMinute).format(at);
}

function optionsOf(box: HTMLElement, { lines, shown, top = 0 }: ChartProps): uPlot.Options {
  const line = { stroke: colourOf("line", box), width: 1 };
  const axis = { stroke: colourOf("ink-3", box), font: `11px ${getComputedStyle(box).fontFamily}`, grid: line, ticks: { show: false }, gap: 4 };
  const series = lines.map((_, n): uPlot.Series => {
    const stroke = colourOf(`series-${n % colours + 1}`, box);
    // Colour is not the only difference between two lines.
    const dash = (dashes[n % dashes.length] ?? []).map((length) => length * devicePixelRatio);
    const points: uPlot.Series.Points = { show: false, size: 4, fill: stroke, filter: lonePoints };
    return { stroke, dash, points, width: 1.75, ...(n === 0 && lines.length <= 2 && { fill: `${stroke}22` }) };
  });

  return {
    width: box.clientWidth,
    height: box.clientHeight,
    padding: [8, 14, 0, 0],
    legend: { show: false },
    cursor: { y: false, sync: { key: syncKey } },
    scales: { y: { range: (_, low, high) => [Math.min(0, low ?? 0), Math.max(top, (high ?? 0) * (high > top ? 1.1 : 1)) || 1] } },
    series: [{}, ...series],
    axes: [
      { ...axis, size: 24, gap: 8, space: 64, grid: { show: false }, values: (_, ticks) => ticks.map(tickLabel) },
      { ...axis, size: (_, labels) => 12 + 6.5 * Math.max(0, ...(labels ?? []).map((label) => label.length)), space: 28, values: (_, ticks) => ticks.map(shown) },
    ],
  };
}

/** Returns the values without a neighbour, which no line would show. */
function lonePoints(plot: uPlot, series: number): number[] {
  const values = plot.data[series] ?? [];
  const has = (n: number): boolean => typeof values[n] === "number";
  return Array.from(values, (_, n) => n).filter((n) => has(n) && !has(n - 1) && !has(n + 1));
}

const dataOf = ({ times, lines }: ChartProps): uPlot.AlignedData => [[...times], ...lines.map((line) => [...line.values])];

function resetZoom(): void {
  for (const plot of uPlot.sync(syncKey).plots) plot.setData(plot.data);
}

function Figure({ chart, enlarge }: { chart: ChartProps; enlarge?: () => void }): VNode {
  const { title, times, lines, shown } = chart;
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | null>(null);
  const [pointed, point] = useState<number | null>(null);
  const [zoomed, setZoomed] = useState(false);
  const [, isDark] = useTheme();

  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return undefined;

    const hooks: uPlot.Hooks.Arrays = {
      setCursor: [(u) => point(u.cursor.idx ?? null)],
      setScale: [(u) => setZoomed((u.scales["x"]?.min ?? 0) > (u.data[0][0] ?? 0) || (u.scales["x"]?.max ?? 0) < (u.data[0][u.data[0].length - 1] ?? 0))],
    };
    const created = new uPlot({ ...optionsOf(element, chart), hooks }, dataOf(chart), element);
    const resizes = new ResizeObserver(() => created.setSize({ width: element.clientWidth, height: element.clientHeight }));
    resizes.observe(element);
    plot.current = created;
    return () => {
      resizes.disconnect();
      created.destroy();
    };
  }, [lines.length, isDark]);

  // New values keep the zoom, unless the time range has changed.
  const step = (times[1] ?? 0) - (times[0] ?? 0);
  useLayoutEffect(() => plot.current?.setData(dataOf(chart)), [step]);
  useLayoutEffect(() => {
    plot.current?.setData(dataOf(chart), !zoomed);
    if (zoomed) plot.current?.redraw();
  }, [JSON.stringify([times.at(-1), lines])]);

  const ended = useContext(MeasurementEnded);

  // The newest period may still be empty. An older value is not current, as for a stopped instance.
  const valueOf = ({ values }: Line): number | null => (pointed !== null ? values[pointed] : ended ? null : values.slice(-3).findLast((v) => v !== null)) ?? null;
  const all = lines.flatMap((line) => line.values.filter((v) => v !== null));
  const time = pointed === null ? undefined : times[pointed];
  const summary = all.length === 0 ? pageWords.graphs.noData : pageWords.graphs.peak(shown(Math.max(...all)));

  return (
    <figure class="chart">
      <figcaption class="row wrap">
        <b>{title}</b>
        {lines.map((line, n) => {
          const value = valueOf(line);
          return <span class={`legend series-${n % colours + 1}`}>{value === null ? "–" : shown(value)} {line.label}</span>;
        })}
      </figcaption>
      <div class="plot" ref={box} role="img" aria-label={`${title}: ${summary}`} />
      <div class="row faint">
        {time === undefined ? summary : dateTime(new Date(time * 1000))}
        <span class="push row">
          {zoomed && <button class="copy" onClick={resetZoom}>{w.resetZoom}</button>}
          {!zoomed && time !== undefined && w.howToZoom}
          {enlarge !== undefined && <button class="btn square" aria-label={w.enlarge(title)} onClick={enlarge}><Icon of={Maximize2} /></button>}
        </span>
      </div>
    </figure>
  );
}

export function Chart(chart: ChartProps): VNode {
  const [large, setLarge] = useState(false);
  return (
    <>
      <Figure chart={chart} enlarge={() => setLarge(true)} />
      {large && (
        <Dialog label={chart.title} onClose={() => setLarge(false)}>
          <div class="again document">
            <Figure chart={chart} />
            <div><button class="btn" onClick={() => setLarge(false)}>{words.close}</button></div>
          </div>
        </Dialog>
      )}
    </>
  );
}
