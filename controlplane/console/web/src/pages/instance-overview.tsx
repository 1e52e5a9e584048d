/** The Overview tab of an instance. */
import { Clock, Cpu, HardDrive, MemoryStick } from "lucide";
import type { VNode } from "preact";
import { filtered, type Node } from "../data/api.ts";
import { condition, useCloud, type Instance } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { useLastStart } from "../data/last-start.ts";
import { notesOf } from "../data/notes.ts";
import { protectionOf } from "../data/protection.ts";
import { shapeOf, useShapes } from "../data/type-sizes.ts";
import { useUtilization, utilizationOf } from "../data/utilization.ts";
import { listVolumes } from "../data/volumes.ts";
import { notesForm } from "../forms/instance-notes.ts";
import { protectionForm } from "../forms/instance-protection.ts";
import { FormButton } from "../parts/form-button.tsx";
import { Facts, Loading, Panel, Tile, type Fact } from "../parts/layout.tsx";
import { Mark } from "../parts/mark.tsx";
import { Copy, ErrorMessage } from "../parts/parts.tsx";
import { count, dateTime, plural, since } from "../words.ts";
import { instancePageWords as w, noteWords, protectionWords } from "../words/instance-page.ts";
import { memorySize } from "../words/sizes.ts";
import { Details, Settings, Tags } from "./details.tsx";
import { Replica } from "./instance-replica.tsx";
import { SSH, rulesOf } from "./reach.tsx";
import { KeptDisks } from "./snapshots.tsx";
import { WindowsLogin } from "./windows.tsx";

function Figures({ i }: { i: Instance }): VNode {
  const c = useCloud();
  useUtilization();
  useShapes();
  const [volumes] = useLoaded(() => listVolumes(i.region, filtered({ "attachment.instance-id": i.id })), [i.volumes.length, c.rest], { keep: true });

  // The last values of an instance whose host is lost are not current either.
  const t = w.tiles;
  const running = condition(i).shape === "running";
  const used = running ? utilizationOf(i) : {};
  const load = (percent: number | undefined) =>
    (percent === undefined ? { note: i.state === "running" ? t.unmeasured : t.notRunning } : { share: percent / 100, note: t.used(percent) });

  const shape = shapeOf(i);
  const [memory = "–", memoryUnit = ""] = shape === undefined ? [] : memorySize(shape.memory).split(" ");
  const started = new Date(useLastStart(i)?.guest_started ?? i.since); // EC2's launch time ignores automatic restarts
  const [uptime = "–", uptimeUnit = ""] = running ? since(started).split(" ") : [];
  const gib = volumes?.reduce((sum, v) => sum + v.size, 0);
  return (
    <div class="tiles">
      <Tile title={t.cpu} icon={Cpu} value={shape?.vcpus ?? "–"} unit={shape?.vcpus === 1 ? "vCPU" : "vCPUs"} {...load(used.cpu)} />
      <Tile title={t.memory} icon={MemoryStick} value={memory} unit={memoryUnit} {...load(used.memory)} />
      <Tile title={t.storage} icon={HardDrive} value={gib === undefined ? "–" : count(gib)} unit="GiB"
        note={<a href={`/instances/${i.id}/storage`}>{plural(i.volumes.length, "volume")}</a>} />
      <Tile title={t.uptime} icon={Clock} value={uptime} unit={uptimeUnit} note={running ? t.since(dateTime(started)) : condition(i).label} />
    </div>
  );
}

function Connect({ i }: { i: Instance }): VNode {
  const c = useCloud();
  const hasSSH = !i.windows && !i.lanOnly && i.key !== "" && i.publicAddress !== "";
  const [rules] = useLoaded(async () => (hasSSH ? rulesOf(i) : undefined), [hasSSH, i.groups.join(), c.rest]); // the Network tab shows a failure
  const address = (name: string, value: string): Fact | false => value !== "" && [name, <span class="setting">{value}<Copy text={() => value} /></span>];
  return (
    <Panel title={w.connect} more={<a class="push" href={`/instances/${i.id}/network`}>{w.ports}</a>}>
      <Facts of={[
        address(w.facts.public, i.publicAddress),
        !i.lanOnly && address(w.facts.private, i.address),
        address(w.facts.ipv6, i.ipv6),
        i.key !== "" && [w.facts.key, <a href={`/key-pairs?find=${encodeURIComponent(i.key)}`}>{i.key}</a>],
      ]} />
      {i.lanOnly && <p class="why">{w.lanOnly}</p>}
      {i.windows && <WindowsLogin i={i} />}
      {hasSSH && <SSH i={i} closed={rules?.every((r) => !r.ssh) === true} />}
    </Panel>
  );
}

function Protection({ i }: { i: Instance }): VNode {
  const [now, failure] = useLoaded(() => protectionOf(i), [i, useCloud().refreshed], { keep: true });
  const p = protectionWords;
  const state = (on: boolean): VNode => <span class="state"><Mark is={on ? "done" : "terminated"} />{on ? p.on : p.off}</span>;
  return (
    <Panel title={p.title} more={<span class="push row"><FormButton label={p.open} form={() => protectionForm(i)} /></span>}>
      {now === undefined && failure === null && <Loading />}
      {now !== undefined && <Facts of={[[p.terminate, state(now.terminate)], [p.stop, state(now.stop)], [p.recovery, state(now.recovery)]]} />}
      <ErrorMessage of={failure} />
    </Panel>
  );
}

function Notes({ i }: { i: Instance }): VNode {
  const text = notesOf(i.tags);
  return (
    <Panel title={noteWords.title} more={<span class="push row"><FormButton label={noteWords.open} form={() => notesForm(i)} /></span>}>
      {text === "" ? <p class="quiet">{noteWords.none}</p> : <p class="notes">{text}</p>}
    </Panel>
  );
}

/** `image` is undefined while it is unknown, and null if it does not exist. */
export function Overview({ i, image }: { i: Instance; image: Node | null | undefined }): VNode {
  const operator = useCloud().session?.operator === true;
  return (
    <>
      <KeptDisks i={i} />
      <Figures i={i} />
      <div class="panels overview">
        <div class="boxed">
          <Details i={i} image={image} />
          <Settings i={i} />
        </div>
        <div class="boxed">
          {i.state !== "terminated" && <><Connect i={i} /><Protection i={i} /></>}
          {operator && <Replica id={i.id} />}
          <Notes i={i} />
          <Tags i={i} />
        </div>
      </div>
    </>
  );
}
