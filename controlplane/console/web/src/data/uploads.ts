/** Disk files that this tab is sending. They are kept outside the pages, so an upload continues while another page is open. */
import { imageWords } from "../words/images.ts";
import { Node, ec2, json } from "./api.ts";
import { cloud } from "./cloud.ts";
import { sendFile, uploadList } from "./transfers.ts";
import { parse } from "./xml.ts";

export interface Upload {
  readonly name: string;
  readonly size: number;
  sent: number;
  /** Null while the upload is running. */
  failure: unknown;
  /** Stops the upload, or its import task if the file has arrived meanwhile, and removes the upload from the list. */
  readonly remove: () => Promise<void>;
}

const [uploads, changed, useUploads] = uploadList<Upload>();
export { useUploads };

/** Returns when the server has accepted the request, and sends the file in the background. The server then starts an import task. */
export async function startUpload(region: string, file: File, image: Record<"Name" | "Architecture" | "Platform" | "LoginUser" | "Public", string>): Promise<void> {
  const path = `upload/${region}?${new URLSearchParams({ ...image, Size: String(file.size) })}`;
  await json(`${path}&DryRun=true`, "POST");
  const request = new XMLHttpRequest();
  let task = "";
  const upload: Upload = {
    name: image.Name, size: file.size, sent: 0, failure: null,
    remove: async () => {
      request.abort();
      uploads.delete(upload);
      changed();
      if (task !== "") await ec2(region, "CancelImportTask", { ImportTaskId: task });
    },
  };
  const fail = (reason: unknown): void => {
    upload.failure = reason;
    changed();
  };
  request.upload.onprogress = (e) => {
    upload.sent = e.loaded;
    changed();
  };
  sendFile(request, path, file, file.name, imageWords.uploadBroke).then(() => {
    task = new Node(parse(request.responseText)).text("importTaskId");
    uploads.delete(upload);
    changed();
    cloud.refresh();
  }, fail);
  uploads.add(upload);
  changed();
}
