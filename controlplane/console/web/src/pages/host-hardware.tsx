/** The devices and dedicated cores of one host, and of all hosts. */
import type { VNode } from "preact";
import { useFleet } from "../data/fleet.ts";
import type { Host } from "../data/types.gen.ts";
import { Inventory } from "./devices.tsx";
import { DedicatedCores } from "./host-cores.tsx";

export const HostHardware = ({ host }: { host: Host }): VNode => <><Inventory host={host.ID} /><DedicatedCores hosts={[host]} /></>;

export function Devices(): VNode {
  const { hosts } = useFleet();
  return <><Inventory /><DedicatedCores hosts={hosts} /></>;
}
