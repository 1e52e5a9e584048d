/** Client VPN endpoints, and the parts of one endpoint. */
import type { VNode } from "preact";
import type { Node, Params } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { save } from "../data/key.ts";
import { describe, labelsOf, type Resource } from "../data/resources.ts";
import {
  addRouteForm, addRuleForm, associateForm, call, createEndpointForm, deleteEndpointForm, editEndpointForm, partsOf, revocationsForm,
} from "../forms/client-vpn.ts";
import { useResource } from "../parts/answer.ts";
import { Id, Link, When } from "../parts/cells.tsx";
import { openForm } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { Menu } from "../parts/menu.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { resourceRows } from "../parts/resource-rows.ts";
import { Status } from "../parts/status.tsx";
import { words } from "../words.ts";
import { vpn as w } from "../words/client-vpn.ts";
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";

function State({ of }: { of: Node }): VNode {
  const message = of.text("status", "message");
  return <><Status is={of.text("status", "code")} />{message !== "" && <p class="quiet reason">{message}</p>}</>;
}

const addressOf = ({ node }: Resource): string => `${node.text("dnsName")}:${node.text("vpnPort")} (${node.text("transportProtocol")})`;

const endpointRows = resourceRows("clientVpn", (e, label) => ({
  id: e.id,
  cells: [<Link to={`/network/${e.id}`} name={e.label} />, <State of={e.node} />, addressOf(e), label(e.node.text("vpcId")), e.node.text("clientCidrBlock")],
  actions: [formAction(net.delete, () => deleteEndpointForm(e))],
}));

export const ClientVpns = (): VNode => (
  <List
    main title={w.title} none={w.none} create={[createEndpointForm]} load={endpointRows}
    columns={[["Name"], ["State"], ["Address", "p2"], ["VPC", "p3"], ["Clients", "p3"]]}
  />
);

/** A row's button that asks, and then calls an action on the endpoint. */
const removal = (e: Resource, name: string, text: string, action: string, params: Params): Action =>
  formAction(name, () => ({ action: name, danger: true, text, run: () => call(e, action, params) }));

async function networkRows(e: Resource): Promise<Row[]> {
  const [networks, label] = await Promise.all([partsOf(e, "networks"), labelsOf(e.region, "subnet", "group")]);
  return networks.map((n) => {
    const id = n.text("associationId"), subnet = label(n.text("targetNetworkId"));
    return {
      id,
      cells: [subnet, <State of={n} />, n.list("securityGroups").map((g) => label(g.text())).join(", ")],
      actions: [removal(e, w.network.remove, w.network.goes(subnet), "DisassociateClientVpnTargetNetwork", { AssociationId: id })],
    };
  });
}

const ruleRows = async (e: Resource): Promise<Row[]> => (await partsOf(e, "rules")).map((r) => {
  const id = r.text("destinationCidr");
  return {
    id,
    cells: [id, r.text("description")],
    actions: [removal(e, w.rule.remove, w.rule.goes(id), "RevokeClientVpnIngress", { TargetNetworkCidr: id, RevokeAllGroups: true })],
  };
});

async function routeRows(e: Resource): Promise<Row[]> {
  const [routes, label] = await Promise.all([partsOf(e, "routes"), labelsOf(e.region, "subnet")]);
  return routes.map((r) => {
    const to = r.text("destinationCidr"), subnet = r.text("targetSubnet");
    const remove = removal(e, net.delete, w.route.goes(to), "DeleteClientVpnRoute", { DestinationCidrBlock: to, TargetVpcSubnetId: subnet });
    return { id: `${to} ${subnet}`, cells: [to, label(subnet), r.text("description")], actions: r.text("origin") === "associate" ? [] : [remove] };
  });
}

const connectionRows = async (e: Resource): Promise<Row[]> => (await partsOf(e, "connections")).map((c) => {
  const id = c.text("connectionId"), name = c.text("commonName"), since = new Date(`${c.text("connectionEstablishedTime").replace(" ", "T")}Z`);
  const terminate = removal(e, w.connection.remove, w.connection.goes(name), "TerminateClientVpnConnections", { ConnectionId: id });
  return { id, cells: [name, <State of={c} />, c.text("clientIp"), <When at={since} />], actions: c.text("status", "code") === "active" ? [terminate] : [] };
});

export function ClientVpn({ id }: { id: string }): VNode {
  const [e, failure] = useResource(async () => (await cloud.inAllRegions((r) => describe(r, "clientVpn", { "endpoint-id": id })))[0]);
  const [, error, run] = useWork();
  if (e === null) return <p>{pageWords.rules.missing(id)}</p>;
  if (e === undefined) return <ErrorMessage of={failure} />;
  const download = async (): Promise<void> => save(`${id}.ovpn`, (await call(e, "ExportClientVpnClientConfiguration")).text("clientConfiguration"));
  return (
    <>
      <Head title={e.label}>
        <span class="quiet">{addressOf(e)}</span>
        {e.label !== id && <Id of={id} />}
        <span class="push row wrap">
          <Menu label={words.actionsOf(e.label)} text={pageWords.actions} items={[
            { name: `${w.edit}…`, run: () => openForm(editEndpointForm(e)) },
            { name: `${w.revocations}…`, run: () => openForm(revocationsForm(e)) },
          ]} />
          <button class="btn main" title={w.downloadHelp} onClick={() => run(download)}>{w.download}</button>
        </span>
      </Head>
      <ErrorMessage of={error} />
      <List
        global polled title={w.connection.title} none={w.connection.none} load={() => connectionRows(e)}
        columns={[["Client", "long"], ["State"], ["Address", "p2"], ["Connected", "p2"]]}
      />
      <List
        global title={w.network.title} none={w.network.none} create={[associateForm(e)]} load={() => networkRows(e)}
        columns={[["Subnet", "long"], ["State"], ["Security groups", "p2"]]}
      />
      <List
        global title={w.rule.title} none={w.rule.none} create={[addRuleForm(e)]} load={() => ruleRows(e)}
        columns={[["Destination"], ["Description", "long"]]}
      />
      <List
        global title={w.route.title} none={w.route.none} create={[addRouteForm(e)]} load={() => routeRows(e)}
        columns={[["Destination"], ["Subnet", "long"], ["Description", "p2"]]}
      />
    </>
  );
}
