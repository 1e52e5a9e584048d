/** Advice: the account's own from Cost Optimization Hub, and that of all accounts from the operator's API. */
import { json, target } from "./api.ts";

export interface AdviceItem {
  readonly account: string;
  readonly account_name?: string;
  readonly region: string;
  readonly resource: string;
  readonly tags?: Readonly<Record<string, string>>;
  readonly evidence: string;
  readonly action: string;
  readonly monthly_saving: number;
}

export interface Advice { readonly currency: string; readonly items: readonly AdviceItem[] }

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

interface Page { readonly items: readonly Recommendation[]; readonly nextToken?: string }

/** Returns the advice for all regions, whichever region is asked. */
export async function ownAdvice(region: string): Promise<Advice> {
  const all: Recommendation[] = [];
  let nextToken: string | undefined;
  do {
    const page = await target<Page>(region, "cost-optimization-hub", "CostOptimizationHubService.ListRecommendations", { nextToken });
    all.push(...page.items);
    nextToken = page.nextToken;
  } while (nextToken !== undefined);
  const items = all.map((r): AdviceItem => ({
    account: r.accountId, region: r.region, resource: r.resourceId, tags: Object.fromEntries((r.tags ?? []).map((t) => [t.key, t.value])),
    evidence: r.currentResourceSummary, action: r.recommendedResourceSummary, monthly_saving: r.estimatedMonthlySavings,
  }));
  return { currency: all[0]?.currencyCode ?? "", items };
}

export const allAdvice = (): Promise<Advice> => json("operator/advice");
