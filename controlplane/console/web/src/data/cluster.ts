/** The servers that keep the state, asked each second while somebody looks. */
import { useEffect, useState } from "preact/hooks";
import { hasCode, json } from "./api.ts";
import { cloud } from "./cloud.ts";
import type { Cluster } from "./types.gen.ts";

const second = 1000;

/** The cluster; "alone" where there is one server, "lost" while this one hears from too few. */
export function useCluster(): Cluster | "alone" | "lost" | null {
  const [state, set] = useState<Cluster | "alone" | "lost" | null>(null);
  useEffect(() => {
    if (cloud.session?.operator !== true) return;
    let timer = 0, left = false;
    const ask = async (): Promise<void> => {
      const got = await (document.hidden ? Promise.resolve(null) : json<Cluster>("operator/cluster")).catch((e: unknown) => (hasCode(e, "NotInCluster") ? "alone" as const : "lost" as const));
      if (left) return;
      if (got !== null) set(got);
      if (got !== "alone") timer = setTimeout(() => void ask(), second);
    };
    void ask();
    return () => {
      left = true;
      clearTimeout(timer);
    };
  }, []);
  return state;
}
