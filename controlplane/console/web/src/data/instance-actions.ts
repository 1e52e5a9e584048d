/** Which actions fit an instance's state, and the requests that perform them. */
import { ec2, type Params } from "./api.ts";
import { cloud, type Instance, type State } from "./cloud.ts";

export const verbs = ["start", "stop", "reboot", "terminate"] as const;
export type Verb = (typeof verbs)[number];

const fittingStates: Readonly<Record<Verb, readonly State[]>> = {
  start: ["stopped", "failed"],
  stop: ["running", "pending", "stopping"],
  reboot: ["running"],
  terminate: ["running", "pending", "stopping", "stopped", "failed"],
};

const actions = { start: "StartInstances", stop: "StopInstances", reboot: "RebootInstances", terminate: "TerminateInstances" };

export const fits = (verb: Verb, i: Instance): boolean => fittingStates[verb].includes(i.state);

/** Reports whether an instance is neither changing its state nor terminated. */
export const isSettled = (i: Instance): boolean => i.state === "running" || fits("start", i);

/** Sends one request to each region. */
export async function perform(verb: Verb, on: readonly Instance[], more: Params = {}): Promise<void> {
  for (const region of new Set(on.map((i) => i.region))) {
    const InstanceId = on.filter((i) => i.region === region).map((i) => i.id);
    await ec2(region, actions[verb], { InstanceId, ...more });
  }
  await cloud.some(on.map((i) => i.id));
}

/** Windows and installers write nothing to the serial console, so their console is the screen. */
export function consoleLink(i: Instance, fromISO = false): string {
  const graphical = fromISO || i.windows || i.volumes.some((v) => v.device === "/dev/sr0");
  return `/instances/${i.id}/${graphical && i.state === "running" ? "screen" : "console"}`;
}
