import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { h } from "preact";
import { sortedBy } from "../data/sorting.ts";
import { csv, textOf, valueOf } from "./cell-values.ts";

test("a cell sorts by its exact value, and is copied as it is shown", () => {
  const Rounded = ({ of }: { of: number }) => h("data", { value: of }, "At least 3.0 MiB");
  const cell = h("span", null, h(Rounded, { of: 3_145_729 }));
  equal(valueOf(cell), 3_145_729);
  equal(textOf(cell), "At least 3.0 MiB");
});

test("the smallest age comes first", () => {
  const cells = ["2026-01-01T00:00:00Z", "2026-03-01T00:00:00Z"].map((dateTime) => h("time", { dateTime }, "an age"));
  deepEqual(sortedBy(cells, valueOf).map(textOf), ["2026-03-01T00:00:00Z", "2026-01-01T00:00:00Z"]);
});

test("the second line for phones is not part of a cell's value", () => {
  equal(valueOf(["web", h("span", { class: "sub" }, h("data", { value: 1 }, "1 B"))]), "web");
});

test("a spreadsheet takes no cell for a formula", () => {
  equal(csv([["=1+1", ' @a', 'a "b"'], ["c"]]), `"'=1+1","' @a","a ""b"""\r\n"c"`);
});
