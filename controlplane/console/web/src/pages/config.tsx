/** The recorder and the rules of AWS Config, and the page of a rule with its results and remediations. */
import type { VNode } from "preact";
import { ignoring } from "../data/api.ts";
import { dateOf } from "../data/commands.ts";
import {
  accountType, config, getChannel, getRecorder, historyPage, listOfType, listed, rulePage, ruleStatuses,
  type Attempt, type Evaluation, type Recorder, type Remediation, type Rule, type RuleStatus,
} from "../data/config.ts";
import { addRule, recordingForm, remediateSSH, removeRemediation, sshRule } from "../forms/config.ts";
import { useAnswer } from "../parts/answer.ts";
import { Id, Link, When } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { explained } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { pageWords } from "../words/pages.ts";
import { configWords as w, ruleTitles } from "../words/config.ts";

type Shape = "running" | "failed" | "pending" | "stopped";

const shapes: Readonly<Record<string, Shape>> = {
  COMPLIANT: "running", SUCCEEDED: "running", NON_COMPLIANT: "failed", FAILED: "failed", IN_PROGRESS: "pending",
};

/** Shows a type of compliance, or the state of a remediation. */
export const stateOf = (is: string, why?: string): VNode => explained(shapes[is] ?? "stopped", w.states[is] ?? w.unknown, why);

function recorderState(r: Recorder | undefined): VNode {
  if (!r?.recording) return explained("stopped", w.off, w.recording.whileOff);
  if (r.lastErrorMessage) return explained("failed", w.recording.failing, r.lastErrorMessage);
  return r.lastStatus === "PENDING" ? explained("pending", w.recording.starting) : explained("running", w.recording.on);
}

async function recorderRows(region: string): Promise<Row[]> {
  const [recorder, channel] = await Promise.all([getRecorder(region), getChannel(region)]), bucket = channel?.s3BucketName;
  const stop = () => config(region, "StopConfigurationRecorder", { ConfigurationRecorderName: recorder?.name });
  const action = recorder?.recording
    ? { name: w.recording.stop, sure: w.recording.stops, run: stop }
    : formAction(w.recording.start, () => recordingForm(region, channel));
  return [{ id: region, cells: [recorderState(recorder), bucket && <Link to={`/buckets/${bucket}`} name={bucket} />], actions: [action] }];
}

export const Recording = (): VNode =>
  <List title={w.recording.title} none="" load={recorderRows} columns={[[w.status, "tall"], [w.recording.bucket, "p2"]]} />;

function complianceOf({ compliance, problem }: RuleStatus): VNode {
  const is = compliance?.ComplianceType ?? "", count = compliance?.ComplianceContributorCount?.CappedCount;
  if (count) return stateOf(is, `${w.rule.violators(count)} ${problem ?? ""}`);
  return stateOf(is, is === "INSUFFICIENT_DATA" ? problem ?? w.rule.noResources : problem);
}

const titleOf = (r: Rule): string => ruleTitles[r.Source.SourceIdentifier] ?? r.Source.SourceIdentifier;
const modeOf = (r: Remediation): string => (r.Automatic ? w.remediation.automatic : w.remediation.manual);

/** The rule is tried first, so a user who may not delete it does not lose its remediation. */
async function deleteRule(region: string, ConfigRuleName: string): Promise<void> {
  const remove = () => config(region, "DeleteConfigRule", { ConfigRuleName });
  if (await ignoring(remove(), "ResourceInUseException")) return;
  await config(region, "DeleteRemediationConfiguration", { ConfigRuleName });
  await remove();
}

const ruleRows = async (region: string): Promise<Row[]> => (await ruleStatuses(region)).map((r) => {
  const name = r.ConfigRuleName, to = rulePage(region, name);
  return {
    id: `${region} ${name}`, cells: [<Link to={to} name={name} />, complianceOf(r), titleOf(r), r.remediation ? modeOf(r.remediation) : w.off],
    actions: [{ name: pageWords.lists.delete, sure: w.rule.goes(name), run: () => deleteRule(region, name) }],
  };
});

export const ConfigRules = (): VNode => (
  <>
    <Head />
    <Recording />
    <List title={w.rule.title} none={w.rule.none} load={ruleRows} create={[addRule]}
      columns={[[w.name], [w.compliance, "tall"], [w.rule.managed, "p3 tall"], [w.remediation.title, "p2"]]} />
  </>
);

/** Returns a function that links to the history of a resource of these types, under its name if the user may list that. */
async function resourceLinks(region: string, types: readonly string[]): Promise<(type: string, id: string) => VNode | string> {
  const all = await Promise.all([...new Set(types)].filter((t) => t !== accountType).map((t) => listOfType(region, t).catch(() => [])));
  const names = new Map(all.flat().map((r) => [r.resourceId, r.resourceName]));
  return (type, id) => (type === accountType ? id : <Link to={historyPage(region, type, id)} name={names.get(id) ?? id} />);
}

/** Lists the violations first. */
async function resultRows(region: string, ConfigRuleName: string): Promise<Row[]> {
  const all = (await listed<Evaluation>(region, "GetComplianceDetailsByConfigRule", "EvaluationResults", { ConfigRuleName }))
    .map((e) => ({ ...e, ...e.EvaluationResultIdentifier.EvaluationResultQualifier }));
  const link = await resourceLinks(region, all.map((e) => e.ResourceType));
  return all.sort((a, b) => b.ComplianceType.localeCompare(a.ComplianceType)).map((e) => ({
    id: e.ResourceId, actions: [],
    cells: [link(e.ResourceType, e.ResourceId), stateOf(e.ComplianceType, e.Annotation), <Id of={e.ResourceId} />],
  }));
}

async function attemptRows(region: string, ConfigRuleName: string): Promise<Row[]> {
  const all = await listed<Attempt>(region, "DescribeRemediationExecutionStatus", "RemediationExecutionStatuses", { ConfigRuleName });
  const link = await resourceLinks(region, all.map((a) => a.ResourceKey.resourceType));
  return all.map(({ ResourceKey: key, ...a }) => ({
    id: key.resourceId, actions: [],
    cells: [link(key.resourceType, key.resourceId), stateOf(a.State, a.StepDetails[0]?.ErrorMessage), <When at={dateOf(a.InvocationTime)} />],
  }));
}

export function ConfigRulePage({ region, name }: { region: string; name: string }): VNode {
  const [rule, failure] = useAnswer(async () => (await ruleStatuses(region, [name]))[0]);
  if (!rule) return <><Head /><ErrorMessage of={failure} /></>;

  const { remediation } = rule, canRemediate = !remediation && rule.Source.SourceIdentifier === sshRule;
  return (
    <>
      <Head title={name}>
        {canRemediate && <FormButton label={w.remediation.start} form={() => remediateSSH(region, name)} />}
        {remediation && <FormButton label={w.remediation.stop} form={() => removeRemediation(region, name)} />}
      </Head>
      <div><p class="quiet reason">{w.rule.managed}: {titleOf(rule)}. <code>{rule.InputParameters}</code></p>{complianceOf(rule)}</div>
      {remediation && (
        <List global polled title={w.remediation.title} none={w.remediation.none} load={() => attemptRows(region, name)}
          more={<span class="quiet reason">{modeOf(remediation)}: {remediation.TargetId}</span>}
          columns={[[w.resource], [w.status, "tall"], [w.remediation.started, "p2"]]} />
      )}
      <List global title={w.rule.resources} none={w.rule.noResults} load={() => resultRows(region, name)}
        columns={[[w.resource], [w.compliance, "tall"], ["ID", "p3"]]} />
    </>
  );
}
