import { useEffect, useState } from "preact/hooks";
import { useCloud } from "./cloud.ts";

/** Joins the lists that could be loaded. */
export const succeeded = async <T>(lists: readonly Promise<readonly T[]>[]): Promise<T[]> =>
  (await Promise.allSettled(lists)).flatMap((list) => (list.status === "fulfilled" ? list.value : []));

/** Asks for something in all regions, again after a change and at most every two seconds. */
export function useEverywhere<T>(ask: (region: string) => readonly Promise<readonly T[]>[]): readonly T[] {
  const c = useCloud();
  const [all, set] = useState<readonly T[]>([]);
  const [round, next] = useState(0);
  useEffect(() => {
    let current = true, timer = 0;
    const [rest, instances] = [c.rest, c.instances];
    void succeeded(c.regions.flatMap(ask)).then((got) => {
      if (!current) return;
      set(got);
      timer = setInterval(() => (c.rest !== rest || c.instances !== instances) && next(round + 1), 2000);
    });
    return () => {
      current = false;
      clearInterval(timer);
    };
  }, [round]);
  return all;
}
