/** The list of buckets, and the frame of a bucket's pages. */
import type { VNode } from "preact";
import { pages, quoted, type Node } from "../data/api.ts";
import { useObjectUploads } from "../data/s3-uploads.ts";
import { report, s3, type Query } from "../data/s3.ts";
import { createBucket } from "../forms/buckets.tsx";
import { Frame } from "../frame.tsx";
import { Link, When } from "../parts/cells.tsx";
import { List, type Row } from "../parts/list.tsx";
import { Meter, Part, ErrorMessage } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { words } from "../words.ts";
import { bucketWords as w } from "../words/buckets.ts";
import { BucketObjects, addressOf } from "./bucket-objects.tsx";
import { BucketSettings } from "./bucket-settings.tsx";

function bucketRow(b: Node): Row {
  const bucket = b.text("Name");
  return {
    id: bucket, cells: [<Link to={`/buckets/${bucket}`} name={bucket} />, b.text("BucketRegion"), <When at={b.time("CreationDate")} />],
    actions: [{ name: words.lists.delete, sure: w.bucketGoes(bucket), run: () => s3("DELETE", bucket).then(() => report("delete-bucket", { bucket })) }],
  };
}

const bucketRows = async (): Promise<Row[]> =>
  (await pages((more) => s3("GET", "", more as Query), "Buckets", "continuation-token", "ContinuationToken")).map(bucketRow);

function Uploads(): VNode | null {
  const items = useObjectUploads().map((u) => (
    <li>
      <div class="row wrap">
        <b class="name" title={u.path}>{u.file.name}</b>
        {u.failure === null && <span class="quiet">{w.sent(u.sent, u.file.size)}</span>}
        <button class="btn plain small push" onClick={() => u.remove()}>{u.failure === null ? w.cancel : w.dismiss}</button>
      </div>
      {u.failure === null ? <Meter share={0} soon={u.sent / Math.max(u.file.size, 1)} /> : <ErrorMessage of={u.failure} />}
    </li>
  ));
  return items.length === 0 ? null : <Part title={w.uploads}><ul class="imports">{items}</ul></Part>;
}

export function Buckets({ bucket, tab }: { bucket: string; tab: string }): VNode {
  const at = { bucket, tab, prefix: useRoute().searchParams.get("prefix") ?? "" };
  if (bucket === "") {
    return (
      <Frame heading title={words.places.buckets} command="aws s3 ls">
        <Uploads />
        <List global title={w.title} none={w.none} create={[createBucket]} load={bucketRows} columns={[[w.name], [w.region, "p2"], [w.created, "p2"]]} />
      </Frame>
    );
  }
  return (
    <Frame title={bucket} command={`aws s3 ls ${quoted(`s3://${bucket}/${at.prefix}`)}`}>
      <div class="head"><h1 class="reason">{bucket}</h1></div>
      <nav class="tabs" aria-label={w.views}>
        {Object.entries(w.tabs).map(([to, name]) => <a href={addressOf({ ...at, tab: to })} aria-current={to === tab ? "page" : undefined}>{name}</a>)}
      </nav>
      <Uploads />
      {tab === "settings" ? <BucketSettings key={bucket} bucket={bucket} /> : <BucketObjects key={addressOf(at)} {...at} />}
    </Frame>
  );
}
