/** The page of a load balancer: its addresses, listeners, target groups and targets. */
import type { VNode } from "preact";
import { elb, ignoring, type Node } from "../data/api.ts";
import { listBalancers, listListeners, listTargetGroups, nameInARN, nodesOf, type Balancer } from "../data/balancers.ts";
import { cloud } from "../data/cloud.ts";
import { labelsOf } from "../data/resources.ts";
import {
  addListenerForm, addressTypeForm, addTargetsForm, clientAddressForm, deleteBalancerForm, healthCheckForm, removeListenerForm,
} from "../forms/balancers.ts";
import { useResource } from "../parts/answer.ts";
import { instance } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { Status } from "../parts/status.tsx";
import { net } from "../words/network.ts";
import { link } from "../words/privatelink.ts";
import { balancing as w } from "../words/scaling.ts";
import { pageWords } from "../words/pages.ts";

async function targetRows(region: string, group: Node): Promise<Row[]> {
  const arn = group.text("TargetGroupArn");
  return (await elb(region, "DescribeTargetHealth", { TargetGroupArn: arn })).list("TargetHealthDescriptions").map((t) => {
    const id = t.text("Target", "Id"), port = t.text("Target", "Port"), state = t.text("TargetHealth", "State"), reason = t.text("TargetHealth", "Description");
    const remove = () => elb(region, "DeregisterTargets", { TargetGroupArn: arn, "Targets.member.1.Id": id, "Targets.member.1.Port": port });
    return {
      id: `${arn} ${id} ${port}`,
      cells: [
        instance(id), <><Status is={state} />{reason !== "" && <p class="why reason">{reason}</p>}</>, group.text("TargetGroupName"),
        cloud.instances.get(id)?.address ?? "", port,
      ],
      actions: state === "draining" ? [] : [{ name: w.target.remove, sure: w.target.goes(cloud.instances.get(id)?.name || id), run: remove }],
    };
  });
}

/** The targets of one load balancer, or of all. */
export const Targets = ({ of }: { of?: Balancer }): VNode => (
  <List
    polled global={of !== undefined} title={pageWords.scaling.targets} none={pageWords.scaling.noTargets}
    columns={[["Target"], ["Health"], ["Target group", "p2"], ["Address", "p2"], ["Port", "num p2"]]}
    load={async (each) => {
      const region = of?.region ?? each;
      return (await Promise.all((await listTargetGroups(region, of?.arn)).map((g) => targetRows(region, g)))).flat();
    }}
  />
);

/** The target groups of a listener's default action, or else the action's type. */
function defaultActionOf(listener: Node): string {
  const action = listener.list("DefaultActions").at(-1);
  const arns = [action, ...(action?.list("ForwardConfig", "TargetGroups") ?? [])].map((a) => a?.text("TargetGroupArn") ?? "").filter((arn) => arn !== "");
  return [...new Set(arns)].map(nameInARN).join(", ") || (action?.text("Type") ?? "");
}

const listenerRow = (b: Balancer, l: Node): Row => ({
  id: l.text("ListenerArn"),
  cells: [`${l.text("Protocol")} ${l.text("Port")}`, defaultActionOf(l)],
  actions: [formAction(w.target.remove, () => removeListenerForm(b, l))],
});

function targetGroupRow(b: Balancer, g: Node): Row {
  const check = w.check.summary(`${g.text("HealthCheckProtocol")} ${g.text("HealthCheckPath")}`.trim(), g.text("HealthCheckIntervalSeconds"));
  return {
    id: g.text("TargetGroupArn"),
    cells: [<span class="name">{g.text("TargetGroupName")}</span>, `${g.text("Protocol")} ${g.text("Port")}`, check],
    actions: [
      ...(g.text("TargetType") === "instance" ? [formAction(w.target.add, () => addTargetsForm(b, g))] : []),
      formAction(w.check.edit, () => healthCheckForm(b.region, g)),
      ...(b.type === "network" ? [formAction(link.clientAddress, () => clientAddressForm(b.region, g))] : []),
    ],
  };
}

function Details({ b }: { b: Balancer }): VNode {
  const [loaded, failure] = useResource(() => Promise.all([nodesOf(b), labelsOf(b.region, "vpc", "subnet", "group")]));
  const [nodes, label] = loaded ?? [[], (id: string) => id];
  const addresses = (...path: string[]): string => nodes.map((n) => n.node.text(...path)).filter((a) => a !== "").join(", ");
  const isPublic = b.node.text("Scheme") !== "internal";
  return (
    <Part title={w.details}>
      <ErrorMessage of={failure} />
      <dl class="facts details">
        {isPublic && <><dt>{w.publicAddresses}</dt><dd>{addresses("association", "publicIp")}</dd></>}
        <dt>{w.privateAddresses}</dt><dd>{addresses("privateIpAddress")}</dd>
        {b.dualStack && <><dt>{w.ipv6Addresses}</dt><dd>{addresses("ipv6AddressesSet", "item", "ipv6Address")}</dd></>}
        <dt>{w.dnsName}</dt><dd>{b.node.text("DNSName")}{isPublic && <p class="why">{w.dnsHelp}</p>}</dd>
        <dt>{net.vpc.label}</dt><dd>{label(b.vpc)}</dd>
        <dt>{net.subnet.many}</dt><dd>{b.node.list("AvailabilityZones").map((z) => label(z.text("SubnetId"))).join(", ")}</dd>
        <dt>{net.group.many}</dt>
        <dd class="names">{b.groups.length === 0 ? net.none : b.groups.map((id) => <a key={id} href={`/network/${id}`}>{label(id)}</a>)}</dd>
      </dl>
    </Part>
  );
}

const Sections = ({ b }: { b: Balancer }): VNode => (
  <>
    {b.node.text("State", "Reason") !== "" && <p class="why">{b.node.text("State", "Reason")}</p>}
    <Details key={b.dualStack} b={b} />
    <List
      global title={w.listener.title} none={w.listener.none} columns={[["Listener"], ["Default action", "long"]]}
      more={<span class="push row"><FormButton label={w.listener.add} form={() => addListenerForm(b)} /></span>}
      load={async () => (await listListeners(b)).map((l) => listenerRow(b, l))}
    />
    <List
      global title={w.group.title} none={w.group.none} columns={[["Name"], ["Traffic", "p2"], ["Health check", "long"]]}
      load={async () => (await listTargetGroups(b.region, b.arn)).map((g) => targetGroupRow(b, g))}
    />
    <Targets of={b} />
  </>
);

const findBalancer = async (region: string, name: string): Promise<Balancer | undefined> =>
  (await ignoring(listBalancers(region, { "Names.member": [name] }), "LoadBalancerNotFound"))?.[0];

export function BalancerPage({ region, name }: { region: string; name: string }): VNode {
  const [b, failure] = useResource(() => findBalancer(region, name), true);
  return (
    <>
      <Head title={name}>
        {b && (
          <>
            <Status is={b.node.text("State", "Code")} />
            <span class="quiet">{w.kind(b.type, b.node.text("Scheme"), region)}</span>
            <span class="push row">
              <FormButton label={w.editAddressType} form={() => addressTypeForm(b)} />
              <FormButton label={net.delete} form={() => deleteBalancerForm(b)} />
            </span>
          </>
        )}
      </Head>
      <ErrorMessage of={failure} />
      {b === null ? <p>{pageWords.rules.missing(name)}</p> : b && <Sections key={b.arn} b={b} />}
    </>
  );
}
