/** The list of EventBridge's rules. */
import type { VNode } from "preact";
import { isDenial } from "../data/api.ts";
import { deleteRule, listRules, listTargets, listWarnings, setEnabled, type Rule } from "../data/event-rules.ts";
import { Called } from "../parts/cells.tsx";
import { List, type Row } from "../parts/list.tsx";
import { explained } from "../parts/mark.tsx";
import { pageWords } from "../words/pages.ts";
import { eventRules as w } from "../words/event-rules.ts";

const lines = (texts: readonly string[]): VNode => <>{texts.map((text) => <p class="id reason">{text}</p>)}</>;

async function targetsOf(region: string, rule: Rule): Promise<VNode | string> {
  try {
    const targets = await listTargets(region, rule.Name);
    return targets.length === 0 ? w.noTargets : lines(targets.map((t) => t.Arn));
  } catch (e) {
    if (isDenial(e)) return w.unreadTargets;
    throw e;
  }
}

async function rowOf(region: string, rule: Rule, warning: string | undefined): Promise<Row> {
  const enabled = rule.State !== "DISABLED";
  const working = warning === undefined ? "running" : "failed";
  const triggers = [rule.ScheduleExpression, rule.EventPattern].filter((text) => text !== undefined);

  return {
    id: `${region} ${rule.Name}`,
    cells: [
      <Called name={rule.Name} id="" />,
      lines(triggers),
      await targetsOf(region, rule),
      enabled ? explained(working, w.enabled, warning) : explained("stopped", w.disabled, warning),
    ],
    actions: [
      { name: enabled ? w.disable : w.enable, run: () => setEnabled(region, rule.Name, !enabled) },
      { name: pageWords.lists.delete, sure: w.goes(rule.Name), run: () => deleteRule(region, rule.Name) },
    ],
  };
}

async function ruleRows(region: string): Promise<Row[]> {
  const [rules, warnings] = await Promise.all([listRules(region), listWarnings(region)]);

  // Each rule needs a call for its targets, and hundreds of calls at once would be throttled.
  const rows: Row[] = [];
  for (const rule of rules) rows.push(await rowOf(region, rule, warnings.get(rule.Name)));
  return rows;
}

export const EventRules = (): VNode => (
  <List
    main title={w.title} none={w.none} load={ruleRows}
    columns={[["Name"], [w.trigger, "p2 tall"], [w.targets, "p3 tall"], [w.state, "tall"]]}
  />
);
