/** Security groups: which instances share a group, and the group that a launch creates. */
import { pageWords } from "../words/pages.ts";
import { cloud, type Instance } from "./cloud.ts";

export const membersOf = (group: string): Instance[] => [...cloud.instances.values()].filter((i) => i.state !== "terminated" && i.groups.includes(group));

/** The group in which to open a port for an instance: the one with the fewest members. */
export const groupToOpen = (i: Instance): string => i.groups.toSorted((a, b) => membersOf(a).length - membersOf(b).length)[0] ?? "";

/** Says which instances besides `i` a rule of a group applies to. It is empty if there are none. */
export function sharedWarning(group: string, i?: Instance): string {
  if (!cloud.loaded) return pageWords.reach.maybeShared;
  const others = membersOf(group).filter((m) => m.id !== i?.id).map((m) => m.name || m.id);
  return others.length === 0 ? "" : pageWords.reach.shared(others, i !== undefined);
}
