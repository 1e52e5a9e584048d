/** The newest entries of the servers' log, or the newest that wrote one row. For the operator. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import type { LogRecord } from "../data/types.gen.ts";
import { When } from "../parts/cells.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { count } from "../words.ts";
import { pageWords } from "../words/pages.ts";

const w = pageWords.log;

/** To find a row's entries the server reads its whole log, so that is requested once; the log's end is polled every second. */
export function Log({ row = "" }: { row?: string }): VNode {
  const load = async (): Promise<LogRecord[]> => (await json<LogRecord[]>(`operator/log/recent?row=${row}`)).reverse();
  const [entries = [], error] = useLoaded(load, [row], { keep: true, pause: () => (row === "" ? 1000 : null) });
  if (entries.length === 0) return <ErrorMessage of={error} />;
  return (
    <table class="table">
      <thead><tr><th class="num">{w.entry}</th><th class="num p2">{w.term}</th><th>{w.what}</th><th class="p2 wide">{w.rows}</th><th class="p3">{w.age}</th></tr></thead>
      <tbody>{entries.map((e) => (
        <tr>
          <td class="num">{count(e.Index)}</td><td class="num p2">{count(e.Term)}</td><td><span class="name">{e.Epoch ? w.leader : e.Refused ? w.refused(e.Action) : e.Action}</span></td>
          <td class="p2 wide cut quiet" title={(e.Rows ?? []).map((r) => r.ID).join("\n")}>{[...new Set((e.Rows ?? []).map((r) => (r.Deleted ? w.deleted(r.Table) : r.Table)))].join(", ")}</td><td class="p3"><When age at={new Date(e.Time)} /></td>
        </tr>
      ))}</tbody>
    </table>
  );
}

/** The end of the log, which is requested only while it is unfolded. */
export function FoldedLog(): VNode {
  const [open, setOpen] = useState(false);
  return <details onToggle={(e) => setOpen(e.currentTarget.open)}><summary>{w.title}</summary>{open && <Log />}</details>;
}
