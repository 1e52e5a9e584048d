/** What a cell says, for filtering, copying and sorting. Components in cells have no state, so they can be called here. */
import { isValidElement, type ComponentChildren } from "preact";
import type { SortValue } from "../data/sorting.ts";

interface Props { readonly children?: ComponentChildren; readonly class?: string; readonly dateTime?: string; readonly value?: number }

export function textOf(cell: ComponentChildren): string {
  if (Array.isArray(cell)) return cell.map(textOf).join("");
  if (!isValidElement(cell)) return typeof cell === "string" || typeof cell === "number" ? String(cell) : "";
  const props = cell.props as Props;
  if (typeof cell.type === "function") return textOf((cell.type as (p: object) => ComponentChildren)(props));
  return props.class === "sub" ? "" : (props.dateTime ?? textOf(props.children));
}

/** Returns the value of a cell's first `data` element, or the age of its first `time` element. */
function numberOf(cell: ComponentChildren): number | undefined {
  if (Array.isArray(cell)) return cell.map(numberOf).find((n) => n !== undefined);
  if (!isValidElement(cell)) return undefined;
  const props = cell.props as Props;
  if (typeof cell.type === "function") return numberOf((cell.type as (p: object) => ComponentChildren)(props));
  if (cell.type === "data") return props.value;
  if (props.dateTime !== undefined) return -Date.parse(props.dateTime);
  return props.class === "sub" ? undefined : numberOf(props.children);
}

export const valueOf = (cell: ComponentChildren): SortValue => numberOf(cell) ?? textOf(cell);

/** A cell of a spreadsheet: quoted, and never taken for a formula, even if an import trims leading spaces. */
const csvCell = (text: string): string => `"${text.replace(/"/g, '""').replace(/^["\s]*[=+\-@\t\r]/, "'$&")}"`;
export const csv = (rows: readonly (readonly string[])[]): string => rows.map((row) => row.map(csvCell).join(",")).join("\r\n");
