/** The status checks that a region's instances fail, or have not passed yet. */
import { ec2Pages, filtered, type Node } from "./api.ts";
import { impairment, initializing, lostHost, type Trouble } from "./instance-state.ts";

const withStatus = (region: string, check: string, status: string): Promise<Node[]> =>
  ec2Pages(region, "DescribeInstanceStatus", "instanceStatusSet", filtered({ [`${check}.status`]: status }));

/** Returns pairs of instance ID and trouble. Only the status of an instance's volumes says that the guest is paused. */
export async function listTroubles(region: string, volumesOf: (instance: string) => readonly string[]): Promise<[string, Trouble][]> {
  const [lost, impaired, booting] = await Promise.all([
    withStatus(region, "system-status", "impaired"),
    withStatus(region, "instance-status", "impaired"),
    withStatus(region, "instance-status", "initializing"),
  ]);
  const volumes = impaired.length === 0 ? [] : await ec2Pages(region, "DescribeVolumeStatus", "volumeStatusSet",
    filtered({ "volume-status.status": "impaired" })).catch(() => []); // the user may lack this permission
  const faults = new Map(volumes.map((v) => [v.text("volumeId"), v.text("eventsSet", "item", "description")]));

  return [
    ...booting.map((s): [string, Trouble] => [s.text("instanceId"), initializing]),
    ...lost.map((s): [string, Trouble] => [s.text("instanceId"), lostHost]),
    ...impaired.map((s): [string, Trouble] => {
      const id = s.text("instanceId");
      return [id, impairment(volumesOf(id).map((volume) => faults.get(volume)).find(Boolean) ?? "")];
    }),
  ];
}
