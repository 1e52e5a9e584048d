/** Forms that change the tags of resources of any service. */
import { removeTags, setTag, type Tagged } from "../data/tags.ts";
import { choicesOf, type Form, type FormField } from "../parts/form.ts";
import { tagWords as w } from "../words/tags.ts";

const tagFields: readonly FormField[] = [{ kind: "text", name: "key", label: w.key }, { kind: "text", name: "value", label: w.value, optional: true }];

export const setTagForm = (resources: readonly Tagged[]): Form => ({
  action: w.set, text: w.changes(resources.length), fields: tagFields,
  run: (v) => setTag(resources, v.text("key"), v.text("value")),
});

export function removeTagsForm(resources: readonly Tagged[]): Form {
  const keys = new Set(resources.flatMap((r) => r.Tags.map((t) => t.Key)).filter((key) => !key.startsWith("aws:")));
  return {
    action: w.remove, text: w.changes(resources.length), danger: true,
    fields: [{ kind: "several", name: "keys", label: w.tags, choices: choicesOf([...keys].sort()) }],
    run: (v) => removeTags(resources, v.list("keys")),
  };
}

export const tagByARN: Form = {
  action: w.byARN, fields: [{ kind: "text", name: "arn", label: w.arn }, ...tagFields],
  run: (v) => setTag([{ region: v.text("arn").split(":")[3] || v.region, ResourceARN: v.text("arn"), Tags: [] }], v.text("key"), v.text("value")),
};
