/** The server's list of what needs attention. */
import { json } from "./api.ts";
import { useCloud } from "./cloud.ts";
import { useLoaded, type Loaded } from "./hooks.ts";
import type { Problems } from "./types.gen.ts";

interface Wanted {
  /** The most problems to return. */
  readonly limit?: number;
  /** Only the problems of the resource with this ID. */
  readonly subject?: string;
}

/** The operator gets the problems of the machines and of all accounts. Other users get those of their own account. */
export function useProblems({ limit = 500, subject = "" }: Wanted = {}): Loaded<Problems> {
  const c = useCloud();
  const query = new URLSearchParams({ limit: String(limit), subject });
  return useLoaded(() => json<Problems>(`problems?${query}`), [limit, subject, c.refreshed], { keep: true, pause: () => 5000 });
}
