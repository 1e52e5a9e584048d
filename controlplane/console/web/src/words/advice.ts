/** Texts of the Advice page. */
export const adviceWords = {
  about: "Idle and oversized instances, unattached volumes and addresses, and snapshots older than 90 days.",
  own: "This account",
  all: "All accounts",
  none: "No advice. Instances are checked after they have run for a day.",
  total: (amount: string) => `Possible saving: ${amount} a month`,
  columns: { resource: "Resource", account: "Account", region: "Region", advice: "Advice", saving: "Monthly saving" },
  estimate: "Savings use the operator's current On-Demand prices. Reserved Instances and Savings Plans can make them smaller.",
};
