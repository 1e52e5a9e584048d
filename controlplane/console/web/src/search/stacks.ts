/** How search lists the resources of CloudFormation. */
import { stackPage } from "../data/stack-values.ts";
import { listStacks } from "../data/stacks.ts";
import { byName, regional, tagText } from "./finder.ts";

export const stacks = regional("stack", (r) => listStacks(r), (s) => {
  const tags = s.node.list("Tags").map((t) => ({ Key: t.text("Key"), Value: t.text("Value") }));
  return { ...byName(s.name), more: `${s.id} ${s.node.text("Description")} ${tagText(tags)}`, to: stackPage(s.id) };
});
