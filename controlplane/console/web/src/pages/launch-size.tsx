/** The launch form's choice of a size. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { guestMemoryMiB } from "../data/hosts.ts";
import { capacityFor, fitsAHost, suggestedShapes, type Room, type Shape } from "../data/launch-sizes.ts";
import { needsOf } from "../data/launch.ts";
import { memoryText, sizeFor, sizeLabel, suitable, typedSize, type Size } from "../data/sizes.ts";
import { Field, Part } from "../parts/parts.tsx";
import { plural } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { sizeWords } from "../words/instance-settings.ts";
import { launchWords as w } from "../words/launch.ts";
import { memorySize } from "../words/sizes.ts";
import { bind, type Props } from "./launch-fields.tsx";

/** Returns the hosts that accept new instances, or null if the user cannot see hosts. */
function useRooms(region: string, arch: string): Room[] | null {
  const { hosts } = useCloud();
  if (hosts.length === 0) return null;

  return hosts
    .filter((h) => h.Up && !h.Cordoned && !h.Draining && h.Zone.startsWith(region) && h.Arch === arch)
    .map((h) => {
      const memory = guestMemoryMiB(h) * (h.MemoryPercent || 100) / 100;
      return { cpus: h.VCPUs, memory, free: memory - h.UsedMemoryMiB };
    });
}

/** A user who cannot see hosts learns only the CPUs of the largest host. There is no limit while that number is unknown. */
function useMostCPUs(region: string, arch: string): number {
  const [most] = useLoaded(async () => (region === "" ? 0 : json<number>(`most-cpus/${region}/${arch}`)), [region, arch]);
  return most || Infinity;
}

/** Free memory says nothing about free GPUs or dedicated cores. */
function roomText(s: Size, rooms: readonly Room[] | null): string {
  if (rooms === null || s.dedicated === true || s.gpus) return "";
  return fitsAHost(s, rooms) ? w.room(capacityFor(s, rooms)) : w.tooLarge;
}

/** The type list and the fields for vCPUs and memory follow each other. */
function OtherSize(p: Props & { size: Size | null; offered: readonly Size[]; rooms: readonly Room[] | null }): VNode {
  const { size, offered } = p;
  const sizes = size === null || offered.includes(size) ? offered : [size, ...offered];
  const select = (name: string): void => {
    const chosen = sizes.find((s) => s.name === name);
    if (chosen !== undefined) p.set(typedSize(chosen));
  };
  const label = (s: Size): string => [sizeLabel(s), roomText(s, p.rooms).toLowerCase()].filter(Boolean).join("; ");
  return (
    <div class="pair even">
      <div class="pair even">
        <Field label={sizeWords.vcpus}>{(id) => <input {...bind(p, "vcpus", id)} type="number" min={1} required />}</Field>
        <Field label={sizeWords.memory}>{(id) => <input {...bind(p, "memory", id)} placeholder={sizeWords.memoryHelp} required autocomplete="off" />}</Field>
      </div>
      <Field label={pageWords.details.type}>{(id) => (
        <select class="input" id={id} value={size?.name ?? ""} onInput={(e) => select(e.currentTarget.value)}>
          {sizes.map((s) => <option key={s.name} value={s.name}>{label(s)}</option>)}
        </select>
      )}</Field>
    </div>
  );
}

/** `size` is null while the fields for vCPUs and memory are invalid. */
export function SizeFields(p: Props & { size: Size | null }): VNode {
  const { draft, offer, size } = p;
  const needs = needsOf(draft, offer);
  const offered = suitable(offer.sizes, needs);
  const rooms = useRooms(offer.region, needs.arch);
  const mostCPUs = useMostCPUs(offer.region, needs.arch);
  const [wantsOther, setWantsOther] = useState(false);

  const typeOf = (s: Shape): Size[] => {
    const found = sizeFor({ type: "", vcpus: String(s.vcpus), memory: memoryText(s.memory) }, offer.sizes, needs, offer.customTypes);
    return found instanceof Error || !(offer.customTypes || offered.includes(found)) ? [] : [found];
  };
  const suggested = suggestedShapes((s) => typeOf(s).length > 0 && (rooms === null ? s.vcpus <= mostCPUs : fitsAHost(s, rooms))).flatMap(typeOf);
  const other = offer.region !== "" && (wantsOther || !suggested.some((s) => s.name === size?.name));
  const choose = (s: Size): void => {
    setWantsOther(false);
    p.set({ ...typedSize(s), type: "" }); // the type follows the image's architecture
  };

  return (
    <Part title={w.size}>
      <fieldset class="cards sizes">
        <legend class="said">{w.size}</legend>
        {suggested.map((s) => (
          <label key={s.name} class="card" title={s.name}>
            <input type="radio" name="size" checked={!other && s.name === size?.name} onChange={() => choose(s)} />
            <b>{plural(s.vcpus, "vCPU")}, {memorySize(s.memory)}</b>
            <span class="quiet">{roomText(s, rooms) || s.name}</span>
          </label>
        ))}
        <label class="card">
          <input type="radio" name="size" checked={other} onChange={() => setWantsOther(true)} />
          <b>{w.otherSize}</b>
          <span class="quiet">{w.otherSizeHelp}</span>
        </label>
      </fieldset>
      {/* The fields must stay when a typed value passes through a suggested size. */}
      {other && <div onFocusIn={() => setWantsOther(true)}><OtherSize {...p} offered={offered} rooms={rooms} /></div>}
      <div class="pair even">
        <Field label={w.disk}>{(id) => <input {...bind(p, "disk", id)} type="number" min={1} placeholder={w.imageSize} />}</Field>
      </div>
    </Part>
  );
}
