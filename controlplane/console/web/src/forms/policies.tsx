/** Forms that users and roles share: their policies, and their deletion. */
import {
  attachedPolicies, callIAM, deletePrincipal, inlineDocument, inlineNames, listIAM, named, pageOf, policyDocument, type Dependent, type Principal,
} from "../data/iam.ts";
import type { Choice, Form, FormField, Work } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { natural } from "../words.ts";
import { common, policies as w } from "../words/access.ts";

/** Lists the managed policies: the common ones, then the account's own, then the other AWS managed policies. */
async function policyChoices(): Promise<Choice[]> {
  const all = (await listIAM("ListPolicies", "Policies")).map((p) => ({ value: p.text("Arn"), label: p.text("PolicyName") }));
  all.sort((a, b) => natural(a.label, b.label));
  const aws = all.filter((p) => p.value.includes("::aws:"));
  const first = Object.entries(w.common).flatMap(([name, about]) => aws.filter((p) => p.label === name).map((p) => ({ ...p, label: `${name} (${about})` })));
  return [...first, ...all.filter((p) => !aws.includes(p)), ...aws.filter((p) => !(p.label in w.common))];
}

/** The first policy of a new user or role. It is optional, so the form also works without permission to list policies. */
export const firstPolicyField = (initial: string): FormField => ({
  kind: "select", name: "policy", label: w.policy, help: w.later, optional: true, initial,
  choices: async () => [{ value: "", label: w.none }, ...(await policyChoices())],
});

export async function attachFirstPolicy(p: Principal, arn: string, work: Work): Promise<void> {
  if (arn === "") return;
  const params = { ...named(p), PolicyArn: arn };
  await callIAM(`Attach${p.kind}Policy`, params);
  work.undo(w.part.attached(arn), () => callIAM(`Detach${p.kind}Policy`, params));
}

export const attachPolicy = (p: Principal): Form => ({
  action: w.attach,
  fields: [{
    kind: "select", name: "policy", label: w.policy,
    choices: async () => {
      const [all, attached] = await Promise.all([policyChoices(), attachedPolicies(p)]);
      return [{ value: "", label: w.choose }, ...all.filter((c) => !attached.some((a) => a.text("PolicyArn") === c.value))];
    },
  }],
  run: async (v) => {
    if (v.text("policy") === "") throw new Error(w.notChosen);
    await callIAM(`Attach${p.kind}Policy`, { ...named(p), PolicyArn: v.text("policy") });
  },
});

/** Forms send this field untrimmed, so that the line and column in an error match what the user sees. */
export const documentField = (label: string, initial: string): FormField => ({ kind: "lines", name: "document", label, initial });

const putInline = (p: Principal, name: string, document: string): Promise<unknown> =>
  callIAM(`Put${p.kind}Policy`, { ...named(p), PolicyName: name, PolicyDocument: document });

export const addInlinePolicy = (p: Principal): Form => ({
  action: w.add,
  fields: [
    { kind: "text", name: "name", label: w.name, help: common.nameHelp },
    documentField(w.document, policyDocument({ Effect: "Allow", Action: ["ec2:Describe*"], Resource: "*" })),
  ],
  run: async (v) => {
    if ((await inlineNames(p)).includes(v.text("name"))) throw new Error(w.exists(v.text("name")));
    await putInline(p, v.text("name"), v.raw("document"));
  },
});

/** Makes a form that edits a stored document. It warns once before it overwrites someone else's change. */
export async function editDocument(text: string, read: () => Promise<string>, write: (document: string) => Promise<unknown>): Promise<Form> {
  let seen = await read();
  return {
    action: w.save, text, fields: [documentField(w.document, seen)],
    run: async (v) => {
      const before = seen;
      seen = await read();
      if (seen !== before) throw new Error(w.overtaken);
      await write(v.raw("document"));
    },
  };
}

export const editInlinePolicy = (p: Principal, name: string): Promise<Form> =>
  editDocument(w.applies(name, p.name), () => inlineDocument(p, name), (document) => putInline(p, name, document));

/** Makes the form that deletes a user or role. It removes only the dependents that it has shown. */
export function deleteWithDependents(p: Principal, action: string, text: string, dependents: readonly Dependent[]): Form {
  const removed: string[] = [];
  const list = <div>{common.parts}<ul class="dependents">{dependents.map((d) => <li key={d.what}>{d.what}</li>)}</ul></div>;
  return {
    action, danger: true, text: <><p>{text}</p>{dependents.length > 0 && list}</>,
    run: async () => {
      await deletePrincipal(p, dependents, removed);
      if (location.pathname === pageOf(p)) go(p.kind === "User" ? "/access" : "/access/roles");
    },
  };
}
