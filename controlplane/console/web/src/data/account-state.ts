/** Suspends, resets and deletes accounts, through the operator's API. */
import { json } from "./api.ts";
import type { AccountContents, AccountUsage } from "./types.gen.ts";

export type NamedAccount = Pick<AccountUsage, "id" | "name">;

export type Removal = "reset" | "delete";

export const contentsOf = (id: string, removal: Removal): Promise<AccountContents> =>
  json(`operator/accounts/${encodeURIComponent(id)}/contents?for=${removal}`);

export const changeAccount = ({ id }: NamedAccount, verb: Removal | "suspend" | "resume" | "stop", reason = ""): Promise<void> =>
  json(`operator/accounts/${id}/${verb}`, "POST", { reason });
