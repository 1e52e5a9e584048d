/** The teacher's visit to a student's console. A cookie holds it, so all tabs of the browser change accounts together. */
import { json } from "./api.ts";
import type { Visit } from "./types.gen.ts";

const tabs = new BroadcastChannel("mica-visit");
tabs.onmessage = () => location.assign("/");

/** Loads the console again, so that no tab keeps data of the previous account. */
function enter(path: string): void {
  tabs.postMessage(null);
  location.assign(path);
}

export const classLink = (name: string): string => `/classes/${encodeURIComponent(name)}`;

export const beginVisit = (account: string): Promise<void> => json(`visit/${account}`, "POST").then(() => enter("/"));

let leaving = false;

/** Returns to the class, also if the visit has already expired. */
export function endVisit(visit: Visit): void {
  if (leaving) return;
  leaving = true;
  void json("visit", "DELETE").catch(() => {}).then(() => enter(classLink(visit.class)));
}
