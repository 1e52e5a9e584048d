/** The pages of Fault Injection Service. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/experiments.ts")> => import("../search/experiments.ts");

export const experiments: readonly Page[] = [
  page({
    title: "Experiments", addresses: ["/experiments"], group: "Automation",
    keywords: "fault injection chaos fis",
    finds: [async () => (await finders()).experimentTemplates, async () => (await finders()).experiments],
    command: "fis/experiments",
    manual: "how-to/experiments",
    view: async () => (await import("../pages/experiments.tsx")).Experiments,
  }),
  page({
    title: "Experiment", addresses: ["/experiments/{region}?{id}"], parent: "/experiments",
    command: "fis/experiments/*",
    view: async () => (await import("../pages/experiments.tsx")).ExperimentPage,
  }),
];
