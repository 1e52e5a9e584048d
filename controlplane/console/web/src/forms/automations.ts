/** Forms that create, start, approve and stop runbooks. */
import { automationPage } from "../data/automation.ts";
import { ssm } from "../data/commands.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { automationWords as w } from "../words/automation.ts";
import { commandWords as c } from "../words/commands.ts";
import { contentField, contentOf, parameterField, parametersOf, rateFields, rateOf, tagFields, tagOf, valuesOf } from "./commands.ts";
import { previewSelector, typedTag } from "./selector-preview.tsx";

const example = `schemaVersion: "0.3"
parameters:
  InstanceId: {type: StringList}
  Approver: {type: String, description: A user's name or ARN.}
mainSteps:
  - name: ask
    action: aws:approve
    inputs:
      Approvers: ["{{ Approver }}"]
      Message: May the instances be stopped?
  - name: stop
    action: aws:changeInstanceState
    inputs:
      InstanceIds: "{{ InstanceId }}"
      DesiredState: stopped
`;

export const newRunbook: Form = {
  action: w.create, regional: true, wide: true,
  fields: [{ kind: "text", name: "name", label: c.name }, contentField(example)],
  run: (v) => ssm(v.region, "CreateDocument", { Name: v.text("name"), DocumentType: "Automation", ...contentOf(v) }),
};

/** A runbook with the parameter InstanceId can also run once for each instance with a tag. */
export async function startRunbook(region: string, DocumentName: string): Promise<Form> {
  const all = await parametersOf(region, DocumentName), each = (v: Values) => v.checked("each");
  const target = all.find((p) => p.Name === "InstanceId"), others = all.filter((p) => p !== target);
  const targetFields: FormField[] = target === undefined ? [] : [
    { kind: "check", name: "each", label: w.each },
    { ...parameterField(target), when: (v) => !each(v) },
    ...[...tagFields, ...rateFields("1")].map((f) => ({ ...f, when: each })),
  ];

  const previewTag = (v: Values) => previewSelector(region, { kind: "automation", selector: [tagOf(v)], tags: [typedTag(v)], noun: "instance" });
  return {
    action: w.starts(DocumentName), submit: w.start, fields: [...targetFields, ...others.map(parameterField)],
    previewAfter: "value",
    ...(target !== undefined && { preview: async (v: Values) => (each(v) ? previewTag(v) : null) }),
    run: async (v) => {
      const started = await ssm<{ AutomationExecutionId: string }>(region, "StartAutomationExecution", {
        DocumentName, Parameters: parametersOrNone(valuesOf(v, each(v) ? others : all)),
        ...(each(v) && { TargetParameterName: target?.Name, Targets: [tagOf(v)], ...rateOf(v) }),
      });
      go(automationPage(region, started.AutomationExecutionId));
    },
  };
}

/** The API refuses an empty map. */
const parametersOrNone = (values: object): object | undefined => (Object.keys(values).length === 0 ? undefined : values);

export const decide = (region: string, AutomationExecutionId: string, SignalType: "Approve" | "Reject"): Form => ({
  action: SignalType, text: w[SignalType], danger: SignalType === "Reject",
  fields: [{ kind: "text", name: "comment", label: c.command.comment, optional: true }],
  run: (v) => ssm(region, "SendAutomationSignal", {
    AutomationExecutionId, SignalType, ...(v.text("comment") !== "" && { Payload: { Comment: [v.text("comment")] } }),
  }),
});

export const stopAutomation = (region: string, AutomationExecutionId: string): Form => ({
  action: w.stop, text: w.stops, danger: true, run: () => ssm(region, "StopAutomationExecution", { AutomationExecutionId }),
});
