/** The results of a search: pages by their titles and keywords, and resources by their IDs, names, addresses and tags. */
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { isDenial } from "../data/api.ts";
import { matching, useCloud } from "../data/cloud.ts";
import { searchFleet } from "../data/fleet-search.ts";
import { fleetLink } from "../data/fleet.ts";
import { useLoaded } from "../data/hooks.ts";
import { Id, Link } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { useRoute } from "../parts/route.ts";
import { maySee, type Page } from "../registry/page.ts";
import { pages } from "../registry/pages.ts";
import { finders } from "../search/finders.ts";
import { pageHits, search, type Hit } from "../search/hits.ts";
import { searchWords as w } from "../words/search.ts";

/** Lists the resources of some pages. `failed` has the kinds that the user may list, but that could not be listed. */
async function listResources(of: readonly Page[]): Promise<{ hits: Hit[]; failed: string[] }> {
  const failed: string[] = [];
  const lists = of.flatMap((page) => (page.finds ?? []).map(async (finder): Promise<Hit[]> => {
    const { kind, list } = typeof finder === "string" ? finders[finder] : await finder();
    try {
      return (await list()).map((found) => ({ kind, more: "", to: `${page.addresses[0]}?find=${encodeURIComponent(found.id)}`, ...found }));
    } catch (e) {
      if (!isDenial(e)) failed.push(kind);
      return [];
    }
  }));
  return { hits: (await Promise.all(lists)).flat(), failed };
}

const resultRow = (h: Hit): VNode => (
  <tr key={h.kind + h.id + h.to}>
    <td><Link to={h.to} name={h.name} /></td>
    <td class="quiet long key">{h.kind}</td>
    <td class="p2 wide cut">{h.id !== h.name && <Id of={h.id} />}</td>
  </tr>
);

export function Find(): VNode {
  const c = useCloud(), text = useRoute().searchParams.get("q") ?? "";
  const visible = pages.filter((p) => c.session !== null && maySee(p, c.session));
  const [resources] = useLoaded(() => listResources(visible), [text], { clear: true });
  const { shown, left } = useMemo(() => search([...pageHits(visible), ...resources?.hits ?? []], text), [resources, text]);

  const own = matching([...c.instances.values()], text).length, everyones = searchFleet(c.fleet.Instances, text);
  return (
    <>
      <Head title={w.title(text)}>
        {own > 0 && <a href={`/instances?find=${encodeURIComponent(text)}`}>{w.asList(own)}</a>}
        {everyones.some((i) => i.Account !== c.session?.account) && <a href={fleetLink({ find: text })}>{w.asFleet(everyones.length)}</a>}
      </Head>
      {shown.length > 0 && (
        <table class="table">
          <thead><tr><th>Name</th><th>Type</th><th class="p2 wide">ID</th></tr></thead>
          <tbody>{shown.map(resultRow)}</tbody>
        </table>
      )}
      <p class="quiet" role="status">{resources === undefined ? w.looking : shown.length === 0 ? w.none : left > 0 ? w.more(left) : ""}</p>
      {resources !== undefined && resources.failed.length > 0 && <p class="notice warn">{w.incomplete(resources.failed)}</p>}
    </>
  );
}
