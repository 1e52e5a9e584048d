/** Transit gateways, the attachments and tables of one gateway, and the routes of one table. */
import type { VNode } from "preact";
import { cloud } from "../data/cloud.ts";
import { describe, type Resource } from "../data/resources.ts";
import { associatedTable, attachmentsOf, routesOf, tablesOf } from "../data/transit.ts";
import {
  addRouteForm, attachVpcForm, chooseTablesForm, connectSiteForm, createGatewayForm, createTableForm, deleteGatewayForm, deleteRouteForm,
  deleteTableForm, detachVpcForm, renameForm,
} from "../forms/transit.ts";
import { useResource } from "../parts/answer.ts";
import { Id, Link } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";
import { transit as w } from "../words/transit.ts";

const linkTo = (r: Resource): VNode => <Link to={`/network/${r.id}`} name={r.label} />;

async function gatewayRows(region: string): Promise<Row[]> {
  const [gateways, attachments] = await Promise.all([describe(region, "transit"), describe(region, "transitAttachment")]);
  return gateways.map((g) => ({
    id: g.id,
    cells: [linkTo(g), <Id of={g.id} />, attachments.filter((a) => a.node.text("transitGatewayId") === g.id).length],
    actions: [formAction(net.rename, () => renameForm(g)), formAction(net.delete, () => deleteGatewayForm(g))],
  }));
}

export const TransitGateways = (): VNode => (
  <List main byName title={w.title} none={w.none} create={[createGatewayForm]} load={gatewayRows} columns={[["Name"], ["ID", "p2"], ["Attachments", "num"]]} />
);

async function attachmentRows(g: Resource): Promise<Row[]> {
  const [attachments, tables] = await Promise.all([attachmentsOf(g), tablesOf(g)]);
  return attachments.map((a) => {
    const isVpc = a.node.text("resourceType") === "vpc", table = tables.find((t) => t.id === associatedTable(a));
    return {
      id: a.id,
      cells: [
        isVpc ? <span class="name">{a.label}</span> : <Link to={`/network/${a.node.text("resourceId")}`} name={a.label} />,
        isVpc ? net.kinds.vpc : net.kinds.siteVpn,
        table === undefined ? <span class="poor">{w.attachment.noTable}</span> : linkTo(table),
        <Id of={a.id} />,
      ],
      actions: [formAction(w.attachment.tables, () => chooseTablesForm(a)), ...(isVpc ? [formAction(w.attachment.detach, () => detachVpcForm(a))] : [])],
    };
  });
}

async function tableRows(g: Resource): Promise<Row[]> {
  const [attachments, tables] = await Promise.all([attachmentsOf(g), tablesOf(g)]);
  return tables.map((t) => ({
    id: t.id,
    cells: [linkTo(t), w.table.usedBy(attachments.filter((a) => associatedTable(a) === t.id).length), <Id of={t.id} />],
    actions: [formAction(net.rename, () => renameForm(t)), formAction(net.delete, () => deleteTableForm(t))],
  }));
}

export function TransitGateway({ id }: { id: string }): VNode {
  const [g, failure] = useResource(async () => (await cloud.inAllRegions((r) => describe(r, "transit", { "transit-gateway-id": id })))[0]);
  if (g === null) return <p>{pageWords.rules.missing(id)}</p>;
  if (g === undefined) return <ErrorMessage of={failure} />;

  return (
    <>
      <Head title={g.label}>{g.label !== id && <Id of={id} />}</Head>
      <List
        global byName title={w.attachment.title} none={w.attachment.none} create={[attachVpcForm(g), connectSiteForm(g)]} load={() => attachmentRows(g)}
        columns={[["Name"], ["Type", "p2"], ["Route table", "long"], ["ID", "p3"]]}
      />
      <List
        global byName title={w.table.title} none={w.table.none} create={[createTableForm(g)]} load={() => tableRows(g)}
        columns={[["Name"], ["Used by", "long"], ["ID", "p3"]]}
      />
    </>
  );
}

async function routeRows(table: Resource): Promise<Row[]> {
  const [routes, attachments] = await Promise.all([routesOf(table), attachmentsOf(table)]);
  return routes.map((route) => {
    const block = route.text("destinationCidrBlock"), list = route.text("prefixListId"), type = route.text("type");
    const ids = route.list("transitGatewayAttachments").map((a) => a.text("transitGatewayAttachmentId"));
    const targets = attachments.filter((a) => ids.includes(a.id)).map((a) => a.label);
    return {
      id: block,
      cells: [block, targets.join(", ") || w.route.blackhole, list || (w.route.types[type] ?? type)],
      actions: type === "static" ? [formAction(net.delete, () => deleteRouteForm(table, list || block))] : [],
    };
  });
}

export function TransitTable({ id }: { id: string }): VNode {
  const [table, failure] = useResource(async () =>
    (await cloud.inAllRegions((r) => describe(r, "transitTable", { "transit-gateway-route-table-id": id })))[0]);
  if (table === null) return <p>{pageWords.rules.missing(id)}</p>;
  if (table === undefined) return <ErrorMessage of={failure} />;

  const gateway = table.node.text("transitGatewayId");
  return (
    <>
      <Head title={table.label}>
        {table.label !== id && <Id of={id} />}
        <Link to={`/network/${gateway}`} name={gateway} />
      </Head>
      <List
        global title={w.route.title} none={w.route.none} create={[addRouteForm(table)]} load={() => routeRows(table)}
        columns={[["Destination"], ["Target", "long"], ["Origin", "p2"]]}
      />
    </>
  );
}
