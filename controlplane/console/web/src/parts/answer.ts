import { postBody } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded, type Loaded } from "../data/hooks.ts";

/** Loads a value, and loads it again whenever the cloud changes. The value is undefined while loading and after a failure. */
export const useAnswer = <T>(load: () => Promise<T>): Loaded<T> => useLoaded(load, [useCloud().rest]);

/**
 * Loads the resource that a page is about, again after each change in the account, and also every five seconds if `polled`
 * is true. The value is undefined while loading, and null if the resource does not exist. A failure keeps the last value.
 */
export const useResource = <T>(load: () => Promise<T | undefined>, polled = false): Loaded<T | null> =>
  useLoaded(async () => (await load()) ?? null, [useCloud().rest], { keep: true, pause: () => (polled ? 5000 : null) });

/** Sends a request for a text when the typing pauses, and keeps the response for the newest text. */
export const useTypedAnswer = <T>(path: string, body: URLSearchParams | string): Loaded<T> =>
  useLoaded(() => postBody<T>(path, body), [path, String(body)], { delay: 300 });
