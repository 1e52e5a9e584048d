/** Advice: the account's own from Cost Optimization Hub, and that of all accounts from the operator's API. */
import { json, jsonPages, target } from "./api.ts";
import type { Advice, AdviceItem } from "./types.gen.ts";

/** The members of an item that both sources have. */
export type Hint = Omit<AdviceItem, "kind" | "monthly_cost">;

interface Recommendation {
  readonly accountId: string;
  readonly region: string;
  readonly resourceId: string;
  readonly tags?: readonly { readonly key: string; readonly value: string }[];
  readonly currentResourceSummary: string;
  readonly recommendedResourceSummary: string;
  readonly estimatedMonthlySavings: number;
  readonly currencyCode: string;
}

/** Returns the advice for all regions, whichever region is asked. */
export async function ownAdvice(region: string): Promise<{ currency: string; items: readonly Hint[] }> {
  const ask = (more: object): Promise<unknown> => target(region, "cost-optimization-hub", "CostOptimizationHubService.ListRecommendations", more);
  const all = await jsonPages<Recommendation>(ask, "items", "nextToken");
  const items = all.map((r): Hint => ({
    account: r.accountId, region: r.region, resource: r.resourceId, tags: Object.fromEntries((r.tags ?? []).map((t) => [t.key, t.value])),
    evidence: r.currentResourceSummary, action: r.recommendedResourceSummary, monthly_saving: r.estimatedMonthlySavings, account_name: "",
  }));
  return { currency: all[0]?.currencyCode ?? "", items };
}

export const allAdvice = (): Promise<Advice> => json("operator/advice");
