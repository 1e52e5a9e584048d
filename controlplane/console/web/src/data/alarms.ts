/** CloudWatch alarms. */
import { alarms as w } from "../words/monitoring.ts";
import { cloudwatch, numbered, pages, type Node, type Params } from "./api.ts";

/** A metric of AWS/EC2 that the forms offer. One unit in a form is `scale` units of the metric. */
interface Metric { readonly name: string; readonly label: string; readonly scale: number }

/** Bytes are counted by the minute, and entered as MB/s. */
const megabytes = 60e6;

export const statusCheck = "StatusCheckFailed";

export const metrics: readonly Metric[] = [
  { name: "CPUUtilization", label: w.metrics.cpu, scale: 1 },
  { name: "MemoryUtilization", label: w.metrics.memory, scale: 1 },
  { name: statusCheck, label: w.metrics.status, scale: 1 },
  { name: "NetworkIn", label: w.metrics.received, scale: megabytes },
  { name: "NetworkOut", label: w.metrics.sent, scale: megabytes },
  { name: "EBSReadBytes", label: w.metrics.read, scale: megabytes },
  { name: "EBSWriteBytes", label: w.metrics.written, scale: megabytes },
];

/** Lists metric alarms and composite alarms. */
export async function alarmsIn(region: string, filter: Params = {}): Promise<Node[]> {
  const ofKind = (kind: string): Promise<Node[]> =>
    pages((more) => cloudwatch(region, "DescribeAlarms", { ...filter, "AlarmTypes.member": [kind], ...more }), `${kind}s`);
  return (await Promise.all(["MetricAlarm", "CompositeAlarm"].map(ofKind))).flat();
}

export const findAlarm = async (region: string, name: string): Promise<Node | undefined> => (await alarmsIn(region, { "AlarmNames.member": [name] }))[0];

export const actionsOf = (alarm: Node, list = "AlarmActions"): string[] => alarm.list(list).map((a) => a.text());

const plainMembers = [
  "AlarmName", "AlarmDescription", "ActionsEnabled", "Namespace", "MetricName", "Statistic", "ExtendedStatistic", "Unit", "Period",
  "TreatMissingData", "EvaluateLowSampleCountPercentile", "ThresholdMetricId",
];

/** Converts a part of a response to the parameters that would send it. */
function paramsOf(path: string, node: Node): [string, string][] {
  if (node.list().length === 0) return node.text() === "" ? [] : [[path, node.text()]];
  return node.list().flatMap((m, n) => paramsOf(m.name === "member" ? `${path}.member.${n + 1}` : `${path}.${m.name}`, m));
}

/** Returns the settings of a metric alarm that the edit form does not show. PutMetricAlarm would reset them. */
export function keptSettings(alarm: Node): Params {
  const params: Params = Object.fromEntries(plainMembers.map((member) => [member, alarm.text(member) || undefined]));
  for (const list of ["OKActions", "InsufficientDataActions"]) params[`${list}.member`] = actionsOf(alarm, list);
  return { ...params, ...Object.fromEntries(["Dimensions", "Metrics"].flatMap((list) => paramsOf(list, alarm.at(list)))) };
}

export const hasBand = (alarm: Node): boolean => alarm.text("ThresholdMetricId") !== "";

/** Returns an alarm's period in seconds. With several queries, it is the longest. */
export const periodOf = (alarm: Node): number =>
  Math.max(...[alarm, ...alarm.list("Metrics")].map((q) => Number(q.text("Period") || q.text("MetricStat", "Period"))));

/** Shorter periods are kept for only two weeks, and a band uses up to four weeks. */
export const bandPeriod = 300;

export const prefixed = (prefix: string, params: Params): Params =>
  Object.fromEntries(Object.entries(params).map(([name, value]) => [`${prefix}.${name}`, value]));

/** Returns the parameters of an alarm that compares a metric's average with its usual values. */
export const bandOf = (metric: Params): Params => ({
  ThresholdMetricId: "band",
  ...numbered("Metrics.member", [
    { Id: "m", ReturnData: true, ...prefixed("MetricStat", { ...prefixed("Metric", metric), Stat: "Average", Period: bandPeriod }) },
    { Id: "band", ReturnData: true, Expression: "ANOMALY_DETECTION_BAND(m, 2)" },
  ]),
});
