/** Route tables, and the routes of one table. */
import type { VNode } from "preact";
import { cloud } from "../data/cloud.ts";
import { describe, isMainTable, labelsOf, type Resource } from "../data/resources.ts";
import {
  addRouteForm, createTableForm, deleteRouteForm, deleteTableForm, destinationOf, propagationForm, renameTableForm, replaceRouteForm,
  subnetAssociations, targetOf,
} from "../forms/routes.ts";
import { useResource } from "../parts/answer.ts";
import { Id, Link, instance } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { resourceRows } from "../parts/resource-rows.ts";
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";

const tableRows = resourceRows("table", (t, label) => ({
  id: t.id,
  cells: [
    <Link to={`/network/${t.id}`} name={t.label} />, <Id of={t.id} />, label(t.node.text("vpcId")), t.node.list("routeSet").length,
    net.table.usedBy(subnetAssociations(t).length, isMainTable(t.node)),
  ],
  actions: [formAction(net.rename, () => renameTableForm(t)), ...(isMainTable(t.node) ? [] : [formAction(net.delete, () => deleteTableForm(t))])],
}));

export const RouteTables = (): VNode => (
  <List
    main byName title={net.table.title} none={net.table.none} create={[createTableForm]} load={tableRows}
    columns={[["Name"], ["ID", "p3"], ["VPC", "long"], ["Routes", "num p2"], ["Used by", "p2"]]}
  />
);

async function routeRows({ region, id }: Resource): Promise<Row[]> {
  const [tables, label] = await Promise.all([
    describe(region, "table", { "route-table-id": id }), labelsOf(region, "internet", "egress", "nat", "peering", "vpn", "transit"),
  ]);
  return tables.flatMap((table) => table.node.list("routeSet").map((route) => {
    const to = targetOf(route), propagated = route.text("origin") === "EnableVgwRoutePropagation";
    const fixed = propagated || to === "local" || to.startsWith("vpce-");
    const name = propagated ? net.route.propagatedBy(label(to)) : label(to);
    const lost = route.text("state") === "blackhole" && <p class="poor">{net.route.blackhole}</p>;
    return {
      id: propagated ? `${destinationOf(route)} propagated` : destinationOf(route), // a static route can have the same destination
      cells: [destinationOf(route), <>{to.startsWith("i-") ? instance(to) : <span class="name">{name}</span>}{lost}</>],
      actions: fixed ? [] : [formAction(net.route.replace, () => replaceRouteForm(table, route)), formAction(net.delete, () => deleteRouteForm(table, route))],
    };
  }));
}

export function RouteTable({ id }: { id: string }): VNode {
  const [table, failure] = useResource(async () => (await cloud.inAllRegions((r) => describe(r, "table", { "route-table-id": id })))[0]);
  if (table === null) return <p>{pageWords.rules.missing(id)}</p>;
  if (table === undefined) return <ErrorMessage of={failure} />;
  return (
    <>
      <Head title={table.label}>
        <span class="quiet">{net.table.usedBy(subnetAssociations(table).length, isMainTable(table.node))}</span>
        <Id of={id} />
      </Head>
      <List
        global title={net.route.title} none="" create={[addRouteForm(table), propagationForm(table)]}
        columns={[["Destination"], ["Target", "long"]]} load={() => routeRows(table)}
      />
    </>
  );
}
