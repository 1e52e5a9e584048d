/** The pages of Organizations. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/organization.ts")> => import("../search/organization.ts");

export const organization: readonly Page[] = [
  page({
    title: "Organization", addresses: ["/organization"], audience: "teachers", group: "Accounts",
    keywords: "organizations units ou scp service control policies restrict instance types",
    finds: [async () => (await finders()).units, async () => (await finders()).controlPolicies],
    command: "ListPolicies",
    manual: "how-to/organizations",
    view: async () => (await import("../pages/organization.tsx")).Organization,
  }),
  page({
    title: "Service control policy", addresses: ["/organization/{id:p-}"], audience: "teachers", parent: "/organization",
    command: "DescribePolicy",
    view: async () => (await import("../pages/organization.tsx")).PolicyPage,
  }),
  page({
    title: "Unit or member account", addresses: ["/organization/{id}"], audience: "teachers", parent: "/organization",
    command: ["ListAccountsForParent", "DescribeAccount"],
    view: async () => (await import("../pages/organization.tsx")).TargetPage,
  }),
];
