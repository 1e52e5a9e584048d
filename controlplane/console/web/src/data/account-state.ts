/** Suspends, resets and deletes accounts, through the operator's API. */
import { done, json } from "./api.ts";
import { quoted } from "./tools.ts";

export interface AccountStatus {
  readonly id: string;
  readonly name: string;
  /** A leader of an older release reports no state. */
  readonly state?: "active" | "suspended" | "resetting" | "deleting";
  readonly reason?: string;
  /** Sentences about what a deletion or a reset is waiting for. */
  readonly waiting?: readonly string[];
}

/** What a deletion or a reset would remove. */
export interface Contents {
  readonly resources: readonly { readonly kind: string; readonly count: number }[];
  readonly losses: readonly { readonly resource: string; readonly accounts: readonly string[]; readonly effect: string }[];
}

export type Removal = "reset" | "delete";

export const contentsOf = (id: string, removal: Removal): Promise<Contents> =>
  json(`operator/accounts/${encodeURIComponent(id)}/contents?for=${removal}`);

export async function changeAccount(account: AccountStatus, verb: Removal | "suspend" | "resume" | "stop", reason = ""): Promise<void> {
  await json(`operator/accounts/${account.id}/${verb}`, "POST", { reason });
  done({ command: `mica account ${verb} ${account.id}${reason === "" ? "" : ` --reason ${quoted(reason)}`}` });
}
