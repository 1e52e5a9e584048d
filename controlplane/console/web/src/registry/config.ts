/** The pages of AWS Config. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/config.ts")> => import("../search/config.ts");

export const config: readonly Page[] = [
  page({
    title: "Config rules", addresses: ["/config-rules"], group: "Security",
    keywords: "compliance remediation recorder recording",
    finds: [async () => (await finders()).configRules],
    command: "DescribeComplianceByConfigRule",
    manual: "how-to/aws-config",
    view: async () => (await import("../pages/config.tsx")).ConfigRules,
  }),
  page({
    title: "Config rule", addresses: ["/config-rules/{region}/{name}"], parent: "/config-rules", command: "GetComplianceDetailsByConfigRule",
    view: async () => (await import("../pages/config.tsx")).ConfigRulePage,
  }),
  page({
    title: "Resource history", addresses: ["/resource-history"], group: "Security",
    keywords: "changes timeline configuration items",
    finds: [async () => (await finders()).recordedResources],
    command: "GetDiscoveredResourceCounts",
    manual: "how-to/aws-config",
    view: async () => (await import("../pages/config-history.tsx")).RecordedResources,
  }),
  page({
    title: "Recorded resource", addresses: ["/resource-history/{region}/{type}/{id}"], parent: "/resource-history",
    command: "GetResourceConfigHistory", view: async () => (await import("../pages/config-history.tsx")).ResourceHistory,
  }),
];
