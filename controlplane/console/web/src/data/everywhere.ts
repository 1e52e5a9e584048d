import { useEffect, useState } from "preact/hooks";
import { useCloud } from "./cloud.ts";

/** Asks for something in all regions, again after a change and at most every two seconds. */
export function useEverywhere<T>(ask: (region: string) => readonly Promise<readonly T[]>[]): readonly T[] {
  const c = useCloud();
  const [all, set] = useState<readonly T[]>([]);
  const [round, next] = useState(0);
  useEffect(() => {
    let current = true, timer = 0;
    const [rest, instances] = [c.rest, c.instances];
    void Promise.allSettled(c.regions.flatMap(ask)).then((got) => {
      if (!current) return;
      set(got.flatMap((g) => (g.status === "fulfilled" ? g.value : [])));
      timer = setInterval(() => (c.rest !== rest || c.instances !== instances) && next(round + 1), 2000);
    });
    return () => {
      current = false;
      clearInterval(timer);
    };
  }, [round]);
  return all;
}
