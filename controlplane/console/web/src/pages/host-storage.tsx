/** On the Hosts page: each host's pools and drives. */
import type { VNode } from "preact";
import type { Host } from "../data/types.gen.ts";
import { textOf } from "../parts/cell-values.ts";
import { Condition, Mark } from "../parts/mark.tsx";
import { Meter } from "../parts/parts.tsx";
import { useSorted } from "../parts/sorted.tsx";
import { poolWords as w } from "../words/hosts.ts";

type Pool = NonNullable<Host["Pools"]>[number];

const defaultPool = (h: Host): Pool =>
  ({ Name: "default", Path: "", Types: null, DiskMiB: h.DiskMiB, FreeMiB: h.FreeMiB, GrowthMiB: h.GrowthMiB, Problem: "" });

const Warning = ({ text }: { text: string }): VNode => <span class="state"><Mark is="warn" />{text}</span>;

function poolState(h: Host, p: Pool): VNode {
  if (!h.Up) return <Condition is="stopped">{w.hostDown}</Condition>;
  if (p.Problem !== "") return <><Condition is="failed">{w.unavailable}</Condition><p class="why">{p.Problem}</p></>;
  return h.FullPools?.includes(p.Name) === true ? <Warning text={w.full} /> : <Condition is="running">{w.available}</Condition>;
}

/** It is empty unless a host has added a pool, because the list of hosts shows the default pools. */
export function Pools({ hosts }: { hosts: readonly Host[] }): VNode | null {
  const [headings, pools] = useSorted("pools", hosts.flatMap((h) => [defaultPool(h), ...h.Pools ?? []].map((p) => ({ h, p }))), [
    [w.pool, ({ h, p }) => w.on(p.Name, h.Name)], [w.state, ({ h, p }) => textOf(poolState(h, p))], [w.space, ({ p }) => p.FreeMiB],
    [w.types, ({ p }) => p.Types?.join(), "p2"], [w.path, ({ p }) => p.Path, "p3"],
  ]);
  if (hosts.every((h) => h.Pools === undefined)) return null;
  return (
    <section>
      <h2>{w.pools}</h2>
      <table class="table">
        <thead><tr>{headings}</tr></thead>
        <tbody>
          {pools.map(({ h, p }) => (
            <tr key={`${h.ID}/${p.Name}`}>
              <td class="tall">{w.on(p.Name, h.Name)}</td>
              <td class="tall">{poolState(h, p)}</td>
              <td class="tall">{p.DiskMiB > 0 && <><Meter share={1 - p.FreeMiB / p.DiskMiB} /><p class="why">{w.free(p.FreeMiB, p.DiskMiB)}</p></>}</td>
              <td class="p2">{p.Path === "" ? w.otherTypes : p.Types?.join(", ")}</td>
              <td class="p3 quiet tall"><p class="reason">{p.Path}</p></td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

const driveHealth = (health: string): VNode => (health === "warning" ? <Warning text={health} />
  : <Condition is={health === "ok" ? "running" : health === "failing" ? "failed" : "stopped"}>{health}</Condition>);

export function Drives({ hosts }: { hosts: readonly Host[] }): VNode | null {
  const [headings, drives] = useSorted("drives", hosts.flatMap((h) => (h.Drives ?? []).map((d) => ({ h, d }))), [
    [w.drive, ({ h, d }) => w.on(d.Device, h.Name)], [w.health, ({ d }) => d.Health], [w.model, ({ d }) => d.Model, "p2"], [w.serial, ({ d }) => d.Serial, "p3"],
  ]);
  if (hosts.every((h) => h.Drives === undefined)) return null;
  return (
    <section>
      <h2>{w.drives}</h2>
      <table class="table">
        <thead><tr>{headings}</tr></thead>
        <tbody>
          {drives.map(({ h, d }) => (
            <tr key={`${h.ID}/${d.Device}`}>
              <td class="tall">{w.on(d.Device, h.Name)}</td>
              <td class="tall">{driveHealth(d.Health)}{d.Detail !== "" && <p class="why">{d.Detail}</p>}</td>
              <td class="p2">{d.Model}</td>
              <td class="p3 quiet">{d.Serial}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
