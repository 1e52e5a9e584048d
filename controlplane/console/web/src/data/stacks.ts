/** Calls of CloudFormation. */
import { cloudformation, pages, type Node, type Params } from "./api.ts";
import { inReview } from "./stack-values.ts";

export interface Stack {
  readonly region: string;
  /** The ARN. */
  readonly id: string;
  readonly name: string;
  readonly status: string;
  readonly node: Node;
}

export const listStacks = async (region: string, StackName?: string): Promise<Stack[]> =>
  (await pages((more) => cloudformation(region, "DescribeStacks", { StackName, ...more }), "Stacks")).map((node) => (
    { region, id: node.text("StackId"), name: node.text("StackName"), status: node.text("StackStatus"), node }));

/** Calls an action for one stack. The ARN keeps an old page from changing a newer stack of the same name. */
export const onStack = (s: Stack, action: string, params: Params = {}): Promise<Node> =>
  cloudformation(s.region, action, { StackName: s.id, ...params });

export const listOf = (s: Stack, action: string, member: string): Promise<Node[]> => pages((more) => onStack(s, action, more), member);
export const resourcesOf = (s: Stack): Promise<Node[]> => listOf(s, "ListStackResources", "StackResourceSummaries");
export const changeSetsOf = (s: Stack): Promise<Node[]> => listOf(s, "ListChangeSets", "Summaries");
export const templateOf = async (s: Stack): Promise<string> => (await onStack(s, "GetTemplate")).text("TemplateBody");
export const isProtected = (s: Stack): boolean => s.node.text("EnableTerminationProtection") === "true";

export interface Change {
  /** The logical ID, after those of the nested stacks that contain the resource. */
  readonly path: string;
  readonly kind: "add" | "import" | "modify" | "replace" | "mayReplace" | "delete" | "retain";
  readonly node: Node;
}

function kindOf(change: Node): Change["kind"] {
  switch (change.text("Action")) {
    case "Add":
      return "add";
    case "Import":
      return "import";
    case "Remove":
      return change.text("PolicyAction") === "Retain" ? "retain" : "delete";
    default:
      return change.text("Replacement") === "True" ? "replace" : change.text("Replacement") === "Conditional" ? "mayReplace" : "modify";
  }
}

export const isDestructive = (c: Change): boolean => c.kind === "replace" || c.kind === "mayReplace" || c.kind === "delete";

export interface ChangeSet { readonly node: Node; readonly changes: readonly Change[] }

/** Returns a change set with the changes of its nested stacks. */
export async function describeChangeSet(region: string, which: Params, prefix = ""): Promise<ChangeSet> {
  const set = await cloudformation(region, "DescribeChangeSet", { ...which, IncludePropertyValues: true }); // one page holds all
  const changes: Change[] = [];
  for (const node of set.list("Changes").map((c) => c.at("ResourceChange"))) {
    const path = prefix + node.text("LogicalResourceId"), nested = node.text("ChangeSetId");
    changes.push({ path, kind: kindOf(node), node });
    if (nested !== "") changes.push(...(await describeChangeSet(region, { ChangeSetName: nested }, `${path} / `)).changes);
  }
  return { node: set, changes };
}

/** Deletes a change set, and a stack that existed only for that change set. Returns whether it deleted the stack. */
export async function discardChangeSet(s: Stack, ChangeSetName: string): Promise<boolean> {
  await onStack(s, "DeleteChangeSet", { ChangeSetName });
  if (s.status !== inReview || (await changeSetsOf(s)).length > 0) return false;

  // Somebody may have executed a change set since the page was drawn.
  if ((await listStacks(s.region, s.id))[0]?.status !== inReview) return false;
  await onStack(s, "DeleteStack");
  return true;
}
