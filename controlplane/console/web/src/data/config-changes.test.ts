import { deepEqual } from "node:assert/strict";
import { test } from "node:test";
import { changesOf, settingsOf } from "./config-changes.ts";

test("a list shows only its changed elements, each as a whole", () => {
  const web = { port: 443, from: ["a", "b"] }, ssh = { port: 22, from: ["a"], groups: [] };
  deepEqual(changesOf({ rules: [web, ssh] }, { rules: [ssh, { ...web, from: ["b", "a"] }] }), []);
  deepEqual(changesOf({ rules: [web, ssh] }, { rules: [{ ...ssh, from: ["b"] }, web] }),
    [{ path: "rules", before: ['{port: 22, from: ["a"]}'], after: ['{port: 22, from: ["b"]}'] }]);
});

test("tags, supplementary settings and empty values count", () => {
  const was = { configurationItemCaptureTime: 0, configurationItemStatus: "OK", configuration: '{"size":0}' };
  const is = { ...was, configuration: "{}", tags: { constructor: "" }, supplementaryConfiguration: { Block: '{"acls":false}' } };
  deepEqual(changesOf(settingsOf(was), settingsOf(is)), [
    { path: "size", before: ["0"], after: [] },
    { path: "tags.constructor", before: [], after: ['""'] },
    { path: "Block.acls", before: [], after: ["false"] },
  ]);
});

test("only policy documents are decoded", () => {
  const changes = changesOf({}, { policies: [{ policyDocument: "%7B%7D" }], tags: { policyDocument: "5%" } });
  deepEqual(changes.flatMap((c) => c.after), ["{policyDocument: {}}", '"5%"']);
});
