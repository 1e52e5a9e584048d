/** Sorting for the tables that draw their own rows. */
import type { VNode } from "preact";
import { sortedBy, type SortValue } from "../data/sorting.ts";
import { useRoute } from "./route.ts";
import { Heading } from "./sheet.tsx";

export type SortColumn<Row> = readonly [title: string, value: (row: Row) => SortValue, kind?: string];

/** Returns a table's headings, and its rows in the order that the address keeps under `name`. */
export function useSorted<Row>(name: string, rows: readonly Row[], columns: readonly SortColumn<Row>[]): [VNode[], readonly Row[]] {
  const key = `${name}-sort`, sort = useRoute().searchParams.get(key) ?? "";
  const by = columns.find(([title]) => title === sort.replace(/^-/, ""))?.[1];
  const headings = columns.map(([title, , kind = ""]) => <Heading key={title} name={key} column={title} title={title} kind={kind} />);
  return [headings, by === undefined ? rows : sortedBy(rows, by, sort.startsWith("-"))];
}
