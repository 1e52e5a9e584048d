/** Loads a part of the console on demand. */
import type { ComponentType, VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { Failure, json } from "../data/api.ts";
import { words } from "../words.ts";

export function Later<P extends object>({ load, with: props }: { load: () => Promise<ComponentType<P>>; with: P }): VNode | null {
  const [Part, set] = useState<ComponentType<P> | null>(null);
  const [away, setAway] = useState(false);
  useLayoutEffect(() => {
    let timer = 0, left = false;
    // A part fails to load if it belongs to an older version of Mica, or if the server is unreachable. In both cases a
    // reload helps, once the server responds.
    const reload = (): void => void json("session").then(() => left || location.reload(), (e: unknown) => {
      if (e instanceof Failure && e.status === 401) location.reload();
      setAway(true);
      if (!left) timer = setTimeout(reload, 2000);
    });
    load().then((c) => set(() => c), reload);
    return () => {
      left = true;
      clearTimeout(timer);
    };
  }, []);
  return Part !== null ? <Part {...props} /> : away ? <p class="notice" role="status">{words.failed.unreachable}</p> : null;
}
