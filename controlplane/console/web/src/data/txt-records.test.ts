import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { recordValues, txtValue } from "./txt-records.ts";

test("a DKIM key is split, with or without quotes", () => {
  const key = `v=DKIM1; p=${"A".repeat(392)}`, want = `"${key.slice(0, 255)}" "${key.slice(255)}"`;
  equal(txtValue(key), want);
  equal(txtValue(`"${key}"`), want);
  equal(txtValue(want), want);
});

test("plain text is quoted", () => {
  equal(txtValue("v=spf1 -all"), '"v=spf1 -all"');
  equal(txtValue('say "hi" \\ bye'), '"say \\"hi\\" \\\\ bye"');
  equal(txtValue('""'), '""');
});

test("neither a character nor an escape is cut", () => {
  const start = "a".repeat(254);
  equal(txtValue(`${start}é`), `"${start}" "é"`);
  equal(txtValue(`"${start}\\"b"`), `"${start}\\"" "b"`);
  equal(txtValue(`"${start}\\303\\251"`), `"${start}\\303" "\\251"`);
});

test("each line is a value, except between parentheses", () => {
  deepEqual(recordValues("TXT", '( "v=DKIM1; k=rsa; "\n\t  "p=AAA" )\r\n\nsecond'), ['"v=DKIM1; k=rsa; " "p=AAA"', '"second"']);
  deepEqual(recordValues("MX", " 10 mail.test\n20 spare.test"), ["10 mail.test", "20 spare.test"]);
});
