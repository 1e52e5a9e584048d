import { useEffect, useState } from "preact/hooks";
import { about } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";

/** Loads a value, and loads it again whenever the cloud changes. The value is undefined while loading and after a failure. */
export function useAnswer<T>(load: () => Promise<T>): [value: T | undefined, failure: unknown] {
  const { rest } = useCloud();
  const [answer, set] = useState<[T | undefined, unknown]>([undefined, null]);
  useEffect(() => {
    let current = true;
    load().then((value) => current && set([value, null]), (e: unknown) => current && set([undefined, e]));
    return () => void (current = false);
  }, [rest]);
  return answer;
}

/** Asks about a text once the typing pauses, and keeps the answer to the newest one. */
export function useTypedAnswer<T>(path: string, body: URLSearchParams | string): [T | null, unknown] {
  const [got, set] = useState<[T | null, unknown]>([null, null]);
  useEffect(() => {
    let current = true;
    const timer = setTimeout(() => about<T>(path, body).then((answer) => current && set([answer, null]), (e: unknown) => current && set([null, e])), 300);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [path, String(body)]);
  return got;
}
