/** The list of lifecycle policies, which take snapshots on a schedule. */
import type { VNode } from "preact";
import { ignoring } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { copyRulesOf, dlm, getPolicy, nounOf, policyIDs, targetOf, updatePolicy, type LifecyclePolicy } from "../data/lifecycle-policies.ts";
import { editPolicyCopies, editPolicyTags, newPolicy } from "../forms/lifecycle-policies.ts";
import { Called } from "../parts/cells.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { explained } from "../parts/mark.tsx";
import { awsBackupWords as w } from "../words/aws-backup.ts";
import { pageWords } from "../words/pages.ts";

function policyRow(region: string, p: LifecyclePolicy): Row {
  const id = p.PolicyId;
  const enabled = p.State === "ENABLED";
  const failure = p.StatusMessage === p.State ? undefined : p.StatusMessage;
  const tags = (p.PolicyDetails.TargetTags ?? []).map((t) => `${t.Key}=${t.Value}`);

  const actions: Action[] = tags.length === 0 ? [] : [formAction(w.plan.editResources, () => editPolicyTags(region, id))];
  const schedules = cloud.regions.length > 1 ? p.PolicyDetails.Schedules ?? [] : [];
  for (const { Name } of schedules) {
    const label = schedules.length === 1 ? w.policy.editCopies : `${w.policy.editCopies}: ${Name}`;
    actions.push(formAction(label, () => editPolicyCopies(region, id, Name)));
  }
  if (!enabled || failure !== undefined) {
    actions.push({ name: enabled ? w.policy.clear : w.policy.enable, run: () => updatePolicy(region, id, { State: "ENABLED" }) });
  }
  if (enabled) actions.push({ name: w.policy.disable, run: () => updatePolicy(region, id, { State: "DISABLED" }) });
  actions.push({ name: pageWords.lists.delete, sure: w.policy.goes(p.Description), run: () => dlm(region, "DELETE", `policies/${id}`) });

  const shape = failure === undefined ? "running" : "failed";
  return {
    id,
    actions,
    cells: [
      <Called name={p.Description} id={id} />,
      <p class="reason">{tags.length === 0 ? w.policy.byDefault : w.policy.tagged(nounOf(p), tags)}</p>,
      explained(enabled ? shape : "stopped", enabled ? w.policy.enabled : w.policy.disabled, failure),
      <>{copyRulesOf(p).map((r) => <p class="reason">{w.policy.copied(targetOf(r), r.RetainRule?.Interval, r.RetainRule?.IntervalUnit)}</p>)}</>,
    ],
  };
}

/** Leaves out a policy that is deleted while it loads. */
async function policyRows(region: string): Promise<Row[]> {
  const all = await Promise.all((await policyIDs(region)).map((id) => ignoring(getPolicy(region, id), "ResourceNotFoundException")));
  return all.filter((p) => p !== undefined).map((p) => policyRow(region, p));
}

export const LifecyclePolicies = (): VNode => (
  <List title={w.policy.title} none={w.policy.none} load={policyRows} create={[newPolicy]}
    columns={[[w.name], [w.plan.resources, "tall"], [w.status, "tall p2"], [w.policy.copies, "tall p3"]]} />
);
