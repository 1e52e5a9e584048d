/** What an instance has used, from CloudWatch. */
import type { VNode } from "preact";
import type { Instance } from "../data/cloud.ts";
import { createAlarm } from "../forms/alarms.tsx";
import { MeasurementEnded } from "../parts/chart.tsx";
import { openForm } from "../parts/form.ts";
import { usePeriod, useUsage } from "../parts/graph.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { pageWords } from "../words/pages.ts";
import { instancePageWords } from "../words/instance-page.ts";

const w = pageWords.graphs;

export function Graphs({ i }: { i: Instance }): VNode {
  const [period, choice] = usePeriod();
  const metric = (name: string): string[] => ["AWS/EC2", name, "InstanceId", i.id];
  const [figures, error] = useUsage({ region: i.region, metric, disk: "EBS", seconds: 60 }, period);
  const alarm = createAlarm(i);
  return (
    <div class="graphs">
      <Part title={w.title} more={<>{choice}<button class="btn small" onClick={() => openForm(alarm)}>{alarm.action}…</button></>}>
        <ErrorMessage of={error} />
        {i.state !== "running" && <p class="quiet">{instancePageWords.oldMetrics}</p>}
        <MeasurementEnded.Provider value={i.state !== "running"}>{figures}</MeasurementEnded.Provider>
      </Part>
    </div>
  );
}
