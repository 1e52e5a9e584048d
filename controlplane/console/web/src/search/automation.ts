/** How search lists the resources of maintenance windows and Automation. */
import { automationPage, listAutomations, listWindows, windowPage } from "../data/automation.ts";
import { regional } from "./finder.ts";

export const maintenanceWindows = regional("maintenance window", listWindows, (m, region) => (
  { id: m.WindowId, name: m.Name, to: windowPage(region, m.WindowId) }));

export const automations = regional("automation", listAutomations, (a, region) => (
  { id: a.AutomationExecutionId, name: a.DocumentName, to: automationPage(region, a.AutomationExecutionId) }));
