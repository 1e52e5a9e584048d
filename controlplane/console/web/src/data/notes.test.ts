import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { labelsOf, maxNotes, noteChanges, notesOf } from "./notes.ts";

test("long notes continue in further tags, and no character is divided", () => {
  const text = `${"a".repeat(255)}😀\nsecond line`;
  const tags = Object.fromEntries(noteChanges({}, text)?.write ?? []);
  deepEqual(tags, { "mica:notes": `${"a".repeat(255)}😀`, "mica:notes-2": "\u2028second line" });
  equal(notesOf(tags), text);

  deepEqual(noteChanges(tags, "short"), { write: [["mica:notes", "short"]], remove: ["mica:notes-2"] });
  deepEqual(noteChanges(tags, text), { write: [], remove: [] });
  equal(noteChanges({}, "a".repeat(maxNotes))?.write.length, 8);
  equal(noteChanges({}, "a".repeat(maxNotes + 1)), null);
});

test("a user's own tag of notes stays their beginning", () => {
  const tags = { Name: "web", Notes: "old", team: "ops", "mica:boot": "cdrom" };
  equal(notesOf(tags), "old");
  deepEqual(noteChanges(tags, "new")?.write, [["Notes", "new"]]);
  deepEqual(labelsOf(tags), [["team", "ops"]]);
});
