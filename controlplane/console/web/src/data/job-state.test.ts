import { equal } from "node:assert/strict";
import { test } from "node:test";
import { jobState } from "./job-state.ts";

test("a canceled job has failed only if something was not undone", () => {
  equal(jobState("failed", "it was canceled"), "canceled");
  equal(jobState("undoing", "it was canceled"), "canceling");
  equal(jobState("failed", 'it was canceled; the step "Replacing the volumes" was not undone: its host is down'), "failed");
  equal(jobState("succeeded", undefined), "succeeded");
});
