/** The files of an instance or a volume in one backup. The guest has chosen their names, so they are shown only as text. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import type { BackupFile, BackupListing } from "../data/types.gen.ts";
import { Size, When } from "../parts/cells.tsx";
import { List, type Row } from "../parts/list.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { fileWords as w } from "../words/backups.ts";

/** `path` is escaped as in BackupFile.query, because a file's name need not be UTF-8. */
export const filesLink = (backup: string, item: string, filesystem = "", path = ""): string =>
  `/backups/${backup}?${new URLSearchParams({ item, filesystem, path })}`;

/** Replaces the characters that could hide or reorder a part of a name. */
const visible = (name: string): string => name.replace(/[\p{Cc}\p{Bidi_Control}]/gu, "?");

export function BackupFiles({ backup, item }: { backup: string; item: string }): VNode {
  const query = useRoute().searchParams, filesystem = query.get("filesystem") ?? "", path = query.get("path") ?? "";
  const request = (route: string, escaped: string, more = {}): string =>
    `operator/backups/${route}?${new URLSearchParams({ id: item, from: backup, filesystem, ...more })}&path=${escaped.replace(/[&#;]/g, "")}`;
  const [listing, error] = useLoaded(() => json<BackupListing>(request("files", path)), [backup, item, filesystem, path], { clear: true });

  // A link is followed in the guest's tree, so only the server knows what it leads to. Asking first also shows an error on the page.
  const download = async (f: BackupFile): Promise<void> => {
    const isFolder = (await json<BackupListing>(request("files", f.query, { entries: "false" }))).kind === "folder";
    const name = (f.name === "/" ? item : visible(f.name)) + (isFolder ? ".tar" : "");
    Object.assign(document.createElement("a"), { href: `/console/${request("download", f.query, { name })}`, download: "" }).click();
  };

  const row = (f: BackupFile): Row => {
    const opens = f.kind === "folder" || f.kind === "link", name = visible(f.name);
    return {
      id: f.query,
      cells: [
        opens ? <a class="link name" href={filesLink(backup, item, filesystem, f.query)}>{name}</a> : <span class="name">{name}</span>,
        f.kind, f.kind === "file" ? <Size of={f.size} /> : "", <When age at={new Date(f.modified)} />,
      ],
      actions: opens || f.kind === "file" ? [{ name: w.download, singleRow: true, run: () => download(f) }] : [],
    };
  };

  return (
    <>
      <div class="head"><h1>{w.title(item)}</h1><a href={`/backups/${backup}`}>{w.back(backup)}</a></div>
      <ErrorMessage of={error} />
      {listing === undefined && error === null && <p class="quiet" role="status">{w.opening}</p>}
      {listing !== undefined && (
        <>
          <p class="row wrap">
            <b class="reason">{visible(listing.path)}</b>
            {listing.path !== "/" && <a href={filesLink(backup, item, filesystem, listing.query.replace(/%2F(?!.*%2F).*/, ""))}>{w.up}</a>}
          </p>
          <List key={`${filesystem} ${listing.query}`} global title={w.files} none={w.empty} columns={[[w.name], [w.kind, "p2"], [w.size, "num"], [w.age, "p2"]]}
            load={async () => (listing.kind === "folder" ? listing.entries ?? [] : [listing]).map(row)} />
          {listing.truncated === true && <p class="notice warn">{w.truncated}</p>}
          <List key={filesystem} global title={w.filesystems} none="" columns={[[w.device], [w.kind, "p2"], [w.volume, "p2"], [w.mounted]]}
            load={async () => (listing.filesystems ?? []).map((f) => ({
              id: f.device, actions: [],
              cells: [<a class="link name" href={filesLink(backup, item, f.device)}>{visible(f.device)}</a>, f.type, f.volume ?? "", visible(f.mount_point ?? "")],
            }))} />
        </>
      )}
    </>
  );
}
