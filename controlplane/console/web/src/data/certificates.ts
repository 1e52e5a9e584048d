/** ACM's certificates, and the validation records of requested certificates. */
import { certificates as w } from "../words/certificates.ts";
import { jsonPages, messageOf, target } from "./api.ts";
import { listZones, post, readable } from "./dns.ts";

export const acm = <T>(region: string, action: string, body: object): Promise<T> => target<T>(region, "acm", `CertificateManager.${action}`, body);

export interface Summary {
  readonly CertificateArn: string;
  readonly DomainName: string;
  readonly Status: string;
  readonly Type: string;
  readonly InUse: boolean;
  /** In seconds since 1970. A certificate that was never issued has none. */
  readonly NotAfter?: number;
}

interface Validation {
  readonly DomainName: string;
  readonly ValidationStatus: string;
  readonly ResourceRecord: { readonly Name: string; readonly Value: string };
}

interface Detail {
  readonly DomainValidationOptions: readonly Validation[];
  readonly RenewalSummary?: { readonly RenewalStatus: string; readonly RenewalStatusReason?: string; readonly DomainValidationOptions: readonly Validation[] };
}

export const listCertificates = (region: string, filter: object = {}): Promise<Summary[]> =>
  jsonPages((more) => acm(region, "ListCertificates", { ...filter, ...more }), "CertificateSummaryList");

export const describeCertificate = async (region: string, CertificateArn: string): Promise<Detail> =>
  (await acm<{ Certificate: Detail }>(region, "DescribeCertificate", { CertificateArn })).Certificate;

/** Says why a requested certificate has not been issued or renewed, or returns "". */
export async function problemOf(region: string, c: Summary): Promise<string> {
  if (c.Type === "IMPORTED") return "";
  // Only the error of GetCertificate has the cause.
  if (c.NotAfter === undefined) return acm(region, "GetCertificate", { CertificateArn: c.CertificateArn }).then(() => "", messageOf);
  const renewal = await describeCertificate(region, c.CertificateArn).then((d) => d.RenewalSummary, () => undefined); // a user may only be allowed to list
  if (renewal?.RenewalStatus === "FAILED") return w.renewalFailed(renewal.RenewalStatusReason ?? "");
  return renewal?.RenewalStatus === "PENDING_VALIDATION" ? w.renewalWaits : "";
}

/** Puts each record into the account's most specific public zone that contains it. It changes nothing if a record has no such zone. */
export async function createValidationRecords(validations: readonly Validation[]): Promise<void> {
  const zones = (await listZones()).filter((z) => !z.private).sort((a, b) => b.name.length - a.name.length);
  const records = new Map(validations.map((v) => { // a name and its wildcard share a record
    const zone = zones.find((z) => readable(v.ResourceRecord.Name).endsWith(`.${z.name}`));
    if (zone === undefined) throw new Error(w.noZone(v.DomainName));
    return [v.ResourceRecord.Name, { zone, Value: v.ResourceRecord.Value }];
  }));
  for (const [Name, { zone, Value }] of records) {
    const ResourceRecordSet = { Name, Type: "CNAME", TTL: 300, ResourceRecords: { ResourceRecord: { Value } } };
    await post(`hostedzone/${zone.id}/rrset/`, "ChangeResourceRecordSets", { ChangeBatch: { Changes: { Change: { Action: "UPSERT", ResourceRecordSet } } } });
  }
}
