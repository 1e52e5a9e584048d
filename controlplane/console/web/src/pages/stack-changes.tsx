/** The preview of a change set. */
import type { VNode } from "preact";
import type { Node } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import { stackPage, stackType } from "../data/stack-values.ts";
import { describeChangeSet, discardChangeSet, isDestructive, onStack, type Change, type Stack } from "../data/stacks.ts";
import { confirm, openForm } from "../parts/form.ts";
import { List, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { go } from "../parts/route.ts";
import { stackWords as w } from "../words/stacks.ts";

function difference(detail: Node): string {
  if (detail.text("ChangeSource") === "Automatic") return "";
  const target = detail.at("Target"), name = target.text("Name") || target.text("Attribute");
  const after = detail.text("Evaluation") === "Dynamic" ? w.later : target.text("AfterValue") || w.unset;
  const effect = target.text("RequiresRecreation") === "Always" ? ` (${w.causesReplacement})` : "";
  return `${name}: ${target.text("BeforeValue") || w.unset} → ${after}${effect}`;
}

function row(change: Change, n: number): Row {
  const { path, kind, node } = change, policy = node.text("PolicyAction");
  const notes = [
    ...node.list("Details").map(difference),
    policy.endsWith("Retain") ? w.kept : policy.endsWith("Snapshot") ? w.saved : "",
    node.text("ResourceType") === stackType && node.text("ChangeSetId") === "" ? w.nestedUnknown : "",
  ];
  return {
    id: `${path} ${n}`,
    cells: [
      isDestructive(change) ? <Condition is="failed"><b>{w.kinds[kind]}</b></Condition> : w.kinds[kind],
      <><p>{path}</p>{notes.map((note) => note !== "" && <p class="why">{note}</p>)}</>, node.text("ResourceType"),
    ],
    actions: [],
  };
}

export function ChangeSetPreview({ stack, name }: { stack: Stack; name: string }): VNode {
  const [set, failure] = useLoaded(() => describeChangeSet(stack.region, { StackName: stack.id, ChangeSetName: name }), [stack.status]);
  if (set === undefined) return <ErrorMessage of={failure} />;

  const id = set.node.text("ChangeSetId"), status = set.node.text("ExecutionStatus"), available = status === "AVAILABLE";
  const destructive = set.changes.filter(isDestructive), warning = destructive.length > 0 ? w.destroys(destructive.map((c) => c.path)) : "";
  const execute = (): void => openForm({
    action: w.execute, danger: warning !== "", text: `${w.executes(set.changes.length, stack.name)} ${warning}`,
    run: () => onStack(stack, "ExecuteChangeSet", { ChangeSetName: id }).then(() => go(stackPage(stack.id), true)),
  });
  const discard = (): void => confirm({
    action: w.discard, text: w.discards(name),
    run: async () => go(await discardChangeSet(stack, id) ? "/stacks" : stackPage(stack.id), true),
  });

  return (
    <>
      <div class={warning === "" ? "notice row wrap" : "notice warn row wrap"}>
        <p>{available ? <>{w.notYet} <b>{warning}</b></> : set.node.text("StatusReason") || w.unavailableSet}</p>
        <span class="push row wrap">
          {available && <button class="btn main" onClick={execute}>{w.execute}…</button>}
          {!status.startsWith("EXECUTE_") && <button class="btn" onClick={discard}>{w.discard}…</button>}
        </span>
      </div>
      <List global key={id} title={w.changes} none={w.noChanges} more={<span class="quiet cut">{name}</span>}
        columns={[["Change"], ["Resource", "tall reason"], ["Type", "p2"]]}
        load={async () => [...destructive, ...set.changes.filter((c) => !isDestructive(c))].map(row)} />
    </>
  );
}
