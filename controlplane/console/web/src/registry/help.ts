/** The manual, and the page about the command line. */
import { page, type Page } from "./page.ts";

export const help: readonly Page[] = [
  page({
    title: "Manual", addresses: ["/manual", "/manual/{name}", "/manual/{folder}/{name}"], group: "Help",
    keywords: "help documentation docs guide how-to reference troubleshooting",
    view: async () => (await import("../pages/manual.tsx")).Manual,
  }),
  page({
    title: "Command line", addresses: ["/command-line"], group: "Help",
    keywords: "download mica client cli aws terraform login ca certificate endpoint",
    manual: "how-to/client",
    view: async () => (await import("../pages/command-line.tsx")).CommandLine,
  }),
];
