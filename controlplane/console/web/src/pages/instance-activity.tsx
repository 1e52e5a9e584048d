/** The Activity tab of an instance: its jobs, its events and its last start. */
import type { VNode } from "preact";
import { lookupEvents, type Event } from "../data/audit.ts";
import { hostName, type Instance } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { hostLink } from "../data/hosts.ts";
import { listJobs } from "../data/jobs.ts";
import { useLastStart } from "../data/last-start.ts";
import { Loading, Panel } from "../parts/layout.tsx";
import { List } from "../parts/list.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { since, words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { instancePageWords as w } from "../words/instance-page.ts";
import { EventLine, isPageView } from "./home-events.tsx";
import { jobRow, ownColumns } from "./jobs.tsx";

/** Only the operator knows the hosts' names. */
const detailOf = (text: string): VNode | string => (hostName(text) === "" ? text : <a href={hostLink(text)}>{hostName(text)}</a>);

/** The duration of each step of the last start. */
function LastStart({ i }: { i: Instance }): VNode {
  const start = useLastStart(i);
  const steps = start?.steps ?? [];
  const began = Date.parse(steps[0]?.At ?? start?.at ?? "");
  const title = start?.migrated === true ? w.lastMigration : pageWords.instance.start;
  return (
    <Panel title={title} more={start !== undefined && <span class="push faint">{words.ago(since(new Date(began)))}</span>}>
      {start?.restarted !== undefined && <p class="why">{w.restarted(start.restarted)}</p>}
      <ol class="steps">
        {steps.map((s) => (
          <li>
            <time>{((Date.parse(s.At) - began) / 1000).toFixed(2)} s</time>
            <span>{s.Name.replace(/-/g, " ")}{s.Detail !== "" && <span class="faint"> {detailOf(s.Detail)}</span>}</span>
          </li>
        ))}
      </ol>
    </Panel>
  );
}

async function eventsOf(i: Instance): Promise<Event[]> {
  const { Events } = await lookupEvents(i.region, { LookupAttributes: [{ AttributeKey: "ResourceName", AttributeValue: i.id }] });
  return Events.filter((e) => !isPageView(e) && !/^(Describe|Get|List)/.test(e.EventName)).slice(0, 15);
}

function Events({ i }: { i: Instance }): VNode {
  const [events, failure] = useLoaded(() => eventsOf(i), [i], { keep: true, pause: () => 15_000 });
  return (
    <Panel title={w.events} more={<a class="push" href={`/account?find=${i.id}`}>{pageWords.account.log}</a>}>
      <ErrorMessage of={failure} />
      {events === undefined && failure === null && <Loading />}
      {events?.length === 0 && <p class="quiet">{w.noEvents}</p>}
      <ul class="events">{events?.map((e) => <EventLine key={e.EventId} e={e} />)}</ul>
    </Panel>
  );
}

export function Activity({ i }: { i: Instance }): VNode {
  const jobs = async () => (await listJobs(i.region, i.id)).map((j) => jobRow(i.region, j));
  return (
    <>
      <div class="panels"><Events i={i} /><LastStart i={i} /></div>
      <div class="boxed"><List global polled title={w.jobs} none={w.noJobs} columns={ownColumns} load={jobs} /></div>
    </>
  );
}
