/** The lists of notification topics and subscriptions. */
import type { VNode } from "preact";
import { sns } from "../data/api.ts";
import { subscriptionsIn, topicName, topicsIn, type Subscription } from "../data/topics.ts";
import { addSubscription, confirmSubscription, newTopic, sendTest } from "../forms/topics.tsx";
import { Called } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { pageWords } from "../words/pages.ts";
import { topics as w } from "../words/monitoring.ts";

async function topicRows(region: string): Promise<Row[]> {
  return (await topicsIn(region)).map((arn) => ({
    id: arn,
    cells: [<Called name={topicName(arn)} id="" />, <span class="id reason">{arn}</span>],
    actions: [
      formAction(w.subscribe, () => addSubscription(region, arn)),
      formAction(w.test, () => sendTest(region, arn)),
      { name: pageWords.lists.delete, sure: w.goes(topicName(arn)), run: () => sns(region, "DeleteTopic", { TopicArn: arn }) },
    ],
  }));
}

function State({ of: s }: { of: Subscription }): VNode {
  if (s.problem === "") return <Condition is="running">{w.confirmed}</Condition>;
  const state = s.arn === "" ? <Condition is="pending">{w.pending}</Condition> : <Condition is="failed">{w.unreachable}</Condition>;
  return <>{state}<p class="why reason">{s.problem}</p></>;
}

async function subscriptionRows(region: string): Promise<Row[]> {
  return (await subscriptionsIn(region)).map((s) => {
    const topic = topicName(s.topic);
    const unsubscribe = { name: w.unsubscribe, sure: w.unsubscribes(s.endpoint, topic), run: () => sns(region, "Unsubscribe", { SubscriptionArn: s.arn }) };
    return {
      id: `${s.topic} ${s.arn || s.endpoint}`,
      cells: [<><span class="recipient">{s.endpoint}</span><span class="sub">{topic}</span></>, <Called name={topic} id="" />, <State of={s} />],
      actions: [s.arn === "" ? formAction(w.confirm, () => confirmSubscription(region, s)) : unsubscribe],
    };
  });
}

export const Topics = (): VNode => (
  <>
    <List main title={w.title} none={w.none} columns={[["Name"], ["ARN", "p3 tall"]]} create={[newTopic]} load={topicRows} />
    <List title={w.subscriptions} none={w.noSubscriptions} columns={[[w.recipient, "tall"], [w.topic, "p2"], [w.state, "tall"]]} load={subscriptionRows} />
  </>
);
