/** The lists of load balancers, target groups and targets. */
import type { VNode } from "preact";
import { type Node } from "../data/api.ts";
import { listBalancers, listTargetGroups, nameInARN, type Balancer } from "../data/balancers.ts";
import { createBalancerForm, deleteBalancerForm, deleteTargetGroupForm } from "../forms/balancers.ts";
import { Id, Link } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Status } from "../parts/status.tsx";
import { net } from "../words/network.ts";
import { balancing } from "../words/scaling.ts";
import { pageWords } from "../words/pages.ts";
import { Targets } from "./balancer.tsx";

const w = pageWords.scaling;

const balancerRow = (b: Balancer): Row => ({
  id: b.arn,
  cells: [
    <Link to={`/scaling/load-balancers/${b.region}/${b.name}`} name={b.name} />, <Status is={b.node.text("State", "Code")} />,
    b.type, <Id of={b.node.text("DNSName")} />,
  ],
  actions: [formAction(net.delete, () => deleteBalancerForm(b))],
});

function targetGroupRow(region: string, g: Node): Row {
  const balancers = g.list("LoadBalancerArns").map((a) => nameInARN(a.text())).join(", ");
  return {
    id: g.text("TargetGroupArn"),
    cells: [<span class="name">{g.text("TargetGroupName")}</span>, `${g.text("Protocol")} ${g.text("Port")}`, balancers || balancing.group.unused],
    actions: balancers === "" ? [formAction(net.delete, () => deleteTargetGroupForm(region, g))] : [],
  };
}

export const Balancers = (): VNode => (
  <List
    main polled title={w.balancers} none={w.noBalancers} create={[createBalancerForm]} columns={[["Name"], ["State"], ["Type", "p2"], ["DNS name", "p3"]]}
    load={async (r) => (await listBalancers(r)).map(balancerRow)}
  />
);

export const TargetGroups = (): VNode => (
  <>
    <List
      main title={balancing.group.title} none={balancing.group.none} columns={[["Name"], ["Traffic", "p2"], ["Load balancer", "long"]]}
      load={async (r) => (await listTargetGroups(r)).map((g) => targetGroupRow(r, g))}
    />
    <Targets />
  </>
);
