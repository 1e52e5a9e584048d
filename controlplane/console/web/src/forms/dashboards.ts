/** The form that creates a dashboard with one graph for each metric, and one line for each instance. */
import { cloudwatch, pages } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { labelled, type Form } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { alarms, dashboards as w, topics } from "../words/monitoring.ts";
import { instanceChoices } from "./alarms.tsx";

const metrics = labelled(w.metricNames);

export const createDashboard: Form = {
  action: w.create, regional: true,
  fields: [
    { kind: "text", name: "name", label: w.name, help: topics.nameHelp },
    { kind: "several", name: "instances", label: w.instances, none: alarms.noInstances, choices: instanceChoices },
    { kind: "several", name: "metrics", label: w.metrics, initial: ["CPUUtilization", "MemoryUtilization"], choices: metrics },
  ],
  run: async (v) => {
    const name = v.text("name"), existing = await pages((more) => cloudwatch(v.region, "ListDashboards", more), "DashboardEntries");
    if (existing.some((d) => d.text("DashboardName") === name)) throw new Error(w.exists(name)); // PutDashboard would replace it
    const lines = (metric: string): unknown[] =>
      v.list("instances").map((id) => ["AWS/EC2", metric, "InstanceId", id, { label: cloud.instances.get(id)?.name || id }]);
    const widgets = metrics.filter((m) => v.list("metrics").includes(m.value))
      .map((m) => ({ type: "metric", properties: { title: m.label, region: v.region, stat: "Average", metrics: lines(m.value) } }));
    await cloudwatch(v.region, "PutDashboard", { DashboardName: name, DashboardBody: JSON.stringify({ widgets }) });
    go(`/monitoring/${encodeURIComponent(name)}`);
  },
};
