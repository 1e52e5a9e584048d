/** Forms for budgets, anomaly alerts and cost allocation tags. */
import { listUsage } from "../data/accounts.ts";
import { alertText, changeBudget, getBudget, setAccountBudget, type Alert, type Budget } from "../data/budgets.ts";
import { deleteMonitor, listMonitors } from "../data/cost-anomalies.ts";
import { activeTags, costExplorer, monthForecast } from "../data/costs.ts";
import { topicName, topicsIn } from "../data/topics.ts";
import type { AccountBudget } from "../data/types.gen.ts";
import { changedParts, mergedAtSubmit } from "../parts/form-merge.ts";
import { labelled, type Choice, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { anomalyWords, budgetWords as w, costWords, transferWords } from "../words/costs.ts";

const lines = (text: string): string[] => text.split("\n").map((line) => line.trim()).filter(Boolean);
const amountField = (initial?: number): FormField =>
  ({ kind: "number", name: "amount", label: w.amount, min: 0, step: "any", ...(initial === undefined ? {} : { initial }) });
const amountOf = (v: Values): string => v.number("amount").toLocaleString("en", { useGrouping: false, maximumFractionDigits: 10 });

async function topicChoices(v: Values): Promise<Choice[]> {
  const topics = await topicsIn(v.region).catch(() => []); // a user who may not list topics can still enter an address
  return [{ value: "", label: w.noTopic }, ...topics.map((value) => ({ value, label: topicName(value) }))];
}

const recipientFields: readonly FormField[] = [
  { kind: "select", name: "topic", label: w.topic, optional: true, choices: topicChoices },
  { kind: "text", name: "email", label: w.email, help: w.emailHelp, optional: true },
];

const recipientsOf = (v: Values): { Type: string; Address: string }[] =>
  [{ Type: "SNS", Address: v.text("topic") }, { Type: "EMAIL", Address: v.text("email") }].filter((s) => s.Address !== "");

const alertFields: readonly FormField[] = [
  ...recipientFields,
  { kind: "number", name: "threshold", label: w.threshold, initial: 80, min: 0, step: "any" },
  { kind: "check", name: "forecast", label: w.ofForecast },
];

/** Returns the alert that a form describes, or nothing if it has no recipient. */
function alertOf(v: Values): object | undefined {
  const Subscribers = recipientsOf(v).map(({ Type, Address }) => ({ SubscriptionType: Type, Address }));
  const NotificationType = v.checked("forecast") ? "FORECASTED" : "ACTUAL";
  const Notification: Alert = { NotificationType, ComparisonOperator: "GREATER_THAN", Threshold: v.number("threshold") };
  return Subscribers.length === 0 ? undefined : { Notification, Subscribers };
}

export const createBudget: Form = {
  action: w.create, text: w.createText,
  fields: [
    { kind: "text", name: "name", label: w.name },
    { kind: "select", name: "kind", label: w.kind, choices: labelled(w.kinds) },
    {
      kind: "select", name: "traffic", label: transferWords.traffic, choices: labelled(transferWords.types),
      when: (v) => v.text("kind") === "transfer",
    },
    amountField(),
    { kind: "select", name: "period", label: w.period, choices: labelled(w.timeUnits).filter((c) => c.value !== "CUSTOM") },
    ...alertFields,
  ],
  run: async (v) => {
    const Amount = amountOf(v), alert = alertOf(v);
    const usage = {
      hours: { BudgetLimit: { Amount, Unit: "Hrs" }, CostFilters: { UsageTypeGroup: ["EC2: Running Hours"] } },
      transfer: { BudgetLimit: { Amount, Unit: "GB" }, CostFilters: { UsageType: [v.text("traffic")] } },
    }[v.text("kind")];
    const counted = usage !== undefined
      ? { BudgetType: "USAGE", ...usage }
      : { BudgetType: "COST", BudgetLimit: { Amount, Unit: (await monthForecast())?.Unit ?? "USD" } };
    const Budget = { BudgetName: v.text("name"), TimeUnit: v.text("period"), ...counted };
    await changeBudget("CreateBudget", { Budget, NotificationsWithSubscribers: alert && [alert] });
  },
};

const amountForm = (b: Budget): Form => ({
  action: w.change, fields: [amountField(Number(b.BudgetLimit.Amount))],
  run: (v) => changeBudget("UpdateBudget", { NewBudget: { ...b, CalculatedSpend: undefined, BudgetLimit: { ...b.BudgetLimit, Amount: amountOf(v) } } }),
});

export const changeAmount = (b: Budget): Form =>
  mergedAtSubmit(amountForm(b), async () => amountForm(await getBudget(b.BudgetName)));

export const addAlert = ({ BudgetName }: Budget): Form => ({
  action: w.addAlert, fields: alertFields,
  run: async (v) => {
    const alert = alertOf(v);
    if (alert === undefined) throw new Error(w.noRecipient);
    await changeBudget("CreateNotification", { BudgetName, ...alert });
  },
});

export const removeAlert = ({ BudgetName }: Budget, alerts: readonly Alert[]): Form => ({
  action: w.removeAlert,
  fields: [{ kind: "select", name: "alert", label: w.alert, choices: alerts.map((a, n) => ({ value: String(n), label: alertText(a) })) }],
  run: (v) => changeBudget("DeleteNotification", { BudgetName, Notification: alerts[v.number("alert")] }),
});

/** Returns the ARN of the monitor of all services. It creates the monitor if necessary. */
async function serviceMonitor(work: Work): Promise<string> {
  const existing = (await listMonitors()).find((m) => m.MonitorDimension === "SERVICE");
  if (existing !== undefined) return existing.MonitorArn;

  const AnomalyMonitor = { MonitorName: "all-services", MonitorType: "DIMENSIONAL", MonitorDimension: "SERVICE" };
  const { MonitorArn } = await costExplorer<{ MonitorArn: string }>("CreateAnomalyMonitor", { AnomalyMonitor });
  work.undo(AnomalyMonitor.MonitorName, () => deleteMonitor(MonitorArn));
  return MonitorArn;
}

export const anomalyAlerts: Form = {
  action: anomalyWords.enable, text: anomalyWords.enableText, fields: recipientFields,
  run: async (v, work) => {
    const Subscribers = recipientsOf(v);
    if (Subscribers.length === 0) throw new Error(w.noRecipient);
    const MonitorArnList = [await serviceMonitor(work)];
    await costExplorer("CreateAnomalySubscription", {
      AnomalySubscription: { SubscriptionName: "unusual-spending", Frequency: "IMMEDIATE", MonitorArnList, Subscribers },
    });
  },
};

const accountChoices = async (): Promise<Choice[]> => (await listUsage()).map((a) => ({ value: a.id, label: a.name || a.id }));

/** The operator's form for a new or an existing budget. */
export const accountBudget = (b?: AccountBudget): Form => ({
  action: w.set, text: w.setText,
  fields: [
    { kind: "select", name: "account", label: w.account, choices: b === undefined ? accountChoices : [{ value: b.account, label: b.name }] },
    amountField(b?.amount),
    {
      kind: "select", name: "period", label: w.period, initial: b?.period ?? "month",
      choices: labelled({ month: w.timeUnits.MONTHLY, term: w.timeUnits.CUSTOM }),
    },
    { kind: "text", name: "from", label: w.from, help: w.fromHelp, placeholder: "YYYY-MM-DD", optional: true, initial: b?.from ?? "" },
    { kind: "text", name: "to", label: w.to, placeholder: "YYYY-MM-DD", optional: true, initial: b?.to ?? "" },
    { kind: "check", name: "stops", label: w.stops, initial: b?.stops ?? true },
    { kind: "lines", name: "notify", label: w.notify, help: w.notifyHelp, optional: true, initial: b?.notify?.join("\n") ?? "" },
  ],
  run: (v) => {
    const dates = { from: v.text("from"), to: v.text("to") || "never" };
    const parts = {
      amount: { amount: v.number("amount") },
      period: { period: v.text("period"), ...dates },
      from: { from: dates.from },
      to: { to: dates.to },
      stops: { stops: v.checked("stops") },
      notify: { notify: lines(v.text("notify")) },
    };
    return setAccountBudget(v.text("account"), b === undefined ? Object.assign({}, ...Object.values(parts)) : changedParts<object>(v, parts));
  },
});

export async function allocationTags(): Promise<Form> {
  const active = await activeTags();
  return {
    action: costWords.setTags,
    fields: [{ kind: "lines", name: "keys", label: costWords.tagKeys, help: costWords.tagKeysHelp, optional: true, initial: active.join("\n") }],
    run: async (v) => {
      const wanted = lines(v.text("keys"));
      const changes = [...new Set([...active, ...wanted])]
        .filter((key) => active.includes(key) !== wanted.includes(key))
        .map((TagKey) => ({ TagKey, Status: wanted.includes(TagKey) ? "Active" : "Inactive" }));
      if (changes.length === 0) return;
      await costExplorer("UpdateCostAllocationTagsStatus", { CostAllocationTagsStatus: changes });
    },
  };
}
