/** The lists of experiment templates and experiments, and an experiment's page. */
import type { VNode } from "preact";
import { ignoring } from "../data/api.ts";
import type { State as Shape } from "../data/cloud.ts";
import {
  fis, listAll, nameOf, pageOf, startExperiment, stopExperiment,
  type Experiment, type ExperimentSummary, type ResolvedTarget, type State, type TemplateSummary,
} from "../data/experiments.ts";
import { createFromJSON, createTemplate, editTemplate, startForm } from "../forms/experiments.ts";
import { useResource } from "../parts/answer.ts";
import { Called, Link, When, instance } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { go } from "../parts/route.ts";
import { natural } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { experimentWords as w } from "../words/experiments.ts";

const shapes: Readonly<Record<string, Shape>> = { completed: "running", failed: "failed", stopped: "stopped", cancelled: "stopped", skipped: "stopped" };
const statusOf = (s: State): VNode => <Condition is={shapes[s.status] ?? "pending"}>{s.status}</Condition>;
const timeOf = (seconds: number): VNode => <When at={new Date(seconds * 1000)} />;
const canStop = (e: ExperimentSummary): boolean => e.state.status === "initiating" || e.state.status === "running";

async function templateRows(region: string): Promise<Row[]> {
  const all = await listAll<TemplateSummary>(region, "experimentTemplates");
  return all.sort((a, b) => natural(nameOf(a), nameOf(b))).map((t) => ({
    id: t.id,
    cells: [<Called name={t.tags?.["Name"] ?? ""} id={t.id} />, t.description, timeOf(t.lastUpdateTime)],
    actions: [
      { name: w.preview, singleRow: true, run: async () => go(await startExperiment(region, t.id, true)) },
      formAction(w.start, () => startForm(region, t.id)),
      formAction(w.edit, () => editTemplate(region, t.id)),
      { name: pageWords.lists.delete, sure: w.goes(nameOf(t)), run: () => fis(region, "DELETE", `experimentTemplates/${t.id}`) },
    ],
  }));
}

/** Returns a function that names an experiment's template. A user who may not list templates gets their IDs. */
async function templateLabels(region: string): Promise<(e: ExperimentSummary) => string> {
  const all = await listAll<TemplateSummary>(region, "experimentTemplates").catch((): TemplateSummary[] => []);
  const names = new Map(all.map((t) => [t.id, nameOf(t)]));
  return (e) => {
    const name = names.get(e.experimentTemplateId) ?? e.experimentTemplateId;
    return e.experimentOptions.actionsMode === "skip-all" ? w.previewOf(name) : name;
  };
}

async function experimentRows(region: string): Promise<Row[]> {
  const [all, labelOf] = await Promise.all([listAll<ExperimentSummary>(region, "experiments"), templateLabels(region)]);
  return all.sort((a, b) => b.creationTime - a.creationTime).map((e) => ({
    id: e.id,
    cells: [<Link to={pageOf(region, e.id)} name={e.id} />, labelOf(e), statusOf(e.state), timeOf(e.creationTime)],
    actions: canStop(e) ? [{ name: w.stop, run: () => stopExperiment(region, e.id) }] : [],
  }));
}

interface Details { readonly experiment: Experiment; readonly targets: readonly ResolvedTarget[]; readonly template: string }

async function loadDetails(region: string, id: string): Promise<Details> {
  const { experiment } = await fis<{ experiment: Experiment }>(region, "GET", `experiments/${encodeURIComponent(id)}`);
  const [targets, labelOf] = await Promise.all([listAll<ResolvedTarget>(region, `experiments/${experiment.id}/resolvedTargets`), templateLabels(region)]);
  return { experiment, targets, template: labelOf(experiment) };
}

/** Shows the actions in the order in which they started. */
function Actions({ experiment, targets }: Details): VNode {
  const actions = Object.entries(experiment.actions).sort(([, a], [, b]) => (a.startTime ?? Number.MAX_VALUE) - (b.startTime ?? Number.MAX_VALUE));
  return (
    <>
      {actions.map(([name, a]) => {
        const own = targets.filter((t) => Object.values(a.targets ?? {}).includes(t.targetName)).map((t) => t.targetInformation.arn.split("/")[1] ?? "");
        const parameters = Object.entries(a.parameters ?? {}).map(([key, value]) => `${key}=${value}`).join(", ");
        return (
          <Part key={name} title={`${w.action}: ${name}`}>
            <dl class="facts">
              <dt>{w.type}</dt><dd>{a.actionId}</dd>
              <dt>{w.state}</dt><dd>{statusOf(a.state)}</dd>
              {a.state.reason !== undefined && <><dt>{w.reason}</dt><dd>{a.state.reason}</dd></>}
              {parameters !== "" && <><dt>{w.parameters}</dt><dd>{parameters}</dd></>}
              {own.length > 0 && <><dt>{w.resources}</dt><dd class="row wrap">{own.map((id) => <span key={id}>{instance(id)}</span>)}</dd></>}
            </dl>
          </Part>
        );
      })}
    </>
  );
}

export function ExperimentPage({ region, id }: { region: string; id: string }): VNode {
  const [details, failure] = useResource(() => ignoring(loadDetails(region, id), "ResourceNotFoundException"), true);
  const [busy, error, run] = useWork();
  if (details === undefined || details === null) return <><ErrorMessage of={failure} />{details === null && <p class="quiet">{w.missing}</p>}</>;
  const e = details.experiment, alarms = e.stopConditions.flatMap((s) => s.value?.replace(/^.*?:alarm:/, "") ?? []);
  return (
    <>
      <Head title={details.template} />
      <dl class="facts">
        <dt>{w.experiment}</dt><dd>{e.id}</dd>
        <dt>{w.template}</dt><dd>{details.template}</dd>
        <dt>{w.state}</dt><dd>{statusOf(e.state)}</dd>
        <dt>{w.reason}</dt><dd>{e.state.reason}</dd>
        <dt>{w.started}</dt><dd>{timeOf(e.creationTime)}</dd>
        {e.endTime !== undefined && <><dt>{w.ended}</dt><dd>{timeOf(e.endTime)}</dd></>}
        <dt>{w.alarm}</dt><dd>{alarms.join(", ") || w.noAlarm}</dd>
        <dt>{w.role}</dt><dd>{e.roleArn}</dd>
      </dl>
      <ErrorMessage of={error ?? failure} />
      {canStop(e) && <div class="row"><button class="btn" disabled={busy} onClick={() => run(() => stopExperiment(region, e.id))}>{w.stop}</button></div>}
      <Actions {...details} />
    </>
  );
}

export const Experiments = (): VNode => (
  <>
    <Head />
    <List title={w.templates} none={w.noTemplates} create={[createTemplate, createFromJSON]} load={templateRows}
      columns={[[w.name], [w.description, "tall reason p2"], [w.changed, "p3"]]} />
    <List title={w.history} none={w.noHistory} load={experimentRows} columns={[[w.experiment], [w.template, "p2"], [w.state], [w.started, "p2"]]} />
  </>
);
