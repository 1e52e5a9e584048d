import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { ec2, type Params } from "../data/api.ts";
import { byNeed, cloud, matching, useCloud, type Instance } from "../data/cloud.ts";
import { fleetLink } from "../data/fleet.ts";
import { useLoaded } from "../data/hooks.ts";
import { confirm } from "../parts/form.ts";
import { Imports } from "../parts/jobs.tsx";
import { Named } from "../parts/mark.tsx";
import { Command, Copy, Dialog, ErrorMessage, useWork } from "../parts/parts.tsx";
import { go, setQuery, useRoute } from "../parts/route.ts";
import { Rows } from "../parts/rows.tsx";
import { Heading, csv, useChoice, useColumns } from "../parts/sheet.tsx";
import { moment, natural, since, words } from "../words.ts";

const w = words.instances;

/** Leads to the first instance, by way of an image if there is none. */
export function Empty(): VNode {
  const c = useCloud();
  const someImages = async (r: string): Promise<unknown[]> => (await ec2(r, "DescribeImages", { MaxResults: 5 })).list("imagesSet");
  const [images] = useLoaded(() => c.inAllRegions(someImages), [c.rest]); // the launch form shows why images cannot be listed
  const needsImage = images?.length === 0;
  return (
    <div class="empty">
      <h2>{w.none}</h2>
      {needsImage && <p>{w.needsImage}</p>}
      <div class="row wrap">
        {!needsImage && <a class="btn main" href="/launch">{w.first}</a>}
        <a class={needsImage ? "btn main" : "btn"} href="/images">{w.getImage}</a>
      </div>
      <p class="quiet">{w.shell}</p>
      <Command text="mica launch debian/12 web" />
    </div>
  );
}

/** A guest's screen as it was when its row came into view. */
function Screenshot({ i }: { i: Instance }): VNode {
  const load = async (): Promise<string> => (i.state === "running" ? (await ec2(i.region, "GetConsoleScreenshot", { InstanceId: i.id })).text("imageData") : "");
  const [picture = ""] = useLoaded(load, [i.state], { clear: true, delay: 300 }); // the delay spares rows that scroll by
  return <span class="shot">{picture !== "" && <a href={`/instances/${i.id}/screen`}><img src={`data:image/jpeg;base64,${picture}`} alt={w.screenOf(i.name || i.id)} /></a>}</span>;
}

interface Column {
  readonly title: string;
  /** From which width on it is left out. */
  readonly kind: string;
  readonly text: (i: Instance) => string;
  readonly cell?: (i: Instance) => VNode;
}

const hostOf = (i: Instance): string => cloud.hosts.find((h) => h.ID === cloud.hostOf.get(i.id))?.Name ?? "";

const columns: Readonly<Record<string, Column>> = {
  name: { title: "Name", kind: "", text: (i) => i.name, cell: (i) => <><Named i={i} /><span class="sub">{i.address || i.ipv6}{i.why !== "" && ` · ${i.why}`}</span></> },
  screen: { title: "Screen", kind: "p2", text: () => "", cell: (i) => <Screenshot i={i} /> },
  id: { title: "ID", kind: "p4", text: (i) => i.id, cell: (i) => <span class="id">{i.id}</span> },
  up: {
    title: "Uptime or status", kind: "p2 up", text: (i) => i.since.toISOString(),
    cell: (i) => (i.state === "running" ? <time class="faint" title={moment(i.since)}>{w.up(since(i.since))}</time> : <span class={i.state === "failed" ? "poor" : "quiet"} title={i.why}>{i.why}</span>),
  },
  address: { title: "Private IP", kind: "p2", text: (i) => i.address },
  public: { title: "Public IP", kind: "p3", text: (i) => i.publicAddress },
  host: { title: "Host", kind: "p3 quiet", text: hostOf },
  zone: { title: "Zone", kind: "p3 quiet", text: (i) => i.zone },
  type: { title: "Type", kind: "p3 quiet", text: (i) => i.type },
  image: { title: "Image", kind: "p2 quiet", text: (i) => i.image },
  vpc: { title: "VPC", kind: "p2 quiet", text: (i) => i.vpc },
};

const table = (list: readonly Instance[]): string => csv([["name", "id", "state", "address", "public", "zone", "type", "launched"], ...list.map((i) => [i.name, i.id, i.state, i.address, i.publicAddress, i.zone, i.type, i.since.toISOString()])]);

export function Instances(): VNode {
  const c = useCloud();
  const query = useRoute().searchParams;
  const find = query.get("find") ?? "", sort = query.get("sort") ?? "";
  const [chosen, toggle, choose] = useChoice();
  const offered = Object.entries(columns).filter(([key]) => key !== "host" || c.session?.operator === true);
  const [wanted, menu] = useColumns("instances", offered.map(([, col]) => col.title), ["Screen", "Image", "VPC"]);
  const seen = offered.filter(([, col]) => wanted(col.title));
  const shown = useMemo(() => {
    const list = [...matching([...c.instances.values()].filter((i) => i.state !== "terminated" || find !== ""), find)];
    const by = columns[sort.replace("-", "")]?.text;
    return by === undefined ? list.sort(byNeed) : list.sort((a, b) => natural(by(a), by(b)) * (sort.startsWith("-") ? -1 : 1));
  }, [c.instances, c.hostOf, find, sort]);
  const selected = shown.filter((i) => chosen.has(i.id)); // never what one does not see
  return (
    <>
      <div class="head"><h1>{w.title}</h1><span class="quiet">{w.where}</span>{c.session?.operator === true && <a href={fleetLink()}>{w.allAccounts}</a>}</div>
      <Imports />
      {c.failure !== null && c.instances.size === 0 ? null : c.loaded && c.instances.size === 0 ? <Empty /> : <>
        <div class="tools">
          <div class="row wrap">
            <input class="input narrow" type="search" value={find} placeholder={w.filter} aria-label={w.filter} onInput={(e) => setQuery("find", e.currentTarget.value)} />
            <span class="push row"><span class="quiet" role="status">{(c.loaded || shown.length > 0) && w.match(shown.length)}</span>{menu}<span class="p2"><Copy text={() => table(shown)}>{w.csv}</Copy></span></span>
          </div>
          <div class="tray" hidden={selected.length === 0}>
            <b>{w.selected(selected.length)}</b><Actions on={selected} />
            <span class="push row p2"><button class="btn plain small" onClick={() => choose(shown.map((i) => i.id))}>{w.all(shown.length)}</button><button class="btn plain small" onClick={() => choose([])}>{w.clear}</button></span>
          </div>
        </div>
        {shown.length === 0 && c.loaded ? <p class="quiet">{w.noMatch}</p> : (
          <Rows rows={shown} head={<><td class="choice"><span class="said">{words.sheet.selected}</span></td>{seen.map(([key, col]) => <Heading key={key} name="sort" column={key} title={col.title} kind={col.kind} />)}</>} line={(i, n) => (
            <tr key={i.id} aria-rowindex={n} aria-selected={chosen.has(i.id)} class={c.changed.has(i.id) ? "changed" : ""}>
              <td><input type="checkbox" class="check" aria-label={words.sheet.select(i.name || i.id)} checked={chosen.has(i.id)} onChange={() => toggle(i.id)} /></td>
              {seen.map(([key, col]) => <td key={key} class={col.kind}>{col.cell?.(i) ?? col.text(i)}</td>)}
            </tr>
          )} />
        )}
      </>}
    </>
  );
}

/** What can be done with instances. Each region is asked once. */
export function Actions({ on, gone }: { on: readonly Instance[]; gone?: () => void }): VNode {
  const [busy, error, run] = useWork();
  const [ending, end] = useState(false);
  const send = async (action: string, more: Params = {}): Promise<void> => {
    const by = new Map<string, string[]>();
    for (const i of on) by.set(i.region, [...(by.get(i.region) ?? []), i.id]);
    for (const [region, ids] of by) await ec2(region, action, { InstanceId: ids, ...more });
    await cloud.some(on.map((i) => i.id));
    end(false);
    if (action === "TerminateInstances") gone?.();
  };
  const each = (action: string): void => run(() => send(action));
  const names = on.map((i) => i.name || i.id);
  const stop = (): void => confirm({
    action: words.stop.go(on.length), text: words.stop.what(names),
    fields: [{ kind: "check", name: "force", label: words.stop.force, help: words.stop.forceHelp }],
    run: (v) => send("StopInstances", { Force: v.checked("force") || undefined }),
  });
  const reboot = (): void => confirm({ action: words.reboot.go(on.length), text: words.reboot.what(names), run: () => send("RebootInstances") });
  const can = (...states: readonly string[]): boolean => on.some((i) => states.includes(i.state));
  const volumes = on.reduce((n, i) => n + i.volumes.filter((v) => v.goes).length, 0);
  return (
    <>
      {can("stopped", "failed") && <button class="btn small" disabled={busy} onClick={() => each("StartInstances")}>{words.actions.start}</button>}
      {can("running", "pending", "stopping") && <button class="btn small" disabled={busy} onClick={stop}>{words.actions.stop}…</button>}
      {can("running") && <button class="btn small" disabled={busy} onClick={reboot}>{words.actions.reboot}…</button>}
      {can("running", "pending", "stopping", "stopped", "failed") && <button class="btn small danger" disabled={busy} onClick={() => end(true)}>{words.actions.terminate}…</button>}
      {!ending && <ErrorMessage of={error} />}
      {ending && (
        <Dialog label={words.terminate.title(on.length)} onClose={() => end(false)}>
          <div class="again">
            <h2>{words.terminate.title(on.length)}</h2>
            <p class="names">{on.slice(0, 20).map((i) => <Named i={i} />)}{on.length > 20 && ` and ${on.length - 20} more`}</p>
            <p>{words.terminate.what(volumes)}</p>
            <ErrorMessage of={error} />
            <div class="row"><button class="btn main danger" disabled={busy} onClick={() => each("TerminateInstances")}>{words.terminate.go(on.length)}</button><button class="btn" onClick={() => end(false)}>{words.terminate.cancel}</button></div>
          </div>
        </Dialog>
      )}
    </>
  );
}

export const toInstances = (): void => go("/instances");
