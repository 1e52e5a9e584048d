/** Forms that create, read, change and delete a secret. */
import { ask, change, secrets, type Secret } from "../data/secrets.ts";
import { changedParts, merging } from "../parts/form-merge.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { Command } from "../parts/parts.tsx";
import { secretWords as w } from "../words/secrets.ts";

const valueFields: readonly FormField[] = [
  { kind: "check", name: "random", label: w.random },
  { kind: "lines", name: "value", label: w.value, when: (v) => !v.checked("random") },
];

const valueOf = async (v: Values): Promise<string> =>
  v.checked("random") ? (await secrets<{ RandomPassword: string }>(v.region, "GetRandomPassword", {})).RandomPassword : v.raw("value");

const settings = (s?: Secret): FormField[] => [
  { kind: "text", name: "description", label: w.description, optional: true, initial: s?.Description ?? "" },
  { kind: "text", name: "key", label: w.key, help: w.keyHelp, optional: true, initial: s?.KmsKeyId ?? "" },
];

export const createSecret: Form = {
  action: w.create, regional: true,
  fields: [{ kind: "text", name: "name", label: w.name }, ...valueFields, ...settings()],
  run: async (v) => secrets(v.region, "CreateSecret", {
    Name: v.text("name"), SecretString: await valueOf(v), Description: v.text("description") || undefined, KmsKeyId: v.text("key") || undefined,
  }),
};

export const editSecret = (s: Secret): Form => ({
  action: w.edit, fields: settings(s),
  run: (v) => change(s, "UpdateSecret", changedParts<Record<string, string>>(v, {
    description: { Description: v.text("description") },
    key: { KmsKeyId: v.text("key") },
  })),
});

export const putValue = (s: Secret): Form => ({
  action: w.put, text: w.putHelp, fields: valueFields,
  run: async (v) => change(s, "PutSecretValue", { SecretString: await valueOf(v) }),
});

export const showValue = (s: Secret, VersionId?: string): Form => ({
  action: w.show, text: w.showHelp,
  run: async (_, work) => {
    const got = await ask<{ SecretString?: string; SecretBinary?: string }>(s, "GetSecretValue", { VersionId });
    work.show(<>{got.SecretBinary !== undefined && <p>{w.binary}</p>}<Command text={got.SecretString ?? got.SecretBinary ?? ""} /></>);
  },
});

export const deleteSecret = (s: Secret): Form => ({
  action: w.delete, danger: true, text: w.goes(s.Name),
  fields: [
    { kind: "check", name: "force", label: w.force },
    { kind: "number", name: "days", label: w.days, initial: 30, min: 7, max: 30, when: (v) => !v.checked("force") },
  ],
  run: (v) => change(s, "DeleteSecret", v.checked("force") ? { ForceDeleteWithoutRecovery: true } : { RecoveryWindowInDays: v.number("days") }),
});

async function policyForm(s: Secret): Promise<Form> {
  const { ResourcePolicy = "" } = await ask<{ ResourcePolicy?: string }>(s, "GetResourcePolicy");
  return {
    action: w.policy,
    fields: [
      { kind: "lines", name: "policy", label: w.document, help: w.policyHelp, optional: true, initial: ResourcePolicy },
      { kind: "check", name: "block", label: w.block, initial: true },
    ],
    run: (v) => v.text("policy") === ""
      ? change(s, "DeleteResourcePolicy")
      : change(s, "PutResourcePolicy", { ResourcePolicy: v.text("policy"), BlockPublicPolicy: v.checked("block") }),
  };
}

export const editPolicy = merging(policyForm);
