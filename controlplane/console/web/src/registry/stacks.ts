/** The pages of CloudFormation. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/stacks.ts")> => import("../search/stacks.ts");

export const stacks: readonly Page[] = [
  page({
    title: "Stacks", addresses: ["/stacks"], group: "Automation",
    keywords: "cloudformation template change set drift deploy cdk",
    finds: [async () => (await finders()).stacks],
    command: "DescribeStacks",
    manual: "how-to/cloudformation",
    view: async () => (await import("../pages/stacks.tsx")).Stacks,
  }),
  page({
    title: "Stack", addresses: ["/stacks/{region}?{id}", "/stacks/{region}/{tab:template}?{id}"], parent: "/stacks",
    command: "DescribeStacks",
    view: async () => (await import("../pages/stack.tsx")).StackPage,
  }),
];
