/** An account's own budgets, and the budgets that the operator sets. */
import { done, json, jsonPages, operate, quoted, target } from "./api.ts";
import { cloud } from "./cloud.ts";
import type { Amount } from "./costs.ts";
import type { AccountBudget, BudgetChange } from "./types.gen.ts";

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

/** Calls an action that changes a budget, and reports its equivalent command. */
export async function changeBudget(action: string, body: object): Promise<void> {
  await call(action, body);
  const name = action.replace(/\B[A-Z]/g, "-$&").toLowerCase();
  done({ command: `aws budgets ${name} --account-id ${cloud.session?.account} --cli-input-json ${quoted(JSON.stringify(body))}` });
}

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
  const b = await json<AccountBudget>(`operator/accounts/${account}/budget`, "PUT", settings);
  const flags = `--period ${b.period} --from ${b.from} --to ${b.to ?? "never"} --notify-only=${!b.stops} --notify=${quoted(b.notify?.join(",") ?? "")}`;
  done({ command: `mica budget set ${account} ${b.amount} ${flags}` });
}

export const removeAccountBudget = (account: string): Promise<void> => operate(`budget remove ${account}`, "DELETE", `accounts/${account}/budget`);
