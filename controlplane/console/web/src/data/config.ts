/** Calls of AWS Config. */
import { jsonPages, target } from "./api.ts";
import type { Texts } from "./commands.ts";
import type { Item } from "./config-changes.ts";

export type Recorder = Texts<"name" | "lastStatus"> & { readonly recording: boolean; readonly lastErrorMessage?: string };
export type Channel = Texts<"name" | "s3BucketName">;
export type Recorded = Texts<"resourceType" | "resourceId"> & { readonly resourceName?: string; readonly resourceDeletionTime?: number };

type OfRule = Texts<"ConfigRuleName">;
export type Rule = OfRule & { readonly Source: Texts<"SourceIdentifier">; readonly InputParameters?: string };
export type Remediation = OfRule & Texts<"TargetId"> & { readonly Automatic: boolean };
type Compliance = Texts<"ComplianceType"> & { readonly ComplianceContributorCount?: { readonly CappedCount: number } };

export interface Evaluation {
  readonly EvaluationResultIdentifier: { readonly EvaluationResultQualifier: OfRule & Texts<"ResourceType" | "ResourceId"> };
  readonly ComplianceType: string;
  readonly Annotation?: string;
}

export interface Attempt {
  readonly ResourceKey: Recorded;
  readonly State: string;
  readonly InvocationTime: number;
  readonly StepDetails: readonly { readonly ErrorMessage?: string }[];
}

/** Rules evaluate the account itself, but it has no history. */
export const accountType = "AWS::::Account";

export const rulePage = (region: string, name: string): string => `/config-rules/${region}/${name}`;
export const historyPage = (region: string, type: string, id: string): string => `/resource-history/${region}/${type}/${id}`;

export const config = <T>(region: string, action: string, body: object): Promise<T> =>
  target<T>(region, "config", `StarlingDoveService.${action}`, body);

/** Returns a list from all pages. An action spells its token in the same case as its other members. */
export const listed = <T>(region: string, action: string, member: string, body: object = {}, enough?: number): Promise<T[]> =>
  jsonPages((more) => config(region, action, { ...body, ...more }), member, /^[a-z]/.test(member) ? "nextToken" : "NextToken", enough);

export const getRecorder = async (region: string): Promise<Recorder | undefined> =>
  (await listed<Recorder>(region, "DescribeConfigurationRecorderStatus", "ConfigurationRecordersStatus"))[0];

export const getChannel = async (region: string): Promise<Channel | undefined> =>
  (await listed<Channel>(region, "DescribeDeliveryChannels", "DeliveryChannels"))[0];

export const listRules = (region: string): Promise<Rule[]> => listed(region, "DescribeConfigRules", "ConfigRules");

async function listRemediations(region: string, names: readonly string[]): Promise<Remediation[]> {
  const all: Remediation[] = [], mostNames = 25;
  for (let n = 0; n < names.length; n += mostNames) {
    const ConfigRuleNames = names.slice(n, n + mostNames);
    all.push(...await listed<Remediation>(region, "DescribeRemediationConfigurations", "RemediationConfigurations", { ConfigRuleNames }));
  }
  return all;
}

export interface RuleStatus extends Rule {
  readonly compliance: Compliance | undefined;
  /** Says why some or all resources are not being evaluated. */
  readonly problem: string | undefined;
  readonly remediation: Remediation | undefined;
}

/** Returns the named rules, or all rules. */
export async function ruleStatuses(region: string, ConfigRuleNames?: readonly string[]): Promise<RuleStatus[]> {
  const list = <T>(action: string, member: string) => listed<OfRule & T>(region, action, member, { ConfigRuleNames });
  const rules = await list<Rule>("DescribeConfigRules", "ConfigRules");
  const [results, statuses, remediations] = await Promise.all([
    list<{ Compliance: Compliance }>("DescribeComplianceByConfigRule", "ComplianceByConfigRules"),
    list<{ LastErrorMessage?: string }>("DescribeConfigRuleEvaluationStatus", "ConfigRulesEvaluationStatus"),
    listRemediations(region, rules.map((r) => r.ConfigRuleName)),
  ]);

  return rules.map((rule) => {
    const own = (x: OfRule): boolean => x.ConfigRuleName === rule.ConfigRuleName;
    return { ...rule, compliance: results.find(own)?.Compliance, problem: statuses.find(own)?.LastErrorMessage, remediation: remediations.find(own) };
  });
}

export const listOfType = (region: string, resourceType: string): Promise<Recorded[]> =>
  listed(region, "ListDiscoveredResources", "resourceIdentifiers", { resourceType, includeDeletedResources: true });

/** Includes deleted resources. The counts omit a type whose resources are all deleted, so only `moreTypes` can add it. */
export async function listRecorded(region: string, moreTypes: readonly string[] = []): Promise<Recorded[]> {
  const counts = await listed<Texts<"resourceType">>(region, "GetDiscoveredResourceCounts", "resourceCounts");
  const types = [...new Set([...counts.map((c) => c.resourceType), ...moreTypes])].filter((type) => type !== accountType).sort();
  return (await Promise.all(types.map((type) => listOfType(region, type)))).flat();
}

/** Returns the newest items first. */
export const listItems = (region: string, resourceType: string, resourceId: string, enough: number): Promise<Item[]> =>
  listed(region, "GetResourceConfigHistory", "configurationItems", { resourceType, resourceId }, enough);
