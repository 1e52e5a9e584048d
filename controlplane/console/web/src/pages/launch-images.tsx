/** The launch form's choice of an image. */
import { Disc3, HardDrive, History } from "lucide";
import type { VNode } from "preact";
import { mayPreselect, ownerText } from "../data/image-choice.ts";
import type { Image } from "../data/image-offer.ts";
import { Icon } from "../parts/icon.tsx";
import { Loading } from "../parts/layout.tsx";
import { launchWords as w } from "../words/launch.ts";
import type { Props } from "./launch-fields.tsx";

/** Each has a colour in styles/instances.css. */
const systems = /debian|ubuntu|fedora|rocky|alma|centos|alpine|\barch|suse|amazon|flatcar|freebsd|windows/;

/** Another account can name its image anything, so only a trusted image gets a system's badge. */
function Badge({ of }: { of: Image }): VNode {
  const trusted = mayPreselect(of) || of.origin === "catalog";
  const system = trusted ? (of.windows ? "windows" : systems.exec(of.name.toLowerCase())?.[0]) : undefined;
  if (system !== undefined) return <span class="badge" data-system={system} data-letter={system.charAt(0).toUpperCase()} aria-hidden="true" />;

  const isCopy = of.origin === "backup" || of.origin === "snapshot";
  return <span class="badge"><Icon of={isCopy ? History : of.iso ? Disc3 : HardDrive} /></span>;
}

/** Further trusted images are folded away with the untrusted images. */
const mostShown = 9;

export function Images({ draft, offer, set }: Props): VNode {
  if (offer.region === "") return <Loading />;

  const mixed = new Set([...offer.architectures, ...offer.images.map((i) => i.arch)]).size > 1;
  const card = (i: Image): VNode => (
    <label key={i.id} class="card pictured" title={[i.name, i.description, i.origin !== "catalog" && i.id].filter(Boolean).join("\n")}>
      <Badge of={i} />
      <b class="cut">{i.name || i.id}</b>
      <input type="radio" name="image" value={i.id} checked={i.id === draft.image} onChange={() => set({ image: i.id })} />
      <span class="quiet">{ownerText(i)}</span>
      {i.iso && <span class="quiet">{w.iso}</span>}
      {mixed && <span class="quiet cut">{offer.architectures.includes(i.arch) ? i.arch : w.noHosts(i.arch)}</span>}
    </label>
  );

  const first = offer.images.filter(mayPreselect).slice(0, mostShown);
  const catalog = offer.images.filter((i) => i.origin === "catalog");
  const others = offer.images.filter((i) => i.origin !== "catalog" && !first.includes(i));
  const folded = (title: string, images: readonly Image[], open: boolean): VNode | false => images.length > 0 && (
    <details open={open || images.some((i) => i.id === draft.image) || undefined}>
      <summary>{title}</summary>
      <div class="cards">{images.map(card)}</div>
    </details>
  );
  return (
    <fieldset class="stack">
      <legend class="said">{w.image}</legend>
      {first.length > 0 && <div class="cards">{first.map(card)}</div>}
      {first.length + others.length === 0 && <p>{w.noImage} <a href="/images">{w.getImage}</a></p>}
      {folded(w.catalog(catalog.length), catalog, first.length === 0)}
      {folded(w.otherImages(others.length), others, false)}
    </fieldset>
  );
}
