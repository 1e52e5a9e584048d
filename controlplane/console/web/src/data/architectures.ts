/** The CPU architectures that a region's hosts run. */
import { ec2, filtered } from "./api.ts";

/** One instance type of each architecture. */
const samples = { x86_64: "t3.micro", arm64: "t4g.micro" };

/** Returns the architectures whose types a region offers, x86_64 first. It returns both if the user may not ask. */
export async function offeredArchitectures(region: string): Promise<string[]> {
  const filter = filtered({ "instance-type": Object.values(samples) });
  const types = await ec2(region, "DescribeInstanceTypeOfferings", filter)
    .then((n) => n.list("instanceTypeOfferingSet").map((o) => o.text("instanceType")), (): string[] => []);
  const offered = Object.entries(samples).filter(([, type]) => types.includes(type)).map(([arch]) => arch);
  return offered.length > 0 ? offered : Object.keys(samples);
}
