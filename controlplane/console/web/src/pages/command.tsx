/** The page of a command with its output, and the page of a managed instance. */
import type { VNode } from "preact";
import { listed, type Command, type Invocation, type Package, type Patch } from "../data/commands.ts";
import { runDocument, runShell } from "../forms/commands.ts";
import { useResource } from "../parts/answer.ts";
import { Called, instance } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { commandWords as w } from "../words/commands.ts";

const shapes: Readonly<Record<string, "running" | "failed" | "stopped">> = {
  Success: "running", Online: "running", Failed: "failed", TimedOut: "failed", Cancelled: "stopped", ConnectionLost: "stopped",
  SkippedOverlapping: "stopped", Completed: "running", Aborted: "stopped", Expired: "failed", Partial: "failed",
  Available: "running", Skipped: "stopped",
};

export const Outcome = ({ is, text = is }: { is: string; text?: string }): VNode => <Condition is={shapes[is] ?? "pending"}>{text}</Condition>;

/** A status with its reason below it. */
export const Explained = ({ is, why = is }: { is: string; why: string | undefined }): VNode =>
  <><Outcome is={is} />{why !== is && <p class="why reason">{why}</p>}</>;

/** The API reports a success for a command that has matched nothing, as AWS does. */
export const CommandOutcome = ({ of, text = of.Status }: { of: Command; text?: string }): VNode =>
  (of.StatusDetails === "NoInstancesInTag" ? <Outcome is="Failed" text={w.command.unmatched} /> : <Outcome is={of.Status} text={text} />);

const Output = ({ of }: { of: Invocation }): VNode => (
  <section>
    <div class="head"><h2>{instance(of.InstanceId)}</h2><Outcome is={of.Status} text={of.StatusDetails} /></div>
    {of.CommandPlugins.map((step) => (
      <div key={step.Name}><p class="quiet reason">{step.Name}{w.command.code(step.ResponseCode)}</p><pre class="out" tabIndex={0}>{step.Output}</pre></div>
    ))}
  </section>
);

export function CommandPage({ region, id }: { region: string; id: string }): VNode {
  const [found, failure] = useResource(async () => {
    const [command] = await listed<Command>(region, "ListCommands", "Commands", { CommandId: id });
    return command && { command, runs: await listed<Invocation>(region, "ListCommandInvocations", "CommandInvocations", { CommandId: id, Details: true }) };
  }, true);
  if (found === undefined || found === null) return <><ErrorMessage of={failure} />{found === null && <p class="quiet">{w.command.missing}</p>}</>;
  const { command, runs } = found, parameters = Object.entries(command.Parameters).map(([name, values]) => `${name}: ${values.join("\n")}`);
  return (
    <>
      <Head title={command.DocumentName}><CommandOutcome of={command} text={command.StatusDetails} /></Head>
      <ErrorMessage of={failure} />
      {parameters.length > 0 && <pre class="out" tabIndex={0}>{parameters.join("\n")}</pre>}
      {runs.map((run) => <Output key={run.InstanceId} of={run} />)}
      <p class="quiet">{runs.length === 0 ? w.command.noTargets : w.command.cut}</p>
    </>
  );
}

export function ManagedInstancePage({ region, id }: { region: string; id: string }): VNode {
  const patches = () => listed<Patch>(region, "DescribeInstancePatches", "Patches", { InstanceId: id });
  const packages = () => listed<Package>(region, "ListInventoryEntries", "Entries", { InstanceId: id, TypeName: "AWS:Application" });
  const row = (name: string, ...rest: string[]) => ({ id: [name, ...rest].join(" "), cells: [<Called name={name} id="" />, ...rest], actions: [] });
  return (
    <>
      <div class="head"><h1>{instance(id)}</h1><FormButton main label={w.command.run} form={() => runShell(region, id)} /></div>
      <List global title={w.managed.updates} none={w.managed.noPatches} columns={[[w.name], [w.status]]}
        more={<FormButton label={w.managed.patch} form={() => runDocument(region, "AWS-RunPatchBaseline", id)} />}
        load={async () => (await patches()).map((p) => row(p.Title, p.State))} />
      <List global title={w.managed.packages} none={w.managed.noPackages} columns={[[w.name], [w.version], [w.managed.architecture, "p2"]]}
        more={<FormButton label={w.managed.collect} form={() => runDocument(region, "AWS-GatherSoftwareInventory", id)} />}
        load={async () => (await packages()).map((p) => row(p.Name, p.Version, p.Architecture))} />
    </>
  );
}
