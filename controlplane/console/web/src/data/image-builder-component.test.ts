import { deepEqual } from "node:assert/strict";
import { test } from "node:test";
import { commandsOf, documentOf } from "./image-builder-component.ts";

test("the form reads its own documents, and no others", () => {
  for (const commands of [{ update: true, build: 'echo "a: b"\n\n  ls', test: "" }, { update: false, build: "", test: "set -e" }]) {
    deepEqual(commandsOf(documentOf(commands)), commands);
    deepEqual(commandsOf(documentOf(commands).replace('"action"', '"maxAttempts":3,"action"')), undefined);
  }
  deepEqual(commandsOf("schemaVersion: 1.0"), undefined);
});
