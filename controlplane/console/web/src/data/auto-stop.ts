/** The tags that make an instance expire or stop when idle, and the operator's limits on an account. The server validates them. */
import { ec2, json, numbered, type Params } from "./api.ts";
import type { Instance } from "./cloud.ts";
import type { RunLimits } from "./types.gen.ts";

const expiresTag = "mica:expires-at", runTimeTag = "mica:max-run-time", actionTag = "mica:expiry-action", idleTag = "mica:idle-stop";

/** The values of the form fields. `expires` is a local time, as a datetime-local input has it. */
export interface AutoStop { readonly expires: string; readonly runTime: string; readonly idle: string; readonly terminate: boolean }

export const noAutoStop: AutoStop = { expires: "", runTime: "", idle: "", terminate: false };

/** Reads a time as the server does: it is in UTC unless it has an offset, and a date means the end of that day. */
function localTime(text: string): string {
  const iso = text.toUpperCase().replace(" UTC", "Z").replace(/[ T](\d):/, "T0$1:").replace(/^(.{10}) /, "$1T").replace(" ", "");
  const time = new Date(iso.length === 10 ? `${iso}T24:00Z` : /(Z|[+-]\d\d:?\d\d)$/.test(iso) ? iso : `${iso}Z`);
  return Number.isNaN(time.getTime()) ? "" : new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

export function autoStopOf(i: Instance): AutoStop {
  const value = (key: string): string => (i.tags[key] ?? "").trim().replace(/^(0|none|never|off|unlimited)$/i, "");
  const terminate = value(actionTag).toLowerCase() === "terminate";
  return { expires: localTime(value(expiresTag)), runTime: value(runTimeTag), idle: value(idleTag), terminate };
}

/** Returns the tags that have a value. */
export function autoStopTags(a: AutoStop): Record<string, string> {
  const time = new Date(a.expires), expires = Number.isNaN(time.getTime()) ? a.expires : time.toISOString().replace(".000", "");
  const action = a.terminate && expires + a.runTime.trim() !== "" ? "terminate" : "";
  const all = { [expiresTag]: expires, [runTimeTag]: a.runTime.trim(), [idleTag]: a.idle.trim(), [actionTag]: action };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ""));
}

/** Makes all changes in one call, so that no mix of old and new limits is ever in force. Then it deletes the unused tags. */
export async function setAutoStop(i: Instance, to: AutoStop): Promise<void> {
  const old = autoStopTags(autoStopOf(i)), next = autoStopTags(to);
  if (actionTag in i.tags) old[actionTag] = i.tags[actionTag] ?? "";
  const changed = Object.keys({ ...old, ...next }).filter((key) => old[key] !== next[key]), removed = changed.filter((key) => !(key in next));
  const call = (action: string, tags: Params[]): Promise<unknown> => ec2(i.region, action, { ResourceId: [i.id], ...numbered("Tag", tags) });
  const value = (key: string): string => next[key] ?? (key === actionTag ? "stop" : "none");
  if (changed.length > 0) await call("CreateTags", changed.map((Key) => ({ Key, Value: value(Key) })));
  if (removed.length > 0) await call("DeleteTags", removed.map((Key) => ({ Key })));
}

/** Returns the operator's limits on this account. An empty string is no limit. */
export async function ownRunLimits(region: string): Promise<Required<RunLimits>> {
  const all = (await ec2(region, "DescribeAccountAttributes", { AttributeName: [runTimeTag, idleTag] })).list("accountAttributeSet");
  const value = (name: string): string => all.find((a) => a.text("attributeName") === name)?.text("attributeValueSet", "item", "attributeValue") ?? "";
  return { max_run_time: value(runTimeTag), idle_stop: value(idleTag) };
}

export const setRunLimits = (account: string, limits: RunLimits): Promise<void> =>
  json(`operator/accounts/${account}/run-limits`, "PUT", limits);
