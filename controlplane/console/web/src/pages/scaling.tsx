/** The lists of Auto Scaling groups, load balancers, target groups, targets and Spot requests. */
import type { VNode } from "preact";
import { autoscaling, ec2, type Node } from "../data/api.ts";
import { listBalancers, listTargetGroups, nameInARN, type Balancer } from "../data/balancers.ts";
import { listScalingGroups } from "../data/scaling.ts";
import { createBalancerForm, deleteBalancerForm, deleteTargetGroupForm } from "../forms/balancers.ts";
import { createScalingGroupForm, sizesOf } from "../forms/scaling.ts";
import { Frame } from "../frame.tsx";
import { Id, Link, When, instance } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { useRoute } from "../parts/route.ts";
import { Status } from "../parts/status.tsx";
import { net } from "../words/network.ts";
import { balancing, scaling } from "../words/scaling.ts";
import { words } from "../words.ts";
import { BalancerPage, Targets } from "./balancer.tsx";
import { Certificates } from "./certificates.tsx";
import { ScalingGroupPage, isDeleting } from "./scaling-group.tsx";

const w = words.scaling;

function groupRow(region: string, g: Node): Row {
  const name = g.text("AutoScalingGroupName"), { MinSize: min, DesiredCapacity: desired, MaxSize: max } = sizesOf(g);
  const resize = (by: number) => () => autoscaling(region, "SetDesiredCapacity", { AutoScalingGroupName: name, DesiredCapacity: desired + by });
  const inService = g.list("Instances").filter((i) => i.text("LifecycleState") === "InService").length;
  return {
    id: g.text("AutoScalingGroupARN"),
    cells: [
      <Link to={`/scaling/${region}/${encodeURIComponent(name)}`} name={name} />, isDeleting(g) ? <Status is={scaling.deleting} /> : inService,
      desired, min, max, <When at={g.time("CreatedTime")} />,
    ],
    actions: [
      ...(desired < max ? [{ name: w.more, run: resize(1) }] : []),
      ...(desired > min ? [{ name: w.fewer, sure: w.oneGoes(name), run: resize(-1) }] : []),
    ],
  };
}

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

function spotRow(region: string, s: Node): Row {
  const id = s.text("spotInstanceRequestId");
  const cancel = { name: w.cancel, sure: w.requestGoes(id), run: () => ec2(region, "CancelSpotInstanceRequests", { SpotInstanceRequestId: [id] }) };
  return {
    id,
    cells: [
      <Id of={id} />, <Status is={s.text("state")} />, instance(s.text("instanceId")),
      s.text("launchSpecification", "instanceType"), s.text("status", "message"),
    ],
    actions: /open|active/.test(s.text("state")) ? [cancel] : [],
  };
}

const Lists = (): VNode => (
  <Frame heading title={words.places.scaling} command="aws autoscaling describe-auto-scaling-groups">
    <List
      title={w.groups} none={w.noGroups} create={[createScalingGroupForm]}
      columns={[["Name"], ["In service", "num"], ["Desired", "num p2"], ["Min", "num p2"], ["Max", "num p2"], ["Age", "p3"]]}
      load={async (r) => (await listScalingGroups(r)).map((g) => groupRow(r, g))}
    />
    <List
      polled title={w.balancers} none={w.noBalancers} create={[createBalancerForm]} columns={[["Name"], ["State"], ["Type", "p2"], ["DNS name", "p3"]]}
      load={async (r) => (await listBalancers(r)).map(balancerRow)}
    />
    <List
      title={balancing.group.title} none={balancing.group.none} columns={[["Name"], ["Traffic", "p2"], ["Load balancer", "long"]]}
      load={async (r) => (await listTargetGroups(r)).map((g) => targetGroupRow(r, g))}
    />
    <Targets />
    <Certificates />
    <List
      title={w.spot} none={w.noSpot} columns={[["ID"], ["State"], ["Instance", "p2"], ["Type", "p3"], ["Status", "p3 tall"]]}
      load={async (r) => (await ec2(r, "DescribeSpotInstanceRequests")).list("spotInstanceRequestSet").map((s) => spotRow(r, s))}
    />
  </Frame>
);

/** Serves /scaling, /scaling/REGION/GROUP and /scaling/load-balancers/REGION/NAME. */
export function Scaling({ region, name }: { region: string; name: string }): VNode {
  const [, , section, balancerRegion = "", balancer = ""] = useRoute().pathname.split("/");
  if (section === "load-balancers") return <BalancerPage key={balancer} region={balancerRegion} name={balancer} />;
  return name === "" ? <Lists /> : <ScalingGroupPage region={region} name={name} />;
}
