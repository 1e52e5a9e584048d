/** Calls of the API. The server signs them with the credentials in the session's cookie. */
import { words } from "../words.ts";
import { changeSignal } from "./hooks.ts";
import { Requests, onlyReads } from "./requests.ts";
import type { Recipes, SentRequest } from "./types.gen.ts";
import { find, parse, type Element } from "./xml.ts";

/** An answer's XML as nested values. Members that are lists have one `item` or `member` each. */
export class Node {
  constructor(private readonly element: Element | undefined) {}
  /** Returns a member's text, or an empty string if the member does not exist. */
  text(...path: readonly string[]): string {
    return this.at(...path).element?.text ?? "";
  }
  at(...path: readonly string[]): Node {
    return path.length === 0 ? this : new Node(path.reduce<Element | undefined>((e, name) => e?.members.find((m) => m.name === name), this.element));
  }
  list(...path: readonly string[]): Node[] {
    return (this.at(...path).element?.members ?? []).map((m) => new Node(m));
  }
  get name(): string {
    return this.element?.name ?? "";
  }
  /** The members of a list that has no enclosing element, as in S3. */
  all(name: string): Node[] {
    return this.list().filter((m) => m.name === name);
  }
  time(...path: readonly string[]): Date | null {
    const text = this.text(...path);
    return text === "" ? null : new Date(text);
  }
  tags(name = "tagSet"): Record<string, string> {
    return Object.fromEntries(this.list(name).map((t) => [t.text("key"), t.text("value")]));
  }
}

/** An error from the API, or a call that did not reach the API. */
export class Failure extends Error {
  /** `showsCode` is false for the operator's API, whose messages already name the codes that matter to a reader. */
  constructor(message: string, readonly code: string, readonly status: number, readonly request: string, readonly showsCode = true) {
    super(message);
  }
}

export const hasCode = (e: unknown, ...codes: readonly string[]): boolean => e instanceof Failure && codes.includes(e.code);

/** Reports whether a request failed because the user lacks a permission. */
export const isDenial = (e: unknown): boolean => e instanceof Failure && (e.status === 403 || /^(AccessDenied|UnauthorizedOperation)/.test(e.code));

/** Returns undefined if a request fails with one of the codes. Other failures are thrown. */
export const ignoring = <T>(request: Promise<T>, ...codes: readonly string[]): Promise<T | undefined> =>
  request.catch((e: unknown) => (hasCode(e, ...codes) ? undefined : Promise.reject(e)));

export const messageOf = (e: unknown): string => (e instanceof Error ? e.message : String(e));

export const sleep = (ms: number): Promise<void> => new Promise((next) => setTimeout(next, ms));

export type Params = Record<string, string | number | boolean | readonly string[] | undefined>;

/** Query parameters in EC2's format: lists are numbered from 1. */
export function form(action: string, version: string, params: Params): URLSearchParams {
  const out = new URLSearchParams({ Action: action, Version: version });
  for (const [name, value] of Object.entries(params)) {
    if (value === undefined) continue;
    if (typeof value === "object") value.forEach((v, n) => out.append(`${name}.${n + 1}`, v));
    else out.append(name, String(value));
  }
  return out;
}

/** The parameters of a list of structures, such as Tag.1.Key. */
export const numbered = (prefix: string, items: readonly Params[]): Params =>
  Object.fromEntries(items.flatMap((item, n) => Object.entries(item).map(([name, value]) => [`${prefix}.${n + 1}.${name}`, value])));

export type Filters = Readonly<Record<string, string | readonly string[]>>;

export const filtered = (filters: Filters): Params =>
  numbered("Filter", Object.entries(filters).map(([Name, value]) => ({ Name, Value: [value].flat() })));

/** The parameters that tag a new resource. Tags with an empty value are left out. A few actions name the parameter in the plural. */
export function tagged(ResourceType: string, tags: Readonly<Record<string, string>>, parameter = "TagSpecification"): Params {
  const all = Object.entries(tags).filter(([, value]) => value !== "").map(([Key, Value]) => ({ Key, Value }));
  return all.length === 0 ? {} : numbered(parameter, [{ ResourceType, ...numbered("Tag", all) }]);
}

let whenEnded = (): void => {};
export const onSessionEnd = (f: () => void): void => {
  whenEnded = f;
};

const [announce, useChanges] = changeSignal();
export const requests = new Requests(() => location, announce);
for (const gesture of ["click", "submit"]) addEventListener(gesture, () => requests.endAction(), true);

/** Draws a component again whenever the record of requests changes. */
export function useRequests(): Requests {
  useChanges();
  return requests;
}

interface Init {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | URLSearchParams;
}

const formType = "application/x-www-form-urlencoded";

const sentRequest = (path: string, { method = "GET", headers = {}, body = "" }: Init): SentRequest => ({
  path, method: headers["X-Mica-Method"] ?? method, body: String(body),
  content_type: body instanceof URLSearchParams ? formType : headers["Content-Type"] ?? "",
  ...(headers["X-Amz-Target"] === undefined ? {} : { target: headers["X-Amz-Target"] }),
});

/** Sends a request to the console's server, and records it as `recorded`. It throws a Failure unless the request succeeds. */
export async function send(path: string, init: Init, recorded = init): Promise<Response> {
  const request = sentRequest(path, recorded), succeeded = requests.begin(request);
  const answer = await fetchPatiently(path, init, onlyReads(request) ? 4 : 1);
  if (answer.status === 401 && path !== "session") whenEnded();
  if (!answer.ok) throw await failure(answer);

  succeeded();
  return answer;
}

async function fetchPatiently(path: string, init: Init, tries: number): Promise<Response> {
  try {
    return await fetch(`/console/${path}`, { ...init, headers: { "X-Mica-Console": "1", ...init.headers } });
  } catch {
    if (tries <= 1) throw new Failure(words.failed.unreachable, "", 0, "");
    await sleep(500); // the network changed, or the server is restarting
    return fetchPatiently(path, init, tries - 1);
  }
}

/** Reads an error of an AWS service, or of the operator's API. */
export async function failure(answer: Response): Promise<Failure> {
  const text = await answer.text();
  const root = text.trimStart().startsWith("<") ? parse(text) : null;
  const said = (name: string): string => (root === null ? "" : (find(root, name)?.text ?? ""));
  if (text.startsWith("{")) {
    const told = JSON.parse(text) as { code?: string; message?: string; __type?: string; Message?: string };
    return new Failure(told.message ?? told.Message ?? answer.statusText, told.code ?? told.__type ?? "", answer.status, answer.headers.get("x-amzn-RequestId") ?? "");
  }
  const message = (said("Message") || text || answer.statusText).replace(/\. Encoded authorization failure message: .*/s, ".");
  const operatorCode = answer.headers.get("X-Mica-Error-Code");
  return new Failure(message, operatorCode ?? said("Code"), answer.status, said("RequestID") || said("RequestId"), operatorCode === null);
}

/** Calls an action of a service that speaks the query protocol. `recorded` lacks secrets that only the page can recognize. */
async function query(region: string, service: string, version: string, action: string, params: Params, recorded = params): Promise<Node> {
  const post = (p: Params): Init => ({ method: "POST", body: form(action, version, p) });
  const answer = await send(`api/${region}/${service}/`, post(params), post(recorded));
  return new Node(parse(await answer.text()));
}

/** Calls an action of EC2 in a region. */
export const ec2 = (region: string, action: string, params: Params = {}): Promise<Node> => query(region, "ec2", ec2Version, action, params);
export const ec2Version = "2016-11-15";

/** Returns a function that calls the actions of another service and returns their results. */
const client = (service: string, version: string) => async (region: string, action: string, params: Params = {}, recorded = params): Promise<Node> =>
  (await query(region, service, version, action, params, recorded)).at(`${action}Result`);
export const iam = client("iam", "2010-05-08");
export const cloudwatch = client("monitoring", "2010-08-01");
export const sns = client("sns", "2010-03-31");
export const autoscaling = client("autoscaling", "2011-01-01");
export const cloudformation = client("cloudformation", "2010-05-15");
export const elb = client("elasticloadbalancing", "2015-12-01");

/** Returns the items of all pages of a listing. `token` is the parameter that asks for the next, and `next` the member that names it. */
export async function pages(ask: (more: Params) => Promise<Node>, member: string, token = "NextToken", next = token): Promise<Node[]> {
  const all: Node[] = [];
  for (let more: Params = {}; ; ) {
    const page = await ask(more);
    all.push(...page.list(member));
    if (page.text(next) === "") return all;
    more = { [token]: page.text(next) };
  }
}

export const ec2Pages = (region: string, action: string, member: string, params: Params = {}): Promise<Node[]> =>
  pages((more) => ec2(region, action, { ...params, ...more }), member, "NextToken", "nextToken");

/** Is like `pages` for a service that speaks JSON. It stops when it has `enough` items. */
export async function jsonPages<T>(ask: (more: Record<string, string>) => Promise<unknown>, member: string, token = "NextToken", enough = Infinity): Promise<T[]> {
  const all: T[] = [];
  for (let more = {}; ; ) {
    const page = (await ask(more)) as Record<string, unknown>;
    all.push(...((page[member] ?? []) as T[]));
    if (!page[token] || all.length >= enough) return all;
    more = { [token]: page[token] };
  }
}

/** Calls an action of a service that speaks JSON. */
export const target = <T>(region: string, service: string, target: string, body: object): Promise<T> =>
  postBody(`api/${region}/${service}/`, JSON.stringify(body), { "Content-Type": "application/x-amz-json-1.1", "X-Amz-Target": target });

/** Calls an action of a service that speaks REST-XML. The request to the console's server is always a POST, which other sites cannot send. */
export async function rest(region: string, service: string, method: string, path: string, body: string): Promise<Node> {
  const answer = await send(`api/${region}/${service}/${path}`, { method: "POST", body, headers: { "Content-Type": "text/xml", "X-Mica-Method": method } });
  return new Node(parse(await answer.text()));
}

export async function json<T>(path: string, method = "GET", body?: unknown): Promise<T> {
  const answer = await send(path, { method, ...(body === undefined ? {} : { body: JSON.stringify(body) }) });
  return (answer.status === 204 ? undefined : await answer.json()) as T;
}

/** Posts a body as it is, and returns the answer's JSON. */
export const postBody = async <T>(path: string, body: URLSearchParams | string, headers: Readonly<Record<string, string>> = {}): Promise<T> =>
  (await send(path, { method: "POST", body, headers })).json();

/** Runs a recipe of controlplane/client/recipe on the server, which finishes or undoes it even if the page is closed. */
export async function recipe<Name extends keyof Recipes>(region: string, name: Name, options: Partial<Recipes[Name]>): Promise<unknown> {
  const { result, calls } = await json<{ result: unknown; calls: string[] }>(`recipes/${name}/${region}`, "POST", options);
  for (const body of calls) requests.begin({ method: "POST", path: `api/${region}/ec2/`, content_type: formType, body })();
  return result;
}
