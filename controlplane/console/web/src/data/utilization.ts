/** The latest CPU and memory use of instances, from CloudWatch. Only the instances that a page asks about are loaded. */
import { cloudwatch, isDenial, numbered } from "./api.ts";
import type { Instance } from "./cloud.ts";
import { changeSignal } from "./hooks.ts";

const metrics = { cpu: "CPUUtilization", memory: "MemoryUtilization" } as const;
export type Utilization = { -readonly [Name in keyof typeof metrics]?: number };

/** GetMetricData takes 500 queries. Hosts report once a minute. */
const batch = 250, minute = 60_000;

const known = new Map<string, { readonly asked: number; readonly value: Utilization }>();
const wanted = new Map<string, Instance>();
const [announce, useChanges] = changeSignal();
let loading = false, deniedUntil = 0, loads = 0;

async function load(region: string, ids: readonly string[]): Promise<void> {
  const queries = ids.flatMap((id, n) => Object.entries(metrics).map(([name, metric]) => ({
    Id: `${name}_${n}`, "MetricStat.Stat": "Average", "MetricStat.Period": 60,
    "MetricStat.Metric.Namespace": "AWS/EC2", "MetricStat.Metric.MetricName": metric,
    ...numbered("MetricStat.Metric.Dimensions.member", [{ Name: "InstanceId", Value: id }]),
  })));
  const asked = Date.now(), values = ids.map((): Utilization => ({}));
  const answer = await cloudwatch(region, "GetMetricData", {
    StartTime: new Date(asked - 5 * minute).toISOString(), EndTime: new Date(asked + minute).toISOString(),
    ...numbered("MetricDataQueries.member", queries),
  });

  for (const result of answer.list("MetricDataResults")) {
    const [name, n] = result.text("Id").split("_"), newest = result.list("Values")[0], value = values[Number(n)];
    if (newest !== undefined && value !== undefined) value[name as keyof Utilization] = Number(newest.text());
  }
  ids.forEach((id, n) => known.set(id, { asked, value: values[n] ?? {} }));
}

async function loadWanted(): Promise<void> {
  while (wanted.size > 0 && Date.now() > deniedUntil) {
    const all = [...wanted.values()], region = all[0]?.region ?? "";
    const ids = all.filter((i) => i.region === region).slice(0, batch).map((i) => i.id);
    await load(region, ids).catch((e: unknown) => { // the cells stay empty, and an instance's page shows the error
      if (isDenial(e)) deniedUntil = Date.now() + 10 * minute;
      for (const id of ids) known.set(id, { asked: Date.now(), value: {} });
    });
    for (const id of ids) wanted.delete(id);
  }
  wanted.clear();
  loading = false;
  loads++;
  announce();
}

/** Returns what is known, and has it loaded if it is missing or a minute old. */
export function utilizationOf(i: Instance): Utilization {
  if (i.state !== "running") return {};
  const last = known.get(i.id);
  if (Date.now() > Math.max(deniedUntil, (last?.asked ?? 0) + minute) && !document.hidden) {
    wanted.set(i.id, i);
    if (!loading) setTimeout(() => void loadWanted(), 200); // the delay gathers the rows of a page
    loading = true;
  }
  return last?.value ?? {};
}

/** Draws a component again after each load, and returns the number of loads. */
export function useUtilization(): number {
  useChanges();
  return loads;
}
