/** Cost reports. They come from Cost Explorer, except that the operator's come from the route that also knows classes. */
import { csv } from "../parts/cell-values.ts";
import { json, jsonPages, send, target } from "./api.ts";
import { cloud } from "./cloud.ts";
import type { UsageReport } from "./types.gen.ts";

export const costExplorer = <T>(action: string, body: object): Promise<T> =>
  target<T>(cloud.firstRegion, "ce", `AWSInsightsIndexService.${action}`, body);

/** `start` and `end` are the first days of months, and `end` is not included. `by` is a group as `mica usage` names it. */
export interface Query {
  readonly start: string;
  readonly end: string;
  readonly step: "day" | "month";
  readonly by: string;
  readonly account: string;
  readonly class: string;
}

/** `time` is YYYY-MM-DD or YYYY-MM. */
export interface Row { readonly time: string; readonly group: string; readonly cost: number; readonly quantity: number; readonly unit: string }
export interface Report { readonly query: Query; readonly currency: string; readonly rows: readonly Row[]; readonly forecast: number | undefined }

export const dayMs = 86_400_000;
export const dateOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);
export const lastDay = (q: Query): string => dateOf(Date.parse(q.end) - dayMs);
/** Returns the day or month that a date is in. */
export const stepOf = (q: Query, date: string): string => date.slice(0, q.step === "day" ? 10 : 7);

/** Returns the first day of a month, counted from the current month. */
export function monthStart(offset: number): string {
  const now = new Date();
  return dateOf(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + offset));
}

function operatorPath(q: Query, by: readonly string[]): string {
  const query = new URLSearchParams({ from: q.start, to: lastDay(q), account: q.account, class: q.class });
  new Set(by).forEach((group) => query.append("by", group));
  return `operator/usage?${query}`;
}

async function operatorReport(query: Query): Promise<Report> {
  const { currency, forecast, rows } = await json<UsageReport>(operatorPath(query, [query.step, query.by]));
  return {
    query, currency, forecast,
    rows: (rows ?? []).map(({ group, cost, quantity = 0, unit = "" }) => ({ time: group?.[query.step] ?? "", group: group?.[query.by] ?? "", cost, quantity, unit })),
  };
}

/** Returns the classes and accounts that have usage in a query's period. */
export async function scopesOf(q: Query): Promise<Record<"class" | "account", string[]>> {
  const { rows } = await json<UsageReport>(operatorPath({ ...q, account: "", class: "" }, ["account", "class"]));
  const names = (key: "class" | "account"): string[] => [...new Set([...(rows ?? []).map((r) => r.group?.[key] ?? ""), q[key]])].filter(Boolean).sort();
  return { class: names("class"), account: names("account") };
}

const dimensions: Readonly<Record<string, string>> = { account: "LINKED_ACCOUNT_NAME", purchase: "PURCHASE_TYPE" };

export const groupOf = (by: string): { Type: string; Key: string } =>
  by.startsWith("tag:") ? { Type: "TAG", Key: by.slice(4) } : { Type: "DIMENSION", Key: dimensions[by] ?? by.replace("-", "_").toUpperCase() };
export const granularityOf = (q: Query): string => (q.step === "day" ? "DAILY" : "MONTHLY");

export interface Amount { readonly Amount: string; readonly Unit: string }
interface Metrics { readonly UnblendedCost: Amount; readonly UsageQuantity: Amount }
interface Result { readonly TimePeriod: { Start: string }; readonly Total: Partial<Metrics>; readonly Groups: readonly { Keys: [string]; Metrics: Metrics }[] }

const results = (q: Query): Promise<Result[]> => jsonPages((more) => costExplorer("GetCostAndUsage", {
  TimePeriod: { Start: q.start, End: q.end }, Granularity: granularityOf(q), Metrics: ["UnblendedCost", "UsageQuantity"],
  GroupBy: [groupOf(q.by)], ...more,
}), "ResultsByTime", "NextPageToken");

/** Returns the forecast for the current month, or nothing if the user may not see it. */
export const monthForecast = (): Promise<Amount | undefined> => costExplorer<{ Total: Amount }>("GetCostForecast", {
  TimePeriod: { Start: dateOf(Date.now()), End: monthStart(1) }, Granularity: "MONTHLY", Metric: "UNBLENDED_COST",
}).then((answer) => answer.Total, () => undefined);

export const totalOf = (rows: readonly Row[]): number => rows.reduce((sum, r) => sum + r.cost, 0);

async function ownReport(query: Query): Promise<Report> {
  const [all, month] = await Promise.all([results(query), query.end > monthStart(0) ? monthForecast() : undefined]);
  const { Type, Key } = groupOf(query.by);
  const rows = all.flatMap((r) => r.Groups.map(({ Keys, Metrics: m }) => ({
    time: stepOf(query, r.TimePeriod.Start), group: Keys[0].slice(Type === "TAG" ? Key.length + 1 : 0), cost: Number(m.UnblendedCost.Amount),
    quantity: Number(m.UsageQuantity.Amount), unit: m.UsageQuantity.Unit.replace("N/A", ""),
  })));
  const earlier = totalOf(rows.filter((r) => r.time < stepOf(query, monthStart(0))));
  const currency = (all[0]?.Groups[0]?.Metrics ?? all[0]?.Total)?.UnblendedCost?.Unit ?? "";
  return { query, currency, rows, forecast: month && earlier + Number(month.Amount) };
}

export const loadReport = (q: Query): Promise<Report> => (cloud.session?.operator === true ? operatorReport(q) : ownReport(q));

/** Returns a report as a CSV file. The operator's file also has columns for the account, class and usage type. */
export async function exportReport({ query: q, rows, currency }: Report): Promise<string> {
  const mark = "\ufeff"; // Excel needs it to read UTF-8, and Response.text removes the server's
  if (cloud.session?.operator !== true) {
    const lines = rows.map((r) => [r.time, r.group, r.unit === "" ? "" : r.quantity.toFixed(10), r.unit, r.cost.toFixed(10), currency]);
    return mark + csv([[q.step, q.by, "quantity", "unit", "cost", "currency"], ...lines]);
  }
  const answer = await send(`${operatorPath(q, [q.step, "account", "class", q.by, "usage-type"])}&format=csv`, {});
  return mark + (await answer.text());
}

export const activeTags = async (): Promise<string[]> =>
  (await costExplorer<{ CostAllocationTags: { TagKey: string }[] }>("ListCostAllocationTags", { Status: "Active" })).CostAllocationTags.map((t) => t.TagKey);

/** The usage types of data transfer, with prices near AWS's in USD per GB. */
export const transferTypes = [
  ["DataTransfer-Out-Bytes", 0.09], ["DataTransfer-In-Bytes", 0], ["DataTransfer-Regional-Bytes", 0.02], ["NatGateway-Bytes", 0.045],
] as const;
