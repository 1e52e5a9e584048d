/** A list of things of one kind, from all regions, with what can be done with each. */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useCloud } from "../data/cloud.ts";
import { words } from "../words.ts";
import { Dialog, Part, Wrong, useWork } from "./parts.tsx";

export interface Deed {
  readonly name: string;
  readonly run: () => Promise<unknown>;
  /** What goes with it: asked before it is done. */
  readonly sure?: string;
}

export interface Thing {
  readonly id: string;
  readonly cells: readonly ComponentChildren[];
  readonly deeds: readonly Deed[];
}

interface Props {
  readonly title: string;
  readonly none: string;
  /** Each column's name, and from which width on it is left out. */
  readonly columns: readonly (readonly [name: string, kind?: string])[];
  readonly load: (region: string) => Promise<readonly Thing[]>;
  readonly more?: ComponentChildren;
  /** IAM is one for all regions. */
  readonly global?: boolean;
}

export function List({ title, none, columns, load, more, global = false }: Props): VNode {
  const c = useCloud();
  const [things, setThings] = useState<readonly Thing[] | null>(null);
  const [changes, count] = useState(0);
  const [, unread, look] = useWork();
  const [busy, wrong, run] = useWork(); // a look at what is new does not take away what went wrong
  const [asked, ask] = useState<Deed | null>(null);
  const regions = (c.session?.regions ?? []).slice(0, global ? 1 : undefined);
  useEffect(() => look(async () => setThings((await Promise.all(regions.map(load))).flat())), [regions.join(" "), c.rest, c.loaded, changes]);
  const act = (d: Deed): void => run(async () => {
    await d.run();
    ask(null);
    count((n) => n + 1);
  });
  return (
    <Part title={title} more={more}>
      {asked === null && <Wrong of={wrong ?? unread} />}
      {things !== null && (things.length === 0 ? <p class="quiet">{none}</p> : (
        <table class="table">
          <thead><tr>{columns.map(([name, kind]) => <th class={kind ?? ""}>{name}</th>)}<td /></tr></thead>
          <tbody>{things.map((t) => (
            <tr key={t.id}>
              {t.cells.map((cell, n) => <td class={columns[n]?.[1] ?? ""}>{cell}</td>)}
              <td class="num deeds">{t.deeds.map((d) => <button key={d.name} class="btn plain small" disabled={busy} onClick={() => (d.sure === undefined ? act(d) : ask(d))}>{d.name}</button>)}</td>
            </tr>
          ))}</tbody>
        </table>
      ))}
      {asked !== null && (
        <Dialog label={asked.name} onClose={() => ask(null)}>
          <div class="again">
            <h2>{asked.name}?</h2><p>{asked.sure}</p><Wrong of={wrong} />
            <div class="row"><button class="btn main danger" disabled={busy} onClick={() => act(asked)}>{asked.name}</button><button class="btn" onClick={() => ask(null)}>{words.terminate.cancel}</button></div>
          </div>
        </Dialog>
      )}
    </Part>
  );
}
