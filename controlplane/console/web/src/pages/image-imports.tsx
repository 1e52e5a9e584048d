/** The uploads and import tasks that are running or have failed. */
import type { VNode } from "preact";
import { cloud, useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { cancelImport, dismissImport, listImports, type ImportTask } from "../data/images.ts";
import { useUploads, type Upload } from "../data/uploads.ts";
import { confirm } from "../parts/form.ts";
import { Meter, Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { imageWords as w } from "../words/images.ts";

interface ItemProps {
  readonly name: string;
  readonly step: string;
  readonly share: number;
  /** Null while the import is running. */
  readonly failure: unknown;
  /** Cancels a running import, or dismisses a failed import. */
  readonly remove: () => Promise<unknown>;
}

function Item({ name, step, share, failure, remove }: ItemProps): VNode {
  const [busy, error, run] = useWork();
  const button = failure === null
    ? <button class="btn plain small push" onClick={() => confirm({ action: w.cancel, text: w.cancelText(name), run: remove })}>{w.cancel}</button>
    : <button class="btn plain small push" disabled={busy} onClick={() => run(() => remove().then(() => cloud.refresh()))}>{w.dismiss}</button>;
  return (
    <li>
      <div class="row wrap"><b class="name" title={name}>{name}</b>{failure === null && <span class="quiet">{step}</span>}{button}</div>
      {failure === null && <Meter share={0} soon={share} />}
      <ErrorMessage of={failure} />
      <ErrorMessage of={error} />
    </li>
  );
}

const uploadItem = (u: Upload): VNode => (
  <Item name={u.name} step={w.sending(u.sent, u.size)} share={u.sent / u.size} failure={u.failure} remove={u.remove} />
);

const taskItem = (t: ImportTask): VNode => (
  <Item key={t.id} name={t.name} step={w.stage(t.message, t.percent)} share={t.percent / 100}
    failure={t.active ? null : t.message.replace(/^./, (first) => first.toUpperCase())} remove={() => (t.active ? cancelImport : dismissImport)(t)} />
);

/** A task changes whenever its snapshot does, and the stream of changes announces snapshots. */
export function Imports(): VNode | null {
  const c = useCloud(), uploads = useUploads();
  const [tasks = [], error] = useLoaded(() => c.inAllRegions(listImports), [c.rest, c.loaded]);
  if (tasks.length + uploads.length === 0 && error === null) return null;
  return <Part title={w.imports}><ErrorMessage of={error} /><ul class="imports">{uploads.map(uploadItem)}{tasks.map(taskItem)}</ul></Part>;
}
