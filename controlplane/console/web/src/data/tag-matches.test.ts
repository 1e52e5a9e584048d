import { deepEqual } from "node:assert/strict";
import { test } from "node:test";
import { matchTag } from "./tag-matches.ts";

test("a tag matches exactly, and similar tags are reported", () => {
  const tags = [{ env: "prod" }, { env: "Prod" }, { env: "Prod" }, { Env: "prod " }, { env: "test" }, { team: "prod" }];
  const { matched, near, otherValues } = matchTag(tags.map((t, n) => ({ id: `i-${n}`, name: "", tags: t as Record<string, string> })), "env", "prod");

  deepEqual(matched.map((c) => c.id), ["i-0"]);
  deepEqual([...near], [["env=Prod", 2], ["Env=prod ", 1]]);
  deepEqual(otherValues, ["env=test"]);
});
