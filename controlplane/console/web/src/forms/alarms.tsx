/** Forms that create and change alarms. */
import { actionsOf, bandOf, bandPeriod, findAlarm, hasBand, keptSettings, metrics, periodOf, prefixed, statusCheck } from "../data/alarms.ts";
import { autoscaling, cloudwatch, pages, type Node, type Params } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import { topicName, topicsIn } from "../data/topics.ts";
import { mergedAtSubmit } from "../parts/form-merge.ts";
import { choicesOf, labelled, type Choice, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { alarms as w, topics } from "../words/monitoring.ts";
import { instancesByID } from "./network-fields.ts";
import { Problem, createSubscribedTopic, recipientFields } from "./topics.tsx";

export const instanceChoices = (v: Values): Promise<Choice[]> => instancesByID((i) => i.region === v.region && i.state !== "terminated");

async function groupChoices(v: Values): Promise<Choice[]> {
  const groups = await pages((more) => autoscaling(v.region, "DescribeAutoScalingGroups", more), "AutoScalingGroups");
  return choicesOf(groups.map((g) => g.text("AutoScalingGroupName")));
}

const isGroup = (v: Values): boolean => v.text("kind") === "group";
const hasCondition = (v: Values): boolean => v.text("metric") !== statusCheck;
const wantsBand = (v: Values): boolean => hasCondition(v) && v.text("comparison") in w.bandComparisons;
const hasThreshold = (v: Values): boolean => hasCondition(v) && !wantsBand(v);
const needsNewTopic = (v: Values): boolean => v.text("to") === "webhook" || v.text("to") === "email";

const resourceFields: readonly FormField[] = [
  { kind: "select", name: "kind", label: w.kind, initial: "instance", choices: labelled({ instance: w.instance, group: w.group }) },
  { kind: "select", name: "instance", label: w.instance, none: w.noInstances, choices: instanceChoices, when: (v) => !isGroup(v) },
  { kind: "select", name: "group", label: w.group, none: w.noGroups, choices: groupChoices, when: isGroup },
];

const metricChoices = (ofGroup: boolean): Choice[] =>
  metrics.filter((m) => m.name !== statusCheck || !ofGroup).map((m) => ({ value: m.name, label: m.label }));

const metricField: FormField = { kind: "select", name: "metric", label: w.metric, dependsOn: ["kind"], choices: async (v) => metricChoices(isGroup(v)) };

const conditionFields = (offered: Record<string, string>, comparison: string, threshold: number, minutes: number): FormField[] => [
  { kind: "select", name: "comparison", label: w.comparison, initial: comparison, choices: labelled(offered), when: hasCondition },
  { kind: "number", name: "threshold", label: w.threshold, initial: threshold, step: "any", when: hasThreshold },
  { kind: "number", name: "minutes", label: w.minutes, help: w.minutesHelp, initial: minutes, min: Math.min(1, minutes), step: "any" },
];

/** `region` is the alarm's if the form does not ask for one. `current` is the topic that the alarm notifies now. */
const notificationFields = (region: string | undefined, current = ""): FormField[] => [
  { kind: "select", name: "to", label: w.notification, initial: current === "" ? "none" : "topic", choices: labelled(w.notifications) },
  {
    kind: "select", name: "topic", label: topics.topic, initial: current, none: topics.noChoices, when: (v) => v.text("to") === "topic",
    choices: async (v) => [...new Set([current, ...(await topicsIn(region ?? v.region))])].filter(Boolean).map((value) => ({ value, label: topicName(value) })),
  },
  ...recipientFields,
  { kind: "text", name: "topicName", label: topics.name, help: topics.optionalName, optional: true, when: needsNewTopic },
];

/** Returns the topic that the form chose, as a list of alarm actions. It creates the topic if necessary. */
async function chosenTopic(region: string, alarm: string, v: Values, work: Work): Promise<string[]> {
  if (!needsNewTopic(v)) return v.text("to") === "topic" ? [v.text("topic")] : [];
  const s = await createSubscribedTopic(region, v.text("topicName") || alarm.replace(/[^\w-]+/g, "-"), v, work);
  if (s.problem !== "") work.show(<><p>{w.saved}</p><Problem of={s} /></>);
  return [s.topic];
}

function thresholdOf(v: Values, metric: string, scale: number): Params {
  const threshold = v.number("threshold");
  if (metrics.some((m) => m.name === metric && m.label.endsWith("(%)")) && (threshold < 0 || threshold > 100)) throw new Error(w.percent);
  return { ComparisonOperator: v.text("comparison"), Threshold: threshold * scale };
}

const statisticOf = (metric: string): string => (metric === statusCheck ? "Maximum" : "Average");

/** Returns the metric that the form chose, with its statistic and condition. */
function conditionOf(v: Values): Params {
  const metric = v.text("metric");
  const threshold = hasThreshold(v)
    ? thresholdOf(v, metric, metrics.find((m) => m.name === metric)?.scale ?? 1)
    : { ComparisonOperator: "GreaterThanOrEqualToThreshold", Threshold: 1 };
  return { MetricName: metric, Statistic: statisticOf(metric), ...threshold };
}

const periodsOf = (v: Values, seconds: number): number => Math.max(1, Math.ceil(Math.round(v.number("minutes") * 60) / seconds));

/** Makes a metric's band follow the browser's time zone. An existing detector keeps its settings. */
async function ensureDetector(region: string, metric: Params, work: Work): Promise<void> {
  const existing = await pages((more) => cloudwatch(region, "DescribeAnomalyDetectors", { ...metric, ...more }), "AnomalyDetectors");
  if (existing.some((d) => d.text("Stat") === "Average" && d.list("Dimensions").length === 1)) return;

  const detector = prefixed("SingleMetricAnomalyDetector", { ...metric, Stat: "Average" });
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  await cloudwatch(region, "PutAnomalyDetector", { ...detector, "Configuration.MetricTimezone": timeZone });
  work.undo(w.detector, () => cloudwatch(region, "DeleteAnomalyDetector", detector));
}

async function create(region: string, instance: string, v: Values, work: Work): Promise<void> {
  const metric = v.text("metric"), resource = isGroup(v) ? v.text("group") : instance;
  const name = v.text("name") || `${(cloud.instances.get(resource)?.name || resource).slice(0, 200)}-${metric}`;
  const watched = {
    Namespace: "AWS/EC2", MetricName: metric,
    "Dimensions.member.1.Name": isGroup(v) ? "AutoScalingGroupName" : "InstanceId", "Dimensions.member.1.Value": resource,
  };
  const condition = wantsBand(v)
    ? { ...bandOf(watched), ComparisonOperator: v.text("comparison"), EvaluationPeriods: periodsOf(v, bandPeriod) }
    : { ...watched, ...conditionOf(v), Period: 60, EvaluationPeriods: periodsOf(v, 60) };
  if ((await findAlarm(region, name)) !== undefined) throw new Error(w.exists(name)); // PutMetricAlarm would replace it

  if (wantsBand(v)) await ensureDetector(region, watched, work);
  await cloudwatch(region, "PutMetricAlarm", {
    AlarmName: name, ...condition, "AlarmActions.member": await chosenTopic(region, name, v, work),
  });
}

/** Without an instance, the form asks what to watch. */
export const createAlarm = (i?: Instance): Form => ({
  action: w.create, regional: i === undefined,
  text: (v) => [i && w.forInstance(i.name || i.id), wantsBand(v) && w.aboutBand].filter(Boolean).join(" "),
  fields: [
    ...(i === undefined ? resourceFields : []), metricField,
    ...conditionFields({ ...w.comparisons, ...w.bandComparisons }, "GreaterThanThreshold", 80, 5),
    { kind: "text", name: "name", label: w.name, help: w.nameHelp, optional: true },
    ...notificationFields(i?.region),
  ],
  run: (v, work) => create(i?.region ?? v.region, i?.id ?? v.text("instance"), v, work),
});

/** The field that changes an alarm's metric. Only the kinds of alarm that Create alarm makes have it. */
function metricFieldsOf(alarm: Node): FormField[] {
  const metric = alarm.text("MetricName"), dimensions = alarm.list("Dimensions").map((d) => d.text("Name")).join();
  const ofGroup = dimensions === "AutoScalingGroupName", choices = metricChoices(ofGroup);
  const offered = alarm.text("Namespace") === "AWS/EC2" && alarm.text("Statistic") === statisticOf(metric) && choices.some((c) => c.value === metric);
  return offered && (ofGroup || dimensions === "InstanceId") ? [{ kind: "select", name: "metric", label: w.metric, initial: metric, choices }] : [];
}

/** Changes the metric, the condition and the first topic of an alarm on one metric or on a band. Its other settings are kept. */
function alarmForm(region: string, alarm: Node): Form {
  const name = alarm.text("AlarmName"), period = periodOf(alarm), band = hasBand(alarm);
  const average = alarm.text("Namespace") === "AWS/EC2" && alarm.text("Statistic") === "Average";
  const known = average ? metrics.find((m) => m.name === alarm.text("MetricName")) : undefined, scale = known?.scale ?? 1;
  const topic = actionsOf(alarm).find((arn) => arn.startsWith("arn:aws:sns:"));
  const watched = alarm.list("Metrics").map((q) => q.at("MetricStat", "Metric")).find((m) => m.name !== "") ?? alarm;
  const resources = watched.list("Dimensions").map((d) => cloud.instances.get(d.text("Value"))?.name || d.text("Value"));
  const minutes = Number((Number(alarm.text("EvaluationPeriods")) * period / 60).toFixed(3));
  const comparison = alarm.text("ComparisonOperator"), threshold = Number(alarm.text("Threshold")), metricFields = metricFieldsOf(alarm);
  const condition = (v: Values): Params => {
    if (band) return { ComparisonOperator: v.text("comparison") };
    if (metricFields.length > 0 && v.text("metric") !== alarm.text("MetricName")) return { ...conditionOf(v), Unit: undefined };
    return hasThreshold(v) ? thresholdOf(v, known?.name ?? "", scale) : { ComparisonOperator: comparison, Threshold: threshold };
  };
  return {
    action: w.save,
    text: metricFields.length > 0 ? w.watches(name, resources.join(), []) : w.watches(name, known?.label ?? watched.text("MetricName"), resources),
    fields: [
      ...metricFields, ...conditionFields(band ? w.bandComparisons : w.comparisons, comparison, threshold / scale, minutes),
      ...notificationFields(region, topic),
    ],
    run: async (v, work) => {
      const periods = periodsOf(v, period);
      await cloudwatch(region, "PutMetricAlarm", {
        ...keptSettings(alarm), ...condition(v), EvaluationPeriods: periods,
        DatapointsToAlarm: Math.min(Number(alarm.text("DatapointsToAlarm")), periods) || undefined,
        "AlarmActions.member": [...new Set([...(await chosenTopic(region, name, v, work)), ...actionsOf(alarm).filter((arn) => arn !== topic)])],
      });
    },
  };
}

export const editAlarm = (region: string, alarm: Node): Form => mergedAtSubmit(alarmForm(region, alarm), async () => {
  const name = alarm.text("AlarmName");
  const now = await findAlarm(region, name);
  if (now === undefined) throw new Error(w.gone(name));

  // A threshold that was typed for one metric is wrong for another.
  const sameKind = now.text("MetricName") === alarm.text("MetricName") && periodOf(now) === periodOf(alarm) && hasBand(now) === hasBand(alarm);
  if (!sameKind) throw new Error(w.overtaken);
  return alarmForm(region, now);
});
