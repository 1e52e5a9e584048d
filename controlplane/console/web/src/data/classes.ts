/** Classes, through the operator's API. */
import { classWords as w } from "../words/classes.ts";
import { json, send } from "./api.ts";
import { toBase64 } from "./encoding.ts";
import type { Class, ClassDetails, RosterImport, RosterResult, SignInLinks, Student } from "./types.gen.ts";

export type ImportOptions = Omit<RosterImport, "roster">;

export const classRoute = (name: string, route: string): string => `operator/classes/${encodeURIComponent(name)}/${route}`;

export const listClasses = (): Promise<Class[]> => json("operator/classes");

export const findClass = async (name: string): Promise<Class | undefined> => (await listClasses()).find((c) => c.name === name);

export const listStudents = async (name: string): Promise<readonly Student[]> =>
  (await json<ClassDetails>(classRoute(name, "students"))).students ?? [];

/** Without accounts, it covers the students who have not used a link. */
export const newLinks = (name: string, accounts: readonly string[], days: number, mail: boolean): Promise<SignInLinks> =>
  json(classRoute(name, "links"), "POST", { accounts, valid_for: `${days}d`, mail, console: location.origin });

const maxRosterBytes = 2 << 20;

/** Sends the file's bytes unchanged, because the server detects the encoding. */
export async function importRoster(name: string, file: File, options: ImportOptions, dryRun: boolean): Promise<RosterResult> {
  if (file.size > maxRosterBytes) throw new Error(w.tooLarge);
  const bytes = await file.arrayBuffer().catch(() => Promise.reject(new Error(w.unreadable)));
  const roster = toBase64(new Uint8Array(bytes));
  return json(classRoute(name, "import"), "POST", { ...options, roster, dry_run: dryRun, console: location.origin });
}

/** Keeps the byte order mark that Excel needs. */
async function csv(path: string): Promise<string> {
  const answer = await send(`${path}&format=csv`, { method: "GET" });
  return new TextDecoder("utf-8", { ignoreBOM: true }).decode(await answer.arrayBuffer());
}

/** Returns the usage of the whole term. */
export const classUsage = (c: Class): Promise<string> =>
  csv(`operator/usage?${new URLSearchParams({ class: c.name, from: c.created.slice(0, 7) })}&by=account&by=usage-type`);

export const classProgress = (c: Class): Promise<string> => csv(`operator/course?${new URLSearchParams({ class: c.name })}`);
