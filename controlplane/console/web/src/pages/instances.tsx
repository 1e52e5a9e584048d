/** The list of the account's instances. */
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { byNeed, matching, useCloud, type Instance } from "../data/cloud.ts";
import { fleetLink } from "../data/fleet.ts";
import { consoleLink } from "../data/instance-actions.ts";
import { sortedBy } from "../data/sorting.ts";
import { useShapes } from "../data/type-sizes.ts";
import { useUtilization } from "../data/utilization.ts";
import { Imports } from "../parts/jobs.tsx";
import { Menu } from "../parts/menu.tsx";
import { Copy, ErrorMessage, useWork } from "../parts/parts.tsx";
import { setQuery, useRoute } from "../parts/route.ts";
import { Rows } from "../parts/rows.tsx";
import { Heading, useChoice, useColumns } from "../parts/sheet.tsx";
import { words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { SelectionActions, usualItems, verbItem } from "./instance-actions.tsx";
import { columns, hostOf, instancesAsCSV } from "./instance-columns.tsx";
import { Empty } from "./instances-empty.tsx";

const w = words.instances;

export function Instances(): VNode {
  const c = useCloud();
  const query = useRoute().searchParams;
  const find = query.get("find") ?? "", sort = query.get("sort") ?? "";
  const [chosen, toggle, choose] = useChoice();
  const loads = useUtilization();
  const shapes = useShapes();
  const [, error, run] = useWork();
  const hasHosts = useMemo(() => c.session?.operator === true || [...c.instances.values()].some((i) => hostOf(i) !== ""), [c.instances]);
  const offered = Object.entries(columns).filter(([key]) => key !== "host" || hasHosts);
  const [wanted, menu] = useColumns("instances", offered.map(([, col]) => col.title), ["Screen", "ID", "Zone", "Type", "Image", "VPC"]);
  const seen = offered.filter(([, col]) => wanted(col.title));

  const shown = useMemo(() => {
    const list = [...matching([...c.instances.values()].filter((i) => i.state !== "terminated" || find !== ""), find)].sort(byNeed);
    const by = columns[sort.replace("-", "")]?.value;
    return by === undefined ? list : sortedBy(list, by, sort.startsWith("-"));
  }, [c.instances, c.hostOf, c.troubles, find, sort, /cpu|memory/.test(sort) && loads, shapes]);
  const selected = shown.filter((i) => chosen.has(i.id)); // hidden rows are never selected

  const rowMenu = (i: Instance): VNode => (
    <Menu label={words.actionsOf(i.name || i.id)} items={[
      { name: words.actions.console, to: consoleLink(i) },
      verbItem("start", i, run),
      ...usualItems(i, run),
      verbItem("terminate", i, run),
    ]} />
  );
  return (
    <div class="instances">
      <div class="head"><h1>{w.title}</h1><span class="quiet">{w.where}</span>{c.session?.operator === true && <a href={fleetLink()}>{w.allAccounts}</a>}</div>
      <Imports />
      {c.failure !== null && c.instances.size === 0 ? null : c.loaded && c.instances.size === 0 ? <Empty /> : <>
        <div class="tools">
          <div class="row wrap">
            <input class="input narrow" type="search" value={find} placeholder={w.filter} aria-label={w.filter} onInput={(e) => setQuery("find", e.currentTarget.value)} />
            <span class="push row"><span class="quiet matches" role="status">{(c.loaded || shown.length > 0) && w.match(shown.length)}</span>{menu}<span class="p2"><Copy text={() => instancesAsCSV(shown)}>{w.csv}</Copy></span></span>
          </div>
          <div class="tray" hidden={selected.length === 0}>
            <b>{w.selected(selected.length)}</b>
            {/* A selection ends with its action, so that the next action does not include these rows by mistake. */}
            {selected.length > 0 && <SelectionActions on={selected} done={() => choose([])} />}
            <span class="push row p2"><button class="btn plain small" onClick={() => choose(shown.map((i) => i.id))}>{w.all(shown.length)}</button><button class="btn plain small" onClick={() => choose([])}>{w.clear}</button></span>
          </div>
          <ErrorMessage of={error} />
        </div>
        {shown.length === 0 && c.loaded ? <p class="quiet">{w.noMatch}</p> : (
          <Rows rows={shown} head={<><td class="choice"><span class="said">{pageWords.sheet.selected}</span></td>{seen.map(([key, col]) => <Heading key={key} name="sort" column={key} title={col.title} kind={col.kind} />)}<td /></>} line={(i, n) => (
            <tr key={i.id} aria-rowindex={n} aria-selected={chosen.has(i.id)} class={c.changed.has(i.id) ? "changed" : ""}>
              <td><input type="checkbox" class="check" aria-label={pageWords.sheet.select(i.name || i.id)} checked={chosen.has(i.id)} onChange={() => toggle(i.id)} /></td>
              {seen.map(([key, col]) => <td key={key} class={col.kind}>{col.cell?.(i) ?? col.value(i)}</td>)}
              <td class="num deeds">{rowMenu(i)}</td>
            </tr>
          )} />
        )}
      </>}
    </div>
  );
}
