/** Forms for the operations on an existing stack. */
import { stackName, stackType } from "../data/stack-values.ts";
import { isProtected, onStack, resourcesOf, type Stack } from "../data/stacks.ts";
import { choicesOf, type Form, type FormField } from "../parts/form.ts";
import { stackWords as w } from "../words/stacks.ts";

const selection = (label: string, help: string, names: readonly string[]): FormField[] =>
  (names.length === 0 ? [] : [{ kind: "several", name: "resources", label, help, optional: true, choices: choicesOf([...new Set(names)]) }]);

/** Returns the resources that a rollback could not update. The API calls a nested stack's resource STACK.RESOURCE. */
async function notRolledBack(s: Stack, prefix = ""): Promise<string[]> {
  const failed = (await resourcesOf(s)).filter((r) => r.text("ResourceStatus") === "UPDATE_FAILED");
  return (await Promise.all(failed.map(async (r) => {
    const id = r.text("PhysicalResourceId");
    const inside = r.text("ResourceType") === stackType ? await notRolledBack({ ...s, id }, `${stackName(id)}.`) : [];
    return inside.length > 0 ? inside : [prefix + r.text("LogicalResourceId")];
  }))).flat();
}

export const continueRollbackForm = async (s: Stack): Promise<Form> => ({
  action: w.continueRollback, text: w.cancels, fields: selection(w.skip, w.skipHelp, await notRolledBack(s)),
  run: (v) => onStack(s, "ContinueUpdateRollback", { "ResourcesToSkip.member": v.list("resources") }),
});

export async function deleteStackForm(s: Stack): Promise<Form> {
  const failed = s.status === "DELETE_FAILED" ? (await resourcesOf(s)).filter((r) => r.text("ResourceStatus") === s.status) : [];
  return {
    action: w.delete, danger: true, text: w.goes(s.name),
    fields: selection(w.retain, w.retainHelp, failed.map((r) => r.text("LogicalResourceId"))),
    run: (v) => onStack(s, "DeleteStack", { "RetainResources.member": v.list("resources") }),
  };
}

export const cancelUpdateForm = (s: Stack): Form =>
  ({ action: w.cancel, danger: true, text: w.cancels, run: () => onStack(s, "CancelUpdateStack") });

export const rollBackForm = (s: Stack): Form => ({ action: w.rollBack, danger: true, text: w.rollsBack, run: () => onStack(s, "RollbackStack") });

export const detectDriftForm = (s: Stack): Form => ({ action: w.detect, text: w.detects, run: () => onStack(s, "DetectStackDrift") });

export const protectionForm = (s: Stack): Form => ({
  action: w.protection, submit: w.save, fields: [{ kind: "check", name: "on", label: w.protect, initial: isProtected(s) }],
  run: (v) => onStack(s, "UpdateTerminationProtection", { EnableTerminationProtection: v.checked("on") }),
});
