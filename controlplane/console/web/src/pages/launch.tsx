/** The launch form: its state, its summary and its button. The fields are in launch-fields.tsx. */
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { useCloud } from "../data/cloud.ts";
import { ownerText } from "../data/image-choice.ts";
import { importFromCatalog } from "../data/image-offer.ts";
import {
  emptyDraft, forgetLaunchDraft, keepLaunchDraft, newKey, pastedKey, startFrom, startFromKept, startIn, type Draft, type Start,
} from "../data/launch-draft.ts";
import { offerOf, type Offer } from "../data/launch-offer.ts";
import { Launcher, addKey, paramsOf, resolve, saveTemplate, whoReaches, type Resolved } from "../data/launch.ts";
import { namesOf } from "../data/numbering.ts";
import { tools, type Order, type Tool } from "../data/tools.ts";
import { Facts } from "../parts/layout.tsx";
import { Copy, ErrorMessage, Meter, Part, useWork } from "../parts/parts.tsx";
import { go, useRoute } from "../parts/route.ts";
import { words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { sizeWords } from "../words/instance-settings.ts";
import { launchWords as w } from "../words/launch.ts";
import { AutoStopFields } from "./auto-stop.tsx";
import { DeviceFields } from "./devices.tsx";
import { FirstBoot, General, NetworkFields } from "./launch-fields.tsx";
import { Images } from "./launch-images.tsx";
import { LANFields } from "./launch-lan.tsx";
import { SizeFields } from "./launch-size.tsx";
import { Plan } from "./plan.tsx";

/** The offer until a region's offer is loaded. */
const noOffer: Offer = {
  region: "", images: [], architectures: [], sizes: [], keys: [], subnets: [], groups: [], lans: [], profiles: [], customTypes: false,
};

const addsKey = (d: Draft): boolean => d.key === newKey || d.key === pastedKey;

/** Saves the form as a launch template. */
function Template({ order, save }: { order: Order; save: (name: string) => Promise<void> }): VNode {
  const [name, setName] = useState<string | null>(null);
  const [saved, setSaved] = useState("");
  const [busy, error, run] = useWork();
  const t = pageWords.templates;
  if (name === null) {
    const begin = (): void => setName(order.name.replace(/[^\w()./-]+/g, "-").slice(0, 128));
    return <div><button type="button" class="btn plain" onClick={begin}>{t.save}</button><span class="quiet" role="status">{saved}</span></div>;
  }
  const submit = (): void => run(async () => {
    await save(name);
    setSaved(t.saved(name));
    setName(null);
  });
  const onEnter = (e: KeyboardEvent): void => {
    if (e.key === "Enter" && !e.ctrlKey && !busy && name !== "") submit();
  };
  // The attribute form detaches the field from the launch form, which Enter would otherwise submit.
  return (
    <div class="stack">
      <div class="row">
        <input class="input" form="none" aria-label={t.name} placeholder={t.name} value={name}
          onInput={(e) => setName(e.currentTarget.value)} onKeyDown={onEnter} />
        <button type="button" class="btn" disabled={busy || name === ""} onClick={submit}>{t.save}</button>
      </div>
      {order.newGroup !== null && <p class="why">{t.noGroup}</p>}
      <ErrorMessage of={error} />
    </div>
  );
}

/** The launch as code for other tools. The code never contains the console password. */
function Code({ order, draft }: { order: Order; draft: Draft }): VNode {
  const [tool, setTool] = useState<Tool>("AWS CLI");
  const code = (addsKey(draft) ? `# ${w.keyOmitted}\n` : "") + (draft.password !== "" ? `# ${w.passwordOmitted}\n` : "") + tools[tool](order);
  return (
    <div class="same">
      <div class="row">
        <span class="faint">{words.same}</span>
        <select aria-label={words.same} onChange={(e) => setTool(e.currentTarget.value as Tool)}>{Object.keys(tools).map((t) => <option>{t}</option>)}</select>
        <span class="push"><Copy text={() => code} /></span>
      </div>
      <pre class="out" tabIndex={0}>{code}</pre>
    </div>
  );
}

/** What the launch would create, and who could connect to it. `quiet` hides a refusal. */
function Summary({ draft, offer, resolved, quiet }: { draft: Draft; offer: Offer; resolved: Resolved; quiet: boolean }): VNode | null {
  const { order, size, invalid } = resolved;
  if (invalid !== null) return <ErrorMessage of={invalid} />;
  const image = offer.images.find((i) => i.id === draft.image);
  if (image === undefined) return offer.region === "" ? null : <p class="why">{w.selectImage}</p>;
  if (size === null) return null;

  const params = paramsOf(addsKey(draft) ? { ...order, key: "" } : order);
  const names = order.numbering === null ? [] : namesOf(order.numbering, order.count);
  const takes = sizeWords.size(size.vcpus * order.count, size.memory * order.count);
  const named = `${image.name || image.id} (${ownerText(image)})`;
  return (
    <>
      {image.origin === "catalog" // the server can plan a launch only from an image that exists
        ? <><Facts of={[[words.instances.title, order.count], [w.image, named], [w.takes, takes]]} /><p class="why">{w.willImport}</p></>
        : <Plan region={offer.region} params={params} names={names} image={named} takes={takes} quiet={quiet} />}
      {image.origin === "shared" && <p class="notice warn">{w.sharedImage}</p>}
      {(image.origin === "backup" || image.origin === "snapshot") && <p class="notice warn">{w.copiedImage}</p>}
      <p class="why">{whoReaches(draft, offer, order)}</p>
      {draft.key === newKey && <p class="why">{w.saves(`${order.key}.pem`)}</p>}
    </>
  );
}

function LaunchForm({ query }: { query: URLSearchParams }): VNode {
  const regions = useCloud().regions;
  const [{ offer, notes }, setStart] = useState<Omit<Start, "values">>({ offer: noOffer, notes: [] });
  const [draft, setDraft] = useState(emptyDraft);
  const [edited, setEdited] = useState(false);
  const [restored, setRestored] = useState(false);
  const [importing, setImporting] = useState<{ name: string; percent: number } | null>(null);
  const [launcher] = useState(() => new Launcher());
  const [leaving] = useState(() => new AbortController());
  const [busy, error, run] = useWork();

  const set = (change: Partial<Draft>): void => {
    setEdited(true);
    setDraft((d) => ({ ...d, ...change }));
  };
  const load = (start: Promise<Start>): void => run(async () => {
    const loaded = await start;
    setStart(loaded);
    setDraft((d) => ({ ...d, ...loaded.values }));
  });
  const reload = async (): Promise<void> => setStart({ notes, offer: await offerOf(offer.region, draft.image) });
  const startOver = (): void => {
    forgetLaunchDraft(query);
    setEdited(false);
    setRestored(false);
    setDraft(emptyDraft);
    load(startFrom(query));
  };

  useEffect(() => {
    const kept = startFromKept(query);
    setRestored(kept !== null);
    load(kept ?? startFrom(query));
    return () => leaving.abort();
  }, []);
  useLayoutEffect(() => {
    if (edited && offer.region !== "" && launcher.launched.length === 0) keepLaunchDraft(query, offer.region, draft);
  }, [draft, offer.region]);

  const suffix = launcher.token.slice(-6);
  const resolved = resolve(draft, offer, suffix);
  const { order } = resolved;
  const fields = { draft, offer, set };
  const ready = !busy && draft.image !== "" && resolved.invalid === null;
  const list = `/instances?find=${encodeURIComponent(order.numbering?.prefix.slice(0, -1) ?? order.name)}`;

  /** Imports the chosen image if it is from the catalog. The order is resolved again, because the image decides its type and root device. */
  const withImage = async (): Promise<[Offer, Order]> => {
    const wanted = offer.images.find((i) => i.id === draft.image);
    if (wanted?.origin !== "catalog") return [offer, order];

    const progress = (percent: number): void => setImporting({ name: wanted.name, percent });
    progress(0);
    const image = await importFromCatalog(offer.region, wanted, progress, leaving.signal).finally(() => setImporting(null));
    const next = await offerOf(offer.region, image);
    setStart({ notes, offer: next });
    set({ image });

    const again = resolve({ ...draft, image }, next, suffix);
    if (again.invalid !== null) throw again.invalid;
    return [next, again.order];
  };

  /** Creates the order's image and key pair, and adds the password's hash. */
  const prepare = async (): Promise<Order> => {
    const [current, ordered] = await withImage();
    const prepared = await launcher.withPassword(ordered, draft.password);
    if (!addsKey(draft)) return prepared;

    await addKey(current, ordered.key, draft);
    setStart({ notes, offer: { ...current, keys: [...current.keys, ordered.key] } });
    set({ key: ordered.key });
    return prepared;
  };

  const submit = (e: SubmitEvent): void => {
    e.preventDefault();
    if (ready) run(async () => {
      await launcher.launch(offer.region, await prepare()).finally(() => launcher.launched.length > 0 && forgetLaunchDraft(query));
      go(launcher.launched.length === 1 ? `/instances/${launcher.launched[0]}` : list);
    });
  };

  return (
    <>
      <div class="head"><h1>{w.title}</h1>{regions.length > 1 && (
        <select class="input narrow" aria-label={w.region} disabled={busy} value={offer.region} onChange={(e) => load(startIn(e.currentTarget.value))}>
          {regions.map((r) => <option>{r}</option>)}
        </select>
      )}</div>
      {notes.map((note) => <p class="why reason">{note}</p>)}
      {restored && (
        <p class="notice row" role="status">
          {words.form.restored}<button type="button" class="btn small push" disabled={busy} onClick={startOver}>{words.form.startOver}</button>
        </p>
      )}
      <form class="launch" onSubmit={submit} onKeyDown={(e) => { if (e.key === "Enter" && e.ctrlKey) e.currentTarget.requestSubmit(); }}>
        <div class="stack form">
          <General {...fields} />
          <Part title={w.image}><Images {...fields} /></Part>
          <SizeFields {...fields} size={resolved.size} />
          <NetworkFields {...fields}><LANFields {...fields} reload={reload} /></NetworkFields>
          <DeviceFields region={offer.region} chosen={draft.devices} set={(devices) => set({ devices })} />
          <FirstBoot {...fields} />
          <AutoStopFields value={draft.autoStop} set={(autoStop) => set({ autoStop })} />
        </div>
        <aside class="plan">
          <h2>{w.plan}</h2>
          <Summary draft={draft} offer={offer} resolved={resolved} quiet={error !== null} />
          {importing !== null && <div class="field" role="status">{w.importing(importing.name)}<Meter share={0} soon={importing.percent / 100} /></div>}
          <ErrorMessage of={error} />
          {error !== null && launcher.launched.length > 0 && <a href={list}>{w.showLaunched}</a>}
          <button class="btn main" disabled={!ready}>{w.go(order.count)} <kbd>Ctrl ⏎</kbd></button>
          <Template order={order} save={async (name) => saveTemplate(offer.region, name, await prepare())} />
          <Code order={order} draft={draft} />
        </aside>
      </form>
    </>
  );
}

export function Launch(): VNode {
  const route = useRoute();
  return <LaunchForm key={route.search} query={route.searchParams} />;
}
