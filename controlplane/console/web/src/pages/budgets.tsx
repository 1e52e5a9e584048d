/** The account's budgets, and for the operator the budgets of all accounts. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { alertText, changeBudget, listBudgets, operatorBudget, removeAccountBudget, type Alert, type Budget } from "../data/budgets.ts";
import { useCloud } from "../data/cloud.ts";
import { money } from "../data/money.ts";
import type { AccountBudget } from "../data/types.gen.ts";
import { accountBudget, addAlert, changeAmount, createBudget, removeAlert } from "../forms/costs.ts";
import { Called, Link } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { Share } from "../parts/share.tsx";
import { pageWords } from "../words/pages.ts";
import { budgetWords as w } from "../words/costs.ts";

const amountColumns = [[w.amount, "num p2"], [w.spent, "num p3"], [w.forecast, "num p3"], [w.used]] as const;

const amountCells = (limit: number, spent: number, forecast: number | undefined, unit: string): Row["cells"] =>
  [money(limit, unit), money(spent, unit), forecast === undefined ? "" : money(forecast, unit), <Share of={limit === 0 ? 1 : spent / limit} />];

function ownRow([b, alerts]: [Budget, Alert[]]): Row {
  const { BudgetName, BudgetLimit: limit, CalculatedSpend: { ActualSpend, ForecastedSpend } } = b, fixed = BudgetName === operatorBudget;
  return {
    id: BudgetName,
    cells: [
      <Called name={fixed ? w.byOperator : BudgetName} id="" />, w.timeUnits[b.TimeUnit],
      ...amountCells(Number(limit.Amount), Number(ActualSpend.Amount), ForecastedSpend && Number(ForecastedSpend.Amount), limit.Unit),
      alerts.map(alertText).join(", "),
    ],
    actions: fixed ? [] : [
      ...(b.PlannedBudgetLimits === undefined ? [formAction(w.edit, () => changeAmount(b))] : []),
      formAction(w.addAlert, () => addAlert(b)),
      ...(alerts.length > 0 ? [formAction(w.removeAlert, () => removeAlert(b, alerts))] : []),
      { name: pageWords.lists.delete, sure: w.goes(BudgetName), run: () => changeBudget("DeleteBudget", { BudgetName }) },
    ],
  };
}

const accountRow = (b: AccountBudget): Row => ({
  id: b.account,
  cells: [
    <Link to={`/costs?by=service&account=${encodeURIComponent(b.name)}`} name={b.name} />, w.timeUnits[b.period === "term" ? "CUSTOM" : "MONTHLY"],
    ...amountCells(b.amount, b.spent, b.forecast, b.currency),
    <Condition is={b.state === "ok" ? "running" : b.state === "inactive" ? "stopped" : "failed"}>{w.states[b.state]}</Condition>,
  ],
  actions: [formAction(w.edit, () => accountBudget(b)), { name: w.remove, sure: w.removed(b.name), run: () => removeAccountBudget(b.account) }],
});

export function Budgets(): VNode {
  const operator = useCloud().session?.operator === true;
  return (
    <>
      <Head />
      {operator && (
        <List global polled title={w.operators} none={w.noneOperators} create={[accountBudget()]}
          columns={[[w.account], [w.period, "p3"], ...amountColumns, [w.state, "p2"]]}
          load={async () => (await json<AccountBudget[]>("operator/budgets")).map(accountRow)} />
      )}
      <List global polled title={w.own} none={w.noneOwn} create={[createBudget]}
        columns={[[w.name], [w.period, "p3"], ...amountColumns, [w.alerts, "tall reason p2"]]} load={async () => (await listBudgets()).map(ownRow)} />
    </>
  );
}
