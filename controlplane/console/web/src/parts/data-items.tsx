/** The data that the loss of a machine affects, as the server's plans list it. */
import type { VNode } from "preact";
import { accountName } from "../data/fleet-search.ts";
import type { DataItem } from "../data/types.gen.ts";
import { since } from "../words.ts";
import { lossWords as w } from "../words/host-pages.ts";
import { Mark } from "./mark.tsx";

/** Says what happens to an item. */
export function outcomeOf(i: DataItem): string {
  const copy = i.saved === undefined ? undefined : w.copy(i.kind, since(new Date(i.saved)));
  const lost = i.kept === true && i.kind === "volume" ? w.keptDisk : w.noCopy(i.kind);
  const sentences = [
    i.left && w.left(i.left),
    copy ?? (i.left === undefined && i.starts_on === undefined && lost),
    i.starts_on && w.startsOn(i.starts_on),
    i.stopped && w.staysStopped(i.stopped),
    i.note && `(${i.note})`,
  ];
  return sentences.filter(Boolean).join(" ");
}

/** Lists every item, because the operator confirms exactly this list. Items without a copy come first. */
export function DataItems({ of }: { of: readonly DataItem[] }): VNode {
  const sorted = of.toSorted((a, b) => Number(a.saved !== undefined) - Number(b.saved !== undefined));
  const shapeOf = (i: DataItem): "warn" | "failed" | "moving" => (i.left !== undefined ? "warn" : i.saved === undefined ? "failed" : "moving");
  return (
    <div class="data-items">
      {sorted.map((i) => (
        <div key={`${i.kind} ${i.id}`} class="event">
          <Mark is={shapeOf(i)} />
          <div>
            <p><b>{i.name ?? i.id}</b> <span class="quiet">{i.kind}, {accountName(i.account)}</span></p>
            <p class="why">{outcomeOf(i)}</p>
          </div>
        </div>
      ))}
    </div>
  );
}
