/** Calls of the Resource Groups Tagging API. */
import { jsonPages, target } from "./api.ts";

export interface Tag { readonly Key: string; readonly Value: string }
export interface Tagged { readonly region: string; readonly ResourceARN: string; readonly Tags: readonly Tag[] }

const tagging = <T>(region: string, action: string, body: object): Promise<T> => target<T>(region, "tagging", `ResourceGroupsTaggingAPI_20170126.${action}`, body);

/** Finds resources in all regions. An empty key, value or type matches everything. A global resource is returned once. */
export async function findTagged(regions: readonly string[], key: string, value: string, type: string): Promise<Tagged[]> {
  const filters = { TagFilters: key === "" ? [] : [{ Key: key, Values: value === "" ? [] : [value] }], ResourceTypeFilters: type === "" ? [] : [type] };
  const found = new Map<string, Tagged>();
  for (const region of regions) {
    const ask = (more: object): Promise<unknown> => tagging(region, "GetResources", { ...filters, ...more });
    for (const r of await jsonPages<Omit<Tagged, "region">>(ask, "ResourceTagMappingList", "PaginationToken")) found.set(r.ResourceARN, { ...r, region });
  }
  return [...found.values()].filter((r) => value === "" || r.Tags.some((t) => t.Value === value)); // the API has no filter for only a value
}

/** The most resources that one request can change. */
const batch = 20;

/** Changes all resources that it can, and then throws an error that names the others. */
async function changeAll(resources: readonly Tagged[], verb: "Tag" | "Untag", body: object): Promise<void> {
  const failed: string[] = [];
  for (const region of new Set(resources.map((r) => r.region))) {
    const arns = resources.filter((r) => r.region === region).map((r) => r.ResourceARN);
    while (arns.length > 0) {
      const ResourceARNList = arns.splice(0, batch);
      const answer = await tagging<{ FailedResourcesMap: Record<string, { ErrorMessage: string }> }>(region, `${verb}Resources`, { ResourceARNList, ...body });
      failed.push(...Object.entries(answer.FailedResourcesMap).map(([arn, f]) => `${arn}: ${f.ErrorMessage}`));
    }
  }
  if (failed.length > 0) throw new Error(failed.join("\n"));
}

export function setTag(resources: readonly Tagged[], key: string, value: string): Promise<void> {
  const Tags = { [key]: value };
  return changeAll(resources, "Tag", { Tags });
}

export const removeTags = (resources: readonly Tagged[], TagKeys: readonly string[]): Promise<void> =>
  changeAll(resources, "Untag", { TagKeys });
