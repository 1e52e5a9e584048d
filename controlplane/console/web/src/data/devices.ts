/** Host devices: those that are granted to this account, and the operator's inventory. */
import { ec2, json } from "./api.ts";
import type { Device } from "./types.gen.ts";

/** The instance tag that names granted devices. */
export const devicesTag = "mica:devices";

export const devicesInTags = (tags: Readonly<Record<string, string>>): string[] => (tags[devicesTag] ?? "").split(/[, ]+/).filter((name) => name !== "");

/** Lists the names that this account's instances can have in the tag. */
export async function grantedDevices(region: string): Promise<string[]> {
  const answer = await ec2(region, "DescribeAccountAttributes", { AttributeName: [devicesTag] });
  return answer.list("accountAttributeSet").flatMap((a) => a.list("attributeValueSet")).map((v) => v.text("attributeValue"));
}

export const listInventory = (): Promise<Device[]> => json("operator/devices?inventory=true");

/** Lists the devices of a host that can be added to the inventory. */
export const listCandidates = async (host: string): Promise<Device[]> =>
  (await json<Device[]>(`operator/devices?${new URLSearchParams({ host })}`)).filter((d) => d.state === "candidate");

export async function addDevice(host: string, device: string, settings: { class: string; account: string; no_wipe: boolean }): Promise<void> {
  await json(`operator/hosts/${host}/add-device`, "POST", { device, ...settings });
}

export async function changeDevice(d: Device, verb: "remove" | "disable" | "enable", wiped = false): Promise<void> {
  await json(`operator/hosts/${d.host}/${verb}-device`, "POST", { device: d.id, wiped });
}
