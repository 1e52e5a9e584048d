/** Calls of EventBridge. */
import { json, jsonPages, target } from "./api.ts";

export interface Rule {
  readonly Name: string;
  readonly State: string;
  readonly Description?: string;
  readonly EventPattern?: string;
  readonly ScheduleExpression?: string;
}

export interface Target {
  readonly Id: string;
  readonly Arn: string;
}

const events = <T>(region: string, action: string, body: object): Promise<T> => target<T>(region, "events", `AWSEvents.${action}`, body);

export const listRules = (region: string): Promise<Rule[]> => jsonPages((more) => events(region, "ListRules", more), "Rules");

export const listTargets = (region: string, rule: string): Promise<Target[]> =>
  jsonPages((more) => events(region, "ListTargetsByRule", { Rule: rule, ...more }), "Targets");

/** Returns the warnings about rules that never fire, by the rules' names. */
export const listWarnings = async (region: string): Promise<ReadonlyMap<string, string>> =>
  new Map(Object.entries(await json<Record<string, string>>(`event-rule-warnings/${region}`)));

export const setEnabled = (region: string, rule: string, enabled: boolean): Promise<unknown> =>
  events(region, enabled ? "EnableRule" : "DisableRule", { Name: rule });

/** Removes a rule's targets first, because EventBridge does not delete a rule that has any. */
export async function deleteRule(region: string, rule: string): Promise<void> {
  const targets = await listTargets(region, rule);
  if (targets.length > 0) await events(region, "RemoveTargets", { Rule: rule, Ids: targets.map((t) => t.Id) });

  await events(region, "DeleteRule", { Name: rule });
}
