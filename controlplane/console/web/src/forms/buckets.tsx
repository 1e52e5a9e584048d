/** Forms that create a bucket, and upload and share objects. */
import { ObjectUpload } from "../data/s3-uploads.ts";
import { s3, shareLink, type Stored } from "../data/s3.ts";
import { element } from "../data/xml-request.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { Copy } from "../parts/parts.tsx";
import { bucketWords as w } from "../words/buckets.ts";

export const createBucket: Form = {
  action: w.create, regional: true,
  fields: [{ kind: "text", name: "name", label: w.name, help: w.nameHelp }],
  run: async (v) => {
    const bucket = v.text("name");
    if (!/^[^/]+$/.test(bucket)) throw new Error(w.nameHelp); // with a slash, the request would write an object
    await s3("PUT", bucket, {}, element("CreateBucketConfiguration", { LocationConstraint: v.region }));
  },
};

const folderField = (initial: string): FormField => ({ kind: "text", name: "folder", label: w.folder, help: w.folderHelp, optional: true, initial });
const keyIn = (v: Values, name: string): string => v.raw("folder").replace(/[^/]$/, "$&/") + name;

export const uploadFiles = (bucket: string, folder: string): Form => ({
  action: w.upload, text: w.uploadHelp,
  fields: [{ kind: "file", name: "files", label: w.files, multiple: true }, folderField(folder)],
  run: async (v) => {
    for (const file of v.files("files")) new ObjectUpload(`${bucket}/${keyIn(v, file.name)}`, file).start();
  },
});

export const uploadFolder = (bucket: string, folder: string): Form => ({
  action: w.uploadFolder, text: w.uploadHelp,
  fields: [{ kind: "file", name: "files", label: w.localFolder, help: w.localFolderHelp, multiple: true, directory: true }, folderField(folder)],
  run: async (v) => {
    for (const file of v.files("files")) new ObjectUpload(`${bucket}/${keyIn(v, file.webkitRelativePath)}`, file).start();
  },
});

export const shareObject = (o: Stored): Form => ({
  action: w.createLink, text: w.shareHelp,
  fields: [{ kind: "number", name: "minutes", label: w.minutes, initial: 60, min: 1, max: 720 }],
  run: async (v, work) => {
    if (o.key.split("/").some((part) => part === "." || part === "..")) throw new Error(w.noLink);
    const { url, ends } = await shareLink(o, v.number("minutes") * 60);
    work.show(<><p>{w.linkEnds(ends)}</p><div><Copy text={() => url} /></div><code class="reason">{url}</code></>);
  },
});
