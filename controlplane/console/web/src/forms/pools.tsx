/** Forms that add, change and remove a host's pools, and move volumes. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { cloud, hostName } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import type { Host, HostVolume, Pool, PoolChange, VolumePlace } from "../data/types.gen.ts";
import { Finding } from "../parts/findings.tsx";
import { choicesOf, type Choice, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { poolWords as w } from "../words/pools.ts";

export type HostPool = NonNullable<Host["Pools"]>[number];

export const hostChoices = async (wanted: (h: Host) => boolean = () => true): Promise<Choice[]> =>
  (await cloud.knownHosts()).filter(wanted).map((h) => ({ value: h.ID, label: h.Name }));

/** Offers all hosts, or only the one whose page has opened the form. */
const hostField = (only?: Host): FormField => ({
  kind: "select", name: "host", label: w.host,
  choices: () => hostChoices((h) => only === undefined || h.ID === only.ID),
});

const allPools = (): Promise<Pool[]> => json("operator/pools");

/** Every volume type goes to some pool of each host, so the server's list has them all. */
const typesField = (initial: readonly string[]): FormField => ({
  kind: "several", name: "types", label: w.types, help: w.typesHelp, optional: true, initial,
  choices: async () => choicesOf([...new Set((await allPools()).flatMap((p) => p.types ?? []))].sort()),
});

async function planPool(host: string, name: string, change: string, types: readonly string[] = []): Promise<VNode> {
  const query = new URLSearchParams([["change", change], ...types.map((type) => ["type", type])]);
  const after = await json<Pool[]>(`operator/hosts/${host}/pools/${encodeURIComponent(name)}/plan?${query}`);
  return (
    <>
      <p>{w.afterwards}</p>
      <ul>{after.map((p) => <li key={p.name}><b>{p.name}</b>: {w.takes(p.types ?? [])}</li>)}</ul>
    </>
  );
}

function warnOfDefaultDisk(done: PoolChange, path: string, work: Work): void {
  if (done.on_default_disk === true) work.show(<Finding is="warn">{w.onDefaultDisk(path)}</Finding>);
}

export const addPoolForm = (host?: Host): Form => ({
  action: w.add,
  text: w.adds,
  fields: [
    hostField(host),
    { kind: "text", name: "name", label: w.name, placeholder: "bulk" },
    { kind: "text", name: "path", label: w.path, placeholder: "/mnt/hdd" },
    typesField([]),
  ],
  preview: async (v) => <>{await planPool(v.text("host"), v.text("name"), "add", v.list("types"))}<p class="why">{w.checksLater}</p></>,
  run: async (v, work) => {
    const name = encodeURIComponent(v.text("name"));
    const settings = { path: v.text("path"), types: v.list("types") };
    const done = await json<PoolChange>(`operator/hosts/${v.text("host")}/pools/${name}`, "POST", settings);
    warnOfDefaultDisk(done, settings.path, work);
  },
});

export const changePoolForm = (h: Host, p: HostPool): Form => ({
  action: w.changePool(w.on(p.Name, h.Name)),
  submit: w.save,
  fields: [
    typesField(p.Types ?? []),
    { kind: "text", name: "path", label: w.path, help: w.pathHelp, initial: p.Path },
  ],
  preview: (v) => planPool(h.ID, p.Name, "set", v.list("types")),
  run: async (v, work) => {
    if (!v.changed("types", "path")) return;

    const settings = {
      ...(v.changed("types") && { types: v.list("types") }),
      ...(v.changed("path") && { path: v.text("path") }),
    };
    const done = await json<PoolChange>(`operator/hosts/${h.ID}/pools/${p.Name}`, "PATCH", settings);
    if (v.changed("path")) warnOfDefaultDisk(done, v.text("path"), work);
  },
});

const volumesOf = (host: string): Promise<HostVolume[]> => json(`operator/hosts/${host}/volumes`);

export const removePoolForm = (h: Host, p: HostPool): Form => ({
  action: w.removePool(w.on(p.Name, h.Name)),
  submit: w.remove,
  danger: true,
  fields: [{ kind: "check", name: "lost", label: w.lost, help: w.lostHelp }],
  preview: async (v) => {
    const lost = v.checked("lost");
    const plan = await planPool(h.ID, p.Name, lost ? "remove-lost" : "remove");
    const volumes = (await volumesOf(h.ID)).filter((volume) => volume.pool === p.Name).length;
    if (volumes > 0 && !lost) throw new Error(w.stillHas(volumes));

    return <>{volumes > 0 && <Finding is="warn">{w.loses(volumes)}</Finding>}{plan}</>;
  },
  run: (v) => json(`operator/hosts/${h.ID}/pools/${p.Name}?lost=${v.checked("lost")}`, "DELETE"),
});

export const volumeName = (v: HostVolume): string => `${v.name ?? v.volume} ${v.device ?? ""}`.trim();

/** A destination's value is the query of the move's plan. */
async function destinations(v: Values): Promise<Choice[]> {
  const from = cloud.hostsByID.get(v.text("host"));
  if (from === undefined || v.text("volume") === "") return [];

  const now = await json<VolumePlace>(`operator/volumes/${v.text("volume")}/move`);
  const pools = ["default", ...(from.Pools ?? []).map((p) => p.Name)].filter((name) => name !== now.pool);
  const hosts = await hostChoices((h) => h.ID !== from.ID && h.Zone === from.Zone);
  return [
    ...pools.map((name) => ({ value: `pool=${name}`, label: w.toPool(name) })),
    ...hosts.map(({ value, label }) => ({ value: `to=${value}`, label: w.toHost(label) })),
  ];
}

export const moveToPool = (volume: string, pool: string): Promise<unknown> => json(`operator/volumes/${volume}/pool/${pool}`, "POST");

/** With `pool`, the form offers only that pool's volumes. */
export const moveVolumeForm = (host?: Host, pool?: string): Form => ({
  action: w.move,
  text: w.moves,
  fields: [
    hostField(host),
    {
      kind: "select", name: "volume", label: w.volume, dependsOn: ["host"], none: w.noVolumes,
      choices: async (v) => (v.text("host") === "" ? [] : await volumesOf(v.text("host")))
        .filter((volume) => pool === undefined || volume.pool === pool)
        .map((volume) => ({
          value: volume.volume,
          label: `${volumeName(volume)}, ${volume.size_gib} GiB, ${accountName(volume.account)} (${volume.volume})`,
        })),
    },
    { kind: "select", name: "to", label: w.destination, dependsOn: ["host", "volume"], none: w.noDestination, choices: destinations },
  ],
  preview: async (v) => {
    if (v.text("volume") === "" || v.text("to") === "") return null; // the fields say what is missing
    const place = await json<VolumePlace>(`operator/volumes/${v.text("volume")}/move-plan?${v.text("to")}`);
    const name = hostName(place.host);
    return <p>{v.text("to").startsWith("pool=") ? w.willBeIn(place.to_pool ?? place.pool, name) : w.willBeOn(name)}</p>;
  },
  run: (v) => {
    const toPool = new URLSearchParams(v.text("to")).get("pool");
    if (toPool !== null) return moveToPool(v.text("volume"), toPool);
    return json(`operator/volumes/${v.text("volume")}/move?${v.text("to")}`, "POST");
  },
});
