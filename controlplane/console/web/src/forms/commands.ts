/** Forms that run, schedule and edit the documents of Systems Manager. */
import type { ComponentChildren } from "preact";
import { cloud } from "../data/cloud.ts";
import { managedInstances, ssm, type Command, type Document, type Parameter } from "../data/commands.ts";
import { merging } from "../parts/form-merge.ts";
import { choicesOf, type Form, type FormField, type Values } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { commandWords as w } from "../words/commands.ts";
import { previewSelector, typedTag, type Need } from "./selector-preview.tsx";

export const tagFields: readonly FormField[] = [
  { kind: "text", name: "key", label: w.targets.key },
  { kind: "text", name: "value", label: w.targets.value },
];
export const tagOf = (v: Values): object => ({ Key: `tag:${v.text("key")}`, Values: [v.text("value")] });

export const rateFields = (atOnce: string): FormField[] => [
  { kind: "text", name: "concurrency", label: w.targets.concurrency, help: w.targets.rate, initial: atOnce },
  { kind: "text", name: "errors", label: w.targets.errors, help: w.targets.rate, initial: "0" },
];
export const rateOf = (v: Values): object => ({ MaxConcurrency: v.text("concurrency"), MaxErrors: v.text("errors") });

function targetFields(region?: string): FormField[] {
  const t = w.targets, by = (way: string) => (v: Values) => v.text("by") === way;
  return [
    { kind: "select", name: "by", label: t.label, choices: (["chosen", "tagged", "all"] as const).map((value) => ({ value, label: t[value] })) },
    {
      kind: "several", name: "instances", label: t.instances, when: by("chosen"), none: w.managed.none,
      choices: async (v) => (await managedInstances(region ?? v.region)).map(({ InstanceId: value }) => ({ value, label: cloud.instances.get(value)?.name || value })),
    },
    ...tagFields.map((f) => ({ ...f, when: by("tagged") })), ...rateFields("50"),
  ];
}

function targetOf(v: Values): object {
  if (v.text("by") === "tagged") return tagOf(v);
  return { Key: "InstanceIds", Values: v.text("by") === "all" ? ["*"] : v.list("instances") };
}

const targetsOf = (v: Values): object => ({ Targets: [targetOf(v)], ...rateOf(v) });

export const needOf = (document: string): Need => (document === "AWS-RunPatchBaseline" ? "patch" : "command");

async function previewTargets(region: string, document: string, v: Values): Promise<ComponentChildren> {
  if (v.text("by") !== "tagged" && v.text("by") !== "all") return null;

  const tags = v.text("by") === "tagged" ? [typedTag(v)] : [];
  return previewSelector(region, { kind: "command", selector: [targetOf(v)], tags, noun: "instance", need: needOf(document) });
}

/** The inventory's parameters exist only for compatibility, so its form leaves them out. */
export const parametersOf = async (region: string, Name: string): Promise<Parameter[]> =>
  Name === "AWS-GatherSoftwareInventory" ? [] : (await ssm<{ Document: { Parameters: Parameter[] } }>(region, "DescribeDocument", { Name })).Document.Parameters;

export const parameterField = (p: Parameter): FormField => ({
  kind: p.Type === "StringList" ? "lines" : "text", name: `parameter-${p.Name}`, label: p.Name, initial: p.DefaultValue ?? "",
  optional: p.DefaultValue !== undefined, ...(p.Description === undefined ? {} : { help: p.Description }),
});

export const valuesOf = (v: Values, parameters: readonly Parameter[]): object =>
  Object.fromEntries(parameters.flatMap((p) => {
    const text = v.raw(`parameter-${p.Name}`);
    return text === p.DefaultValue ? [] : [[p.Name, text.split("\n")]];
  }));

/** The form asks for the region and the targets, unless they are given. */
const runForm = (DocumentName: string, parameters: readonly Parameter[], region?: string, instance?: string): Form => ({
  action: w.command.run, text: w.command.asRoot(DocumentName), regional: region === undefined,
  fields: [...parameters.map(parameterField), ...(instance === undefined ? targetFields(region) : [])],
  previewAfter: "value",
  ...(instance === undefined && { preview: (v: Values) => previewTargets(region ?? v.region, DocumentName, v) }),
  run: async (v) => {
    const targets = instance === undefined ? targetsOf(v) : { InstanceIds: [instance] };
    const sent = await ssm<{ Command: Command }>(region ?? v.region, "SendCommand", { DocumentName, Parameters: valuesOf(v, parameters), ...targets });
    go(`/commands/${region ?? v.region}/${sent.Command.CommandId}`);
  },
});

export const runShell = (region?: string, instance?: string): Form => runForm("AWS-RunShellScript", [{ Name: "commands", Type: "StringList" }], region, instance);

export const runDocument = async (region: string, name: string, instance?: string): Promise<Form> => runForm(name, await parametersOf(region, name), region, instance);

export async function scheduleDocument(region: string, Name: string): Promise<Form> {
  const parameters = await parametersOf(region, Name);
  return {
    action: w.association.create, text: w.command.asRoot(Name),
    fields: [
      ...parameters.map(parameterField), ...targetFields(region),
      { kind: "text", name: "schedule", label: w.document.schedule, help: w.association.help, initial: "rate(1 day)" },
      { kind: "check", name: "only", label: w.association.only, help: w.association.onlyHelp },
    ],
    previewAfter: "value",
    preview: (v) => previewTargets(region, Name, v),
    run: (v) => ssm(region, "CreateAssociation", {
      Name, Parameters: valuesOf(v, parameters), ...targetsOf(v), ScheduleExpression: v.text("schedule"), ApplyOnlyAtCronInterval: v.checked("only"),
    }),
  };
}

const example = `schemaVersion: "2.2"
mainSteps:
  - name: greet
    action: aws:runShellScript
    inputs:
      runCommand: [echo hello]
`;

export const contentField = (initial: string): FormField => ({ kind: "lines", name: "content", label: w.document.content, help: w.document.format, initial });
export const contentOf = (v: Values): object => ({ Content: v.raw("content"), DocumentFormat: v.text("content").startsWith("{") ? "JSON" : "YAML" });

export const newDocument: Form = {
  action: w.document.create, regional: true,
  fields: [
    { kind: "text", name: "name", label: w.name },
    { kind: "select", name: "type", label: w.document.type, choices: choicesOf(["Command", "Session"]) },
    contentField(example),
  ],
  run: (v) => ssm(v.region, "CreateDocument", { Name: v.text("name"), DocumentType: v.text("type"), ...contentOf(v) }),
};

async function documentForm(region: string, { Name, DocumentFormat }: Document): Promise<Form> {
  const { Content } = await ssm<{ Content: string }>(region, "GetDocument", { Name, DocumentFormat });
  return {
    action: w.document.save, fields: [contentField(Content)],
    run: async (v) => {
      const saved = await ssm<{ DocumentDescription: Document }>(region, "UpdateDocument", { Name, DocumentVersion: "$LATEST", ...contentOf(v) });
      await ssm(region, "UpdateDocumentDefaultVersion", { Name, DocumentVersion: saved.DocumentDescription.DocumentVersion });
    },
  };
}

export const editDocument = merging(documentForm);
