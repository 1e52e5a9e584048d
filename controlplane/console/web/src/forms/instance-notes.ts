/** The form that edits an instance's notes. */
import { ec2, hasCode, numbered, type Params } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import { maxNotes, noteChanges, notesOf } from "../data/notes.ts";
import type { Form } from "../parts/form.ts";
import { noteWords as w } from "../words/instance-page.ts";

async function saveNotes(i: Instance, text: string): Promise<void> {
  await cloud.some([i.id]);
  const { tags } = cloud.instances.get(i.id) ?? i;
  if (notesOf(tags) !== notesOf(i.tags)) throw new Error(w.overtaken);

  const changes = noteChanges(tags, text);
  if (changes === null) throw new Error(w.tooLong(maxNotes));

  // One request writes all parts, so a refusal leaves the old notes complete.
  const call = async (action: string, all: Params[]): Promise<unknown> =>
    all.length > 0 && ec2(i.region, action, { ResourceId: [i.id], ...numbered("Tag", all) });
  await call("CreateTags", changes.write.map(([Key, Value]) => ({ Key, Value }))).catch((e: unknown) => {
    throw hasCode(e, "TagLimitExceeded") ? new Error(w.tooManyTags) : e;
  });
  await call("DeleteTags", changes.remove.map((Key) => ({ Key })));
  await cloud.some([i.id]);
}

export const notesForm = (i: Instance): Form => ({
  action: w.open,
  submit: w.action,
  wide: true,
  fields: [{ kind: "lines", name: "notes", label: w.title, help: w.help(maxNotes), optional: true, initial: notesOf(i.tags) }],
  run: async (v) => v.changed("notes") && saveNotes(i, v.text("notes")),
});
