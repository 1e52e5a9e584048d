/** An instance's protection from termination and stops, and its automatic recovery. */
import { ec2 } from "./api.ts";
import type { Instance } from "./cloud.ts";
import { describeInstance } from "./instance-settings.ts";

const attributes = {
  terminate: { read: "disableApiTermination", write: "DisableApiTermination.Value" },
  stop: { read: "disableApiStop", write: "DisableApiStop.Value" },
};

export type Guarded = keyof typeof attributes;

export async function isProtected(i: Instance, from: Guarded): Promise<boolean> {
  const Attribute = attributes[from].read;
  return (await ec2(i.region, "DescribeInstanceAttribute", { InstanceId: i.id, Attribute })).text(Attribute, "value") === "true";
}

export const setProtected = (i: Instance, from: Guarded, on: boolean): Promise<unknown> =>
  ec2(i.region, "ModifyInstanceAttribute", { InstanceId: i.id, [attributes[from].write]: on });

export const setRecovery = (i: Instance, on: boolean): Promise<unknown> =>
  ec2(i.region, "ModifyInstanceMaintenanceOptions", { InstanceId: i.id, AutoRecovery: on ? "default" : "disabled" });

export type Protection = Readonly<Record<Guarded | "recovery", boolean>>;

export async function protectionOf(i: Instance): Promise<Protection> {
  const [terminate, stop, described] = await Promise.all([isProtected(i, "terminate"), isProtected(i, "stop"), describeInstance(i)]);
  return { terminate, stop, recovery: described.text("maintenanceOptions", "autoRecovery") !== "disabled" };
}
