import { deepEqual } from "node:assert/strict";
import { test } from "node:test";
import { sortedBy, type SortValue } from "./sorting.ts";

const ascending: Readonly<Record<string, readonly SortValue[]>> = {
  sizes: ["900 B", "40.0 KiB", "3.0 MiB", "512MiB", "20GiB", "1,024 GiB", "1.5 TiB"],
  durations: ["59 seconds", "2 minutes", "1 hour", "23 hours", "2 days"],
  amounts: ["-3.00 USD", "0.0052 USD", "0.09 USD", "0.10 USD", "9.50 USD", "10.25 USD"],
  counts: ["2 of 30", "9", "45%", "999", "1,000"],
  numbers: [-5, 0, 0.25, 0.5, 10],
  addresses: ["9.0.0.1", "10.0.2.0/24", "10.0.10.0/24", "172.31.0.9", "172.31.0.10", "2001:db8::9", "2001:db8::a", "2001:db8::10", "2001:db8:0:1::/64"],
  dates: ["2026-12-31", "2027-01-02", "2027-10-01"],
  names: ["9-db", "10-web", "api", "Web-2", "web-10"],
};

for (const [kind, values] of Object.entries(ascending)) {
  test(`${kind} sort by value`, () => {
    deepEqual(sortedBy([...values].reverse(), (v) => v), [...values]);
    deepEqual(sortedBy(values, (v) => v, true), [...values].reverse());
  });
}

test("empty cells come last in both directions", () => {
  deepEqual(sortedBy(["", 2, undefined, 1], (v) => v), [1, 2, "", undefined]);
  deepEqual(sortedBy(["", 1, undefined, 2], (v) => v, true), [2, 1, "", undefined]);
});
