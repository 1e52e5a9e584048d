/** Mirror sessions, targets and filters. */
import type { VNode } from "preact";
import { describe, labelsOf } from "../data/resources.ts";
import {
  addRuleForm, createFilterForm, createSessionForm, createTargetForm, deleteFilterForm, deleteSessionForm, deleteTargetForm, interfaceChoices, removeRuleForm, ruleText, rulesOf,
} from "../forms/mirroring.ts";
import { Called } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { mirror as w } from "../words/mirroring.ts";
import { net } from "../words/network.ts";

async function interfaceLabels(region: string): Promise<(id: string) => string> {
  const choices = await interfaceChoices(region, true).catch(() => []); // a user who may not list them gets the IDs
  return (id) => choices.find((c) => c.value === id)?.label ?? id;
}

async function sessionRows(region: string): Promise<Row[]> {
  const [sessions, label, source] = await Promise.all([describe(region, "mirrorSession"), labelsOf(region, "mirrorTarget", "mirrorFilter"), interfaceLabels(region)]);
  return sessions.map((s) => ({
    id: s.id,
    cells: [
      <Called name={s.name} id={s.id} />, source(s.node.text("networkInterfaceId")), label(s.node.text("trafficMirrorTargetId")),
      label(s.node.text("trafficMirrorFilterId")), s.node.text("virtualNetworkId"),
    ],
    actions: [formAction(net.delete, () => deleteSessionForm(s))],
  }));
}

async function targetRows(region: string): Promise<Row[]> {
  const [targets, receiver] = await Promise.all([describe(region, "mirrorTarget"), interfaceLabels(region)]);
  return targets.map((t) => ({
    id: t.id,
    cells: [<Called name={t.name} id={t.id} />, t.node.text("networkLoadBalancerArn").split("/")[2] ?? receiver(t.node.text("networkInterfaceId"))],
    actions: [formAction(net.delete, () => deleteTargetForm(t))],
  }));
}

async function filterRows(region: string): Promise<Row[]> {
  return (await describe(region, "mirrorFilter")).map((f) => {
    const rules = rulesOf(f).map(ruleText);
    return {
      id: f.id,
      cells: [<Called name={f.name} id={f.id} />, rules.length === 0 ? w.filters.noRules : <>{rules.map((text) => <p key={text}>{text}</p>)}</>],
      actions: [
        formAction(w.rules.add, () => addRuleForm(f)), ...(rules.length > 0 ? [formAction(w.rules.remove, () => removeRuleForm(f))] : []),
        formAction(net.delete, () => deleteFilterForm(f)),
      ],
    };
  });
}

export const Mirroring = (): VNode => (
  <>
    <Head />
    <List
      title={w.sessions.title} none={w.sessions.none} create={[createSessionForm]} load={sessionRows}
      columns={[["Name"], ["Source", "long"], ["Target", "p2"], ["Filter", "p2"], ["VNI", "p3"]]}
    />
    <List title={w.targets.title} none={w.targets.none} create={[createTargetForm]} load={targetRows} columns={[["Name"], ["Receiver", "long"]]} />
    <List title={w.filters.title} none={w.filters.none} create={[createFilterForm]} load={filterRows} columns={[["Name"], ["Rules", "long"]]} />
  </>
);
