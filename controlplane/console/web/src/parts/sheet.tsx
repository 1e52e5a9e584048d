/** The helpers that make a table behave like a spreadsheet. */
import { type VNode } from "preact";
import { useState } from "preact/hooks";
import { pageWords } from "../words/pages.ts";
import { Tick } from "./parts.tsx";
import { setQuery, useRoute } from "./route.ts";

/** A column's heading. The sort order is kept in the URL under `name`: ascending, descending, or the default. */
export function Heading({ name, column, title, kind }: { name: string; column: string; title: string; kind: string }): VNode {
  const sort = useRoute().searchParams.get(name);
  const state = sort === column ? "ascending" : sort === `-${column}` ? "descending" : undefined;
  return <th class={kind} {...(state === undefined ? {} : { "aria-sort": state })}><button class="sorts" onClick={() => setQuery(name, state === "ascending" ? `-${column}` : state === "descending" ? "" : column)}>{title}</button></th>;
}

/** The columns that the user has chosen, and the menu to choose them. The browser remembers the choice. The first column is always shown. */
export function useColumns(table: string, all: readonly string[], off: readonly string[] = []): [shown: (title: string) => boolean, menu: VNode] {
  const key = `mica-hidden-${table}`;
  const [hidden, setHidden] = useState<readonly string[]>(() => localStorage.getItem(key)?.split("\n") ?? off);
  const toggle = (title: string): void => {
    const next = hidden.includes(title) ? hidden.filter((t) => t !== title) : [...hidden, title];
    localStorage.setItem(key, next.join("\n"));
    setHidden(next);
  };
  return [(title) => !hidden.includes(title), (
    <details class="menu p2">
      <summary class="copy">{pageWords.sheet.columns}</summary>
      <div>{all.slice(1).map((title) => <Tick key={title} label={title} on={!hidden.includes(title)} set={() => toggle(title)} />)}</div>
    </details>
  )];
}

/** The selected rows, and the function that selects or deselects a row. */
export function useChoice(): [chosen: ReadonlySet<string>, toggle: (id: string) => void, choose: (ids: readonly string[]) => void] {
  const [chosen, set] = useState<ReadonlySet<string>>(new Set());
  const toggle = (id: string): void => set((was) => {
    const next = new Set(was);
    return next.delete(id) ? next : next.add(id);
  });
  return [chosen, toggle, (ids) => set(new Set(ids))];
}
