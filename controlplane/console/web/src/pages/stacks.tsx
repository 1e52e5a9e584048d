/** The list of CloudFormation stacks. */
import type { VNode } from "preact";
import type { State } from "../data/cloud.ts";
import { hasFailed, isBusy, stackName, stackPage } from "../data/stack-values.ts";
import { listStacks, type Stack } from "../data/stacks.ts";
import { createStackForm } from "../forms/stack-template.ts";
import { Link, When } from "../parts/cells.tsx";
import { List, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { stackWords as w } from "../words/stacks.ts";

function shapeOf(status: string): State {
  if (isBusy(status)) return "pending";
  if (hasFailed(status)) return "failed";
  return /^(DELETE|REVIEW)_/.test(status) ? "stopped" : "running";
}

/** The status of a stack or a resource. The longest are wider than a phone, so they can wrap. */
export const stackStatus = (status: string): VNode =>
  <Condition is={shapeOf(status)}><span class="reason">{status}</span></Condition>;

export const stackLink = (arn: string): VNode | null => (arn === "" ? null : <Link to={stackPage(arn)} name={stackName(arn)} />);

const row = ({ id, name, status, node }: Stack): Row => ({
  id,
  cells: [
    <a class="link" href={stackPage(id)}>{name}</a>, stackStatus(status), node.text("Description"), stackLink(node.text("ParentId")),
    <When at={node.time("LastUpdatedTime") ?? node.time("CreationTime")} />,
  ],
  actions: [],
});

export const Stacks = (): VNode => (
  <List main title={w.title} none={w.none} create={[createStackForm]} load={async (r) => (await listStacks(r)).map(row)}
    columns={[["Name", "tall reason key"], ["Status", "key"], ["Description", "tall reason p3"], [w.nestedIn, "p2"], ["Changed", "p2"]]} />
);
