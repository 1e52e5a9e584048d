/** The record of the requests that this tab has sent. The server translates them into the commands that pages show. */
import type { SentRequest } from "./types.gen.ts";

/** Other routes, such as the sign-in, the previews and the polling of the fleet, have no command. */
const hasCommand = /^(?!operator\/fleet)(api|s3|operator|instance-snapshots|rollback|clone|upload|problems)[/?]/;

/** Returns the action of a request that names one. Some REST services have it as the first segment of the path. */
const actionOf = (r: SentRequest): string | undefined =>
  r.target?.replace(/.*\./, "") ?? r.path.match(/^api\/[^/]+\/[^/]+\/([A-Z]\w+)/)?.[1] ?? r.body?.match(/^Action=(\w+)/)?.[1];

/** Reports whether a request only reads, so that it can be repeated. */
export const onlyReads = (r: SentRequest): boolean =>
  /^(Describe|List|Get|Lookup|ExportClientVpn|GET$|HEAD$)/.test(actionOf(r) ?? r.method)
  || (r.method === "POST" && /^api\/[^/]+\/[^/]+\/.*\/(list|get)$/.test(r.path));

/** Returns the name by which a page declares its command: an action, or else the path without the region. */
export function nameOf(r: SentRequest): string {
  if (!r.path.startsWith("s3/")) return actionOf(r) ?? r.path.replace(/^api\/[^/]+\//, "");
  const query = new URLSearchParams(r.path.replace(/^.*?\?/, ""));
  return query.get("Path") === "" ? "ListBuckets" : query.has("delimiter") ? "ListObjects" : "s3";
}

/** A pattern without a question mark ignores the query string. */
function fits(pattern: string, name: string): boolean {
  const expression = new RegExp(`^${pattern.replace(/[?.]/g, "\\$&").replaceAll("*", ".*")}$`);
  return expression.test(pattern.includes("?") ? name : name.replace(/\?.*/, ""));
}

interface Read {
  readonly request: SentRequest;
  readonly name: string;
  /** The address at which the request was sent. It is null for a listing that all pages share. */
  readonly at: Pick<URL, "pathname" | "search"> | null;
}

const regionOf = (r: SentRequest): string => r.path.match(/^api\/([^/]+)/)?.[1] ?? "";

export class Requests {
  /** The changes of the last action, and the path of the page on which the action ended. */
  action: { readonly path: string; readonly changes: readonly SentRequest[] } | null = null;
  private reads = new Map<string, Read>();
  private actionContinues = false;
  private collected: SentRequest[] | null = null;
  private sharedName = "";

  constructor(private readonly address: () => Pick<URL, "pathname" | "search">, private readonly announce: () => void) {}

  /** Notes that a request is being sent. The caller calls the result if the request succeeds. */
  begin(request: SentRequest): () => void {
    if (!hasCommand.test(request.path)) return () => {};
    if (!onlyReads(request)) return () => (this.collected === null ? this.report([request]) : void this.collected.push(request));

    const { pathname, search } = this.address();
    const read = { request, name: this.sharedName || nameOf(request), at: this.sharedName === "" ? { pathname, search } : null };
    return () => {
      const key = JSON.stringify([read.at, read.name, regionOf(request)]);
      if (this.reads.has(key)) return; // later requests of the same name are further pages, or belong to forms
      this.reads.set(key, read);
      this.announce();
    };
  }

  /** Names the request that `send` begins, and keeps it for all pages. */
  shared<T>(name: string, send: () => T): T {
    this.sharedName = name;
    try {
      return send();
    } finally {
      this.sharedName = "";
    }
  }

  /** Returns the current page's requests that fit one of the patterns, one for each region. */
  readsOf(patterns: readonly string[]): SentRequest[] {
    const { pathname, search } = this.address();
    const all = [...this.reads.values()].filter((r) => (r.at?.pathname ?? pathname) === pathname && patterns.some((p) => fits(p, r.name)));
    // A filter changes the address without a new request, so the latest requests remain true.
    const wanted = all.some((r) => r.at?.search === search) ? search : all.at(-1)?.at?.search;
    const firsts = new Map(all.filter((r) => r.at?.search === wanted).reverse().map((r) => [regionOf(r.request), r.request]));
    return [...firsts.values()].sort((a, b) => a.path.localeCompare(b.path));
  }

  /** Forgets what belongs to other pages. */
  moved(): void {
    const { pathname } = this.address();
    for (const [key, { at }] of this.reads) if (at !== null && at.pathname !== pathname) this.reads.delete(key);
    if (this.action?.path !== pathname) this.action = null;
  }

  /** Forgets everything, so that the next user of the tab sees nothing of it. */
  clear(): void {
    this.reads.clear();
    this.action = null;
  }

  /** The next change begins a new action. Until then, changes add to the last action. */
  endAction(): void {
    this.actionContinues = false;
  }

  /** Runs `work`, and reports its changes together if it succeeds and `report` is true. */
  async asOneAction(work: () => Promise<unknown>, report = true): Promise<void> {
    const changes: SentRequest[] = (this.collected = []);
    await work().finally(() => (this.collected = null));
    this.endAction();
    if (report && changes.length > 0) this.report(changes);
  }

  private report(changes: readonly SentRequest[]): void {
    this.action = { path: this.address().pathname, changes: [...this.actionContinues ? this.action?.changes ?? [] : [], ...changes] };
    this.actionContinues = true;
    this.announce();
  }
}

/** The server accepts a megabyte. */
const mostBytes = 900_000, mostRequests = 200;

/** Returns the requests that fit into one request to the server. A file inside a body, such as a roster, is left out. */
export function fitting(requests: readonly SentRequest[]): SentRequest[] {
  let bytes = 0;
  return requests.slice(0, mostRequests)
    .map((r) => (r.path.startsWith("operator/") && r.body !== undefined ? { ...r, body: r.body.replace(/"[\w+/=]{4096}[\w+/=]*"/g, '""') } : r))
    .filter((r) => (bytes += new TextEncoder().encode(JSON.stringify(r)).length + 1) < mostBytes);
}
