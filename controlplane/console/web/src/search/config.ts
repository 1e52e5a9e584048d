/** How search lists the resources of AWS Config. */
import * as config from "../data/config.ts";
import { byName, regional } from "./finder.ts";

export const configRules = regional("Config rule", config.listRules, (x, region) => (
  { ...byName(x.ConfigRuleName), more: x.Source.SourceIdentifier, to: config.rulePage(region, x.ConfigRuleName) }));

export const recordedResources = regional("resource history", (r) => config.listRecorded(r), (x, region) => (
  { id: x.resourceId, name: x.resourceName ?? x.resourceId, to: config.historyPage(region, x.resourceType, x.resourceId) }));
