/** Calls of Inspector, and of the operator's advisory feeds. */
import { json, jsonPages, postBody, requests } from "./api.ts";
import { cloud } from "./cloud.ts";
import type { Texts } from "./commands.ts";
import type { AdvisoryFeed } from "./types.gen.ts";

export type Package = Texts<"name" | "version"> & { readonly epoch?: number; readonly release?: string };
export type Finding = Texts<"findingArn" | "title" | "severity" | "description"> & {
  readonly resources: readonly Texts<"id">[];
  readonly remediation: { readonly recommendation: Texts<"text"> };
  readonly packageVulnerabilityDetails?: Texts<"sourceUrl"> & { readonly vulnerablePackages: readonly Package[] };
};
type Covered = Texts<"resourceId"> & { readonly scanStatus: Texts<"reason">; readonly lastScannedAt?: number };
type Aggregation = Texts<"instanceId"> & { readonly severityCounts: Readonly<Record<string, number>> };

export interface Scan {
  readonly id: string;
  readonly status: "scanned" | "notScanned" | "excluded";
  readonly why: string | undefined;
  readonly at: number | undefined;
  /** The number of findings for each severity in lower case, and for "all". */
  readonly counts: Aggregation["severityCounts"];
}

export const nameOf = (id: string): string => cloud.instances.get(id)?.name || id;
export const pageOf = (region: string, id: string): string => `/vulnerabilities/${region}/${id}`;

export const inspector = <T>(region: string, path: string, body: object): Promise<T> =>
  postBody(`api/${region}/inspector2/${path}`, JSON.stringify(body), { "Content-Type": "application/json", "X-Mica-Method": "POST" });

const list = <T>(region: string, path: string, member: string, body: object): Promise<T[]> =>
  jsonPages((more) => inspector(region, `${path}/list`, { ...body, ...more }), member, "nextToken");

const equals = (value: string | undefined) => (value === undefined ? undefined : [{ comparison: "EQUALS", value }]);

export const isEnabled = async (region: string): Promise<boolean> =>
  (await inspector<{ accounts: { state: Texts<"status"> }[] }>(region, "status/batch/get", {})).accounts[0]?.state.status === "ENABLED";

export const listCoverage = (region: string, instance?: string): Promise<Covered[]> =>
  list(region, "coverage", "coveredResources", { filterCriteria: { resourceId: equals(instance) } });

/**
 * Returns the scans of all instances, or of one instance. The status is read both before and after the counts, so the counts
 * of an instance that was not scanned never appear with the status "scanned".
 */
export async function listScans(region: string, instance?: string): Promise<Scan[]> {
  const resourceId = equals(instance);
  const coverage = await listCoverage(region, instance);
  const totals = await list<{ ec2InstanceAggregation: Aggregation }>(region, "findings/aggregation", "responses", {
    aggregationType: "AWS_EC2_INSTANCE", aggregationRequest: resourceId && { ec2InstanceAggregation: { instanceIds: resourceId } },
  });
  const title = [{ comparison: "PREFIX", value: "Not scanned" }];
  const problems = await requests.shared("instances that were not scanned", () => // the name keeps it out of the page's command
    list<Finding>(region, "findings", "findings", { filterCriteria: { resourceId, title } }));

  // The coverage is empty while Inspector is off, and the totals lack excluded instances.
  const covered = new Map(coverage.map((c) => [c.resourceId, c]));
  const counts = new Map(totals.map(({ ec2InstanceAggregation: a }) => [a.instanceId, a.severityCounts]));
  const reasons = new Map(problems.map((f) => [f.resources[0]?.id, f.description]));
  return [...new Set([...covered.keys(), ...counts.keys()])].map((id) => {
    const reason = covered.get(id)?.scanStatus.reason, scanned = reason === "SUCCESSFUL" && counts.has(id) && !reasons.has(id);
    const status = scanned ? "scanned" : reason === "EXCLUDED_BY_TAG" ? "excluded" : "notScanned";
    return { id, status, why: reasons.get(id), at: covered.get(id)?.lastScannedAt, counts: counts.get(id) ?? {} };
  });
}

/** Returns one page of an instance's findings, with the most severe first. */
export const findingsOf = (region: string, instance: string, fixable: boolean, nextToken: string | undefined) =>
  inspector<{ findings?: Finding[]; nextToken?: string }>(region, "findings/list", {
    filterCriteria: { resourceId: equals(instance), fixAvailable: equals(fixable ? "YES" : undefined) },
    sortCriteria: { field: "SEVERITY", sortOrder: "DESC" }, maxResults: 50, nextToken,
  });

export const listFeeds = (): Promise<AdvisoryFeed[]> => json("operator/advisories");
export const feedPath = (release: string): string => `operator/advisories/${encodeURIComponent(release)}`;
