/** The page of an Auto Scaling group: its sizes, its instances, and what it did. */
import type { VNode } from "preact";
import { autoscaling, type Node } from "../data/api.ts";
import { cpuPolicyOf, listScalingGroups, targetCPU } from "../data/scaling.ts";
import { deleteScalingGroupForm, editScalingGroupForm } from "../forms/scaling.ts";
import { useResource } from "../parts/answer.ts";
import { Id, When, instance } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List, type Row } from "../parts/list.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { Status } from "../parts/status.tsx";
import { net } from "../words/network.ts";
import { scaling } from "../words/scaling.ts";
import { words } from "../words.ts";
import { pageWords } from "../words/pages.ts";

const w = pageWords.scaling;

/** A group has a status only while it is being deleted. */
export const isDeleting = (group: Node): boolean => group.text("Status") !== "";

const instanceRow = (i: Node): Row => ({
  id: i.text("InstanceId"),
  cells: [instance(i.text("InstanceId")), <Id of={i.text("InstanceId")} />, <Status is={i.text("LifecycleState")} />,
    <Status is={i.text("HealthStatus")} />, i.text("AvailabilityZone"), i.text("InstanceType")],
  actions: [],
});

const activityRow = (a: Node): Row => ({
  id: a.text("ActivityId"),
  cells: [
    <><p>{a.text("Description")}</p><p class="why">{a.text("Cause")} {a.text("StatusMessage")}</p></>,
    <Status is={a.text("StatusCode")} />, <When age at={a.time("StartTime")} />,
  ],
  actions: [],
});

function Summary({ region, group }: { region: string; group: Node }): VNode {
  const [policy, failure] = useResource(() => cpuPolicyOf(region, group.text("AutoScalingGroupName")));
  const sizes = scaling.sizes(group.text("MinSize"), group.text("DesiredCapacity"), group.text("MaxSize"));
  return (
    <>
      <span class="quiet">{[w.groupIn(region), sizes, ...(policy ? [scaling.tracks(targetCPU(policy))] : [])].join(", ")}</span>
      <ErrorMessage of={failure} />
      {isDeleting(group) ? <Status is={scaling.deleting} /> : (
        <span class="push row">
          <FormButton label={net.delete} form={() => deleteScalingGroupForm(region, group)} />
          <FormButton main label={net.edit} form={() => editScalingGroupForm(region, group)} />
        </span>
      )}
    </>
  );
}

/** A group has suspended processes after the operator or a budget stopped all instances of the account. */
function SuspendedProcesses({ region, group }: { region: string; group: Node }): VNode | null {
  const all = group.list("SuspendedProcesses");
  const run = (): Promise<Node> => autoscaling(region, "ResumeProcesses", { AutoScalingGroupName: group.text("AutoScalingGroupName") });
  return all[0] === undefined ? null : (
    <div class="row wrap">
      <p class="reason">{scaling.suspended(all.map((p) => p.text("ProcessName")), all[0].text("SuspensionReason"))}</p>
      <FormButton label={scaling.resume} form={() => ({ action: scaling.resume, text: scaling.resumes, run })} />
    </div>
  );
}

export function ScalingGroupPage({ region, name }: { region: string; name: string }): VNode {
  const [group, failure] = useResource(async () => (await listScalingGroups(region, [name]))[0]);
  return (
    <>
      <Head title={name}>{group && <Summary region={region} group={group} />}</Head>
      <ErrorMessage of={failure} />
      {group && <SuspendedProcesses region={region} group={group} />}
      {group === null ? <p>{pageWords.rules.missing(name)}</p> : (
        <>
          <List
            global polled title={words.instances.title} none={w.noInstances} columns={[["Name"], ["ID", "p2"], ["State"], ["Health", "p2"], ["Zone", "p2"], ["Type", "p3"]]}
            load={async () => (await listScalingGroups(region, [name])).flatMap((g) => g.list("Instances")).map(instanceRow)}
          />
          <List
            global polled title={w.activities} none={w.noActivities} columns={[["Description", "tall"], ["State", "p2"], ["Age", "p2"]]}
            load={async () => (await autoscaling(region, "DescribeScalingActivities", { AutoScalingGroupName: name })).list("Activities").map(activityRow)}
          />
        </>
      )}
    </>
  );
}
