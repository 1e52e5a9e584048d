/** What makes a table behave like a spreadsheet. */
import { type VNode } from "preact";
import { useState } from "preact/hooks";
import { words } from "../words.ts";
import { Tick } from "./parts.tsx";
import { setQuery, useRoute } from "./route.ts";

/** A column's heading. The order is kept in the address, under `name`: ascending, descending, or as usual. */
export function Heading({ name, column, title, kind }: { name: string; column: string; title: string; kind: string }): VNode {
  const sort = useRoute().searchParams.get(name);
  const state = sort === column ? "ascending" : sort === `-${column}` ? "descending" : undefined;
  return <th class={kind} {...(state === undefined ? {} : { "aria-sort": state })}><button class="sorts" onClick={() => setQuery(name, state === "ascending" ? `-${column}` : state === "descending" ? "" : column)}>{title}</button></th>;
}

/** Which columns of a table somebody wants, remembered by the browser, and the menu to choose them. The first one stays. */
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
      <summary class="copy">{words.sheet.columns}</summary>
      <div>{all.slice(1).map((title) => <Tick key={title} label={title} on={!hidden.includes(title)} set={() => toggle(title)} />)}</div>
    </details>
  )];
}

/** The rows that are selected, and what selects one more or one less. */
export function useChoice(): [chosen: ReadonlySet<string>, toggle: (id: string) => void, choose: (ids: readonly string[]) => void] {
  const [chosen, set] = useState<ReadonlySet<string>>(new Set());
  const toggle = (id: string): void => set((was) => {
    const next = new Set(was);
    return next.delete(id) ? next : next.add(id);
  });
  return [chosen, toggle, (ids) => set(new Set(ids))];
}
