/** The pages of Inspector. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/inspector.ts")> => import("../search/inspector.ts");

export const inspector: readonly Page[] = [
  page({
    title: "Vulnerabilities", addresses: ["/vulnerabilities"], group: "Security",
    keywords: "cve findings scan packages open ports",
    finds: [async () => (await finders()).scans],
    command: "inspector2/findings/aggregation/list",
    manual: "how-to/inspector",
    view: async () => (await import("../pages/inspector.tsx")).Vulnerabilities,
  }),
  page({
    title: "Instance findings", addresses: ["/vulnerabilities/{region}/{id}"], parent: "/vulnerabilities",
    command: "inspector2/findings/list",
    view: async () => (await import("../pages/inspector.tsx")).InstanceFindings,
  }),
  page({
    title: "Advisory feeds", addresses: ["/advisory-feeds"], audience: "operator", group: "Security",
    keywords: "osv cve advisories",
    finds: [async () => (await finders()).advisoryFeeds],
    command: "operator/advisories",
    manual: "how-to/inspector",
    view: async () => (await import("../pages/inspector.tsx")).AdvisoryFeeds,
  }),
];
