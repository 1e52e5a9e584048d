/** Unusual spending, the monitors that detect it, and who is notified. */
import type { VNode } from "preact";
import { deleteMonitor, listAnomalies, listMonitors, listSubscriptions, type Monitor } from "../data/cost-anomalies.ts";
import { costExplorer, monthForecast } from "../data/costs.ts";
import { money } from "../data/money.ts";
import { topicName } from "../data/topics.ts";
import { anomalyAlerts } from "../forms/costs.ts";
import { useResource } from "../parts/answer.ts";
import { Head } from "../parts/head.tsx";
import { List, type Row } from "../parts/list.tsx";
import { explained } from "../parts/mark.tsx";
import { dateOnly } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { anomalyWords as w, budgetWords, costWords } from "../words/costs.ts";

/** Costs have days in UTC, which must not move with the browser's time zone. */
const dayOf = (time: string): string => dateOnly(new Date(`${time.slice(0, 10)}T12:00`));

const monitorRow = ({ MonitorArn: id, MonitorName: name, LastEvaluatedDate: last }: Monitor): Row => ({
  id, cells: [name, last ? explained("running", w.watching, w.checked(dayOf(last))) : explained("pending", w.waiting, w.waitingWhy)],
  actions: [{ name: pageWords.lists.delete, sure: w.monitorGoes(name), run: () => deleteMonitor(id) }],
});

async function subscriptionRows(): Promise<Row[]> {
  const [subscriptions, monitors] = await Promise.all([listSubscriptions(), listMonitors()]);
  return subscriptions.map(({ SubscriptionArn, SubscriptionName, Subscribers, MonitorArnList }) => {
    const recipients = Subscribers.map((s) => (s.Type === "SNS" ? topicName(s.Address) : s.Address)).join(", ");
    const names = monitors.filter((m) => MonitorArnList?.includes(m.MonitorArn)).map((m) => m.MonitorName);
    const run = (): Promise<void> => costExplorer("DeleteAnomalySubscription", { SubscriptionArn });
    return {
      id: SubscriptionArn, cells: [SubscriptionName, recipients, names.join(", ") || w.noMonitor],
      actions: [{ name: pageWords.lists.delete, sure: w.subscriptionGoes(recipients), run }],
    };
  });
}

async function anomalyRows(): Promise<Row[]> {
  const [anomalies, forecast] = await Promise.all([listAnomalies(), monthForecast()]); // an anomaly does not name its currency
  const amount = (n: number): string => money(n, forecast?.Unit ?? "");
  return anomalies.map((a) => ({
    id: a.AnomalyId, actions: [],
    cells: [
      [...new Set([a.AnomalyStartDate, a.AnomalyEndDate].map(dayOf))].join(" – "),
      <>{a.DimensionValue}{a.RootCauses?.map((c) => (
        <p class="quiet">{w.cause(c.UsageType, c.Region, c.LinkedAccountName ?? c.LinkedAccount, amount(c.Impact.Contribution))}</p>
      ))}</>,
      amount(a.Impact.TotalActualSpend), amount(a.Impact.TotalExpectedSpend),
    ],
  }));
}

export function CostAnomalies(): VNode {
  const monitors = useResource(listMonitors)[0] ?? []; // the list of monitors shows a failure
  return (
    <>
      <Head />
      <List global title={w.monitors} none={w.noMonitors} create={[anomalyAlerts]}
        columns={[[budgetWords.name, "tall reason"], [budgetWords.state, "tall"]]} load={async () => (await listMonitors()).map(monitorRow)} />
      {monitors.length > 0 && (
        <List global title={w.anomalies} none={monitors.every((m) => m.LastEvaluatedDate) ? w.none : w.unknown} load={anomalyRows}
          columns={[[w.days, "tall reason"], [w.causes, "tall reason"], [costWords.cost, "num"], [w.usual, "num p2"]]} />
      )}
      <List global title={budgetWords.alerts} none={w.noSubscriptions} load={subscriptionRows}
        columns={[[budgetWords.name, "p2"], [w.recipients, "tall reason"], [w.monitors, "tall reason"]]} />
    </>
  );
}
