/** Route 53: hosted zones, their record sets, and health checks. */
import { dnsWords as w } from "../words/dns.ts";
import { rest, type Node } from "./api.ts";
import { cloud } from "./cloud.ts";
import { element, membersOf as allMembers, type Members } from "./xml-request.ts";

const call = (method: string, path: string, body = ""): Promise<Node> => rest(cloud.firstRegion, "route53", method, `2013-04-01/${path}`, body);
export const get = (path: string): Promise<Node> => call("GET", path);
export const remove = (path: string): Promise<Node> => call("DELETE", path);
export const post = (path: string, action: string, members: Members): Promise<Node> => call("POST", path, element(`${action}Request`, members));

/** Returns the items of all pages. `markers` has, for each query parameter, the member of a page that gives its next value. */
async function listAll(path: string, member: string, markers: Readonly<Record<string, string>> = { marker: "NextMarker" }): Promise<Node[]> {
  const all: Node[] = [];
  for (let query = ""; ; ) {
    const page = await get(`${path}?${query}`);
    all.push(...page.list(member));
    if (page.text("IsTruncated") !== "true") return all;
    query = Object.entries(markers).flatMap(([name, next]) => (page.text(next) === "" ? [] : `${name}=${encodeURIComponent(page.text(next))}`)).join("&");
  }
}

/** A value for CallerReference. */
export const reference = (): string => `console-${crypto.getRandomValues(new Uint32Array(3)).join("-")}`;

/** A name without its final dot, and with a readable wildcard. */
export const readable = (name: string): string => name.replace(/\.$/, "").replace(/^\\052(?=\.)/, "*");

export interface Zone { readonly id: string; readonly name: string; readonly private: boolean; readonly node: Node }

export const zoneOf = (node: Node): Zone =>
  ({ id: node.text("Id").replace("/hostedzone/", ""), name: readable(node.text("Name")), private: node.text("Config", "PrivateZone") === "true", node });

export const listZones = async (): Promise<Zone[]> => (await listAll("hostedzone", "HostedZones")).map(zoneOf);

export const listRecords = (zone: Zone): Promise<Node[]> =>
  listAll(`hostedzone/${zone.id}/rrset`, "ResourceRecordSets", { name: "NextRecordName", type: "NextRecordType", identifier: "NextRecordIdentifier" });

export const valuesOf = (record: Node): string[] => record.list("ResourceRecords").map((r) => r.text("Value"));

export function policyOf(record: Node): keyof typeof w.record.policies {
  const failover = record.text("Failover");
  if (failover === "PRIMARY" || failover === "SECONDARY") return failover;
  if (record.text("Region") !== "") return "latency";
  if (record.at("GeoLocation").list().length > 0) return "geolocation";
  if (record.at("GeoProximityLocation").list().length > 0) return "geoproximity";
  return record.text("Weight") !== "" ? "weighted" : record.text("MultiValueAnswer") === "true" ? "multivalue" : "simple";
}

/** Names the place of a latency, geolocation or geoproximity record. It returns "" for other records. */
export function placeOf(record: Node): string {
  const area = record.at("GeoLocation"), near = record.at("GeoProximityLocation");
  if (area.text("CountryCode") === "*") return w.location.areas.default;

  const continents: Readonly<Record<string, string>> = w.location.continents;
  const bias = Number(near.text("Bias"));
  return [
    record.text("Region"), continents[area.text("ContinentCode")], [area.text("CountryCode"), area.text("SubdivisionCode")].filter(Boolean).join("-"),
    near.text("AWSRegion"), near.text("LocalZoneGroup"), near.text("Coordinates", "Latitude"), near.text("Coordinates", "Longitude"),
    bias === 0 ? "" : w.location.biased(bias),
  ].filter(Boolean).join(" ");
}

/** Asks for the answer to a record's name and type. `client` is the address of a resolver, or "". */
export function testAnswer(zone: Zone, record: Node, client: string): Promise<Node> {
  const query = { hostedzoneid: zone.id, recordname: record.text("Name"), recordtype: record.text("Type"), resolverip: client };
  const given = Object.entries(query).filter(([, value]) => value !== "");
  return get(`testdnsanswer?${given.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join("&")}`);
}

/** A listed record set as a DELETE must repeat it. */
function membersOf(record: Node): Members {
  const pick = (from: Node, ...names: readonly string[]): Members => Object.fromEntries(names.map((name) => [name, from.text(name) || undefined]));
  const data = record.text("AliasTarget", "DNSName") === ""
    ? { ResourceRecords: { ResourceRecord: valuesOf(record).map((Value) => ({ Value })) } }
    : { AliasTarget: pick(record.at("AliasTarget"), "HostedZoneId", "DNSName", "EvaluateTargetHealth") };
  const copy = (name: string): Members => ({ [name]: record.all(name).map(allMembers) });
  const simple = pick(record, "Name", "Type", "SetIdentifier", "Weight", "Region", "Failover", "MultiValueAnswer", "TTL", "HealthCheckId");
  return { ...simple, ...copy("GeoLocation"), ...copy("GeoProximityLocation"), ...data };
}

/** Deletes one record set and creates another in one batch. The deletion fails if somebody changed the set meanwhile. */
export function replaceRecord(zone: Zone, old: Node | undefined, next?: Members): Promise<Node> {
  const Change = [
    ...(old === undefined ? [] : [{ Action: "DELETE", ResourceRecordSet: membersOf(old) }]),
    ...(next === undefined ? [] : [{ Action: "CREATE", ResourceRecordSet: next }]),
  ];
  return post(`hostedzone/${zone.id}/rrset/`, "ChangeResourceRecordSets", { ChangeBatch: { Changes: { Change } } });
}

export const listChecks = (): Promise<Node[]> => listAll("healthcheck", "HealthChecks");

/** Says what a health check watches. */
export function targetOf(check: Node): string {
  const c = check.at("HealthCheckConfig"), type = c.text("Type"), address = c.text("IPAddress");
  if (type === "CALCULATED") return w.check.children(c.text("HealthThreshold"), c.list("ChildHealthChecks").length);
  if (type === "CLOUDWATCH_METRIC") return w.check.alarm(c.text("AlarmIdentifier", "Name"));
  const host = address.includes(":") ? `[${address}]` : address || c.text("FullyQualifiedDomainName");
  return `${type.replace("_STR_MATCH", "").toLowerCase()}://${host}:${c.text("Port")}${c.text("ResourcePath").replace(/^(?=[^/])/, "/")}`;
}
