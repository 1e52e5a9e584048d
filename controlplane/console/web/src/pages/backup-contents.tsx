/** The instances and volumes in one backup, each of which can be restored. */
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { json } from "../data/api.ts";
import type { BackupItem } from "../data/types.gen.ts";
import { restoreForm } from "../forms/backup-restore.tsx";
import { Called, Id } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { go, useRoute } from "../parts/route.ts";
import { count } from "../words.ts";
import { backupWords as w } from "../words/backups.ts";
import { BackupFiles, filesLink } from "./backup-files.tsx";

function rows(backup: string, items: readonly BackupItem[]): Row[] {
  const names = new Map(items.map((x) => [x.id, x.name || x.id]));
  return items.map((x) => {
    const name = x.name || (x.instance === undefined ? x.id : w.volumeOf(names.get(x.instance) ?? x.instance));
    const item = { id: x.id, name, account: x.account_name || x.account, instance: x.instance ?? x.id };
    const deleted = x.deleted === true;
    const kind = `${w.kindOf(x.id)}${deleted ? w.deleted : ""}`;
    return {
      id: x.id,
      cells: [<Called name={name} id={`${kind} · ${item.account}`} />, kind, <span class="name">{item.account}</span>, count(x.size_gib), <Id of={x.id} />],
      actions: [
        { name: w.files, singleRow: true, run: async () => go(filesLink(backup, x.id)) },
        formAction(w.restoreCopy, () => restoreForm(backup, item, false)),
        ...(deleted ? [] : [formAction(w.inPlace, () => restoreForm(backup, item, true))]),
      ],
    };
  });
}

export function BackupContents({ id }: { id: string }): VNode {
  // The server reads the backup's saved state for this, and a backup does not change, so the page asks once.
  const contents = useMemo(async () => rows(id, await json<BackupItem[]>(`operator/backups/${id}/contents`)), [id]), t = w.itemColumns;
  const item = useRoute().searchParams.get("item");
  if (item !== null) return <BackupFiles backup={id} item={item} />;
  return (
    <>
      <Head title={w.contentsOf(id)} />
      <List global title={w.contents} none={w.empty}
        columns={[[t.name], [t.kind, "p2"], [t.account, "p2"], [t.size, "num p2"], [t.id, "p3"]]} load={() => contents} />
    </>
  );
}
