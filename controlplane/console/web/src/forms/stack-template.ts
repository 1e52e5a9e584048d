/** The two forms that lead to a change set: the template, and then its parameters. */
import { cloudformation, hasCode, numbered, type Params } from "../data/api.ts";
import { randomHex } from "../data/encoding.ts";
import { changeSetPage, stackType, templateText } from "../data/stack-values.ts";
import { templateOf, type Stack } from "../data/stacks.ts";
import { openForm, type Form, type Values } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { stackWords as w } from "../words/stacks.ts";
import { argumentsOf, parameterOf } from "./stack-parameters.ts";

interface Draft {
  /** It is empty until the user has chosen a region. */
  readonly region: string;
  readonly name: string;
  readonly body: string;
  /** The stack to update. */
  readonly stack?: Stack;
}

/** The API accepts requests of 1 MiB, and the parameters need room too. */
const mostBytes = 1_000_000;

async function bodyOf(v: Values): Promise<string> {
  const file = v.file("file");
  if (file !== null && file.size > 2 * mostBytes) throw new Error(w.tooLarge);

  const body = file === null ? v.raw("body") : templateText(new Uint8Array(await file.arrayBuffer()));
  if (body === null) throw new Error(w.notText(file?.name ?? ""));
  if (String(new URLSearchParams({ body })).length > mostBytes) throw new Error(w.tooLarge);
  return body;
}

const templateForm = (draft: Draft): Form => ({
  action: draft.stack === undefined ? w.create : w.update, submit: w.next, text: w.steps, regional: draft.region === "", wide: true,
  fields: [
    { kind: "text", name: "name", label: w.name, help: w.nameRule, initial: draft.name, when: () => draft.stack === undefined },
    { kind: "file", name: "file", label: w.file, optional: true },
    { kind: "lines", name: "body", label: w.template, help: w.templateHelp, initial: draft.body, when: (v) => v.file("file") === null },
  ],
  run: async (v) => {
    const name = draft.stack?.name ?? v.text("name");
    if (!/^[a-z][a-z0-9-]{0,127}$/i.test(name)) throw new Error(w.nameRule);
    openForm(await parametersForm({ ...draft, name, region: draft.region || v.region, body: await bodyOf(v) }));
  },
});

async function parametersForm(draft: Draft): Promise<Form> {
  const { region, name, body, stack } = draft;
  const summary = await cloudformation(region, "GetTemplateSummary", { TemplateBody: body });
  const parameters = await Promise.all(summary.list("Parameters").map((p) => parameterOf(region, p, stack?.node.list("Parameters") ?? [])));

  // The summary does not cover the resources of nested stacks and of loops.
  const incomplete = summary.list("ResourceTypes").some((t) => t.text() === stackType) || summary.list("DeclaredTransforms").length > 0;
  const capabilities = incomplete ? ["CAPABILITY_NAMED_IAM"] : summary.list("Capabilities").map((c) => c.text());

  const run = async (v: Values): Promise<void> => {
    const ChangeSetName = `console-${randomHex(4)}`;
    const request = (hide: boolean): Params => ({
      StackName: stack?.id ?? name, ChangeSetName, ChangeSetType: stack === undefined ? "CREATE" : "UPDATE",
      TemplateBody: body, IncludeNestedStacks: true, "Capabilities.member": v.checked("iam") ? capabilities : [],
      ...numbered("Parameters.member", argumentsOf(parameters, v, hide)),
    });
    const created = await cloudformation(region, "CreateChangeSet", request(false), request(true)).catch((e: unknown) => {
      throw hasCode(e, "InsufficientCapabilitiesException") && !v.checked("iam") ? new Error(w.needsIAM) : e;
    });
    go(changeSetPage(created.text("StackId"), ChangeSetName));
  };

  return {
    action: w.parameters, submit: w.preview, run,
    text: parameters.length === 0 ? w.noParameters : summary.text("Description"),
    back: () => templateForm(draft),
    fields: [
      ...parameters.map((p) => p.field),
      { kind: "check", name: "iam", label: w.iam, help: w.iamHelp, when: () => capabilities.length > 0 },
    ],
  };
}

export const createStackForm = templateForm({ region: "", name: "", body: "" });

export const updateStackForm = async (stack: Stack): Promise<Form> =>
  templateForm({ region: stack.region, name: stack.name, body: await templateOf(stack), stack });
