/** Forms that change a bucket's settings. S3 replaces all rules or tags at once, so each change reads them again first. */
import type { Node } from "../data/api.ts";
import { putSetting, s3, setting, settingText } from "../data/s3.ts";
import { membersOf, type Members } from "../data/xml-request.ts";
import { merging } from "../parts/form-merge.ts";
import { choicesOf, labelled, type Form, type FormField } from "../parts/form.ts";
import { bucketWords as w } from "../words/buckets.ts";
import { tagWords } from "../words/tags.ts";
import { previewPrefix } from "./selector-preview.tsx";

export const editVersioning = (bucket: string): Form => ({
  action: w.editVersioning, text: w.versioningHelp,
  fields: [{ kind: "select", name: "status", label: w.versioning, choices: choicesOf(["Enabled", "Suspended"]) }],
  run: async (v) => {
    await putSetting(bucket, "versioning", "VersioningConfiguration", { Status: v.text("status") });
  },
});

async function blockForm(bucket: string): Promise<Form> {
  const old = await setting(bucket, "publicAccessBlock");
  return {
    action: w.editBlock, text: w.blockHelp,
    fields: Object.entries(w.blocks).map(([name, label]) => ({ kind: "check", name, label, initial: old.text(name) === "true" })),
    run: async (v) => {
      const block = Object.fromEntries(Object.keys(w.blocks).map((name) => [name, v.checked(name)]));
      await putSetting(bucket, "publicAccessBlock", "PublicAccessBlockConfiguration", block);
    },
  };
}

export const editBlock = merging(blockForm);

export const editPolicy = merging(async (bucket: string): Promise<Form> => ({
  action: w.editPolicy,
  fields: [{ kind: "lines", name: "policy", label: w.document, help: w.policyHelp, optional: true, initial: await settingText(bucket, "policy") }],
  run: async (v) => {
    const policy = v.text("policy");
    await s3(policy === "" ? "DELETE" : "PUT", bucket, { policy: "" }, policy, "application/json");
  },
}));

async function encryptionForm(bucket: string): Promise<Form> {
  const old = (await setting(bucket, "encryption")).at("Rule"), byDefault = old.at("ApplyServerSideEncryptionByDefault");
  return {
    action: w.editEncryption, text: w.encryptionHelp,
    fields: [
      { kind: "select", name: "algorithm", label: w.encryption, choices: labelled(w.algorithms), initial: byDefault.text("SSEAlgorithm") },
      {
        kind: "text", name: "key", label: w.kmsKey, help: w.kmsKeyHelp, optional: true, initial: byDefault.text("KMSMasterKeyID"),
        when: (v) => v.text("algorithm") === "aws:kms",
      },
    ],
    run: async (v) => {
      if (v.text("algorithm") === "") return s3("DELETE", bucket, { encryption: "" });

      // The form does not show the rule's other members, so it keeps them.
      const blocked = old.list("BlockedEncryptionTypes").map((type) => type.text());
      const Rule = {
        ApplyServerSideEncryptionByDefault: { SSEAlgorithm: v.text("algorithm"), KMSMasterKeyID: v.text("key") || undefined },
        BucketKeyEnabled: old.text("BucketKeyEnabled") === "true", BlockedEncryptionTypes: blocked.length > 0 ? { EncryptionType: blocked } : undefined,
      };
      return putSetting(bucket, "encryption", "ServerSideEncryptionConfiguration", { Rule });
    },
  };
}

export const editEncryption = merging(encryptionForm);

export const rulesOf = async (bucket: string): Promise<Node[]> => (await setting(bucket, "lifecycle")).all("Rule");

async function putRules(bucket: string, Rule: readonly Members[]): Promise<Node> {
  if (Rule.length === 0) return s3("DELETE", bucket, { lifecycle: "" });
  return putSetting(bucket, "lifecycle", "LifecycleConfiguration", { Rule });
}

export const deleteRule = async (bucket: string, id: string): Promise<Node> =>
  putRules(bucket, (await rulesOf(bucket)).filter((r) => r.text("ID") !== id).map(membersOf));

export const setRuleStatus = async (bucket: string, id: string, Status: string): Promise<Node> =>
  putRules(bucket, (await rulesOf(bucket)).map((r) => (r.text("ID") === id ? { ...membersOf(r), Status } : membersOf(r))));

const daysField = (name: string, label: string): FormField => ({ kind: "number", name, label, min: 1, optional: true });

export const addRule = (bucket: string): Form => ({
  action: w.addRule, text: w.ruleHelp,
  fields: [
    { kind: "text", name: "id", label: w.name },
    { kind: "check", name: "all", label: w.allObjects },
    { kind: "text", name: "prefix", label: w.prefix, when: (v) => !v.checked("all") },
    daysField("Days", w.days), daysField("NoncurrentDays", w.noncurrentDays), daysField("DaysAfterInitiation", w.uploadDays),
  ],
  preview: (v) => previewPrefix(bucket, v.raw("prefix")),
  run: async (v) => {
    const after = (name: string): Members | undefined => (v.number(name) > 0 ? { [name]: v.number(name) } : undefined);
    await putRules(bucket, [...(await rulesOf(bucket)).map(membersOf), {
      ID: v.text("id"), Status: "Enabled", Filter: { Prefix: v.raw("prefix") },
      Expiration: after("Days"), NoncurrentVersionExpiration: after("NoncurrentDays"), AbortIncompleteMultipartUpload: after("DaysAfterInitiation"),
    }]);
  },
});

export const tagsOf = async (bucket: string): Promise<{ Key: string; Value: string }[]> =>
  (await setting(bucket, "tagging")).list("TagSet").map((t) => ({ Key: t.text("Key"), Value: t.text("Value") }));

/** A null value deletes the tag. */
export async function changeTag(bucket: string, Key: string, Value: string | null): Promise<Node> {
  const tags = [...(await tagsOf(bucket)).filter((t) => t.Key !== Key), ...(Value === null ? [] : [{ Key, Value }])];
  if (tags.length === 0) return s3("DELETE", bucket, { tagging: "" });
  return putSetting(bucket, "tagging", "Tagging", { TagSet: { Tag: tags } });
}

export const setTag = (bucket: string): Form => ({
  action: tagWords.set,
  fields: [{ kind: "text", name: "key", label: tagWords.key }, { kind: "text", name: "value", label: tagWords.value, optional: true }],
  run: (v) => changeTag(bucket, v.text("key"), v.text("value")),
});
