/** The vCPUs and memory of the types that instances have. Only the types that a page asks about are loaded. */
import { ec2, filtered } from "./api.ts";
import type { Instance } from "./cloud.ts";
import { changeSignal } from "./hooks.ts";
import type { Shape } from "./launch-sizes.ts";

const known = new Map<string, Shape>();
const askedAt = new Map<string, number>();
const wanted = new Map<string, string[]>(); // by region
const [announce, useChanges] = changeSignal();

/** A filter takes 200 values. A type that could not be described is asked for again after the pause. */
const batch = 200, pause = 60_000;

async function load(region: string): Promise<void> {
  const types = wanted.get(region) ?? [];
  wanted.delete(region);

  while (types.length > 0) {
    const answer = await ec2(region, "DescribeInstanceTypes", filtered({ "instance-type": types.splice(0, batch) }));
    for (const t of answer.list("instanceTypeSet")) {
      known.set(t.text("instanceType"), { vcpus: Number(t.text("vCpuInfo", "defaultVCpus")), memory: Number(t.text("memoryInfo", "sizeInMiB")) });
    }
  }
  announce();
}

/** Returns an instance's size if it is known, and otherwise has it loaded. It stays unknown to a user who may not describe types. */
export function shapeOf({ type, region }: Instance): Shape | undefined {
  if (!known.has(type) && Date.now() > (askedAt.get(type) ?? 0) + pause) {
    askedAt.set(type, Date.now());
    if (!wanted.has(region)) setTimeout(() => void load(region).catch(() => {})); // the timer gathers the rows of a page
    wanted.set(region, [...wanted.get(region) ?? [], type]);
  }
  return known.get(type);
}

/** Draws a component again after each load, and returns the number of known types. */
export function useShapes(): number {
  useChanges();
  return known.size;
}
