/** The form that changes the target tags of a lifecycle policy. */
import { getPolicy, nounOf, updatePolicy } from "../data/lifecycle-policies.ts";
import { merging } from "../parts/form-merge.ts";
import type { Form, Values } from "../parts/form.ts";
import { awsBackupWords as w } from "../words/aws-backup.ts";
import { selectorWords } from "../words/selectors.ts";
import { previewSelector, type Tag } from "./selector-preview.tsx";
import { differs, editedTag, tagEditorFields } from "./tag-editor.ts";

async function tagsForm(region: string, id: string): Promise<Form> {
  const policy = await getPolicy(region, id);
  const old = (policy.PolicyDetails.TargetTags ?? []).map((t) => ({ key: t.Key, value: t.Value }));
  const tagsOf = (v: Values): Tag[] => old.map((tag, n) => editedTag(v, tag, n));
  const detailsOf = (v: Values): object => ({ ...policy.PolicyDetails, TargetTags: tagsOf(v).map((t) => ({ Key: t.key, Value: t.value })) });

  return {
    action: w.plan.resourcesOf(policy.Description),
    submit: selectorWords.save,
    text: w.policy.selects(nounOf(policy), old.length),
    fields: tagEditorFields(old),
    preview: (v) => previewSelector(region, { kind: "lifecycle-policy", selector: detailsOf(v), tags: tagsOf(v), noun: nounOf(policy) }),
    run: async (v) => {
      if (differs(tagsOf(v), old)) await updatePolicy(region, id, { PolicyDetails: detailsOf(v) });
    },
  };
}

export const editPolicyTags = merging(tagsForm);
