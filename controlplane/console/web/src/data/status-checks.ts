/** The failed status checks of a region's instances. */
import { ec2Pages, filtered, type Node } from "./api.ts";
import { impairment, lostHost, type Trouble } from "./instance-state.ts";

const impairedIn = (region: string, check: string): Promise<Node[]> =>
  ec2Pages(region, "DescribeInstanceStatus", "instanceStatusSet", filtered({ [`${check}.status`]: "impaired" }));

/** Returns pairs of instance ID and trouble. Only the status of an instance's volumes says that the guest is paused. */
export async function listTroubles(region: string, volumesOf: (instance: string) => readonly string[]): Promise<[string, Trouble][]> {
  const [lost, impaired] = await Promise.all([impairedIn(region, "system-status"), impairedIn(region, "instance-status")]);
  const volumes = impaired.length === 0 ? [] : await ec2Pages(region, "DescribeVolumeStatus", "volumeStatusSet",
    filtered({ "volume-status.status": "impaired" })).catch(() => []); // the user may lack this permission
  const faults = new Map(volumes.map((v) => [v.text("volumeId"), v.text("eventsSet", "item", "description")]));

  return [
    ...lost.map((s): [string, Trouble] => [s.text("instanceId"), lostHost]),
    ...impaired.map((s): [string, Trouble] => {
      const id = s.text("instanceId");
      return [id, impairment(volumesOf(id).map((volume) => faults.get(volume)).find(Boolean) ?? "")];
    }),
  ];
}
