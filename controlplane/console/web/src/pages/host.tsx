/** A host's page. */
import { Boxes, Cpu, HardDrive, MemoryStick, Server } from "lucide";
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { json } from "../data/api.ts";
import { useFleet } from "../data/fleet.ts";
import { useLoaded } from "../data/hooks.ts";
import { diskOf, diskRate, guestMemoryMiB, hostLink } from "../data/hosts.ts";
import type { Host, Retirement } from "../data/types.gen.ts";
import { removeHostForm } from "../forms/host-removal.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { percent, rate } from "../parts/graph.tsx";
import { Head } from "../parts/head.tsx";
import { Facts, Loading, Nothing, Panel, Tabs, Tile } from "../parts/layout.tsx";
import { Menu } from "../parts/menu.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { ProblemsOf } from "../parts/problems.tsx";
import { go, useRoute } from "../parts/route.ts";
import { count, dateTime, words } from "../words.ts";
import { hostFormWords, hostPageWords as w } from "../words/host-pages.ts";
import { bytes } from "../words/sizes.ts";
import { hostNotes, hostState, useHostActions } from "./host-actions.tsx";
import { BGPSessions } from "./host-edge.tsx";
import { HostGraphs } from "./host-graphs.tsx";
import { HostGuests } from "./host-guests.tsx";
import { HostHardware } from "./host-hardware.tsx";
import { HostLoss } from "./host-loss.tsx";
import { Drives, Pools } from "./host-storage.tsx";

const size = (mib: number): string => bytes(mib * 2 ** 20);

function Figures({ h }: { h: Host }): VNode {
  const cpu = h.Load?.CPU ?? null, ioWait = h.Load?.IOWait ?? null, inUse = h.Load?.Memory ?? null;
  const disk = diskOf(h), traffic = diskRate(h.Load), memory = guestMemoryMiB(h);
  return (
    <div class="tiles">
      <Tile title={w.cpu} icon={Cpu} value={cpu === null ? "–" : percent(cpu)} unit={w.ofCPUs(h.VCPUs)}
        share={cpu === null ? undefined : cpu / 100} note={cpu === null ? w.unmeasured : ioWait !== null && w.ioWait(percent(ioWait))} />
      <Tile title={w.memory} icon={MemoryStick} value={size(h.UsedMemoryMiB)} unit={w.of(size(memory))}
        share={h.UsedMemoryMiB / Math.max(memory, 1)} note={inUse !== null && w.inUse(percent(inUse))} />
      <Tile title={w.disk} icon={HardDrive} value={disk.size > 0 ? size(disk.used) : "–"} unit={disk.size > 0 ? w.of(size(disk.size)) : ""}
        share={disk.size > 0 ? disk.used / disk.size : undefined} note={traffic === undefined ? w.unmeasured : w.traffic(rate(traffic))} />
      <Tile title={w.instances} icon={Boxes} value={count(h.Guests)} note={w.vcpus(h.UsedVCPUs)} />
    </div>
  );
}

function Details({ h }: { h: Host }): VNode {
  const f = w.facts;
  const resident = h.Load?.GuestResident;
  return (
    <Panel title={w.details}>
      <Facts of={[
        [f.id, <span class="id">{h.ID}</span>],
        [f.zone, h.Zone],
        h.Rack !== "" && [f.rack, h.Rack],
        [f.processor, [h.CPU, h.Arch].filter(Boolean).join(", ")],
        [f.hypervisor, [...new Set([h.Hypervisor, h.Accel])].join(", ")],
        h.Underlay !== "" && [f.address, h.Underlay],
        [f.storage, h.Storage === "" ? w.local : w.shared(h.Storage)],
        [f.ratios, w.ratios(h.VCPURatio, h.MemoryPercent)],
        typeof resident === "number" && [f.guestMemory, w.guestMemory(size(h.UsedMemoryMiB), bytes(resident), bytes(h.Load?.GuestSwapped ?? 0))],
        h.Swap?.Reported === true && [f.swap, <>{size(h.Swap.MiB)}{h.SwapWarnings?.map((text) => <p key={text} class="why">{w.warning(text)}</p>)}</>],
        [f.guardian, w.guardian(h.Guardian === true)],
        h.Program !== undefined && [f.version, h.Program],
        [f.joined, dateTime(new Date(h.Registered))],
      ]} />
    </Panel>
  );
}

function Retiring({ h }: { h: Host }): VNode | null {
  const [s] = useLoaded(() => json<Retirement>(`operator/hosts/${h.ID}/retire`), [h.ID], { keep: true, pause: () => 2000 });
  if (s === undefined) return null;
  if (s.done) return <div class="notice safer" role="status">{w.retired}<FormButton label={hostFormWords.remove} form={() => removeHostForm(h)} /></div>;
  return (
    <div class="notice" role="status">
      <div><p>{w.retiring(s.guests, s.volumes, s.snapshots)}</p>{s.problems?.map((why) => <p key={why} class="why">{why}</p>)}</div>
    </div>
  );
}

function Content({ h, tab }: { h: Host; tab: string }): VNode {
  switch (tab) {
    case "instances":
      return <HostGuests host={h} />;
    case "hardware":
      return <HostHardware host={h} />;
    case "storage": {
      const { used, size: all } = diskOf(h);
      const summary = all > 0 ? w.space(size(used), size(all)) : w.noStorage;
      return <><p class="quiet">{summary}</p><Pools hosts={[h]} /><Drives hosts={[h]} /></>;
    }
    default:
      return <><HostGraphs host={h} /><div class="panels"><HostLoss host={h} /><Details h={h} /></div><BGPSessions hosts={[h]} /></>;
  }
}

function Loaded({ h, tab }: { h: Host; tab: string }): VNode {
  const { primary, others, feedback } = useHostActions(h);
  const tabs = (["instances", "storage", "hardware"] as const).map((name) => [w.tabs[name], hostLink(h.ID, name)] as const);
  return (
    <>
      <Head title={h.Name}>
        {hostState(h)}
        <span class="quiet">{h.Zone}</span>
        <span class="push row">
          <Menu label={words.actionsOf(h.Name)} text={w.actions} items={others} />
          <button class="btn main" disabled={primary.disabled} onClick={primary.run}>{primary.name}</button>
        </span>
      </Head>
      {feedback}
      <ProblemsOf subject={h.ID} />
      {hostNotes(h).map((note) => <p key={note} class="notice warn">{note}</p>)}
      {h.Retiring && <Retiring h={h} />}
      <Figures h={h} />
      <Tabs label={w.tabs.label} tabs={[[w.tabs.overview, hostLink(h.ID)], ...tabs]} current={hostLink(h.ID, tab)} />
      <Content h={h} tab={tab} />
    </>
  );
}

export function HostPage({ id, tab }: { id: string; tab: string }): VNode {
  const c = useFleet();
  const wanted = useRoute().searchParams.get("host") ?? id; // older links have the form /hosts?host=ID
  const h = c.hostsByID.get(wanted) ?? c.hosts.find((other) => other.Name === wanted);
  useEffect(() => {
    if (h !== undefined && h.ID !== id) go(hostLink(h.ID, tab), true);
  }, [h?.ID, id]);

  if (h !== undefined) return <Loaded key={h.ID} h={h} tab={tab} />;
  return (
    <>
      <Head />
      <ErrorMessage of={c.operatorFailure} />
      {c.hostsKnown ? <Nothing icon={Server} text={w.missing} /> : c.operatorFailure === null && <Loading />}
    </>
  );
}
