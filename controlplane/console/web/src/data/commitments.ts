/** Reserved Instances and Savings Plans, as the public API shows them. */
import { priceWords as w } from "../words/prices.ts";
import { ec2, postBody, target, type Node } from "./api.ts";
import { cloud } from "./cloud.ts";

export interface Offering {
  readonly id: string;
  readonly region: string;
  readonly description: string;
  readonly price: string;
  /** The upfront price of one Reserved Instance. A Savings Plan has none. */
  readonly fixedPrice?: number;
}

interface Purchase extends Offering { readonly count: number; readonly state: string; readonly end: string }

export const savingsPlans = <T>(region: string, action: string, body: object): Promise<T> =>
  postBody(`api/${region}/savingsplans/${action}`, JSON.stringify(body), { "Content-Type": "application/json" });

function reserved(region: string, n: Node, id: string): Offering {
  const fixedPrice = Number(n.text("fixedPrice")), hourly = Number(n.list("recurringCharges")[0]?.text("amount") ?? 0);
  return {
    id: n.text(id), region, fixedPrice, price: w.fees(fixedPrice, hourly, n.text("currencyCode")),
    description: w.reservedOffering(n.text("instanceType"), w.where(n.text("availabilityZone"), region), Number(n.text("duration")) / 3600),
  };
}

/** Savings Plans are global, so they are listed with the first region. */
const isFirst = (region: string): boolean => region === cloud.firstRegion;

export async function offerings(region: string): Promise<Offering[]> {
  const all = (await ec2(region, "DescribeReservedInstancesOfferings")).list("reservedInstancesOfferingsSet").map((n) => reserved(region, n, "reservedInstancesOfferingId"));
  if (!isFirst(region)) return all;
  const plans = await savingsPlans<{ searchResults: { offeringId: string; description: string }[] }>(region, "DescribeSavingsPlansOfferings", {});
  return [...all, ...plans.searchResults.map((o) => ({ id: o.offeringId, region, description: o.description, price: w.offerings.ownAmount }))];
}

type Plan = Record<"savingsPlanId" | "description" | "state" | "end" | "currency" | "upfrontPaymentAmount" | "recurringPaymentAmount", string>;

export async function purchases(region: string): Promise<Purchase[]> {
  const all = (await ec2(region, "DescribeReservedInstances")).list("reservedInstancesSet").map((n) => ({
    ...reserved(region, n, "reservedInstancesId"), count: Number(n.text("instanceCount")), state: n.text("state"), end: n.text("end"),
  }));
  if (!isFirst(region)) return all;
  const plans = (await savingsPlans<{ savingsPlans: Plan[] }>(region, "DescribeSavingsPlans", {})).savingsPlans;
  return [...all, ...plans.map((p) => ({
    ...p, id: p.savingsPlanId, region, count: 1, price: w.fees(Number(p.upfrontPaymentAmount), Number(p.recurringPaymentAmount), p.currency),
  }))];
}

type Use = Readonly<Record<"name" | "coverage" | "utilization" | "savings", string>>;

/** Returns this month's figures for both purchase options. */
export async function monthlyUse(region: string): Promise<Use[]> {
  const TimePeriod = { Start: `${new Date().toISOString().slice(0, 8)}01`, End: new Date(Date.now() + 86_400_000).toISOString().slice(0, 10) };
  const get = <T>(action: string): Promise<T> => target(region, "ce", `AWSInsightsIndexService.${action}`, { TimePeriod });
  const [covered, used, planCovered, planUsed] = await Promise.all([
    get<{ Total: { CoverageHours: { CoverageHoursPercentage: string } } }>("GetReservationCoverage"),
    get<{ Total: { UtilizationPercentage: string; NetRISavings: string } }>("GetReservationUtilization"),
    get<{ SavingsPlansCoverages: { Coverage: { CoveragePercentage: string } }[] }>("GetSavingsPlansCoverage"),
    get<{ Total: { Utilization: { UtilizationPercentage: string }; Savings: { NetSavings: string } } }>("GetSavingsPlansUtilization"),
  ]);
  return [
    { name: w.reserved, coverage: covered.Total.CoverageHours.CoverageHoursPercentage, utilization: used.Total.UtilizationPercentage, savings: used.Total.NetRISavings },
    {
      name: w.plans, coverage: planCovered.SavingsPlansCoverages[0]?.Coverage.CoveragePercentage ?? "0",
      utilization: planUsed.Total.Utilization.UtilizationPercentage, savings: planUsed.Total.Savings.NetSavings,
    },
  ];
}
