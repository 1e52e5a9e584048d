/** Classes, through the operator's API. */
import { classWords as w } from "../words/classes.ts";
import { failure, json, send } from "./api.ts";

export interface Class {
  readonly name: string;
  readonly state: "active" | "ended" | "deleting";
  readonly size: number;
  readonly created: string;
  readonly ends?: string;
  readonly quotas: Readonly<Record<string, number>>;
  readonly budget: number;
  readonly budget_period: string;
  readonly currency: string;
  readonly max_run_time: string;
  readonly idle_stop: string;
}

export interface Person { readonly name: string; readonly email: string; readonly username: string; readonly student_id: string }

export interface Student extends Person {
  readonly account: string;
  readonly account_name: string;
  readonly state: string;
  readonly problem?: string;
  readonly instances: number;
  readonly running: number;
  readonly volume_gib: number;
  readonly spent: number;
  readonly budget?: { readonly amount: number; readonly spent: number; readonly state: string };
}

export interface Links {
  readonly links: readonly (Person & { readonly account_name: string; readonly url: string; readonly expires: string })[];
  readonly csv?: string;
}

export interface Change extends Person {
  readonly action: keyof typeof w.actions;
  readonly account_name: string;
  readonly before?: Person;
}

export interface Imported extends Links {
  readonly format: {
    readonly encoding: string;
    readonly guessed: boolean;
    readonly separator: string;
    readonly columns: readonly { readonly number: number; readonly field: string }[];
    readonly notes: readonly { readonly line: number; readonly text: string }[];
  };
  readonly changes: readonly Change[];
  readonly unchanged: number;
}

export interface ImportOptions {
  readonly encoding: string;
  readonly columns: readonly string[];
  readonly skip: number;
  readonly suspend_missing: boolean;
}

export const classRoute = (name: string, route: string): string => `operator/classes/${encodeURIComponent(name)}/${route}`;

export const listClasses = (): Promise<Class[]> => json("operator/classes");

export const listStudents = async (name: string): Promise<Student[]> =>
  (await json<{ students: Student[] }>(classRoute(name, "students"))).students;

/** Without accounts, it covers the students who have not used a link. */
export const newLinks = (name: string, accounts: readonly string[], days: number): Promise<Links> =>
  json(classRoute(name, "links"), "POST", { accounts, valid_for: `${days}d`, console: location.origin });

const maxRosterBytes = 2 << 20;

/** Sends the file's bytes unchanged, because the server detects the encoding. */
export async function importRoster(name: string, file: File, options: ImportOptions, dryRun: boolean): Promise<Imported> {
  if (file.size > maxRosterBytes) throw new Error(w.tooLarge);
  const bytes = await file.arrayBuffer().catch(() => Promise.reject(new Error(w.unreadable)));
  const roster = btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(""));
  return json(classRoute(name, "import"), "POST", { ...options, roster, dry_run: dryRun, console: location.origin });
}

/** Returns the usage of the whole term as CSV, with the byte order mark that Excel needs. */
export async function classUsage(c: Class): Promise<string> {
  const query = new URLSearchParams({ class: c.name, from: c.created.slice(0, 7), format: "csv" });
  const answer = await send(`operator/usage?${query}&by=account&by=usage-type`, { method: "GET" });
  if (!answer.ok) throw await failure(answer);
  return new TextDecoder("utf-8", { ignoreBOM: true }).decode(await answer.arrayBuffer());
}
