/** Cost Explorer's anomaly detection. */
import { jsonPages } from "./api.ts";
import { costExplorer, dateOf, dayMs } from "./costs.ts";

export interface Monitor {
  readonly MonitorArn: string;
  readonly MonitorName: string;
  readonly MonitorDimension?: string;
  /** Missing until the account has a week of history. */
  readonly LastEvaluatedDate?: string;
}

export interface Subscription {
  readonly SubscriptionArn: string;
  readonly SubscriptionName: string;
  readonly MonitorArnList?: readonly string[];
  readonly Subscribers: readonly { Type: string; Address: string }[];
}

export interface Anomaly {
  readonly AnomalyId: string;
  readonly AnomalyStartDate: string;
  readonly AnomalyEndDate: string;
  readonly DimensionValue?: string;
  readonly Impact: { TotalActualSpend: number; TotalExpectedSpend: number };
  readonly RootCauses?: readonly {
    UsageType: string; Region: string; LinkedAccount: string; LinkedAccountName?: string; Impact: { Contribution: number };
  }[];
}

const list = <T>(member: string, body: object = {}): Promise<T[]> =>
  jsonPages((more) => costExplorer(`Get${member}`, { ...body, ...more }), member, "NextPageToken");

const keptDays = 90;

export const listMonitors = (): Promise<Monitor[]> => list("AnomalyMonitors");
export const listSubscriptions = (): Promise<Subscription[]> => list("AnomalySubscriptions");
export const listAnomalies = (): Promise<Anomaly[]> =>
  list("Anomalies", { DateInterval: { StartDate: dateOf(Date.now() - keptDays * dayMs) } });

export const deleteMonitor = (MonitorArn: string): Promise<void> => costExplorer("DeleteAnomalyMonitor", { MonitorArn });
