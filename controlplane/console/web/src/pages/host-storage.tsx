/** The pools and drives of some hosts, for the Pools page and for a host's page. */
import type { VNode } from "preact";
import type { Host } from "../data/types.gen.ts";
import { addPoolForm, changePoolForm, moveVolumeForm, removePoolForm, type HostPool } from "../forms/pools.tsx";
import { textOf } from "../parts/cell-values.ts";
import { openForm } from "../parts/form.ts";
import { openMachineForm } from "../parts/machine-access.tsx";
import { Condition, Mark } from "../parts/mark.tsx";
import { Menu } from "../parts/menu.tsx";
import { Meter, Part } from "../parts/parts.tsx";
import { useSorted } from "../parts/sorted.tsx";
import { natural, words } from "../words.ts";
import { poolWords as w } from "../words/pools.ts";

const defaultPool = (h: Host): HostPool =>
  ({ Name: "default", Path: "", Types: null, DiskMiB: h.DiskMiB, FreeMiB: h.FreeMiB, GrowthMiB: h.GrowthMiB, Problem: "" });

const byName = (hosts: readonly Host[]): Host[] => hosts.toSorted((a, b) => natural(a.Name, b.Name));

export const poolsOf = (hosts: readonly Host[]): { h: Host; p: HostPool }[] =>
  byName(hosts).flatMap((h) => [defaultPool(h), ...h.Pools ?? []].map((p) => ({ h, p })));

export const HostLink = ({ id, name }: { id: string; name: string }): VNode => <a href={`/hosts/${id}`}>{name}</a>;

const Warning = ({ text }: { text: string }): VNode => <span class="state"><Mark is="warn" />{text}</span>;

function poolState(h: Host, p: HostPool): VNode {
  if (!h.Up) return <Condition is="stopped">{w.hostDown}</Condition>;
  if (p.Problem !== "") return <><Condition is="failed">{w.unavailable}</Condition><p class="why reason">{p.Problem}</p></>;
  return h.FullPools?.includes(p.Name) === true ? <Warning text={w.full} /> : <Condition is="running">{w.available}</Condition>;
}

function Space({ p }: { p: HostPool }): VNode {
  if (p.DiskMiB === 0) return <span class="faint">{w.unknownSize}</span>;
  return <div class="space"><Meter share={1 - p.FreeMiB / p.DiskMiB} /><span class="why">{w.free(p.FreeMiB, p.DiskMiB)}</span></div>;
}

function PoolMenu({ h, p }: { h: Host; p: HostPool }): VNode {
  const added = p.Path !== "";
  return (
    <Menu label={words.actionsOf(w.on(p.Name, h.Name))} items={[
      { name: `${w.move}…`, run: () => openForm(moveVolumeForm(h, p.Name)) },
      !added && h.Storage === "" && { name: `${w.add}…`, run: () => openMachineForm(addPoolForm(h)) },
      added && { name: `${w.change}…`, run: () => openMachineForm(changePoolForm(h, p)) },
      added && { name: `${w.remove}…`, danger: true, run: () => openForm(removePoolForm(h, p)) },
    ]} />
  );
}

export function Pools({ hosts }: { hosts: readonly Host[] }): VNode {
  const [headings, pools] = useSorted("pools", poolsOf(hosts), [
    [w.pool, ({ h, p }) => w.on(p.Name, h.Name)],
    [w.state, ({ h, p }) => textOf(poolState(h, p))],
    [w.space, ({ p }) => p.FreeMiB],
    [w.types, ({ p }) => p.Types?.join(), "p2"],
    [w.path, ({ h, p }) => h.Storage || p.Path, "p3"],
  ]);
  return (
    <Part title={w.pools}>
      <table class="table">
        <thead><tr>{headings}<td /></tr></thead>
        <tbody>
          {pools.map(({ h, p }) => (
            <tr key={`${h.ID}/${p.Name}`}>
              <td class="tall"><b>{p.Name}</b> on <HostLink id={h.ID} name={h.Name} /></td>
              <td class="tall">{poolState(h, p)}</td>
              <td class="tall"><Space p={p} /></td>
              <td class="p2 tall">{p.Path === "" ? w.otherTypes : p.Types?.join(", ")}</td>
              <td class="p3 quiet tall"><p class="reason">{h.Storage === "" ? p.Path : w.shared(h.Storage)}</p></td>
              <td class="num deeds"><PoolMenu h={h} p={p} /></td>
            </tr>
          ))}
        </tbody>
      </table>
    </Part>
  );
}

function driveHealth(health: string): VNode {
  if (health === "warning") return <Warning text={health} />;
  return <Condition is={health === "ok" ? "running" : health === "failing" ? "failed" : "stopped"}>{health}</Condition>;
}

/** It is empty if no host reports a drive. */
export function Drives({ hosts }: { hosts: readonly Host[] }): VNode | null {
  const [headings, drives] = useSorted("drives", byName(hosts).flatMap((h) => (h.Drives ?? []).map((d) => ({ h, d }))), [
    [w.drive, ({ h, d }) => w.on(d.Device, h.Name)],
    [w.health, ({ d }) => d.Health],
    [w.model, ({ d }) => d.Model, "p2"],
    [w.serial, ({ d }) => d.Serial, "p3"],
  ]);
  if (drives.length === 0) return null;
  return (
    <Part title={w.drives}>
      <table class="table">
        <thead><tr>{headings}</tr></thead>
        <tbody>
          {drives.map(({ h, d }) => (
            <tr key={`${h.ID}/${d.Device}`}>
              <td class="tall"><b>{d.Device}</b> on <HostLink id={h.ID} name={h.Name} /></td>
              <td class="tall">{driveHealth(d.Health)}{d.Detail !== "" && <p class="why">{d.Detail}</p>}</td>
              <td class="p2">{d.Model}</td>
              <td class="p3 quiet">{d.Serial}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Part>
  );
}
