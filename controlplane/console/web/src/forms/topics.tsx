/** Forms for notification topics and their subscriptions. */
import type { VNode } from "preact";
import { sns } from "../data/api.ts";
import { createTopic, subscribe, subscriptionsIn, topicName, type Recipient, type Subscription } from "../data/topics.ts";
import { labelled, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { topics as w } from "../words/monitoring.ts";

/** The fields of a recipient. They follow a select named "to", whose value can be "webhook" or "email". */
export const recipientFields: readonly FormField[] = [
  { kind: "text", name: "webhook", label: w.webhook, help: w.webhookHelp, placeholder: "https://", when: (v) => v.text("to") === "webhook" },
  { kind: "text", name: "email", label: w.email, help: w.emailHelp, when: (v) => v.text("to") === "email" },
];

function recipientOf(v: Values): Recipient {
  if (v.text("to") === "email") return { protocol: "email", endpoint: v.text("email") };
  const protocol = v.text("webhook").match(/^(https?):\/\/./i)?.[1]?.toLowerCase();
  if (protocol === undefined) throw new Error(w.badURL);
  return { protocol, endpoint: v.text("webhook") };
}

/** Creates a topic with the form's recipient as its subscription. */
export async function createSubscribedTopic(region: string, name: string, v: Values, work: Work): Promise<Subscription> {
  const recipient = recipientOf(v), topic = await createTopic(region, name);
  work.undo(w.part(name), () => sns(region, "DeleteTopic", { TopicArn: topic }));
  return subscribe(region, topic, recipient);
}

/** Says why a subscription gets no messages. */
export const Problem = ({ of }: { of: Subscription }): VNode => <p class="notice warn"><span>{of.endpoint}: {of.problem}</span></p>;

function showProblem(s: Subscription, work: Work): void {
  if (s.problem !== "") work.show(<><p>{w.subscribed}</p><Problem of={s} /></>);
}

const protocolField: FormField = {
  kind: "select", name: "to", label: w.protocol, initial: "webhook", choices: labelled(w.protocols),
};

export const newTopic: Form = {
  action: w.create, regional: true,
  fields: [{ kind: "text", name: "name", label: w.name, help: w.nameHelp }, protocolField, ...recipientFields],
  run: async (v, work) => showProblem(await createSubscribedTopic(v.region, v.text("name"), v, work), work),
};

export const addSubscription = (region: string, topic: string): Form => ({
  action: w.add, text: w.addsTo(topicName(topic)), fields: [protocolField, ...recipientFields],
  run: async (v, work) => showProblem(await subscribe(region, topic, recipientOf(v)), work),
});

export const confirmSubscription = (region: string, s: Subscription): Form => ({
  action: w.confirmSubscription,
  fields: [{ kind: "text", name: "token", label: w.token, help: w.tokenHelp(s.endpoint) }],
  run: (v) => sns(region, "ConfirmSubscription", { TopicArn: s.topic, Token: v.text("token").match(/--token\s+(\S+)/)?.[1] ?? v.text("token") }),
});

export const sendTest = (region: string, topic: string): Form => ({
  action: w.send, text: w.sendsTo(topicName(topic)),
  fields: [{ kind: "text", name: "message", label: w.message, initial: w.sample }],
  run: async (v, work) => {
    const all = await subscriptionsIn(region, topic), confirmed = all.filter((s) => s.arn !== "").length;
    if (confirmed === 0) throw new Error(w.nobody);
    await sns(region, "Publish", { TopicArn: topic, Subject: w.subject, Message: v.text("message") });
    work.show(<><p>{w.queued(confirmed)}</p>{all.filter((s) => s.problem !== "").map((s) => <Problem of={s} />)}</>);
  },
});
