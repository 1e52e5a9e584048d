/** How search lists the rules of EventBridge. */
import { listRules } from "../data/event-rules.ts";
import { byName, regional } from "./finder.ts";

export const eventRules = regional("event rule", listRules, (rule) => ({ ...byName(rule.Name), more: rule.Description ?? "" }));
