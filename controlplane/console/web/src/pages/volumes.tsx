/** On an instance's page: its volumes, with the state of their snapshots. */
import type { VNode } from "preact";
import { ec2, filtered } from "../data/api.ts";
import { isCD, listISOs } from "../data/cds.ts";
import { cloud, useCloud, type Instance } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { isoSnapshotOf } from "../data/images.ts";
import { snapshotsOf, type Snapshot } from "../data/snapshots.ts";
import { storedSizes } from "../data/volume-sizes.ts";
import { isRootDevice, listVolumes, openModifications, type Volume } from "../data/volumes.ts";
import { ejectCDForm, insertCDForm } from "../forms/cds.ts";
import { addVolumeForm, attachToInstanceForm, canDetach, detachVolumeForm, resizeVolumeForm, restoreVolumeForm } from "../forms/volumes.tsx";
import { openForm } from "../parts/form.ts";
import { Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { natural, since } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { cdWords } from "../words/cds.ts";
import { bytes } from "../words/sizes.ts";
import { volumeWords as w } from "../words/storage.ts";

interface Listing {
  readonly volumes: readonly Volume[];
  /** Null if the snapshots cannot be listed. */
  readonly snapshots: readonly Snapshot[] | null;
  readonly failure: unknown;
}

async function load(i: Instance): Promise<Listing> {
  const volumes = await listVolumes(i.region, filtered({ "attachment.instance-id": i.id }));
  volumes.sort((a, b) => Number(isRootDevice(b.device)) - Number(isRootDevice(a.device)) || natural(a.device, b.device));
  if (volumes.length === 0) return { volumes, snapshots: [], failure: null };
  const direct = filtered({ "volume-id": volumes.flatMap((v) => [v.id, v.origin || v.id]) });
  const ofInstance = filtered({ "tag:mica:snapshot-of": i.id });
  try {
    const found = (await Promise.all([snapshotsOf(i.region, direct), snapshotsOf(i.region, ofInstance)])).flat();
    const snapshots = [...new Map(found.map((s) => [s.id, s])).values()].sort((a, b) => b.at.getTime() - a.at.getTime());
    return { volumes, snapshots, failure: null };
  } catch (failure) {
    return { volumes, snapshots: null, failure };
  }
}

/** A rollback gives a volume a new ID, so its snapshots include those of the volumes that it replaced. */
function historyOf(v: Volume, all: readonly Snapshot[]): Snapshot[] {
  const replaced = v.origin === "" ? [] : [v.origin, all.find((s) => s.id === v.source)?.volume];
  return all.filter((s) => s.volume === v.id || replaced.includes(s.volume));
}

/** A volume's snapshot in progress, its last failure, and its last completed snapshot. */
function SnapshotStatus({ of }: { of: readonly Snapshot[] }): VNode {
  const pending = of.find((s) => s.state === "pending"), good = of.find((s) => s.state === "completed");
  const last = of.find((s) => s.state !== "pending");
  return (
    <>
      {of.length === 0 && <p class="why">{w.noShot}</p>}
      {pending !== undefined && <p class="why">{w.making} {pending.progress}</p>}
      {last?.state === "error" && <ErrorMessage of={pageWords.volumes.shotFailed(last.reason)} />}
      {good !== undefined && <p class="why">{w.shot(since(good.at))}</p>}
    </>
  );
}

interface VolumeProps { i: Instance; v: Volume; snapshots: readonly Snapshot[] | null; modification: string | undefined; stored: number | undefined }

function VolumeItem({ i, v, snapshots, modification, stored }: VolumeProps): VNode {
  const [busy, error, run] = useWork();
  const sources = (snapshots ?? []).filter((s) => s.state === "completed").map((s) => ({ value: s.id, label: w.sourceChoice(s.name || s.id, since(s.at)) }));
  const snapshot = (): void => run(async () => {
    await ec2(i.region, "CreateSnapshot", { VolumeId: v.id, Description: `${i.name || i.id} ${v.device}` });
    cloud.refresh();
  });
  return (
    <li>
      <div>
        <p class="reason">
          <b>{v.device}</b>, {stored === undefined ? `${v.size} GiB` : w.sizeAndStored(v.size, bytes(stored))}
          {v.name !== "" && `, ${v.name}`}{v.state !== "in-use" && `, ${v.state}`} <span class="id">{v.id}</span>
        </p>
        {modification !== undefined && <p class="why">{modification}</p>}
        {snapshots !== null && <SnapshotStatus of={snapshots} />}
      </div>
      <span class="row wrap">
        <button class="btn plain small" disabled={busy} onClick={snapshot}>{w.snapshot}</button>
        <button class="btn plain small" onClick={() => openForm(resizeVolumeForm(v))}>{w.resize}…</button>
        {canDetach(v) && <button class="btn plain small" onClick={() => openForm(detachVolumeForm(v))}>{w.detach}…</button>}
        {sources.length > 0 && <button class="btn plain small" onClick={() => openForm(restoreVolumeForm(i.region, sources, isRootDevice(v.device) ? undefined : i))}>{w.restore}…</button>}
      </span>
      <ErrorMessage of={error} />
    </li>
  );
}

function CDItem({ i, v }: { i: Instance; v: Volume }): VNode {
  const [isos] = useLoaded(() => listISOs(i.region), [v.source]); // the row needs no name, so a failure is not shown
  const name = isos?.find((iso) => isoSnapshotOf(iso) === v.source)?.text("name") ?? "";
  return (
    <li>
      <div><p class="reason"><b>{v.device}</b>, {cdWords.cd(name)}{v.state !== "in-use" && `, ${v.state}`} <span class="id">{v.id}</span></p></div>
      <span class="row wrap"><button class="btn plain small" onClick={() => openForm(ejectCDForm(i, v))}>{cdWords.eject}…</button></span>
    </li>
  );
}

export function Volumes({ i }: { i: Instance }): VNode {
  const [listing, unlisted] = useLoaded(() => load(i), [i.id, i.state, useCloud().rest], { keep: true });
  const [modifications] = useLoaded(() => openModifications(i.region), [i.id, useCloud().rest], { keep: true });
  const { volumes = [], snapshots = null, failure } = listing ?? {};
  const ids = volumes.map((v) => v.id);
  const [stored] = useLoaded(() => storedSizes(ids), [ids.join(), useCloud().rest], { keep: true });
  return (
    <Part title={w.title}>
      <ul class="disks">
        {volumes.map((v) => (isCD(v) ? <CDItem key={v.id} i={i} v={v} />
          : <VolumeItem key={v.id} i={i} v={v} snapshots={snapshots && historyOf(v, snapshots)} modification={modifications?.get(v.id)}
            stored={stored?.[v.id]} />))}
      </ul>
      {i.state !== "terminated" && (
        <div class="row wrap">
          <button class="btn" onClick={() => openForm(addVolumeForm(i))}>{w.add}…</button>
          <button class="btn" onClick={() => openForm(attachToInstanceForm(i))}>{w.attachVolume}…</button>
          <button class="btn" onClick={() => openForm(insertCDForm(i, volumes.map((v) => v.device)))}>{cdWords.insert}…</button>
        </div>
      )}
      <ErrorMessage of={unlisted ?? failure} />
    </Part>
  );
}
