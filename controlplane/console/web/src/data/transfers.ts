/** What the uploads of disk files and of objects share. */
import { failure, requests } from "./api.ts";
import { changeSignal } from "./hooks.ts";

/** Makes a list of uploads. The browser asks before it closes a tab that has an upload without a failure. */
export function uploadList<U extends { failure: unknown }>(): [uploads: Set<U>, changed: () => void, useUploads: () => readonly U[]] {
  const uploads = new Set<U>(), [changed, useChanges] = changeSignal();
  addEventListener("beforeunload", (e) => {
    if ([...uploads].some((u) => u.failure === null)) e.preventDefault();
  });
  return [uploads, changed, () => (useChanges(), [...uploads])];
}

/**
 * Sends a file to the console's server with `request`, because fetch does not report the progress of an upload.
 * `name` is the file's local name. `broke` is the message for a lost connection.
 * `method` is the method that the server uses towards the API.
 */
export function sendFile(request: XMLHttpRequest, path: string, file: Blob, name: string, broke: string, method = "POST"): Promise<void> {
  const succeeded = requests.begin({ method, path, file: name });
  return new Promise<void>((resolve, reject) => {
    request.onerror = request.onabort = () => reject(new Error(broke));
    request.onload = () => (request.status === 200 ? resolve() : failure(new Response(request.responseText, request)).then(reject, reject));
    request.open("POST", `/console/${path}`);
    request.setRequestHeader("X-Mica-Console", "1");
    request.setRequestHeader("X-Mica-Method", method);
    request.send(file);
  }).then(succeeded);
}
