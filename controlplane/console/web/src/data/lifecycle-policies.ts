/** Calls of Data Lifecycle Manager. */
import { send } from "./api.ts";
import type { Texts } from "./commands.ts";

export interface CopyRule {
  /** A rule has one of these two regions. */
  readonly Target?: string;
  readonly TargetRegion?: string;
  readonly Encrypted?: boolean;
  readonly CopyTags?: boolean;
  readonly RetainRule?: { readonly Interval: number; readonly IntervalUnit: string };
}

export type Schedule = Texts<"Name"> & { readonly CrossRegionCopyRules?: readonly CopyRule[] };

export type LifecyclePolicy = Texts<"PolicyId" | "Description" | "State" | "StatusMessage"> & {
  /** A default policy has no target tags and no schedules. Only a default policy has copy targets. */
  readonly PolicyDetails: {
    readonly ResourceTypes?: readonly string[];
    readonly TargetTags?: readonly Texts<"Key" | "Value">[];
    readonly Schedules?: readonly Schedule[];
    readonly CrossRegionCopyTargets?: readonly CopyRule[];
  };
};

export async function dlm<T>(region: string, method: string, path: string, body?: object): Promise<T> {
  const headers = { "Content-Type": "application/json", "X-Mica-Method": method };
  const answer = await send(`api/${region}/dlm/${path}`, { method: "POST", body: body === undefined ? "" : JSON.stringify(body), headers });
  return JSON.parse((await answer.text()) || "{}") as T;
}

export const getPolicy = async (region: string, id: string): Promise<LifecyclePolicy> =>
  (await dlm<{ Policy: LifecyclePolicy }>(region, "GET", `policies/${id}`)).Policy;

export const policyIDs = async (region: string): Promise<string[]> =>
  (await dlm<{ Policies: Texts<"PolicyId">[] }>(region, "GET", "policies")).Policies.map((p) => p.PolicyId);

export const updatePolicy = (region: string, id: string, changes: object): Promise<unknown> => dlm(region, "PATCH", `policies/${id}`, changes);

export const nounOf = (p: LifecyclePolicy): string => (p.PolicyDetails.ResourceTypes?.[0] === "INSTANCE" ? "instance" : "volume");

export const targetOf = (rule: CopyRule): string => rule.Target ?? rule.TargetRegion ?? "";

export const copyRulesOf = ({ PolicyDetails: d }: LifecyclePolicy): CopyRule[] =>
  [...d.CrossRegionCopyTargets ?? [], ...(d.Schedules ?? []).flatMap((s) => s.CrossRegionCopyRules ?? [])];
