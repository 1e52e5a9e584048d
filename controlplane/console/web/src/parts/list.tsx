/** A list of things of one kind, from all regions, with what can be done with each. */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { useCloud } from "../data/cloud.ts";
import { hasWords, natural, words } from "../words.ts";
import { confirm, openForm, type Form } from "./form.ts";
import { Copy, Part, ErrorMessage, useWork } from "./parts.tsx";
import { setQuery, useRoute } from "./route.ts";
import { Rows } from "./rows.tsx";
import { Heading, csv, textOf, useChoice, useColumns } from "./sheet.tsx";

export interface Action {
  readonly name: string;
  readonly run: () => Promise<unknown>;
  /** What goes with it: asked before it is done. */
  readonly sure?: string;
  /** It opens something, so it is not offered for several things at once. */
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
  readonly none: string;
  /** Each column's name, and from which width on it is left out. */
  readonly columns: readonly (readonly [name: string, kind?: string])[];
  readonly load: (region: string) => Promise<readonly Row[]>;
  readonly more?: ComponentChildren;
  /** Forms that create such things. Each has a button beside the title. */
  readonly create?: readonly Form[];
  /** IAM is one for all regions. */
  readonly global?: boolean;
  /** What the stream of changes does not announce is asked for every few seconds. */
  readonly polled?: boolean;
}

/** Under which name the address keeps a list's filter. */
export const filterOf = (title: string): string => title.toLowerCase().replace(/\W+/g, "-");

/** A list of more things than `few` has tools, and of one longer than `long` only what is seen is drawn. */
const few = 5, long = 200;

/** One action for all of some things. It goes on after a refusal, and then says how many were refused. */
function together(name: string, things: readonly Row[]): Action {
  const all = things.flatMap((t) => t.actions.filter((d) => d.name === name));
  const sure = all.flatMap((d) => d.sure ?? []);
  const run = async (): Promise<void> => {
    const refused: unknown[] = [];
    for (const d of all) await d.run().catch((e: unknown) => refused.push(e));
    if (refused.length > 0) throw new Error(words.sheet.refused(refused.length, all.length, refused[0] instanceof Error ? refused[0].message : ""));
  };
  return { name, run, ...(sure.length === 0 ? {} : { sure: sure.slice(0, few).join(" ") + (sure.length > few ? ` ${words.sheet.likewise(sure.length - few)}` : "") }) };
}

/** A list's columns and rows with a column for the region, unless it has one. */
function withRegion(columns: Props["columns"], load: Props["load"]): readonly [Props["columns"], Props["load"]] {
  if (columns.some(([t]) => t === "Region")) return [columns, load];
  return [[...columns, ["Region", "p2"]], async (region) => (await load(region)).map((t) => ({ ...t, cells: [...t.cells, region] }))];
}

export function List({ title, none, columns: own, load: loadOwn, more, create = [], global = false, polled = false }: Props): VNode {
  const c = useCloud();
  const [things, setThings] = useState<readonly Row[] | null>(null);
  const [changes, count] = useState(0);
  const [, unread, look] = useWork();
  const [busy, wrong, run] = useWork(); // a look at what is new does not take away what went wrong
  const [chosen, toggle, choose] = useChoice();
  const name = filterOf(title), query = useRoute().searchParams, find = query.get(name) ?? "", sort = query.get(`${name}-sort`) ?? "";
  const regions = c.regions.slice(0, global ? 1 : undefined);
  const [columns, load] = regions.length > 1 ? withRegion(own, loadOwn) : [own, loadOwn];
  const [wanted, menu] = useColumns(name, columns.map(([t]) => t));
  useEffect(() => look(async () => setThings((await Promise.all(regions.map(load))).flat())), [regions.join(" "), c.rest, c.loaded, changes]);
  useEffect(() => {
    const timer = polled ? setInterval(() => document.hidden || count((n) => n + 1), 5000) : undefined;
    return () => clearInterval(timer);
  }, [polled]);
  const shown = useMemo(() => {
    const has = hasWords(find), by = columns.findIndex(([t]) => t === sort.replace(/^-/, ""));
    const rows = (things ?? []).map((t) => ({ ...t, texts: t.cells.map(textOf) })).filter((t) => has(`${t.id} ${t.texts.join(" ")}`));
    return by < 0 ? rows : rows.sort((a, b) => natural(a.texts[by] ?? "", b.texts[by] ?? "") * (sort.startsWith("-") ? -1 : 1));
  }, [things, find, sort]);
  const selected = shown.filter((t) => chosen.has(t.id)); // never what one does not see
  const common = (selected[0]?.actions ?? []).filter((d) => d.singleRow !== true && selected.every((t) => t.actions.some((x) => x.name === d.name)));
  const act = (d: Action): void => {
    if (d.sure === undefined) run(async () => void await d.run().finally(() => count((n) => n + 1)));
    else confirm({ action: d.name, text: d.sure, run: d.run });
  };
  const button = (d: Action, kind: string): VNode => <button key={d.name} class={kind} disabled={busy} onClick={() => act(d)}>{d.name}</button>;
  const tools = (things?.length ?? 0) > few || find !== "", selects = tools && shown.some((t) => t.actions.some((d) => d.singleRow !== true));
  const only = <T,>(cells: readonly T[]): T[] => cells.filter((_, n) => wanted(columns[n]?.[0] ?? ""));
  const head = <>{selects && <td class="p2 choice"><span class="said">{words.sheet.selected}</span></td>}{only(columns.map(([t, kind]) => <Heading name={`${name}-sort`} column={t} title={t} kind={kind ?? ""} />))}<td /></>;
  const line = (t: (typeof shown)[number], n: number): VNode => (
    <tr key={t.id} aria-rowindex={n}>
      {selects && <td class="p2"><input type="checkbox" class="check" aria-label={words.sheet.select(t.texts[0] ?? t.id)} checked={chosen.has(t.id)} onChange={() => toggle(t.id)} /></td>}
      {only(t.cells.map((cell, k) => <td class={columns[k]?.[1] ?? ""}>{cell}</td>))}
      <td class="num deeds">{t.actions.map((d) => button(d, "btn plain small"))}</td>
    </tr>
  );
  const creators = create.map((f) => <button key={f.action} class="btn small" onClick={() => openForm(f)}>{f.action}…</button>);
  const w = words.instances;
  return (
    <Part title={title} more={<>{more}{create.length > 0 && <span class="push row wrap">{creators}</span>}</>}>
      {tools && (
        <div class="row wrap">
          <input class="input narrow" type="search" value={find} placeholder={w.filter} aria-label={`${w.filter}: ${title}`} onInput={(e) => setQuery(name, e.currentTarget.value)} />
          <span class="push row"><span class="quiet" role="status">{w.match(shown.length)}</span>{menu}<span class="p2"><Copy text={() => csv([only(columns.map(([t]) => t)), ...shown.map((t) => only(t.texts))])}>{w.csv}</Copy></span></span>
        </div>
      )}
      {selected.length > 0 && (
        <div class="tray">
          <b>{w.selected(selected.length)}</b>{common.map((d) => button(together(d.name, selected), "btn small"))}
          <span class="push row"><button class="btn plain small" onClick={() => choose(shown.map((t) => t.id))}>{w.all(shown.length)}</button><button class="btn plain small" onClick={() => choose([])}>{w.clear}</button></span>
        </div>
      )}
      <ErrorMessage of={wrong ?? unread} />
      {things !== null && (things.length === 0 ? <p class="quiet">{none}</p> : shown.length > long ? <Rows rows={shown} head={head} line={line} /> : (
        <table class="table"><thead><tr aria-rowindex={1}>{head}</tr></thead><tbody>{shown.map((t, n) => line(t, n + 2))}</tbody></table>
      ))}
    </Part>
  );
}
