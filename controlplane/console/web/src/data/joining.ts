/** The operator's API for adding a host. */
import { addHost as w } from "../words/add-host.ts";
import { json, sleep } from "./api.ts";
import type { JoinToken, Joining } from "./types.gen.ts";

export const joining = (token = ""): Promise<Joining> => json(`operator/joining?token=${encodeURIComponent(token)}`);

const NANOSECONDS_PER_HOUR = 3600e9;

export const createToken = (hours: number): Promise<JoinToken> => json("operator/tokens", "POST", { ttl: hours * NANOSECONDS_PER_HOUR });

/** Opens the cluster port and waits until the server has restarted with it. */
export async function openClusterPort(address: string): Promise<Joining> {
  await json("operator/joining", "POST", { Address: address });
  for (const end = Date.now() + 180_000; Date.now() < end; ) {
    await sleep(500);
    const now = await joining().catch(() => null); // the server does not respond while it restarts
    if (now !== null && now.Address !== "") return now;
    if (now !== null && now.Failure !== "") throw new Error(now.Failure);
  }
  throw new Error(w.notBack);
}
