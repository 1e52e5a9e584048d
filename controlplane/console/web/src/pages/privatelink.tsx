/** Endpoint services, their connections, and interface endpoints. */
import type { VNode } from "preact";
import { ec2, ec2Pages } from "../data/api.ts";
import { nameInARN } from "../data/balancers.ts";
import { describe, labelsOf } from "../data/resources.ts";
import { createEndpointForm, createServiceForm, deleteEndpoint, deleteService, editServiceForm, requireSuccess } from "../forms/privatelink.ts";
import { Called, Id } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Status } from "../parts/status.tsx";
import { net } from "../words/network.ts";
import { link as w } from "../words/privatelink.ts";

async function serviceRows(region: string): Promise<Row[]> {
  return (await ec2Pages(region, "DescribeVpcEndpointServiceConfigurations", "serviceConfigurationSet")).map((s) => {
    const id = s.text("serviceId"), name = s.tags()["Name"] ?? "";
    return {
      id,
      cells: [<Called name={name} id={id} />, s.text("serviceName"), s.list("networkLoadBalancerArnSet").map((a) => nameInARN(a.text())).join(", ")],
      actions: [
        formAction(w.edit, () => editServiceForm(region, s)),
        { name: net.delete, sure: w.serviceGoes(name || id), run: () => deleteService(region, id) },
      ],
    };
  });
}

async function connectionRows(region: string): Promise<Row[]> {
  return (await ec2Pages(region, "DescribeVpcEndpointConnections", "vpcEndpointConnectionSet")).map((c) => {
    const id = c.text("vpcEndpointId"), state = c.text("vpcEndpointState"), ServiceId = c.text("serviceId");
    const decide = (action: string) => () => requireSuccess(ec2(region, action, { ServiceId, VpcEndpointId: [id] }));
    return {
      id,
      cells: [<Id of={id} />, <Status is={state} />, c.text("vpcEndpointOwner"), ServiceId],
      actions: [
        ...(state === "pendingAcceptance" || state === "rejected" ? [{ name: w.accept, run: decide("AcceptVpcEndpointConnections") }] : []),
        ...(state === "rejected" || state === "deleting" ? [] : [{ name: w.reject, sure: w.rejected(id), run: decide("RejectVpcEndpointConnections") }]),
      ],
    };
  });
}

async function endpointRows(region: string): Promise<Row[]> {
  const [endpoints, label] = await Promise.all([describe(region, "endpoint", { "vpc-endpoint-type": "Interface" }), labelsOf(region, "vpc")]);
  return endpoints.map((e) => ({
    id: e.id,
    cells: [
      <Called name={e.name} id={e.id} />, <Status is={e.node.text("state")} />, e.node.text("dnsEntrySet", "item", "dnsName"), label(e.node.text("vpcId")),
    ],
    actions: e.node.text("state") === "deleting" ? [] : [{ name: net.delete, sure: w.endpointGoes(e.label), run: () => deleteEndpoint(e) }],
  }));
}

export const PrivateLink = (): VNode => (
  <>
    <Head />
    <List
      polled title={w.services} none={w.noServices} create={[createServiceForm]} load={serviceRows}
      columns={[["Name"], ["Service name", "long p2"], ["Load balancers", "p2"]]}
    />
    <List
      polled title={w.connections} none={w.noConnections} load={connectionRows}
      columns={[["Endpoint"], ["State"], ["Account", "p2"], ["Service", "p3"]]}
    />
    <List
      polled title={w.endpoints} none={w.noEndpoints} create={[createEndpointForm]} load={endpointRows}
      columns={[["Name"], ["State"], ["DNS name", "long p2"], ["VPC", "p3"]]}
    />
  </>
);
