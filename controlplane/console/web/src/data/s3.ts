/** Calls of S3. A path is BUCKET or BUCKET/KEY. */
import { Failure, Node, json, pages, send } from "./api.ts";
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

export const listBuckets = (): Promise<Node[]> => pages((more) => s3("GET", "", more as Query), "Buckets", "continuation-token", "ContinuationToken");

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
const versionOf = (o: Stored): Query => (o.version === "" ? {} : { versionId: o.version });

export const deleteObject = (o: Stored): Promise<Node> => s3("DELETE", pathOf(o), versionOf(o));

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

/** Returns the server's last measurement of a bucket in bytes, or 0 if there is none. */
export const measuredSize = (Path: string): Promise<number> => json(`bucket-size/${region()}?${new URLSearchParams({ Path })}`);

/** Returns a key or prefix of a listing. Listings are URL-encoded, because XML cannot contain every character. */
export const keyOf = (node: Node, member = "Key"): string => decodeURIComponent(node.text(member));

/** The parameters that select each kind of listing. */
const listings = { objects: { "list-type": "2" }, versions: { versions: "" }, uploads: { uploads: "" } } as const;
export type Listing = keyof typeof listings;

export interface Page {
  /** Objects, versions, delete markers or unfinished uploads. */
  readonly entries: Node[];
  readonly folders: string[];
  /** The parameters that select the following page, or null. */
  readonly next: Query | null;
}

export async function listPage(bucket: string, listing: Listing, query: Query): Promise<Page> {
  const page = await s3("GET", bucket, { ...listings[listing], "encoding-type": "url", ...query });
  const markers = Object.entries({
    "continuation-token": page.text("NextContinuationToken"), "key-marker": keyOf(page, "NextKeyMarker"),
    "version-id-marker": page.text("NextVersionIdMarker"), "upload-id-marker": page.text("NextUploadIdMarker"),
  });
  return {
    entries: ["Contents", "Version", "DeleteMarker", "Upload"].flatMap((name) => page.all(name)),
    folders: page.all("CommonPrefixes").map((p) => keyOf(p, "Prefix")),
    next: page.text("IsTruncated") === "true" ? Object.fromEntries(markers.filter(([, value]) => value !== "")) : null,
  };
}
