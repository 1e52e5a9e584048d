/** The list of problems. */
import { page, type Page } from "./page.ts";

export const problems: readonly Page[] = [
  page({
    title: "Problems", addresses: ["/problems"], group: "Monitoring",
    keywords: "health status warnings failures alerts mute notifications mail webhook",
    command: "problems*",
    manual: "how-to/problems",
    view: async () => (await import("../pages/problems.tsx")).Problems,
  }),
];
