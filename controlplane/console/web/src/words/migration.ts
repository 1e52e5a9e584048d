/** Texts about the zones' CPU models and about rebalancing. */
import { plural } from "../words.ts";

const period = (seconds: number): string => (seconds % 60 === 0 ? plural(seconds / 60, "minute") : plural(seconds, "second"));

export const cpuWords = {
  title: "CPU models",
  columns: { zone: "Zone", vendor: "Vendor", hosts: "Hosts", model: "New guests get" },
  own: "The host's own processor",
  change: "Change",
  set: "Set CPU model",
  sets: (zone: string, vendor: string) =>
    `This sets the CPU of guests that start on the ${vendor} hosts in ${zone}. Running guests keep their CPU until they are stopped and started.`,
  model: "CPU model",
  auto: "Automatic: the best CPU that all hosts have",
  current: "Keep the present model when hosts change",
  host: "Always the host's own processor",
  features: "Additional features",
  featuresHelp: "Names from libvirt, separated by commas. A named model has no later security features, such as md-clear and ssbd.",
};

export const rebalanceWords = {
  title: "Rebalancing",
  state: (on: boolean, cpu: number, memory: number, seconds: number) =>
    `${on ? "On. Mica migrates" : "Off. When it is on, Mica migrates"} instances off a host that uses more than ${cpu}% of its CPU ` +
    `or ${memory}% of its memory for ${period(seconds)}.`,
  turnOn: "Turn on",
  turnOff: "Turn off",
  settings: "Settings",
  save: (on: boolean): string => (on ? "Save settings" : "Turn on rebalancing"),
  optOut: "An instance with the tag mica:rebalance=off is never moved.",
  cpu: "CPU threshold (%)",
  memory: "Memory threshold (%)",
  period: "Period (minutes)",
  periodHelp: "How long a host must stay above a threshold.",
  maxMoves: "Moves at once in a zone",
  dryRun: "Dry run",
  reading: "Reading the hosts' load…",
  load: (cpu: number, memory: number) => `${Math.round(cpu)}% CPU, ${Math.round(memory)}% memory`,
  wouldMove: (instance: string, from: string, to: string) => `Would move ${instance} from ${from} to ${to}.`,
  nothing: "No instance would move now.",
  noMoves: "No instance was moved in the last week.",
  older: (n: number) => `mica rebalance status also lists ${plural(n, "older move")}.`,
  columns: { started: "Started", instance: "Instance", move: "Move" },
  route: (from: string, to: string) => `from ${from} to ${to}`,
};
