import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { defaultImage, imageChoices, originOf, type Candidate, type Origin } from "./image-choice.ts";

const image = (id: string, origin: Origin, year: number, more: Partial<Candidate> = {}): Candidate =>
  ({ id, origin, name: "debian-12", owner: "111122223333", created: String(year), arch: "x86_64", iso: false, ...more });

const untrusted = [image("backup", "backup", 2030), image("snapshot", "snapshot", 2030), image("stranger", "shared", 2029)];
const first = (...images: Candidate[]): string | undefined => defaultImage([...untrusted, ...images], ["x86_64"])?.id;

test("a backup, a snapshot and a stranger's image are never preselected", () => {
  equal(originOf({ "aws:backup:source-resource": "i-1" }, true, true), "backup");
  equal(originOf({ "mica:snapshot-of": "i-1" }, true, true), "snapshot");
  equal(originOf({}, false, false), "shared");
  equal(first(), undefined);
  deepEqual(imageChoices(untrusted).map((c) => c.value), ["", "stranger", "backup", "snapshot"]);
  equal(imageChoices(untrusted)[1]?.label, "debian-12 (Shared by 111122223333, stranger)");
});

test("the caller's newest image comes before the operator's, unless it cannot run or needs an installation", () => {
  const operators = image("operator", "operator", 2028);
  equal(first(operators, image("old", "own", 2020), image("new", "own", 2021)), "new");
  equal(first(operators, image("arm", "own", 2021, { arch: "arm64" }), image("iso", "own", 2021, { iso: true })), "operator");
  equal(imageChoices([...untrusted, operators])[0]?.value, "operator");
});
