/** The list of launch templates. */
import type { VNode } from "preact";
import { ec2, type Node } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { Called, Id, When } from "../parts/cells.tsx";
import { List, type Row } from "../parts/list.tsx";
import { go } from "../parts/route.ts";
import { pageWords } from "../words/pages.ts";

const w = pageWords.templates;

async function launchFrom(region: string, template: string): Promise<void> {
  const reservation = await ec2(region, "RunInstances", { "LaunchTemplate.LaunchTemplateId": template, MinCount: 1, MaxCount: 1 });
  const id = reservation.list("instancesSet")[0]?.text("instanceId") ?? "";
  await cloud.some([id]);
  go(`/instances/${id}`);
}

function row(region: string, t: Node): Row {
  const id = t.text("launchTemplateId"), name = t.text("launchTemplateName");
  return {
    id,
    cells: [<Called name={name} id={id} />, <Id of={id} />, t.text("defaultVersionNumber"), <When age at={t.time("createTime")} />],
    actions: [
      { name: w.launch, singleRow: true, run: () => launchFrom(region, id) },
      { name: pageWords.lists.delete, sure: w.goes(name), run: () => ec2(region, "DeleteLaunchTemplate", { LaunchTemplateId: id }) },
    ],
  };
}

export const LaunchTemplates = (): VNode => (
  <List main byName title={w.title} none={w.none} columns={[["Name"], ["ID", "p2"], ["Version", "num p2"], ["Age", "p2"]]}
    more={<a class="btn push" href="/launch">{w.create}</a>}
    load={async (region) => (await ec2(region, "DescribeLaunchTemplates")).list("launchTemplates").map((t) => row(region, t))} />
);
