/** The storage of all hosts: its capacity, the pools and drives, and the volumes that are moving. */
import { Database, HardDrive, HeartPulse, PackageOpen } from "lucide";
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { hostName, useCloud } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Host, HostVolume, Pool } from "../data/types.gen.ts";
import { addPoolForm, moveToPool, moveVolumeForm, volumeName } from "../forms/pools.tsx";
import { confirm, openForm } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Loading, Tile } from "../parts/layout.tsx";
import { MachineAccessNotice, openMachineForm } from "../parts/machine-access.tsx";
import { explained } from "../parts/mark.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { Share } from "../parts/share.tsx";
import { count } from "../words.ts";
import { mib, poolWords as w } from "../words/pools.ts";
import { Drives, HostLink, Pools, poolsOf } from "./host-storage.tsx";

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

function Capacity({ hosts, volumes, moving }: { hosts: readonly Host[]; volumes: number | undefined; moving: number }): VNode {
  // Hosts that share storage all report its size as that of their default pool.
  const usable = poolsOf(hosts).filter(({ h, p }) => h.Up && p.Problem === "" && p.SharesDisk !== true);
  const pools = [...new Map(usable.map(({ h, p }) => [p.Path === "" ? h.Storage || h.ID : `${h.ID}/${p.Name}`, p])).values()];
  const size = sum(pools.map((p) => p.DiskMiB));
  const free = sum(pools.map((p) => p.FreeMiB));

  // A virtual disk or a RAID controller reports no health, which is no fault.
  const drives = hosts.flatMap((h) => h.Drives ?? []).filter((d) => ["ok", "warning", "failing"].includes(d.Health));
  const healthy = drives.filter((d) => d.Health === "ok").length;
  const t = w.tiles;
  return (
    <div class="tiles">
      <Tile title={t.used} icon={Database} value={mib(size - free)} unit={t.of(size)} share={size === 0 ? 0 : 1 - free / size} note={t.inPools(pools.length)} />
      <Tile title={t.free} icon={PackageOpen} value={mib(free)} note={t.growth(sum(pools.map((p) => p.GrowthMiB)))} />
      <Tile title={t.volumes} icon={HardDrive} value={volumes === undefined ? "–" : count(volumes)} note={t.moving(moving)} />
      {drives.length === 0
        ? <Tile title={t.drives} icon={HeartPulse} value="–" note={t.noReports} />
        : <Tile title={t.drives} icon={HeartPulse} value={count(healthy)} unit={t.outOf(drives.length)} share={healthy / drives.length} fullIsGood />}
    </div>
  );
}

const isMoving = (v: HostVolume): boolean => v.from !== undefined || v.to_pool !== undefined;

function MoveState({ v }: { v: HostVolume }): VNode {
  if (v.to_pool !== undefined) return <><Share of={(v.percent ?? 0) / 100} />{v.problem !== undefined && <p class="why reason">{v.problem}</p>}</>;
  if (v.from !== undefined) return explained("moving", w.copyingFrom(hostName(v.from)), v.problem);
  return explained("failed", w.moveFailed, v.pool_failure);
}

function Moves({ all }: { all: readonly HostVolume[] }): VNode {
  // Naming the pool that still has the volume cancels its move.
  const cancel = (v: HostVolume): void => confirm({ action: w.cancelMove, text: w.staysIn(v.pool), run: () => moveToPool(v.volume, v.pool) });
  return (
    <Part title={w.movingTitle}>
      <table class="table">
        <thead><tr><th>{w.volume}</th><th class="p2">{w.account}</th><th class="p2">{w.destination}</th><th>{w.progress}</th><td /></tr></thead>
        <tbody>
          {all.map((v) => (
            <tr key={v.volume}>
              <td class="tall reason" title={v.volume}>{volumeName(v)}</td>
              <td class="p2"><a href={`/accounts/${v.account}`}>{accountName(v.account)}</a></td>
              <td class="p2">{isMoving(v) && <>{v.to_pool ?? v.pool} on <HostLink id={v.host} name={hostName(v.host)} /></>}</td>
              <td class="tall"><MoveState v={v} /></td>
              <td class="num deeds">{v.to_pool !== undefined && <button class="btn plain small" onClick={() => cancel(v)}>{w.cancelMove}…</button>}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Part>
  );
}

export function PoolsPage(): VNode {
  const c = useCloud();
  const [pools, failure] = useLoaded(() => json<Pool[]>("operator/pools"), [c.refreshed], { keep: true, pause: () => 30_000 });
  const [moves = []] = useLoaded(() => json<HostVolume[]>("operator/volume-moves"), [c.refreshed], {
    keep: true,
    pause: (all) => (all?.some(isMoving) === true ? 1000 : 10_000),
  });
  const volumes = pools && sum(pools.map((p) => p.volumes?.length ?? 0));

  return (
    <>
      <Head>
        <span class="push row wrap">
          <button class="btn" onClick={() => openForm(moveVolumeForm())}>{w.move}…</button>
          <button class="btn main" onClick={() => openMachineForm(addPoolForm())}>{w.add}…</button>
        </span>
      </Head>
      <ErrorMessage of={failure} />
      {!c.hostsKnown ? <Loading /> : (
        <>
          <Capacity hosts={c.hosts} volumes={volumes} moving={moves.filter(isMoving).length} />
          {moves.length > 0 && <Moves all={moves} />}
          <Pools hosts={c.hosts} />
          {c.hosts.some((h) => h.Drives !== undefined) ? <Drives hosts={c.hosts} /> : <Part title={w.drives}><p class="quiet">{w.noDrives}</p></Part>}
        </>
      )}
      <MachineAccessNotice what={w.needsAccess} />
    </>
  );
}
