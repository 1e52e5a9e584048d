/** How search lists the resources of Inspector. */
import * as inspector from "../data/inspector.ts";
import { byName, global, regional } from "./finder.ts";

export const scans = regional("instance scan", (r) => inspector.listCoverage(r), ({ resourceId: id }, region) => (
  { ...byName(`Findings of ${inspector.nameOf(id)}`), to: inspector.pageOf(region, id) }));

export const advisoryFeeds = global("advisory feed", inspector.listFeeds, (f) => byName(f.release));
