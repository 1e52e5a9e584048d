/** Suspends, resets and deletes accounts, through the operator's API. */
import { done, json, quoted } from "./api.ts";
import type { AccountContents, AccountUsage } from "./types.gen.ts";

export type NamedAccount = Pick<AccountUsage, "id" | "name">;

export type Removal = "reset" | "delete";

export const contentsOf = (id: string, removal: Removal): Promise<AccountContents> =>
  json(`operator/accounts/${encodeURIComponent(id)}/contents?for=${removal}`);

export async function changeAccount(account: NamedAccount, verb: Removal | "suspend" | "resume" | "stop", reason = ""): Promise<void> {
  await json(`operator/accounts/${account.id}/${verb}`, "POST", { reason });
  done({ command: `mica account ${verb} ${account.id}${reason === "" ? "" : ` --reason ${quoted(reason)}`}` });
}
