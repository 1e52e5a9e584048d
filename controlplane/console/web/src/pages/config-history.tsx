/** The resources that AWS Config has recorded, and the history of one resource. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ignoring } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { dateOf } from "../data/commands.ts";
import { changesOf, settingsOf, type Item } from "../data/config-changes.ts";
import { managedRules } from "../data/config-rules.gen.ts";
import { getRecorder, historyPage, listItems, listRecorded, listed, rulePage, type Evaluation } from "../data/config.ts";
import { useLoaded } from "../data/hooks.ts";
import { useAnswer } from "../parts/answer.ts";
import { Id, Link, When } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, type Row } from "../parts/list.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { dateTime, moment } from "../words.ts";
import { configWords as w } from "../words/config.ts";
import { Recording, stateOf } from "./config.tsx";

const typesWithRules = Object.values(managedRules).flatMap((rule) => rule.types);

const recordedRows = async (region: string): Promise<Row[]> => (await listRecorded(region, typesWithRules)).map((r) => ({
  id: `${region} ${r.resourceId}`, actions: [],
  cells: [
    <Link to={historyPage(region, r.resourceType, r.resourceId)} name={r.resourceName ?? r.resourceId} />,
    r.resourceType, <When at={dateOf(r.resourceDeletionTime)} />,
  ],
}));

export const RecordedResources = (): VNode => (
  <>
    <Head />
    <Recording />
    <List byName title={w.history.title} none={w.history.none} load={recordedRows} columns={[[w.resource], [w.type, "p2"], [w.history.deleted]]} />
  </>
);

const lines = (texts: readonly string[]): VNode => <td class="tall">{texts.map((text) => <p class="reason"><code>{text}</code></p>)}</td>;

function Entry({ item, previous }: { item: Item; previous: Item | undefined }): VNode {
  const status = item.configurationItemStatus, settings = settingsOf(item), at = new Date(item.configurationItemCaptureTime * 1000);
  const changes = previous && status === "OK" ? changesOf(settingsOf(previous), settings) : [];
  return (
    <Part title={w.history.events[status] ?? status} more={<time class="quiet" title={moment(at)}>{dateTime(at)}</time>}>
      {changes.length > 0 && (
        <table class="table comparison">
          <thead><tr><th>{w.history.setting}</th><th>{w.history.before}</th><th>{w.history.after}</th></tr></thead>
          <tbody>{changes.map((c) => <tr>{lines([c.path])}{lines(c.before)}{lines(c.after)}</tr>)}</tbody>
        </table>
      )}
      {status !== "ResourceDeleted" && (
        <details><summary>{w.history.whole}</summary><pre class="out" tabIndex={0}>{JSON.stringify(settings, null, 2)}</pre></details>
      )}
    </Part>
  );
}

const resultRows = async (region: string, ResourceType: string, ResourceId: string): Promise<Row[]> =>
  (await listed<Evaluation>(region, "GetComplianceDetailsByResource", "EvaluationResults", { ResourceType, ResourceId })).map((e) => {
    const id = e.EvaluationResultIdentifier.EvaluationResultQualifier.ConfigRuleName;
    return { id, actions: [], cells: [<Link to={rulePage(region, id)} name={id} />, stateOf(e.ComplianceType, e.Annotation)] };
  });

export function ResourceHistory({ region, type, id }: { region: string; type: string; id: string }): VNode {
  // Each item is read from a file, so only the API's first page is loaded. Its tenth item is needed to compare the ninth.
  const [shown, show] = useState(9);
  const load = async () => await ignoring(listItems(region, type, id, shown + 1), "ResourceNotDiscoveredException") ?? [];
  const [items, failure] = useLoaded(load, [useCloud().rest, shown]);
  const [stale] = useAnswer(() => getRecorder(region).then((r) => !r?.recording || r.lastErrorMessage !== undefined));

  return (
    <>
      <Head title={items?.[0]?.resourceName ?? id} />
      <p class="quiet reason">{type} <Id of={id} /></p>
      {stale && <p class="notice warn">{w.history.stale}</p>}
      <List global title={w.rule.title} none={w.history.noRules} load={() => resultRows(region, type, id)}
        columns={[[w.rule.one], [w.compliance, "tall"]]} />
      <ErrorMessage of={failure} />
      {items?.length === 0 && <p class="quiet">{w.history.noItems}</p>}
      {items?.slice(0, shown).map((item, n) => <Entry key={item.configurationItemCaptureTime} item={item} previous={items[n + 1]} />)}
      {items && items.length > shown && <div><button class="btn small" onClick={() => show(Infinity)}>{w.history.older}</button></div>}
    </>
  );
}
