/** Measures and deletes everything that has a prefix. The empty prefix is the whole bucket. */
import { Failure, ignoring, type Node } from "./api.ts";
import { keyOf, listPage, measuredSize, s3, type Listing, type Page } from "./s3.ts";
import { element } from "./xml-request.ts";

/** With `versions`, a folder includes its noncurrent versions, delete markers and unfinished uploads. */
export interface Folder { readonly bucket: string; readonly prefix: string; readonly versions: boolean }

/** Yields a page only after it has read the next one, because the next page's marker names a version that the caller may delete. */
async function* pagesOf({ bucket, prefix }: Folder, listing: Listing, stop: AbortSignal): AsyncGenerator<Node[]> {
  for (let page: Page | null = await listPage(bucket, listing, { prefix }); page !== null && !stop.aborted; ) {
    const next: Page | null = page.next && await listPage(bucket, listing, { prefix, ...page.next });
    yield page.entries;
    page = next;
  }
}

const bytesOf = (entries: readonly Node[]): number => entries.reduce((sum, e) => sum + Number(e.text("Size")), 0);

export interface Totals { objects: number; bytes: number; noncurrent: number; noncurrentBytes: number }

export async function measure(folder: Folder, stop: AbortSignal, progress: (totals: Totals) => void): Promise<Totals> {
  const totals = { objects: 0, bytes: 0, noncurrent: 0, noncurrentBytes: 0 };
  for await (const entries of pagesOf(folder, folder.versions ? "versions" : "objects", stop)) {
    for (const e of entries.filter(({ name }) => name !== "DeleteMarker")) {
      const current = e.text("IsLatest") !== "false";
      totals[current ? "objects" : "noncurrent"]++;
      totals[current ? "bytes" : "noncurrentBytes"] += Number(e.text("Size"));
    }
    progress(totals);
  }
  return totals;
}

/** The size of all versions in a bucket. `source` says whether it is exact, the server's last measurement, or a lower bound. */
export interface BucketSize { readonly bytes: number; readonly source: "listed" | "measured" | "partial" }

/** Needs at most two small requests, however large the bucket is. */
export async function bucketSize(bucket: string): Promise<BucketSize> {
  const page = await ignoring(listPage(bucket, "versions", { "max-keys": "100" }), "AccessDenied");
  const listed = bytesOf(page?.entries ?? []);
  if (page?.next === null) return { bytes: listed, source: "listed" };

  const measured = await measuredSize(bucket);
  return measured > listed ? { bytes: measured, source: "measured" } : { bytes: listed, source: "partial" };
}

/** The characters that XML 1.0 cannot contain, even as references. */
const notInXML = /[\0-\x08\v\f\x0e-\x1f\ufffe\uffff]/;

/** Deletes a folder. It continues after S3 has refused an object, and counts the refusals by their reason. */
export class Deletion {
  deleted = 0;
  /** By reason, with the first key that was refused for it. */
  readonly refusals = new Map<string, { count: number; key: string }>();

  constructor(private readonly folder: Folder) {}

  get refused(): number {
    return [...this.refusals.values()].reduce((sum, r) => sum + r.count, 0);
  }

  async run(stop: AbortSignal, progress: () => void): Promise<void> {
    for await (const entries of pagesOf(this.folder, this.folder.versions ? "versions" : "objects", stop)) {
      await this.deleteTogether(entries.filter((e) => !notInXML.test(keyOf(e))));
      await this.deleteEach(entries.filter((e) => notInXML.test(keyOf(e))), stop, progress);
      progress();
    }

    if (!this.folder.versions) return;
    for await (const entries of pagesOf(this.folder, "uploads", stop)) await this.deleteEach(entries, stop, progress);
  }

  private async deleteTogether(entries: readonly Node[]): Promise<void> {
    if (entries.length === 0) return;
    const objects = entries.map((e) => ({ Key: keyOf(e), VersionId: e.text("VersionId") || undefined }));
    const errors = (await s3("POST", this.folder.bucket, { delete: "" }, element("Delete", { Object: objects, Quiet: true }))).all("Error");
    for (const e of errors) this.refuse(e.text("Key"), e.text("Message"));
    this.deleted += entries.length - errors.length;
  }

  private async deleteEach(entries: readonly Node[], stop: AbortSignal, progress: () => void): Promise<void> {
    for (const e of entries) {
      if (stop.aborted) return;
      const ids = Object.entries({ versionId: e.text("VersionId"), uploadId: e.text("UploadId") }).filter(([, id]) => id !== "");
      try {
        await ignoring(s3("DELETE", `${this.folder.bucket}/${keyOf(e)}`, Object.fromEntries(ids)), "NoSuchUpload");
        this.deleted++;
      } catch (failure) {
        if (!(failure instanceof Failure) || failure.status !== 403) throw failure;
        this.refuse(keyOf(e), failure.message);
      }
      progress();
    }
  }

  private refuse(key: string, message: string): void {
    // A policy's refusal names the object, which would give each object its own reason.
    const bucket = `arn:aws:s3:::${this.folder.bucket}/`, reason = message.replaceAll(bucket + key, `${bucket}…`);
    const known = this.refusals.get(reason) ?? { count: 0, key };
    this.refusals.set(reason, { ...known, count: known.count + 1 });
  }
}
