/** An account's own budgets, and the budgets that the operator sets. */
import { json, jsonPages, target } from "./api.ts";
import { cloud } from "./cloud.ts";
import type { Amount } from "./costs.ts";
import type { BudgetChange } from "./types.gen.ts";

/** The name under which an account sees the operator's budget. */
export const operatorBudget = "operator-budget";

export interface Alert {
  readonly NotificationType: string;
  readonly ComparisonOperator: string;
  readonly Threshold: number;
  readonly ThresholdType?: string;
}

export interface Budget {
  readonly BudgetName: string;
  readonly BudgetLimit: Amount;
  readonly PlannedBudgetLimits?: object;
  readonly TimeUnit: "DAILY" | "MONTHLY" | "QUARTERLY" | "ANNUALLY" | "CUSTOM";
  readonly CalculatedSpend: { readonly ActualSpend: Amount; readonly ForecastedSpend?: Amount };
}

const call = <T>(action: string, body: object): Promise<T> =>
  target<T>(cloud.firstRegion, "budgets", `AWSBudgetServiceGateway.${action}`, { AccountId: cloud.session?.account, ...body });

export const changeBudget = (action: string, body: object): Promise<void> => call(action, body);

export const getBudget = async (BudgetName: string): Promise<Budget> => (await call<{ Budget: Budget }>("DescribeBudget", { BudgetName })).Budget;

const listAll = <T>(action: string, member: string): Promise<T[]> => jsonPages((more) => call(action, more), member);

export async function listBudgets(): Promise<[Budget, Alert[]][]> {
  const [budgets, alerts] = await Promise.all([
    listAll<Budget>("DescribeBudgets", "Budgets"),
    listAll<{ BudgetName: string; Notifications: Alert[] }>("DescribeBudgetNotificationsForAccount", "BudgetNotificationsForAccount"),
  ]);
  return budgets.map((b) => [b, alerts.find((a) => a.BudgetName === b.BudgetName)?.Notifications ?? []]);
}

const signs: Readonly<Record<string, string>> = { GREATER_THAN: ">", LESS_THAN: "<", EQUAL_TO: "≥" };

export const alertText = (a: Alert): string =>
  `${a.NotificationType.toLowerCase()} ${signs[a.ComparisonOperator]} ${a.Threshold}${a.ThresholdType === "ABSOLUTE_VALUE" ? "" : "%"}`;

export async function setAccountBudget(account: string, settings: BudgetChange): Promise<void> {
  await json(`operator/accounts/${account}/budget`, "PUT", settings);
}

export const removeAccountBudget = (account: string): Promise<void> => json(`operator/accounts/${account}/budget`, "DELETE");
