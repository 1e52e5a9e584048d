/** The servers that store the state. They are polled every second while a page shows them. */
import { hasCode, json } from "./api.ts";
import { cloud } from "./cloud.ts";
import { useLoaded } from "./hooks.ts";
import type { Cluster } from "./types.gen.ts";

/** It is "alone" if there is one server, "lost" while this server has no quorum, and null if it is unknown. */
export type ClusterState = Cluster | "alone" | "lost" | null;

async function load(): Promise<ClusterState> {
  if (cloud.session?.operator !== true) return null;
  return json<Cluster>("operator/cluster").catch((e: unknown) => (hasCode(e, "NotInCluster") ? "alone" : "lost"));
}

export const useCluster = (): ClusterState =>
  useLoaded(load, [], { pause: (state) => (state === "alone" || state === null ? null : 1000) })[0] ?? null;
