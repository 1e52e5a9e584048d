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
  "TreatMissingData", "EvaluateLowSampleCountPercentile",
];

/** Returns the settings of an alarm on one metric that the edit form does not show. PutMetricAlarm would reset them. */
export function keptSettings(alarm: Node): Params {
  const params: Params = Object.fromEntries(plainMembers.map((member) => [member, alarm.text(member) || undefined]));
  for (const list of ["OKActions", "InsufficientDataActions"]) params[`${list}.member`] = actionsOf(alarm, list);
  const dimensions = alarm.list("Dimensions").map((d) => ({ Name: d.text("Name"), Value: d.text("Value") }));
  return { ...params, ...numbered("Dimensions.member", dimensions) };
}
