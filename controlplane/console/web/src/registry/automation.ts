/** The pages of maintenance windows and Automation. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/automation.ts")> => import("../search/automation.ts");

export const automation: readonly Page[] = [
  page({
    title: "Maintenance windows", addresses: ["/maintenance-windows"], group: "Automation",
    keywords: "schedule patching security updates weekly ssm",
    finds: [async () => (await finders()).maintenanceWindows],
    command: "DescribeMaintenanceWindows",
    manual: "how-to/maintenance-windows",
    view: async () => (await import("../pages/maintenance-windows.tsx")).MaintenanceWindows,
  }),
  page({
    title: "Maintenance window", addresses: ["/maintenance-windows/{region}/{id}"], parent: "/maintenance-windows",
    command: "GetMaintenanceWindow",
    view: async () => (await import("../pages/maintenance-windows.tsx")).MaintenanceWindowPage,
  }),
  page({
    title: "Automation", addresses: ["/automations"], group: "Automation",
    keywords: "runbooks approve reject ssm",
    finds: [async () => (await finders()).automations],
    command: "DescribeAutomationExecutions",
    manual: "how-to/runbooks",
    view: async () => (await import("../pages/automations.tsx")).Automations,
  }),
  page({
    title: "Automation execution", addresses: ["/automations/{region}/{id}"], parent: "/automations",
    command: "GetAutomationExecution",
    view: async () => (await import("../pages/automations.tsx")).AutomationPage,
  }),
];
