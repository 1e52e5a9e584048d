/** Files that this tab sends to buckets, one after another. An upload continues while another page is open. */
import { bucketWords as w } from "../words/buckets.ts";
import { cloud } from "./cloud.ts";
import { s3, s3Path, type Query } from "./s3.ts";
import { sendFile, uploadList } from "./transfers.ts";
import { element, type Members } from "./xml-request.ts";

/** The server reads a refused request of this size to its end, so that the browser sees the reason. */
const partSize = 32 << 20, maxParts = 10_000;

const [uploads, changed, useObjectUploads] = uploadList<ObjectUpload>();
export { useObjectUploads };

let queue = Promise.resolve(), refreshedAt = 0;

/** Reloads the page's lists after the last upload, and at most every two seconds before it. */
function refresh(): void {
  if (Date.now() - refreshedAt < 2000 && [...uploads].some((u) => u.failure === null)) return;
  refreshedAt = Date.now();
  cloud.refresh();
}

export class ObjectUpload {
  sent = 0;
  /** Null while the upload waits or runs. */
  failure: unknown = null;
  private request: XMLHttpRequest | null = null;

  constructor(readonly path: string, readonly file: File) {}

  start(): void {
    uploads.add(this);
    changed();
    queue = queue.then(async () => {
      if (!uploads.has(this)) return;
      await (this.file.size > partSize ? this.sendParts() : this.put(this.file, {})).then(() => uploads.delete(this), (e: unknown) => (this.failure = e));
      changed();
      refresh();
    });
  }

  /** Cancels the upload, or dismisses its failure. */
  remove(): void {
    uploads.delete(this);
    this.request?.abort();
    changed();
  }

  private async sendParts(): Promise<void> {
    const uploadId = (await s3("POST", this.path, { uploads: "" }, "", this.file.type)).text("UploadId");
    const size = Math.max(partSize, Math.ceil(this.file.size / maxParts)), Part: Members[] = [];
    try {
      for (let at = 0; at < this.file.size; at += size) {
        const partNumber = String(Part.length + 1);
        this.sent = at;
        Part.push({ PartNumber: partNumber, ETag: await this.put(this.file.slice(at, at + size), { uploadId, partNumber }) });
      }
      await s3("POST", this.path, { uploadId }, element("CompleteMultipartUpload", { Part }));
    } catch (e) {
      await s3("DELETE", this.path, { uploadId }).catch(() => {}); // the first failure is the one to show
      throw e;
    }
  }

  /** Returns the ETag. */
  private async put(data: Blob, query: Query): Promise<string> {
    if (!uploads.has(this)) throw new Error(w.uploadBroke);
    const request = (this.request = new XMLHttpRequest()), before = this.sent;
    request.upload.onprogress = (e) => {
      this.sent = before + e.loaded;
      changed();
    };
    await sendFile(request, s3Path(this.path, query), data, this.file.webkitRelativePath || this.file.name, w.uploadBroke, "PUT");
    return request.getResponseHeader("ETag") ?? "";
  }
}
