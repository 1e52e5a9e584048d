/** The list of Spot requests. */
import type { VNode } from "preact";
import { ec2, type Node } from "../data/api.ts";
import { Id, instance } from "../parts/cells.tsx";
import { List, type Row } from "../parts/list.tsx";
import { Status } from "../parts/status.tsx";
import { pageWords } from "../words/pages.ts";

const w = pageWords.scaling;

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

export const SpotRequests = (): VNode => (
  <List
    main title={w.spot} none={w.noSpot} columns={[["ID"], ["State"], ["Instance", "p2"], ["Type", "p3"], ["Status", "p3 tall"]]}
    load={async (r) => (await ec2(r, "DescribeSpotInstanceRequests")).list("spotInstanceRequestSet").map((s) => spotRow(r, s))}
  />
);
