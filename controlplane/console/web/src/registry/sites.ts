/** The operator's pages for other sites. */
import { page, type Page } from "./page.ts";

export const sites: readonly Page[] = [
  page({
    title: "Sites", addresses: ["/sites"], audience: "operator", group: "Backups",
    keywords: "second site offsite disaster recovery fire drill failback move invite",
    command: "operator/sites",
    manual: "how-to/second-site",
    finds: ["sites"],
    view: async () => (await import("../pages/sites.tsx")).Sites,
  }),
  page({
    title: "Site", addresses: ["/sites/{name}"], audience: "operator", parent: "/sites",
    view: async () => (await import("../pages/site.tsx")).SitePage,
  }),
];
