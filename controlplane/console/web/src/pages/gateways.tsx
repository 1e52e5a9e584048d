/** Internet gateways, egress-only gateways and NAT gateways. */
import type { VNode } from "preact";
import { describe, labelsOf } from "../data/resources.ts";
import {
  attachGatewayForm, attachedTo, createInternetGatewayForm, createNatGatewayForm, deleteInternetGatewayForm, deleteNatGatewayForm, detachGatewayForm,
  createEgressGatewayForm, deleteEgressGatewayForm,
} from "../forms/gateways.ts";
import { Called, Id } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { resourceRows } from "../parts/resource-rows.ts";
import { Status } from "../parts/status.tsx";
import { ipv6Words } from "../words/ipv6.ts";
import { net } from "../words/network.ts";

const internetRows = resourceRows("internet", (g, label) => {
  const vpc = label(attachedTo(g));
  return {
    id: g.id,
    cells: [<Called name={g.name} id={g.id} />, <Id of={g.id} />, vpc || net.internet.detached],
    actions: [
      vpc === "" ? formAction(net.internet.attach, () => attachGatewayForm(g)) : formAction(net.internet.detach, () => detachGatewayForm(g, vpc)),
      formAction(net.delete, () => deleteInternetGatewayForm(g, vpc)),
    ],
  };
});

const egressRows = resourceRows("egress", (g, label) => ({
  id: g.id,
  cells: [<Called name={g.name} id={g.id} />, <Id of={g.id} />, label(attachedTo(g))],
  actions: [formAction(net.delete, () => deleteEgressGatewayForm(g))],
}));

async function natRows(region: string): Promise<Row[]> {
  const [gateways, label] = await Promise.all([describe(region, "nat"), labelsOf(region, "vpc", "subnet")]);
  return gateways.filter((g) => g.node.text("state") !== "deleted").map((g) => {
    const state = g.node.text("state"), reason = g.node.text("failureMessage");
    return {
      id: g.id,
      cells: [
        <Called name={g.name} id={g.id} />, <><Status is={state} />{reason !== "" && <p class="poor reason">{reason}</p>}</>,
        g.node.text("natGatewayAddressSet", "item", "publicIp"), label(g.node.text("subnetId")), label(g.node.text("vpcId")),
      ],
      actions: state === "pending" || state === "available" ? [formAction(net.delete, () => deleteNatGatewayForm(g))] : [],
    };
  });
}

export const Gateways = (): VNode => (
  <>
    <Head />
    <List
      title={net.internet.title} none={net.internet.none} create={[createInternetGatewayForm]} load={internetRows}
      columns={[["Name"], ["ID", "p3"], ["VPC", "long"]]}
    />
    <List
      polled title={net.nat.title} none={net.nat.none} create={[createNatGatewayForm]} load={natRows}
      columns={[["Name"], ["State"], ["Public IP", "p2"], ["Subnet", "p2"], ["VPC", "p3"]]}
    />
    <List
      title={ipv6Words.egress.title} none={ipv6Words.egress.none} create={[createEgressGatewayForm]} load={egressRows}
      columns={[["Name"], ["ID", "p3"], ["VPC", "long"]]}
    />
  </>
);
