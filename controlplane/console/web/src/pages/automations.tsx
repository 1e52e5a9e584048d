/** The lists of runbooks and their executions, and the page of an execution. */
import type { VNode } from "preact";
import { automationPage, getAutomation, listAutomations, type Lists, type Step } from "../data/automation.ts";
import { cloud } from "../data/cloud.ts";
import { dateOf, listed, type Document } from "../data/commands.ts";
import { decide, newRunbook, startRunbook, stopAutomation } from "../forms/automations.ts";
import { useResource } from "../parts/answer.ts";
import { Called, Link, When, instance } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { automationWords as w } from "../words/automation.ts";
import { commandWords as c } from "../words/commands.ts";
import { Explained, Outcome } from "./command.tsx";
import { documentChanges } from "./commands.tsx";

const executionRows = async (region: string): Promise<Row[]> => (await listAutomations(region)).map((a) => ({
  id: a.AutomationExecutionId, actions: [],
  cells: [
    <Link to={automationPage(region, a.AutomationExecutionId)} name={a.DocumentName} />, <Outcome is={a.AutomationExecutionStatus} />,
    instance(a.Target ?? ""), <When at={dateOf(a.ExecutionStartTime)} />, a.ExecutedBy.replace(/.*[:/]/, ""),
  ],
}));

async function runbookRows(region: string): Promise<Row[]> {
  const Filters = [{ Key: "DocumentType", Values: ["Automation"] }];
  return (await listed<Document>(region, "ListDocuments", "DocumentIdentifiers", { Filters })).map((d) => ({
    id: `${region} ${d.Name}`, cells: [<Called name={d.Name} id="" />, d.DocumentVersion],
    actions: [formAction(w.start, () => startRunbook(region, d.Name)), ...documentChanges(region, d)],
  }));
}

export const Automations = (): VNode => (
  <>
    <Head />
    <List title={w.executions} none={w.none} load={executionRows}
      columns={[[w.runbook], [c.status], [w.target, "p2"], [c.started, "p2"], [w.by, "p3"]]} />
    <List title={w.runbooks} none={c.document.none} load={runbookRows} create={[newRunbook]} columns={[[c.name], [c.version, "p2"]]} />
  </>
);

function NamedValues({ of = {} }: { of: Lists | undefined }): VNode | null {
  const lines = Object.entries(of).filter(([, values]) => values.join("") !== "").map(([name, values]) => `${name}: ${values.join("\n")}`);
  return lines.length === 0 ? null : <pre class="out" tabIndex={0}>{lines.join("\n")}</pre>;
}

/** Links a step to the command or execution that it has started. An execution with targets has a step for each target. */
export function stepName(region: string, s: Step): VNode {
  const name = cloud.instances.get(s.StepName)?.name || s.StepName, command = s.Outputs?.["CommandId"]?.[0];
  if (s.Action === "aws:executeAutomation" && s.ExecutionStartTime) return <Link to={automationPage(region, s.StepExecutionId)} name={name} />;
  if (s.Action === "aws:runCommand" && command) return <Link to={`/commands/${region}/${command}`} name={name} />;
  return <Called name={name} id="" />;
}

function Approval({ region, id, step }: { region: string; id: string; step: Step }): VNode {
  const input = (name: string): string => [JSON.parse(step.Inputs?.[name] ?? "[]") as unknown].flat().join(", ");
  return (
    <Part title={w.approval(step.StepName)}>
      <p class="reason">{input("Message")}</p>
      <p class="quiet reason">{w.approvers(input("Approvers"))}</p>
      <div class="row">{(["Approve", "Reject"] as const).map((s) => <FormButton key={s} label={s} form={() => decide(region, id, s)} />)}</div>
    </Part>
  );
}

export function AutomationPage({ region, id }: { region: string; id: string }): VNode {
  const [a, failure] = useResource(() => getAutomation(region, id), true);
  if (!a) return <><Head /><ErrorMessage of={failure} /></>;

  const steps = a.StepExecutions ?? [], waiting = steps.find((s) => s.StepStatus === "Waiting");
  return (
    <>
      <Head title={a.DocumentName}>
        <Outcome is={a.AutomationExecutionStatus} />
        {a.ParentAutomationExecutionId && <Link to={automationPage(region, a.ParentAutomationExecutionId)} name={w.parent} />}
        {a.ExecutionEndTime === undefined && <FormButton label={w.stop} form={() => stopAutomation(region, id)} />}
      </Head>
      <ErrorMessage of={failure} />
      <p class="quiet reason">{w.by} {a.ExecutedBy}. {a.FailureMessage}</p>
      <NamedValues of={a.Parameters} />
      {waiting && <Approval region={region} id={id} step={waiting} />}
      <Part title={w.steps}>
        <table class="table">
          <thead><tr><th>{w.step}</th><th>{c.status}</th><th class="p2">{w.action}</th><th class="p2">{c.started}</th></tr></thead>
          <tbody>
            {steps.map((s) => (
              <tr key={s.StepExecutionId}>
                <td>{stepName(region, s)}</td><td class="tall"><Explained is={s.StepStatus} why={s.FailureMessage} /></td>
                <td class="p2">{s.Action}</td><td class="p2"><When at={dateOf(s.ExecutionStartTime)} /></td>
              </tr>
            ))}
          </tbody>
        </table>
      </Part>
      {steps.filter((s) => Object.keys(s.Outputs ?? {}).length > 0).map((s) => (
        <section key={s.StepExecutionId}><div class="head"><h2>{w.output(s.StepName)}</h2></div><NamedValues of={s.Outputs} /></section>
      ))}
    </>
  );
}
