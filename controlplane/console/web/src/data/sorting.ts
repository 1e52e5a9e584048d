/** Sorts the rows of lists by the values of their cells. */
import { natural } from "../words.ts";

/** A number, or a text from which `keyOf` reads a size, a duration, an amount or an address. */
export type SortValue = string | number | undefined;

/** Keys compare by kind, then by number, and then by text. */
type Key = readonly [kind: number, number: number | bigint, text: string];
const kinds = { number: 0, ipv4: 1, ipv6: 2, text: 3, empty: 4 };

const units: Readonly<Record<string, number>> = {
  KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30, TiB: 2 ** 40, minute: 60, hour: 3600, day: 86400,
};

/** Matches "1,024 GiB", "-0.5 USD" and "45%", but not a date, or a name such as "10-web". */
const quantity = /^(-?\d[\d,]*(?:\.\d+)?)(?: ?([KMGT]iB|minute|hour|day)|[ %/]|$)/;

function ipv6Of(address: string): bigint {
  const [head = [], tail = []] = address.split("::").map((part) => part.split(":").filter((group) => group !== ""));
  const groups = [...head, ...Array<string>(Math.max(0, 8 - head.length - tail.length)).fill("0"), ...tail];
  return BigInt(`0x${groups.map((group) => group.padStart(4, "0")).join("")}`);
}

function keyOf(value: SortValue): Key {
  if (typeof value === "number") return [kinds.number, value, ""];
  const text = value?.trim() ?? "";
  if (text === "") return [kinds.empty, 0, ""];

  const ipv4 = text.match(/^\d+(\.\d+){3}\b/)?.[0];
  if (ipv4 !== undefined) return [kinds.ipv4, ipv4.split(".").reduce((sum, byte) => sum * 256 + Number(byte), 0), text];
  const ipv6 = text.match(/^[\da-f]*(:[\da-f]*){2,7}(?=[/, ]|$)/)?.[0];
  if (ipv6 !== undefined) return [kinds.ipv6, ipv6Of(ipv6), text];

  const [, number, unit = ""] = text.match(quantity) ?? [];
  return number === undefined ? [kinds.text, 0, text] : [kinds.number, Number(number.replaceAll(",", "")) * (units[unit] ?? 1), text];
}

const compare = (a: Key, b: Key): number => a[0] - b[0] || (a[1] < b[1] ? -1 : a[1] > b[1] ? 1 : natural(a[2], b[2]));

/** Returns a sorted copy. Rows without a value come last in both directions, and equal rows keep their order. */
export function sortedBy<Row>(rows: readonly Row[], valueOf: (row: Row) => SortValue, descending = false): Row[] {
  const isEmpty = (key: Key): number => Number(key[0] === kinds.empty);
  return rows.map((row) => ({ row, key: keyOf(valueOf(row)) }))
    .sort((a, b) => isEmpty(a.key) - isEmpty(b.key) || compare(a.key, b.key) * (descending ? -1 : 1))
    .map(({ row }) => row);
}
