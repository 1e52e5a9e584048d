/** The Ceph that Mica has set up: its health, hosts and disks. */
import { Boxes, Database, HardDrive, HeartPulse, Radio } from "lucide";
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded, type Loaded } from "../data/hooks.ts";
import type { CephStatus } from "../data/types.gen.ts";
import { addClientForm, addDiskForm, removeCephForm, removeDiskForm, removeMemberForm, replaceDiskForm, rotateKeysForm } from "../forms/ceph.tsx";
import { Advice, Finding, sentence } from "../parts/findings.tsx";
import type { Form } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Loading, Nothing, Panel, Tile } from "../parts/layout.tsx";
import { MachineAccessNotice, openMachineForm } from "../parts/machine-access.tsx";
import { Condition } from "../parts/mark.tsx";
import { Menu, type MenuItem } from "../parts/menu.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { words } from "../words.ts";
import { cephWords as w } from "../words/ceph.ts";
import { mib } from "../words/pools.ts";
import { HostLink } from "./host-storage.tsx";

type Member = NonNullable<CephStatus["members"]>[number];

function useCeph(): Loaded<CephStatus> {
  const pause = (s?: CephStatus): number => (s?.pending !== undefined || (s?.storage !== "" && s?.ready === false) ? 2000 : 5000);
  return useLoaded(() => json<CephStatus>("operator/ceph"), [useCloud().refreshed], { keep: true, pause });
}

function State({ is }: { is: string | undefined }): VNode | null {
  if (is === undefined) return null;
  if (is === "adding" || is === "leaving") return <Condition is="moving">{is}</Condition>;
  return <Condition is={is === "up" ? "running" : is === "down" || is === "lost" ? "failed" : "stopped"}>{is}</Condition>;
}

/** A new member's monitor is down until the setup has reached that host, which is no failure. */
const monitorOf = (m: Member): string | undefined =>
  (m.monitor !== undefined && m.monitor !== "up" && m.disks?.every((d) => d.state === "adding") === true ? "adding" : m.monitor);

function notesOf(s: CephStatus): VNode[] {
  const silent = s.ready && s.health === "HEALTH_UNKNOWN";
  const outage = silent ? w.noMonitors : s.outage;
  const notes = [...s.warnings ?? [], ...s.problems ?? []].map((text) => <Finding key={text} is="warn"><Advice text={text} /></Finding>);

  if (outage !== undefined) notes.unshift(<Finding is="failed">{sentence(outage)}</Finding>);
  if (s.ready && s.draining !== undefined) {
    notes.push(<Finding is={s.may_stop === true ? "done" : "warn"}>{w.mayStop(s.draining, s.may_stop === true)}</Finding>);
  }
  return [...(s.pending ?? []).map((step) => <Finding key={step} is="moving">{w.pending(step)}</Finding>), ...notes];
}

function Figures({ s }: { s: CephStatus }): VNode {
  const members = s.members ?? [];
  const disks = members.flatMap((m) => m.disks ?? []).map((d) => d.state);
  const monitors = members.flatMap((m) => m.monitor ?? []);
  const up = (states: readonly string[]): number => states.filter((state) => state === "up").length;
  const shareUp = (states: readonly string[]): number => up(states) / Math.max(1, states.length);

  return (
    <div class="tiles">
      <Tile title={w.health} icon={HeartPulse} value={s.ready ? w.healthOf(s.health) : w.notReady} note={s.ready ? s.health : w.needsHosts} />
      <Tile title={w.used} icon={Database} value={mib(s.used_mib)} unit={w.of(s.size_mib)} share={s.used_mib / Math.max(1, s.size_mib)} note={w.allCopies} />
      <Tile title={w.disksUp} icon={HardDrive} value={up(disks)} unit={w.outOf(disks.length)} share={shareUp(disks)} fullIsGood
        note={w.onHosts(members.filter((m) => m.disks !== undefined).length)} />
      <Tile title={w.monitorsUp} icon={Radio} value={up(monitors)} unit={w.outOf(monitors.length)} share={shareUp(monitors)} fullIsGood />
    </div>
  );
}

const item = (name: string, form: () => Form, danger = false): MenuItem => ({ name: `${name}…`, danger, run: () => openMachineForm(form()) });

function Members({ all }: { all: readonly Member[] }): VNode {
  return (
    <table class="table">
      <thead><tr><th>{w.host}</th><th>{w.monitor}</th><th class="p2">{w.volumes}</th><th class="p3">{w.version}</th><td /></tr></thead>
      <tbody>
        {all.map((m) => (
          <tr key={m.host}>
            <td class="tall"><HostLink id={m.host} name={m.name} />{m.essential && <p class="why">{w.essential}</p>}</td>
            <td><State is={monitorOf(m)} /></td>
            <td class="p2">{m.in_ceph ? w.inCeph : w.local}</td>
            <td class="p3 quiet">{m.version}</td>
            <td class="num deeds">
              <Menu label={words.actionsOf(m.name)} items={[
                item(w.addDisk, () => addDiskForm(w.addDisk, m.name)),
                item(w.remove, () => removeMemberForm(m.name), true),
              ]} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Disks({ all }: { all: readonly Member[] }): VNode {
  return (
    <table class="table">
      <thead><tr><th>{w.disk}</th><th>{w.state}</th><th class="num p2">{w.size}</th><th class="p3">{w.model}</th><td /></tr></thead>
      <tbody>
        {all.flatMap((m) => (m.disks ?? []).map((d) => {
          const name = d.osd ?? d.device; // a failed disk's device may already belong to its replacement
          return (
            <tr key={`${m.host}/${name}`}>
              <td class="tall"><b>{d.device}</b> on <HostLink id={m.host} name={m.name} /> {d.osd !== undefined && <span class="tag">{d.osd}</span>}</td>
              <td><State is={d.state} /></td>
              <td class="num p2">{mib(d.size_mib)}</td>
              <td class="p3 quiet">{d.model}</td>
              <td class="num deeds">
                <Menu label={words.actionsOf(name)} items={[
                  item(w.replace, () => replaceDiskForm(m.name, name)),
                  item(w.remove, () => removeDiskForm(m.name, name), true),
                ]} />
              </td>
            </tr>
          );
        }))}
      </tbody>
    </table>
  );
}

function Cluster({ s }: { s: CephStatus }): VNode {
  // The leader has not looked at a new cluster yet.
  if (s.members === undefined) return <Panel title={w.attention}><Finding is="moving">{w.starting}</Finding></Panel>;

  const notes = notesOf(s);
  return (
    <>
      <Figures s={s} />
      {notes.length > 0 && <Panel title={w.attention}><div class="work">{notes}</div></Panel>}
      <Part title={w.hosts}><Members all={s.members} /></Part>
      <Part title={w.disks}><Disks all={s.members} /></Part>
    </>
  );
}

export function CephPage(): VNode {
  const [s, failure] = useCeph();
  const exists = s !== undefined && s.storage !== "";
  return (
    <>
      <Head>
        {exists && (
          <span class="push row wrap">
            <Menu label={w.more} text={w.more} items={[
              item(w.addClient, addClientForm),
              item(w.rotate, rotateKeysForm),
              item(w.removeAll, removeCephForm, true),
            ]} />
            <button class="btn main" onClick={() => openMachineForm(addDiskForm(w.addDisk))}>{w.addDisk}…</button>
          </span>
        )}
      </Head>
      <ErrorMessage of={failure} />
      {s === undefined && failure === null && <Loading />}
      {exists && <Cluster s={s} />}
      {s?.storage === "" && (
        <Nothing icon={Boxes} text={w.none}>
          <button class="btn main" onClick={() => openMachineForm(addDiskForm(w.setUp))}>{w.setUp}…</button>
        </Nothing>
      )}
      <MachineAccessNotice what={w.needsAccess} />
    </>
  );
}
