/** Accounts and their quotas, through the operator's API. */
import { Failure, json, messageOf } from "./api.ts";
import type { AccountUsage, NewAccount, Quota } from "./types.gen.ts";

/** Limits by quota name. A name that ends in "*" stands for all quotas with that prefix. */
export type Limits = Readonly<Record<string, number>>;

/** The limit that stands for no limit. */
export const unlimited = 1e9;

export const listUsage = (region = ""): Promise<AccountUsage[]> => json(`operator/accounts/usage?${new URLSearchParams({ region })}`);
export const listQuotas = (account: string, region: string): Promise<Quota[]> => json(`operator/quotas?${new URLSearchParams({ account, region })}`);

export async function setQuotas(account: string, region: string, quotas: Limits): Promise<void> {
  await json(`operator/accounts/${account}/quotas`, "PUT", { region, quotas });
}

/**
 * Reads names that were pasted from a spreadsheet, one on each line. Cells of a line are joined with a space. Quotes
 * around a cell, invisible characters, empty lines and repeated spaces are removed.
 */
export function parseNames(text: string): string[] {
  const unquote = (cell: string): string => cell.trim().replace(/^"(.*)"$/, (_, inner: string) => inner.replaceAll('""', '"'));
  return text.normalize("NFC").replace(/\p{Cf}/gu, "").split(/\r\n?|\n/)
    .map((line) => line.split("\t").map(unquote).join(" ").replace(/\s+/g, " ").trim())
    .filter((name) => name !== "");
}

/** An account whose request failed. `outcome` says whether it exists anyway, because only the answer was lost. */
export interface NotCreated { readonly name: string; readonly reason: string; readonly outcome: "refused" | "exists" | "unknown" | "skipped" }

/**
 * Creates accounts one by one. The server creates each account with its quotas and its user in one transaction. A refused
 * name does not stop the others. Any other failure does, because the same failure would follow.
 */
export async function createAccounts(names: readonly string[], options: Omit<NewAccount, "name">, step: (n: number) => void): Promise<[NewAccount[], NotCreated[]]> {
  const created: NewAccount[] = [], failed: NotCreated[] = [];
  const before = new Set((await listUsage()).map((a) => a.name));
  for (const [n, name] of names.entries()) {
    step(n);
    try {
      created.push(await json<NewAccount>("operator/accounts", "POST", { name, ...options }));
    } catch (e) {
      const reason = messageOf(e).trim().replace(/^[A-Z][A-Za-z]+: /, ""); // without the error code
      if (e instanceof Failure && e.status === 400) {
        failed.push({ name, reason, outcome: "refused" });
        continue;
      }
      const exists = (all: readonly AccountUsage[]): boolean => !before.has(name) && all.some((a) => a.name === name);
      const outcome = await listUsage().then((all) => (exists(all) ? "exists" as const : "refused" as const), () => "unknown" as const);
      failed.push({ name, reason, outcome }, ...names.slice(n + 1).map((rest): NotCreated => ({ name: rest, reason: "", outcome: "skipped" })));
      break;
    }
  }
  return [created, failed];
}
