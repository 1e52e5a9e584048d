/** A list of resources of one kind, from all regions. Each row has its actions. */
import { Inbox } from "lucide";
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { useCloud } from "../data/cloud.ts";
import { sortedBy } from "../data/sorting.ts";
import { hasWords, words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { csv, textOf, valueOf } from "./cell-values.ts";
import { confirm, openForm, type Form } from "./form.ts";
import { Loading, Nothing } from "./layout.tsx";
import { Menu } from "./menu.tsx";
import { Copy, Part, ErrorMessage, useWork } from "./parts.tsx";
import { setQuery, useRoute } from "./route.ts";
import { Rows } from "./rows.tsx";
import { Heading, useChoice, useColumns } from "./sheet.tsx";

export interface Action {
  readonly name: string;
  readonly run: () => Promise<unknown>;
  /** The text of a confirmation, which must be accepted before the action runs. */
  readonly sure?: string;
  /** It opens something, so it is not offered for several rows at once. */
  readonly singleRow?: boolean;
}

/** A row's button that opens a form. The form is made when the button is clicked. */
export const formAction = (name: string, form: () => Form | Promise<Form>): Action => ({ name: `${name}…`, singleRow: true, run: async () => openForm(await form()) });

export interface Row {
  readonly id: string;
  readonly cells: readonly ComponentChildren[];
  readonly actions: readonly Action[];
}

interface Props {
  readonly title: string;
  /** The list is the page's main content, so it has the page's heading. */
  readonly main?: boolean;
  readonly none: string;
  /** Each column's name, and the width at which the column is hidden. */
  readonly columns: readonly (readonly [name: string, kind?: string])[];
  readonly load: (region: string) => Promise<readonly Row[]>;
  readonly more?: ComponentChildren;
  /** Forms that create such resources. Each has a button beside the title. */
  readonly create?: readonly Form[];
  /** The resources are global, as in IAM. */
  readonly global?: boolean;
  /** Polls resources that the stream of changes does not announce, every few seconds or at this interval in milliseconds. */
  readonly polled?: boolean | number;
  /** The rows are one page of many, so filtering or sorting them would mislead. */
  readonly paged?: boolean;
  /** The API returns the rows in the order of their random IDs, so the list sorts them by its first column. */
  readonly byName?: boolean;
}

/** The name of the URL parameter that holds a list's filter. */
export const filterOf = (title: string): string => title.toLowerCase().replace(/\W+/g, "-");

/** A list with more than `few` rows has tools. A list with more than `long` rows draws only the visible rows. */
const few = 5, long = 200;

/** Combines an action of several rows. It continues after a refusal, and then says how many were refused. */
function together(name: string, rows: readonly Row[]): Action {
  const all = rows.flatMap((row) => row.actions.filter((action) => action.name === name));
  const sure = all.flatMap((action) => action.sure ?? []);
  const run = async (): Promise<void> => {
    const refused: unknown[] = [];
    for (const action of all) await action.run().catch((e: unknown) => refused.push(e));
    if (refused.length > 0) throw new Error(pageWords.sheet.refused(refused.length, all.length, refused[0] instanceof Error ? refused[0].message : ""));
  };
  return { name, run, ...(sure.length === 0 ? {} : { sure: sure.slice(0, few).join(" ") + (sure.length > few ? ` ${pageWords.sheet.likewise(sure.length - few)}` : "") }) };
}

/** A list's columns and rows with a column for the region, unless it has one. */
function withRegion(columns: Props["columns"], load: Props["load"]): readonly [Props["columns"], Props["load"]] {
  if (columns.some(([heading]) => heading === "Region")) return [columns, load];
  return [[...columns, ["Region", "p2"]], async (region) => (await load(region)).map((row) => ({ ...row, cells: [...row.cells, region] }))];
}

export function List(props: Props): VNode {
  const { title, main = false, none, columns: own, load: loadOwn, more, create = [] } = props;
  const { global = false, polled = false, paged = false, byName = false } = props;
  const c = useCloud();
  const [rows, setRows] = useState<readonly Row[] | null>(null);
  const [changes, count] = useState(0);
  const [, unread, look] = useWork();
  const [busy, error, run] = useWork(); // separate, so that a reload does not clear an action's error
  const [chosen, toggle, choose] = useChoice();
  const name = filterOf(title), query = useRoute().searchParams, sort = query.get(`${name}-sort`) ?? "";
  const find = query.get(name) ?? query.get("find") ?? ""; // a search result filters all lists of its page
  const regions = c.regions.slice(0, global ? 1 : undefined);
  const [columns, load] = regions.length > 1 ? withRegion(own, loadOwn) : [own, loadOwn];
  const [wanted, menu] = useColumns(name, columns.map(([heading]) => heading));
  const loads = useRef({ started: 0, shown: 0 }).current;
  useEffect(() => look(async () => {
    const turn = ++loads.started, loaded = await Promise.all(regions.map(load));
    if (turn < loads.shown) return; // a later load has finished first
    loads.shown = turn;
    setRows(loaded.flat());
  }), [regions.join(" "), c.rest, c.loaded, changes]);
  useEffect(() => {
    const timer = polled ? setInterval(() => document.hidden || count((n) => n + 1), polled === true ? 5000 : polled) : undefined;
    return () => clearInterval(timer);
  }, [polled]);
  const shown = useMemo(() => {
    const has = hasWords(find), by = columns.findIndex(([heading]) => heading === sort.replace(/^-/, ""));
    const matches = (rows ?? []).map((row) => ({ ...row, texts: row.cells.map(textOf) })).filter((row) => has(`${row.id} ${row.texts.join(" ")}`));
    const usual = byName ? sortedBy(matches, (row) => valueOf(row.cells[0])) : matches;
    return by < 0 ? usual : sortedBy(usual, (row) => valueOf(row.cells[by]), sort.startsWith("-"));
  }, [rows, find, sort]);
  const selected = shown.filter((row) => chosen.has(row.id)); // hidden rows are never selected
  const common = (selected[0]?.actions ?? []).filter((action) => action.singleRow !== true && selected.every((row) => row.actions.some((x) => x.name === action.name)));
  const act = (action: Action): void => {
    if (action.sure === undefined) run(async () => void await action.run().finally(() => count((n) => n + 1)));
    else confirm({ action: action.name, text: action.sure, run: action.run });
  };
  // A selection ends with its action, so that the next action does not include these rows by mistake.
  const ofSelection = (action: Action): Action => {
    const all = together(action.name, selected);
    return { ...all, run: () => all.run().finally(() => choose([])) };
  };
  const button = (action: Action, kind: string): VNode => <button key={action.name} class={kind} disabled={busy} onClick={() => act(action)}>{action.name}</button>;
  // If one row needs a menu, all rows have one, so that the column looks even.
  const hasMenus = rows?.some((row) => row.actions.length > 1) === true;
  const actionsOf = (actions: readonly Action[], of: string): ComponentChildren => {
    if (!hasMenus || actions.length === 0) return actions.map((action) => button(action, "btn plain small"));
    const items = actions.map((action) => ({ name: action.name, danger: action.sure !== undefined, disabled: busy, run: () => act(action) }));
    return <Menu label={words.actionsOf(of)} items={items} />;
  };
  const tools = !paged && (rows?.length ?? 0) > few || find !== "", selects = tools && shown.some((row) => row.actions.some((action) => action.singleRow !== true));
  const only = <T,>(cells: readonly T[]): T[] => cells.filter((_, n) => wanted(columns[n]?.[0] ?? ""));
  const head = <>{selects && <td class="p2 choice"><span class="said">{pageWords.sheet.selected}</span></td>}{only(columns.map(([heading, kind]) => paged ? <th class={kind ?? ""}>{heading}</th> : <Heading name={`${name}-sort`} column={heading} title={heading} kind={kind ?? ""} />))}<td /></>;
  const line = (row: (typeof shown)[number], n: number): VNode => (
    <tr key={row.id} aria-rowindex={n}>
      {selects && <td class="p2"><input type="checkbox" class="check" aria-label={pageWords.sheet.select(row.texts[0] ?? row.id)} checked={chosen.has(row.id)} onChange={() => toggle(row.id)} /></td>}
      {only(row.cells.map((cell, k) => <td class={columns[k]?.[1] ?? ""}>{cell}</td>))}
      <td class="num deeds">{actionsOf(row.actions, row.texts[0] ?? row.id)}</td>
    </tr>
  );
  const filter = (text: string): void => {
    setQuery("find", "");
    setQuery(name, text);
  };
  const creators = create.map((f, n) => <button key={f.action} class={!main ? "btn small" : n === 0 ? "btn main" : "btn"} onClick={() => openForm(f)}>{f.action}…</button>);
  if (main) creators.reverse(); // the primary button is the last on every page
  const empty = main ? <Nothing icon={Inbox} text={none} /> : <p class="quiet">{none}</p>;
  const w = words.instances;
  return (
    <Part title={title} main={main} more={<>{more}{create.length > 0 && <span class="push row wrap">{creators}</span>}</>}>
      {tools && (
        <div class="row wrap">
          <input class="input narrow" type="search" value={find} placeholder={w.filter} aria-label={`${w.filter}: ${title}`} onInput={(e) => filter(e.currentTarget.value)} />
          <span class="push row"><span class="quiet matches" role="status">{w.match(shown.length)}</span>{menu}<span class="p2"><Copy text={() => csv([only(columns.map(([heading]) => heading)), ...shown.map((row) => only(row.texts))])}>{w.csv}</Copy></span></span>
        </div>
      )}
      {selected.length > 0 && (
        <div class="tray">
          <b>{w.selected(selected.length)}</b>{common.map((action) => button(ofSelection(action), "btn small"))}
          <span class="push row"><button class="btn plain small" onClick={() => choose(shown.map((row) => row.id))}>{w.all(shown.length)}</button><button class="btn plain small" onClick={() => choose([])}>{w.clear}</button></span>
        </div>
      )}
      <ErrorMessage of={error ?? unread} />
      {rows === null && unread === null && <Loading />}
      {rows !== null && (rows.length === 0 ? empty : shown.length > long ? <Rows rows={shown} head={head} line={line} /> : (
        <table class="table"><thead><tr aria-rowindex={1}>{head}</tr></thead><tbody>{shown.map((row, n) => line(row, n + 2))}</tbody></table>
      ))}
    </Part>
  );
}
