import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { capacityFor, fitsAHost, suggestedShapes } from "./launch-sizes.ts";

const hosts = [{ cpus: 2, memory: 65536, free: 65536 }, { cpus: 4, memory: 4096, free: 3000 }];

test("a host has no capacity for more vCPUs than it has CPUs", () => {
  equal(capacityFor({ vcpus: 8, memory: 1024 }, hosts), 0);
  equal(capacityFor({ vcpus: 4, memory: 1024 }, hosts), 2);
  equal(capacityFor({ vcpus: 2, memory: 1024 }, hosts), 66);
});

test("small hosts get five suggestions that fit", () => {
  const shapes = suggestedShapes((s) => fitsAHost(s, hosts));
  deepEqual(shapes.map((s) => `${s.vcpus}/${s.memory / 1024}`), ["1/1", "2/1", "1/2", "2/2", "2/4"]);
});
