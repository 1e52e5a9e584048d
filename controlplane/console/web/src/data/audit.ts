/** The events of the audit trail. */
import { target } from "./api.ts";

export interface Event {
  readonly EventId: string;
  readonly EventName: string;
  readonly EventTime: number;
  readonly Username?: string;
  readonly Resources?: readonly { readonly ResourceName?: string }[];
  readonly CloudTrailEvent: string;
}

/** What `CloudTrailEvent` has as JSON. */
export interface Details {
  readonly errorCode?: string;
  readonly errorMessage?: string;
  readonly eventSource?: string;
  readonly sourceIPAddress?: string;
  readonly userAgent?: string;
  readonly requestParameters?: { readonly id?: unknown; readonly name?: unknown } | null;
}

export const lookupEvents = (region: string, request: object = {}): Promise<{ Events: readonly Event[]; NextToken?: string }> =>
  target(region, "cloudtrail", "CloudTrail_20131101.LookupEvents", { MaxResults: 50, ...request });
