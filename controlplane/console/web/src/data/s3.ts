/** Calls of S3. A path is BUCKET or BUCKET/KEY. */
import { Failure, Node, done, json, quoted, send } from "./api.ts";
import { cloud } from "./cloud.ts";
import { element, type Members } from "./xml-request.ts";
import { parse } from "./xml.ts";

export type Query = Readonly<Record<string, string>>;

/** A bucket answers in every region. */
const region = (): string => cloud.firstRegion;

export const s3Path = (Path: string, query: Query): string => `s3/${region()}?${new URLSearchParams({ ...query, Path })}`;

async function s3Text(method: string, path: string, query: Query = {}, body = "", type = "application/xml"): Promise<string> {
  const answer = await send(s3Path(path, query), { method: "POST", body, headers: { "Content-Type": type, "X-Mica-Method": method } });
  return answer.text();
}

export async function s3(...request: Parameters<typeof s3Text>): Promise<Node> {
  const node = new Node(parse(await s3Text(...request)));
  // A slow operation reports its failure after the status 200.
  if (node.name === "Error") throw new Failure(node.text("Message"), node.text("Code"), 200, node.text("RequestId"));
  return node;
}

/** Reports the equivalent command of a change. */
export const report = (action: string, options: Query): void =>
  done({ command: `aws s3api ${action} ${Object.entries(options).map(([name, value]) => `--${name}=${quoted(value)}`).join(" ")}` });

/** Returns the text of a bucket's setting, or "" if the bucket does not have the setting. */
export const settingText = (bucket: string, name: string): Promise<string> =>
  s3Text("GET", bucket, { [name]: "" })
    .catch((e: unknown) => (e instanceof Failure && e.status === 404 && e.code !== "NoSuchBucket" ? "" : Promise.reject(e)));

export const setting = async (bucket: string, name: string): Promise<Node> => new Node(parse(await settingText(bucket, name)));

export const putSetting = (bucket: string, name: string, root: string, members: Members): Promise<Node> =>
  s3("PUT", bucket, { [name]: "" }, element(root, members));

/** An object, or one of its versions. */
export interface Stored { readonly bucket: string; readonly key: string; readonly version: string }

const pathOf = (o: Stored): string => `${o.bucket}/${o.key}`;
const versionOf = (o: Stored, name = "versionId"): Query => (o.version === "" ? {} : { [name]: o.version });

export async function deleteObject(o: Stored): Promise<void> {
  await s3("DELETE", pathOf(o), versionOf(o));
  report("delete-object", { bucket: o.bucket, key: o.key, ...versionOf(o, "version-id") });
}

/** Throws if the user cannot read an object. Only the response to a GET has the reason. */
async function checkReadable(o: Stored): Promise<void> {
  await s3Text("HEAD", pathOf(o), versionOf(o)).catch(async () => {
    const answer = await send(s3Path(pathOf(o), versionOf(o)), {});
    await answer.body?.cancel();
  });
}

/** The browser streams the object to disk, and shows the progress. */
export async function download(o: Stored): Promise<void> {
  await checkReadable(o);
  Object.assign(document.createElement("a"), { href: `/console/${s3Path(pathOf(o), versionOf(o))}`, download: "" }).click();
}

export async function shareLink(o: Stored, seconds: number): Promise<{ url: string; ends: Date }> {
  await checkReadable(o);
  const query = new URLSearchParams({ Path: pathOf(o), Seconds: String(seconds), ...versionOf(o) });
  const { path, ends } = await json<{ path: string; ends: string }>(`share/${region()}?${query}`, "POST");
  return { url: location.origin + path, ends: new Date(ends) };
}

const pageSize = 100;

/** Lists one page of a prefix. `next` is the `from` of the following page, or null. */
export async function listPage(bucket: string, prefix: string, versions: boolean, from: Query): Promise<{ page: Node; next: Query | null }> {
  const page = await s3("GET", bucket, { ...(versions ? { versions: "" } : { "list-type": "2" }), prefix, delimiter: "/", "max-keys": String(pageSize), ...from });
  const markers = { "continuation-token": "NextContinuationToken", "key-marker": "NextKeyMarker", "version-id-marker": "NextVersionIdMarker" };
  const next = Object.entries(markers).map(([name, member]) => [name, page.text(member)] as const).filter(([, value]) => value !== "");
  return { page, next: page.text("IsTruncated") === "true" ? Object.fromEntries(next) : null };
}
