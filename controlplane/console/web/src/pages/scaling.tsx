/** The list of Auto Scaling groups. */
import type { VNode } from "preact";
import { autoscaling, type Node } from "../data/api.ts";
import { listScalingGroups } from "../data/scaling.ts";
import { createScalingGroupForm, sizesOf } from "../forms/scaling.ts";
import { Link, When } from "../parts/cells.tsx";
import { List, type Row } from "../parts/list.tsx";
import { Status } from "../parts/status.tsx";
import { scaling } from "../words/scaling.ts";
import { pageWords } from "../words/pages.ts";
import { isDeleting } from "./scaling-group.tsx";

const w = pageWords.scaling;

function groupRow(region: string, g: Node): Row {
  const name = g.text("AutoScalingGroupName"), { MinSize: min, DesiredCapacity: desired, MaxSize: max } = sizesOf(g);
  const resize = (by: number) => () => autoscaling(region, "SetDesiredCapacity", { AutoScalingGroupName: name, DesiredCapacity: desired + by });
  const inService = g.list("Instances").filter((i) => i.text("LifecycleState") === "InService").length;
  return {
    id: g.text("AutoScalingGroupARN"),
    cells: [
      <Link to={`/scaling/${region}/${encodeURIComponent(name)}`} name={name} />, isDeleting(g) ? <Status is={scaling.deleting} /> : inService,
      desired, min, max, <When age at={g.time("CreatedTime")} />,
    ],
    actions: [
      ...(desired < max ? [{ name: w.more, run: resize(1) }] : []),
      ...(desired > min ? [{ name: w.fewer, sure: w.oneGoes(name), run: resize(-1) }] : []),
    ],
  };
}

export const ScalingGroups = (): VNode => (
  <List
    main title={w.groups} none={w.noGroups} create={[createScalingGroupForm]}
    columns={[["Name"], ["In service", "num"], ["Desired", "num p2"], ["Min", "num p2"], ["Max", "num p2"], ["Age", "p3"]]}
    load={async (r) => (await listScalingGroups(r)).map((g) => groupRow(r, g))}
  />
);
