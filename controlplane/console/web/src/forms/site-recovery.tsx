/** The forms that recover another site's instances, rehearse that, and move instances. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import type { SiteCopy, SitePlan } from "../data/types.gen.ts";
import type { Choice, Form, FormField, Values } from "../parts/form.ts";
import { explained } from "../parts/mark.tsx";
import { setQuery } from "../parts/route.ts";
import { dateTime } from "../words.ts";
import { siteWords as w } from "../words/sites.ts";
import { sitePath } from "./sites.tsx";

type Planned = NonNullable<SitePlan["instances"]>[number];

function outcomeOf(i: Planned): VNode {
  const remarks = [i.error, ...i.notes ?? [], i.omitted && w.without(i.omitted.join("; "))].filter(Boolean).join(" ");
  if (i.action === "refused") return explained("failed", w.plans.refused, remarks);
  if (i.action === "existing" || i.action === "replace") return explained("stopped", w.plans[i.action], remarks);
  return i.runs === true ? explained("running", w.plans.starts, remarks) : explained("stopped", w.plans.stays, remarks);
}

const Preview = ({ plan }: { plan: SitePlan }): VNode => (
  <>
    <p>{plan.move === true || plan.made === undefined ? w.losesNothing : w.loses(dateTime(new Date(plan.made)))}</p>
    <table class="table">
      <tbody>
        {plan.instances?.map((i) => <tr key={i.id}><td class="tall">{i.name}</td><td class="tall">{i.address}</td><td class="tall">{outcomeOf(i)}</td></tr>)}
      </tbody>
    </table>
    {plan.omitted?.map((what) => <p key={what} class="quiet">{w.omitted(what)}</p>)}
    {plan.warnings?.map((text) => <p key={text} class="notice warn">{text}</p>)}
  </>
);

/** Gives a form the preview and the action of one request. */
const planned = (path: string, request: (v: Values) => object): Pick<Form, "preview" | "run"> => ({
  preview: async (v) => <Preview plan={await json<SitePlan>(path, "POST", { ...request(v), dry_run: true })} />,
  run: async (v) => {
    await json(path, "POST", request(v));
    setQuery("job", "");
  },
});

const linesOf = (v: Values): string[] => v.text("instances").split("\n").map((line) => line.trim()).filter(Boolean);

async function copyChoices(site: string): Promise<Choice[]> {
  const copies = await json<SiteCopy[]>(`${sitePath(site)}/copies`);
  return copies.toReversed().map((c) => ({ value: c.root, label: dateTime(new Date(c.received)) }));
}

const copyFields = (site: string): FormField[] => [
  { kind: "password", name: "key", label: w.key, help: w.keyHelp },
  { kind: "select", name: "copy", label: w.from, choices: () => copyChoices(site), none: w.noneYet },
  { kind: "lines", name: "instances", label: w.instances, help: w.instancesHelp, optional: true },
];

const arrivalFields: readonly FormField[] = [
  { kind: "text", name: "account", label: w.account, help: w.accountHelp, optional: true },
  { kind: "check", name: "stopped", label: w.stopped },
  { kind: "check", name: "replace", label: w.replace, help: w.replaceHelp },
];

const copyOf = (v: Values): object => ({ key: v.text("key"), copy: v.text("copy"), instances: linesOf(v) });
const arrivalOf = (v: Values): object => ({ account: v.text("account"), stopped: v.checked("stopped"), replace: v.checked("replace") });

export const recoverForm = (site: string): Form => ({
  action: w.recover,
  text: w.recoversHere,
  wide: true,
  fields: [...copyFields(site), ...arrivalFields],
  ...planned(`${sitePath(site)}/recover`, (v) => ({ ...copyOf(v), ...arrivalOf(v) })),
});

export const drillForm = (site: string): Form => ({
  action: w.drill,
  text: w.drills,
  wide: true,
  fields: copyFields(site),
  ...planned(`${sitePath(site)}/recover`, (v) => ({ ...copyOf(v), drill: true })),
});

export const acceptForm = (site: string): Form => ({
  action: w.accept,
  wide: true,
  fields: arrivalFields,
  ...planned(`${sitePath(site)}/recover`, arrivalOf),
});

export const moveForm = (site: string): Form => ({
  action: w.move,
  text: w.moves,
  wide: true,
  danger: true,
  fields: [{ kind: "lines", name: "instances", label: w.instances, help: w.moveHelp, optional: true }],
  ...planned(`${sitePath(site)}/move`, (v) => ({ instances: linesOf(v) })),
});
