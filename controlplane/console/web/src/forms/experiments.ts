/** Forms that create, edit and start experiment templates. */
import { alarmsIn } from "../data/alarms.ts";
import { messageOf } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { defaultRole, fis, getTemplate, nameOf, saveTemplate, startExperiment } from "../data/experiments.ts";
import { describe, ifPermitted } from "../data/resources.ts";
import { roleARN } from "../data/service-role.ts";
import { merging } from "../parts/form-merge.ts";
import { labelled, type Choice, type Form, type FormField, type Values } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { experimentWords as w } from "../words/experiments.ts";
import { byLabel, choiceOf, instanceChoices } from "./network-fields.ts";
import { previewSelector, typedTag } from "./selector-preview.tsx";

/** The action behind each fault, the key and type of its target, and the parameter for its duration. */
const faults = {
  stop: { actionId: "aws:ec2:stop-instances", key: "Instances", type: "instance", duration: "startInstancesAfterDuration" },
  reboot: { actionId: "aws:ec2:reboot-instances", key: "Instances", type: "instance", duration: "" },
  terminate: { actionId: "aws:ec2:terminate-instances", key: "Instances", type: "instance", duration: "" },
  interrupt: { actionId: "aws:ec2:send-spot-instance-interruptions", key: "SpotInstances", type: "spot-instance", duration: "durationBeforeInterruption" },
  disconnect: { actionId: "aws:network:disrupt-connectivity", key: "Subnets", type: "subnet", duration: "duration" },
} as const;

const faultOf = (v: Values): keyof typeof faults => (v.text("fault") || "stop") as keyof typeof faults;
const onSubnets = (v: Values): boolean => faultOf(v) === "disconnect";
const byTag = (v: Values): boolean => v.text("by") === "tag";
const selectionOf = (v: Values): string => (v.text("mode") === "ALL" ? "ALL" : `${v.text("mode")}(${v.number("amount")})`);

const resourceChoices = async (v: Values): Promise<Choice[]> =>
  onSubnets(v) ? byLabel((await describe(v.region, "subnet")).map(choiceOf)) : instanceChoices((i) => i.region === v.region);

async function alarmChoices(v: Values): Promise<Choice[]> {
  const alarms = (await ifPermitted(alarmsIn(v.region))) ?? [];
  return [{ value: "none", label: w.noAlarm }, ...alarms.map((a) => ({ value: a.text("AlarmArn"), label: a.text("AlarmName") }))];
}

function targetOf(v: Values): object {
  const target = { resourceType: `aws:ec2:${faults[faultOf(v)].type}`, selectionMode: selectionOf(v) };
  if (byTag(v)) {
    const filters = onSubnets(v) ? undefined : [{ path: "State.Name", values: ["running"] }];
    return { ...target, resourceTags: { [v.text("key")]: v.text("value") }, filters };
  }
  const prefix = `arn:aws:ec2:${v.region}:${cloud.session?.account ?? ""}:${onSubnets(v) ? "subnet" : "instance"}/`;
  return { ...target, resourceArns: v.list("resources").map((id) => prefix + id) };
}

function templateOf(v: Values): object {
  const fault = faultOf(v), { actionId, key, duration } = faults[fault], parameters: Record<string, string> = {};
  if (duration !== "") parameters[duration] = `PT${v.number("minutes")}M`;
  if (fault === "stop") parameters["completeIfInstancesTerminated"] = "true"; // a scaling group replaces stopped instances
  if (fault === "disconnect") parameters["scope"] = v.text("scope");
  const selected = byTag(v) ? `${v.text("key")}=${v.text("value")}` : v.list("resources").join(", ");
  return {
    description: `${w.faults[fault]}: ${selectionOf(v)} of ${selected}`,
    targets: { [key]: targetOf(v) },
    actions: { [fault]: { actionId, parameters, targets: { [key]: key } } },
    stopConditions: [v.text("alarm") === "none" ? { source: "none" } : { source: "aws:cloudwatch:alarm", value: v.text("alarm") }],
    tags: { Name: v.text("name") },
  };
}

export const createTemplate: Form = {
  action: w.create,
  regional: true,
  fields: [
    { kind: "text", name: "name", label: w.name },
    { kind: "select", name: "fault", label: w.fault, initial: "stop", choices: labelled(w.faults) },
    { kind: "select", name: "scope", label: w.scope, initial: "all", choices: labelled(w.scopes), when: onSubnets },
    { kind: "number", name: "minutes", label: w.minutes, help: w.minutesHelp, initial: 2, min: 1, max: 720, when: (v) => faults[faultOf(v)].duration !== "" },
    { kind: "select", name: "by", label: w.selectBy, initial: "tag", choices: labelled(w.ways) },
    { kind: "text", name: "key", label: w.tagKey, help: w.tagHelp, initial: "Name", when: byTag },
    { kind: "text", name: "value", label: w.tagValue, when: byTag },
    {
      kind: "several", name: "resources", label: w.resources, help: w.listHelp, none: w.noResources,
      choices: resourceChoices, dependsOn: ["fault"], when: (v) => !byTag(v),
    },
    { kind: "select", name: "mode", label: w.mode, initial: "ALL", choices: labelled(w.modes) },
    { kind: "number", name: "amount", label: w.amount, initial: 1, min: 1, when: (v) => v.text("mode") !== "ALL" },
    { kind: "select", name: "alarm", label: w.alarm, initial: "none", choices: alarmChoices },
    { kind: "text", name: "role", label: w.role, help: w.roleHelp, initial: defaultRole.name },
  ],
  previewAfter: "value",
  preview: async (v) => {
    if (!byTag(v)) return null;
    const noun = { "instance": "instance", "spot-instance": "Spot Instance", "subnet": "subnet" }[faults[faultOf(v)].type];
    return previewSelector(v.region, { kind: "experiment", selector: targetOf(v), tags: [typedTag(v)], noun });
  },
  run: async (v, work) => saveTemplate(v.region, { ...templateOf(v), roleArn: await roleARN(v.text("role"), defaultRole, work) }),
};

const documentField = (initial: string): FormField => ({ kind: "lines", name: "document", label: w.document, help: w.documentHelp, initial });

const without = (from: unknown, ...members: readonly string[]): Record<string, unknown> =>
  Object.fromEntries(Object.entries(from ?? {}).filter(([name]) => !members.includes(name)));

const readOnly = ["id", "arn", "creationTime", "lastUpdateTime", "targetAccountConfigurationsCount"];

/** Reads the input of `aws fis create-experiment-template`, or the output of `aws fis get-experiment-template`. */
function documentOf(v: Values): Record<string, unknown> {
  try {
    const parsed = JSON.parse(v.text("document")) as Record<string, unknown>;
    return without(parsed["experimentTemplate"] ?? parsed, ...readOnly);
  } catch (e) {
    throw new Error(w.notJSON(messageOf(e)));
  }
}

export const createFromJSON: Form = {
  action: w.fromJSON, regional: true, fields: [documentField("")], run: async (v) => saveTemplate(v.region, documentOf(v)),
};

async function templateForm(region: string, id: string): Promise<Form> {
  const template = without(await getTemplate(region, id), ...readOnly, "tags");
  template["experimentOptions"] = without(template["experimentOptions"], "accountTargeting"); // an update cannot change it
  return {
    action: w.editTemplate,
    fields: [documentField(JSON.stringify(template, null, 2))],
    // An update keeps the members that it omits, so deleted members are sent as empty.
    run: async (v) => fis(region, "PATCH", `experimentTemplates/${id}`, { targets: {}, logConfiguration: {}, ...documentOf(v) }),
  };
}

export const editTemplate = merging(templateForm);

export async function startForm(region: string, id: string): Promise<Form> {
  const template = await getTemplate(region, id);
  return {
    action: w.startExperiment,
    danger: true,
    text: w.starts(nameOf(template), [...new Set(Object.values(template.actions).map((a) => a.actionId))]),
    run: async () => go(await startExperiment(region, id, false)),
  };
}
