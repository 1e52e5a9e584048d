/** The capacity and the hosts on the operator's first page. */
import { Cpu, HardDrive, MemoryStick, Server, ShieldCheck } from "lucide";
import type { VNode } from "preact";
import type { HostSummary, Overview } from "../data/types.gen.ts";
import { Icon } from "../parts/icon.tsx";
import { Nothing, Tile } from "../parts/layout.tsx";
import { Mark } from "../parts/mark.tsx";
import { Meter, Part } from "../parts/parts.tsx";
import { count, since } from "../words.ts";
import { amountOf, homeWords as w } from "../words/home.ts";

const shareOf = (used: number, all: number): number => (all > 0 ? used / all : 0);

function AmountTile({ title, icon, used, all }: { title: string; icon: typeof Cpu; used: number; all: number }): VNode {
  if (all === 0) return <Tile title={title} icon={icon} value="–" note={w.unknown} />;
  const free = amountOf(Math.max(0, all - used)).join(" ");
  const [value, unit] = amountOf(used), whole = amountOf(all);
  const ofWhole = w.of(whole.join(" "));
  return <Tile title={title} icon={icon} value={value} unit={unit === whole[1] ? ofWhole : `${unit} ${ofWhole}`} share={used / all} note={w.free(free)} />;
}

function backupNote({ backups_on, last_backup }: Overview): string {
  if (!backups_on) return w.backupsOff;
  return last_backup === undefined ? w.noBackupYet : w.lastBackup(since(new Date(last_backup)));
}

/** The figures count only the hosts that are up. */
export function CapacityTiles({ of }: { of: Overview }): VNode {
  const { capacity: c, instances } = of;
  const safe = instances - of.unprotected;
  const cpu = c.cpu_percent === undefined
    ? { value: count(c.vcpus), unit: w.allocated, share: shareOf(c.vcpus, c.vcpu_limit) }
    : { value: `${Math.round(c.cpu_percent)}%`, share: c.cpu_percent / 100 };

  return (
    <div class="tiles">
      <Tile title={w.cpu} icon={Cpu} {...cpu} note={w.vcpus(c.vcpus, c.cpus)} />
      <AmountTile title={w.memoryAllocated} icon={MemoryStick} used={c.used_memory_mib} all={c.memory_mib} />
      <AmountTile title={w.storage} icon={HardDrive} used={c.used_disk_mib} all={c.disk_mib} />
      <Tile title={w.protection} icon={ShieldCheck} value={count(safe)} unit={w.protectedOf(instances)} share={shareOf(safe, instances)} fullIsGood
        note={<a href="/backups">{backupNote(of)}</a>} />
    </div>
  );
}

const Bar = ({ name, share }: { name: string; share: number }): VNode => (
  <li><span class="quiet">{name}</span><Meter share={share} /><span class="num">{Math.floor(share * 100)}%</span></li>
);

function HostCard({ h }: { h: HostSummary }): VNode {
  const down = h.state === "down";
  const shape = down ? "failed" : h.state === "up" ? "running" : "warn";
  const cpu = h.cpu_percent === undefined
    ? <Bar name={w.allocated} share={shareOf(h.vcpus, h.vcpu_limit)} />
    : <Bar name={w.cpu} share={h.cpu_percent / 100} />;

  return (
    <li class={down ? "panel host-card lost" : "panel host-card"}>
      <div class="row">
        <Icon of={Server} />
        <a class="cut" href={`/hosts/${h.id}`} title={h.name}>{h.name}</a>
        <span class={`push state ${shape}`}><Mark is={shape} />{h.state}</span>
      </div>
      {down ? <p class="poor">{w.downFor(since(new Date(h.since)))}</p> : (
        <ul class="bars">
          {cpu}
          <Bar name={w.memory} share={shareOf(h.used_memory_mib, h.memory_mib)} />
          {h.disk_mib > 0 && <Bar name={w.disk} share={h.used_disk_mib / h.disk_mib} />}
        </ul>
      )}
      <div class="row faint">
        {w.guests(h.guests)}
        {h.unprotected > 0 && <span class="push marked">{w.unprotected(h.unprotected)}</span>}
      </div>
    </li>
  );
}

export function HostCards({ of }: { of: Overview }): VNode {
  const hosts = of.hosts ?? [];
  const hidden = of.host_count - hosts.length;
  const more = (
    <>
      <span class="faint">{w.hostsUp(of.hosts_up, of.host_count)}</span>
      <a class="push more" href="/hosts">{hidden > 0 ? w.moreHosts(hidden) : w.allHosts}</a>
    </>
  );
  return (
    <Part title={w.hosts} more={more}>
      {hosts.length === 0 ? <Nothing icon={Server} text={w.noHosts} /> : <ul class="host-cards">{hosts.map((h) => <HostCard key={h.id} h={h} />)}</ul>}
    </Part>
  );
}
