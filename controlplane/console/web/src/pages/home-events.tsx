/** The account's recent changes, for the first page. */
import type { VNode } from "preact";
import { lookupEvents, type Details, type Event } from "../data/audit.ts";
import { cloud } from "../data/cloud.ts";
import { useEverywhere } from "../data/everywhere.ts";
import { When } from "../parts/cells.tsx";
import { Panel } from "../parts/layout.tsx";
import { Mark } from "../parts/mark.tsx";
import { plural } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { eventSentence } from "../words/events.ts";
import { homeWords as w } from "../words/home.ts";

/** Names what an event is about: the operator's target, else its instances, else its first resource. */
function objectOf(e: Event, details: Details): string {
  const nameOf = (id: string): string => cloud.instances.get(id)?.name || cloud.hosts.find((h) => h.ID === id)?.Name || cloud.fleet.Accounts[id] || id;
  const target = details.requestParameters?.id ?? details.requestParameters?.name;
  if (details.eventSource?.startsWith("mica.") === true && typeof target === "string") return nameOf(target);
  const all = (e.Resources ?? []).map((r) => r.ResourceName ?? ""), instances = all.filter((id) => id.startsWith("i-"));
  return instances.length > 1 ? plural(instances.length, "instance") : nameOf(instances[0] ?? all[0] ?? "");
}

export function EventLine({ e }: { e: Event }): VNode {
  const details = JSON.parse(e.CloudTrailEvent) as Details, failed = details.errorCode !== undefined;
  return (
    <li class="event">
      <Mark is={failed ? "no" : "done"} />
      <div>
        <p title={e.EventName}>{eventSentence(e.Username ?? "", e.EventName, objectOf(e, details), failed)}</p>
        {failed && <p class="why">{details.errorMessage?.replace(/ Encoded authorization failure message: .*/s, "") ?? details.errorCode}</p>}
      </div>
      <span class="p2"><When at={new Date(e.EventTime * 1000)} /></span>
    </li>
  );
}

/** The console makes these calls to sign in, and to check access to a serial console. The trail lists them, but they are no changes. */
export const isPageView = (e: Event): boolean =>
  ["GetSessionToken", "SendSerialConsoleSSHPublicKey"].includes(e.EventName)
  && (JSON.parse(e.CloudTrailEvent) as Details).userAgent?.startsWith("mica-console") === true;

/** The trail also records failed reads, such as a page's question for a password policy that does not exist. */
const onlyChanges = { LookupAttributes: [{ AttributeKey: "ReadOnly", AttributeValue: "false" }] };

const latestIn = async (region: string): Promise<Event[]> => (await lookupEvents(region, onlyChanges)).Events.filter((e) => !isPageView(e));

export function Latest(): VNode | null {
  const most = 8;
  const all = useEverywhere((r) => [latestIn(r)]);
  if (all.length === 0) return null;
  return (
    <Panel title={w.latest} more={<a class="push" href="/account">{pageWords.account.log}</a>}>
      <ul class="events">{all.toSorted((a, b) => b.EventTime - a.EventTime).slice(0, most).map((e) => <EventLine key={e.EventId} e={e} />)}</ul>
    </Panel>
  );
}
