/** The objects or versions with a prefix, a page at a time. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Node } from "../data/api.ts";
import { deleteObject, download, keyOf, listPage, type Query } from "../data/s3.ts";
import { calculateSize, deleteFolder } from "../forms/bucket-folders.tsx";
import { shareObject, uploadFiles, uploadFolder } from "../forms/buckets.tsx";
import { Called, Id, Link, Size, When } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Pager } from "../parts/pager.tsx";
import { go } from "../parts/route.ts";
import { since } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { bucketWords as w, visible } from "../words/buckets.ts";
import { bytes } from "../words/sizes.ts";

interface Place { readonly bucket: string; readonly tab: string; readonly prefix: string }

export const addressOf = ({ bucket, tab, prefix }: Place): string =>
  `/buckets/${bucket}${tab && `/${tab}`}${prefix && `?${new URLSearchParams({ prefix })}`}`;

const folderOf = (prefix: string): string => prefix.slice(0, prefix.lastIndexOf("/") + 1);
const nameIn = (at: Place, key: string): string => visible(key.slice(folderOf(at.prefix).length) || key);

function objectRow(at: Place, node: Node): Row {
  const key = keyOf(node), version = node.text("VersionId"), o = { bucket: at.bucket, key, version };
  const marker = node.name === "DeleteMarker", size = marker ? "" : bytes(Number(node.text("Size"))), modified = new Date(node.text("LastModified"));
  const state = marker ? w.marker : version === "" ? "" : node.text("IsLatest") === "true" ? w.current : w.noncurrent;
  const sure = marker ? w.markerGoes(visible(key)) : version === "" ? w.objectGoes(visible(key)) : w.versionGoes(visible(key), version);
  const reads = [{ name: w.download, singleRow: true, run: () => download(o) }, formAction(w.share, () => shareObject(o))];
  const summary = [state, size, since(modified)].filter((text) => text !== "").join(", "); // a phone has only the first column
  return {
    id: `${key} ${version}`, actions: [...(marker ? [] : reads), { name: pageWords.lists.delete, sure, run: () => deleteObject(o) }],
    cells: [<Called name={nameIn(at, key)} id={summary} />, !marker && <Size of={Number(node.text("Size"))} />, <When age at={modified} />, state, <Id of={version} />],
  };
}

function folderRow(at: Place, prefix: string): Row {
  const folder = { bucket: at.bucket, prefix, versions: at.tab === "versions" };
  return {
    id: prefix, cells: [<Link to={addressOf({ ...at, prefix })} name={nameIn(at, prefix)} />, "", "", "", ""],
    actions: [formAction(w.size, () => calculateSize(folder)), formAction(pageWords.lists.delete, () => deleteFolder(folder))],
  };
}

/** S3 lists versions and delete markers separately. */
function byKeyAndAge(a: Node, b: Node): number {
  if (a.text("Key") !== b.text("Key")) return keyOf(a) < keyOf(b) ? -1 : 1;
  return Date.parse(b.text("LastModified")) - Date.parse(a.text("LastModified"));
}

function Location(at: Place): VNode {
  const [typed, setTyped] = useState(at.prefix);
  const folders = at.prefix.split("/").slice(0, -1).map((name) => `${name}/`);
  const search = (e: SubmitEvent): void => {
    e.preventDefault();
    go(addressOf({ ...at, prefix: typed }));
  };
  return (
    <div class="row wrap">
      <nav class="row wrap" aria-label={w.location}>
        {[`${at.bucket}/`, ...folders].map((name, n) => <Link to={addressOf({ ...at, prefix: folders.slice(0, n).join("") })} name={visible(name)} />)}
      </nav>
      <form class="row push" onSubmit={search}>
        <input class="input narrow" aria-label={w.prefix} placeholder={w.prefix} value={typed} onInput={(e) => setTyped(e.currentTarget.value)} />
        <button class="btn">{w.search}</button>
      </form>
    </div>
  );
}

const allColumns = [[w.name], [w.size, "p2"], [w.modified, "p2"], [w.state, "p2"], [w.version, "p3"]] as const;

export function BucketObjects(at: Place): VNode {
  const [n, setPage] = useState(0);
  const [starts, setStarts] = useState<Readonly<Record<number, Query | null>>>({});
  const versions = at.tab === "versions", columns = allColumns.slice(0, versions ? undefined : 3), hasNext = (starts[n + 1] ?? null) !== null;
  const load = async (): Promise<Row[]> => {
    const query = { prefix: at.prefix, delimiter: "/", "max-keys": "100", ...starts[n] };
    const { entries, folders, next } = await listPage(at.bucket, versions ? "versions" : "objects", query);
    setStarts((known) => ({ ...known, [n + 1]: next }));
    const rows = [...folders.map((prefix) => folderRow(at, prefix)), ...entries.sort(byKeyAndAge).map((o) => objectRow(at, o))];
    return rows.map((row) => ({ ...row, cells: row.cells.slice(0, columns.length) }));
  };
  return (
    <>
      <Location {...at} />
      <List global key={n} title={w.tabs[versions ? "versions" : ""]} none={w.noObjects} columns={columns} load={load}
        create={[uploadFiles(at.bucket, folderOf(at.prefix)), uploadFolder(at.bucket, folderOf(at.prefix))]} />
      <Pager n={n} hasNext={hasNext} go={setPage} />
    </>
  );
}
