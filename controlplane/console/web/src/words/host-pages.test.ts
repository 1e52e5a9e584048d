import { equal } from "node:assert/strict";
import { test } from "node:test";
import { failoverWords } from "./host-pages.ts";

test("a failover's plan counts each kind of data", () => {
  const items = (...kinds: string[]) => kinds.map((kind) => ({ kind }));

  equal(failoverWords.returning(items("instance", "volume", "volume", "bucket")), "1 instance, 2 volumes and 1 bucket will fail over");
  equal(failoverWords.staying(items("volume")), "1 volume will stay on the host");
  equal(failoverWords.returning([]), "Nothing will fail over");
});
