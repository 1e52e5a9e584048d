/** What an instance has used, from CloudWatch. */
import type { VNode } from "preact";
import type { Instance } from "../data/cloud.ts";
import { createAlarm } from "../forms/alarms.tsx";
import { openForm } from "../parts/form.ts";
import { Graph, usePeriod, usePoints } from "../parts/graph.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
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

/** Bytes are counted by the minute, and shown by the second. */
function shown(kind: Kind, value: number): string {
  if (kind.percent) return `${value.toFixed(value > 0 && value < 10 ? 1 : 0)}%`;
  const power = Math.max(0, Math.min(3, Math.floor(Math.log10(value / 60) / 3)));
  return `${Math.round(value / 60 / 1000 ** power)} ${["B", "kB", "MB", "GB"][power]}/s`;
}

export function Graphs({ i }: { i: Instance }): VNode {
  const [period, choice] = usePeriod();
  const [data, wrong] = usePoints(i.region, kinds.flatMap((k) => k.lines).map(([name]) => ({ id: `m${name}`, metric: ["AWS/EC2", name, "InstanceId", i.id], stat: "Average" })), period);
  const alarm = createAlarm(i);
  return (
    <div class="graphs">
      <Part title={w.title} more={<>{choice}<button class="btn small" onClick={() => openForm(alarm)}>{alarm.action}…</button></>}>
        <ErrorMessage of={wrong} />
        <div class="figures">{kinds.map((k) => <Graph title={k.title} lines={k.lines.map(([name, label]) => ({ label, points: data.get(`m${name}`) ?? [] }))} shown={(value) => shown(k, value)} top={k.percent ? 100 : 1} />)}</div>
      </Part>
    </div>
  );
}
