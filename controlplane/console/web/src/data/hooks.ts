/** The hooks with which components load values and follow shared state. */
import { useEffect, useReducer, useState } from "preact/hooks";

/** Returns a function that announces a change, and a hook that draws its component again after each change. */
export function changeSignal(): [announce: () => void, useChanges: () => void] {
  const watchers = new Set<() => void>();
  function useChanges(): void {
    const [, redraw] = useReducer((n: number, _: void) => n + 1, 0);
    useEffect(() => {
      const watcher = (): void => redraw();
      watchers.add(watcher);
      return () => void watchers.delete(watcher);
    }, []);
  }
  return [() => watchers.forEach((watcher) => watcher()), useChanges];
}

export type Loaded<T> = [value: T | undefined, failure: unknown];

interface Options<T> {
  /** A failure keeps the last value. */
  readonly keep?: boolean;
  /** A change of the keys discards the last value at once. */
  readonly clear?: boolean;
  /** The milliseconds to wait before the first load. A change of the keys in that time cancels the load. */
  readonly delay?: number;
  /** Returns the milliseconds until the next load, or null to stop. The value is undefined after a failure. */
  readonly pause?: (value: T | undefined) => number | null;
  /** Polling continues while nobody sees the page. */
  readonly whileHidden?: boolean;
}

/** Loads a value, and loads it again whenever one of `keys` changes. The value is undefined at first and after a failure. */
export function useLoaded<T>(load: () => Promise<T>, keys: readonly unknown[], options: Options<T> = {}): Loaded<T> {
  const [state, set] = useState<Loaded<T>>([undefined, null]);
  useEffect(() => {
    let current = true, timer = 0;
    const wait = (ms: number | null): void => {
      if (ms !== null) timer = setTimeout(() => (document.hidden && !options.whileHidden ? wait(ms) : ask()), ms);
    };
    const receive = (value: T | undefined, failure: unknown): void => {
      if (!current) return;
      set(([last]) => [failure !== null && options.keep ? last : value, failure]);
      wait(options.pause?.(value) ?? null);
    };
    const ask = (): void => void load().then((value) => receive(value, null), (e: unknown) => receive(undefined, e));

    if (options.clear) set([undefined, null]);
    if (options.delay === undefined) ask();
    else timer = setTimeout(ask, options.delay);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, keys);
  return state;
}
