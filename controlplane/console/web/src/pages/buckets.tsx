/** The list of buckets, and the frame of a bucket's pages. */
import type { VNode } from "preact";
import { type Node } from "../data/api.ts";
import { bucketSize } from "../data/s3-folders.ts";
import { useObjectUploads } from "../data/s3-uploads.ts";
import { listBuckets, s3 } from "../data/s3.ts";
import { calculateSize, emptyBucket } from "../forms/bucket-folders.tsx";
import { createBucket } from "../forms/buckets.tsx";
import { useAnswer } from "../parts/answer.ts";
import { Link, When } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Meter, Part, ErrorMessage } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { pageWords } from "../words/pages.ts";
import { bucketWords as w } from "../words/buckets.ts";
import { BucketObjects, addressOf } from "./bucket-objects.tsx";
import { BucketSettings } from "./bucket-settings.tsx";

async function bucketRow(b: Node): Promise<Row> {
  const bucket = b.text("Name");
  const size = await bucketSize(bucket).then((s) => <data value={s.bytes}>{w.bucketSize(s)} <span class="faint">({w.sizeAge[s.source]})</span></data>, () => w.unknownSize);
  const remove = (): Promise<Node> => s3("DELETE", bucket);
  return {
    id: bucket, cells: [<Link to={`/buckets/${bucket}`} name={bucket} />, size, b.text("BucketRegion"), <When at={b.time("CreationDate")} />],
    actions: [formAction(w.empty, () => emptyBucket(bucket)), { name: pageWords.lists.delete, sure: w.bucketGoes(bucket), run: remove }],
  };
}

const bucketRows = async (): Promise<Row[]> => Promise.all((await listBuckets()).map(bucketRow));

function Heading({ bucket }: { bucket: string }): VNode {
  const [size] = useAnswer(() => bucketSize(bucket));
  return (
    <Head title={bucket}>
      {size !== undefined && <span class="quiet">{w.bucketSize(size)} ({w.sizeAge[size.source]})</span>}
      <span class="push row wrap">
        <FormButton label={w.calculate} form={() => calculateSize({ bucket, prefix: "", versions: true })} />
        <FormButton label={w.emptyBucket} form={() => emptyBucket(bucket)} />
      </span>
    </Head>
  );
}

/** A folder can have thousands of files, so the page shows only this many failed uploads, and as many others. */
const shownUploads = 5;

function Uploads(): VNode | null {
  const all = useObjectUploads(), failed = all.filter((u) => u.failure !== null), waiting = all.filter((u) => u.failure === null);
  const items = [...failed.slice(0, shownUploads), ...waiting.slice(0, shownUploads)].map((u) => (
    <li>
      <div class="row wrap">
        <b class="name" title={u.path}>{u.file.webkitRelativePath || u.file.name}</b>
        {u.failure === null && <span class="quiet">{w.sent(u.sent, u.file.size)}</span>}
        <button class="btn plain small push" onClick={() => u.remove()}>{u.failure === null ? w.cancel : w.dismiss}</button>
      </div>
      {u.failure === null ? <Meter share={0} soon={u.sent / Math.max(u.file.size, 1)} /> : <ErrorMessage of={u.failure} />}
    </li>
  ));
  const summary = all.length > 1 && (
    <span class="push row wrap">
      <span class="quiet">{w.uploadsLeft(waiting.length, failed.length)}</span>
      <button class="btn small" onClick={() => (waiting.length > 0 ? waiting : failed).forEach((u) => u.remove())}>
        {waiting.length > 0 ? w.cancelAll : w.dismissAll}
      </button>
    </span>
  );
  return items.length === 0 ? null : <Part title={w.uploads} more={summary}><ul class="imports">{items}</ul></Part>;
}

export const Buckets = (): VNode => (
  <>
    <List main global title={w.title} none={w.none} create={[createBucket]} load={bucketRows}
      columns={[[w.name], [w.size, "p2"], [w.region, "p2"], [w.created, "p2"]]} />
    <Uploads />
  </>
);

export function BucketPage({ bucket, tab }: { bucket: string; tab: string }): VNode {
  const at = { bucket, tab, prefix: useRoute().searchParams.get("prefix") ?? "" };
  return (
    <>
      <Heading key={bucket} bucket={bucket} />
      <nav class="tabs" aria-label={w.views}>
        {Object.entries(w.tabs).map(([to, name]) => <a href={addressOf({ ...at, tab: to })} aria-current={to === tab ? "page" : undefined}>{name}</a>)}
      </nav>
      <Uploads />
      {tab === "settings" ? <BucketSettings key={addressOf(at)} bucket={bucket} /> : <BucketObjects key={addressOf(at)} {...at} />}
    </>
  );
}
