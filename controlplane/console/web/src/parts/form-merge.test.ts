import { deepEqual, equal, ok } from "node:assert/strict";
import { test } from "node:test";
import { changedParts, merging } from "./form-merge.ts";
import { Values, type Form, type Work } from "./form.ts";

const original = { note: "a", limit: "1h", groups: ["x", "y"] };

/** Opens an editor of `stored`, which replaces the whole object. It returns a function that submits changes. */
async function openEditor(stored: typeof original): Promise<(changes: Partial<typeof original>) => Promise<unknown>> {
  const open = merging(async (): Promise<Form> => ({
    action: "Edit",
    fields: [
      { kind: "text", name: "note", label: "Note", initial: stored.note },
      { kind: "text", name: "limit", label: "Limit", initial: stored.limit },
      { kind: "several", name: "groups", label: "Groups", initial: stored.groups, choices: [] },
    ],
    run: async (v) => Object.assign(stored, { note: v.text("note"), limit: v.text("limit"), groups: v.list("groups") }),
  }));
  const form = await open();
  return (changes) => form.run(new Values("r", { ...original, ...changes }, original), {} as Work);
}

test("an editor keeps what somebody else has changed", async () => {
  const stored = { ...original };
  const submit = await openEditor(stored);
  Object.assign(stored, { limit: "6h", groups: ["x", "y", "theirs"] });

  await submit({ note: "", groups: ["y", "mine"] });
  deepEqual(stored, { note: "", limit: "6h", groups: ["y", "theirs", "mine"] });
});

test("two changes of one field need a second submit", async () => {
  const stored = { ...original };
  const submit = await openEditor(stored);
  stored.note = "theirs";

  ok(String(await submit({ note: "mine" }).catch((e: unknown) => e)).includes("“Note”"));
  equal(stored.note, "theirs");
  await submit({ note: "mine" });
  equal(stored.note, "mine");
});

test("a partial request has only the changed fields", () => {
  const values = new Values("r", { ...original, limit: "" }, original);
  deepEqual(changedParts<object>(values, { note: { Note: "a" }, limit: { Limit: "" } }), { Limit: "" });
});
