/** The pages of Secrets Manager. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/secrets.ts")> => import("../search/secrets.ts");

export const secrets: readonly Page[] = [
  page({
    title: "Secrets", addresses: ["/secrets"], group: "Security",
    keywords: "manager token credentials",
    finds: [async () => (await finders()).secrets],
    command: "ListSecrets",
    manual: "how-to/secrets",
    view: async () => (await import("../pages/secrets.tsx")).Secrets,
  }),
  page({
    title: "Secret", addresses: ["/secrets/{region}?{name}"], parent: "/secrets",
    command: "DescribeSecret",
    view: async () => (await import("../pages/secrets.tsx")).SecretPage,
  }),
];
