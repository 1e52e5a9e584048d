/** The lists of instance snapshots and volume snapshots. */
import type { VNode } from "preact";
import { ec2, type Node } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { deleteSnapshot, instanceSnapshots, sizeOf } from "../data/instance-snapshots.ts";
import type { InstanceSnapshot } from "../data/types.gen.ts";
import { isRootDevice, listVolumes, type Volume } from "../data/volumes.ts";
import { cloneForm, rollbackForm } from "../forms/snapshots.tsx";
import { restoreVolumeForm, rollBackRootForm } from "../forms/volumes.tsx";
import { Called, Id, Link, When, instance } from "../parts/cells.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { Status } from "../parts/status.tsx";
import { pageWords } from "../words/pages.ts";
import { snapshotWords, volumeWords } from "../words/storage.ts";

/** What EC2 gives as the volume of a snapshot that was copied or imported. */
const noVolume = "vol-ffffffff";

const w = pageWords.lists;

/** The cells for a snapshot's name and state. A phone has no State column, so a failure is also below the name. */
function nameAndState(name: string, id: string, state: string, failure: string | null): [VNode, VNode] {
  if (failure === null) return [<Called name={name} id={id} />, <Status is={state} />];
  const reason = <span class="poor reason">{pageWords.volumes.shotFailed(failure)}</span>;
  return [<><Called name={name} id={id} /><span class="sub">{reason}</span></>, reason];
}

function instanceSnapshotRow(region: string, s: InstanceSnapshot): Row {
  const i = cloud.instances.get(s.instance_id), live = i !== undefined && i.state !== "terminated";
  const actions: Action[] = !live || s.state !== "available" ? [] : [
    formAction(snapshotWords.rollBack, () => rollbackForm(i, s)),
    formAction(snapshotWords.clone, () => cloneForm(i, s)),
  ];
  actions.push({ name: w.delete, sure: snapshotWords.goes(s.name, i?.name || s.instance_name), run: () => deleteSnapshot(region, s) });
  const [name, state] = nameAndState(s.name, s.id, s.state === "pending" ? `pending ${s.percent}%` : s.state, s.state === "failed" ? s.reason ?? "" : null);
  const of = live ? instance(i.id) : <span class="reason">{cloud.loaded ? snapshotWords.terminated(s.instance_name) : s.instance_name}</span>;
  return { id: s.id, actions, cells: [name, <Id of={s.id} />, of, `${sizeOf(s)} GiB`, state, <When age at={new Date(s.created)} />] };
}

/** `root` is the snapshot's volume, if that is the root volume of a running instance. */
function snapshotRow(region: string, s: Node, device: string | undefined, root: Volume | undefined): Row {
  const id = s.text("snapshotId"), status = s.text("status");
  const label = (s.tags()["Name"] ?? s.text("description")) + (device === undefined ? "" : ` (${device})`);
  const restore = formAction(volumeWords.restoreShort, () => restoreVolumeForm(region, [{ value: id, label: label || id }]));
  const actions: Action[] = status === "completed" ? [restore] : [];
  // A snapshot with a device belongs to an instance snapshot, which has its own rollback.
  if (status === "completed" && root !== undefined && device === undefined) actions.push(formAction(snapshotWords.rollBack, () => rollBackRootForm(root, id)));
  actions.push({ name: w.delete, sure: w.snapshotGoes(id), run: () => ec2(region, "DeleteSnapshot", { SnapshotId: id }) });
  const failure = status === "error" ? s.text("statusMessage") : null;
  const [name, state] = nameAndState(label, id, status === "pending" ? `${status} ${s.text("progress")}` : status, failure);
  const overlap = status === "error" ? "" : s.text("statusMessage"); // a copy says if it adds no protection
  const volume = s.text("volumeId") === noVolume ? "" : <Link to={`/storage?find=${s.text("volumeId")}`} name={s.text("volumeId")} />;
  const named = <>{name}{overlap && <p class="why reason">{overlap}</p>}</>;
  return { id, actions, cells: [named, <Id of={id} />, `${s.text("volumeSize")} GiB`, volume, state, <When age at={s.time("startTime")} />] };
}

/** The volumes of one instance snapshot have the same name, so their rows also show the device. */
async function snapshotRows(region: string): Promise<Row[]> {
  const [all, whole, volumes] = await Promise.all([
    ec2(region, "DescribeSnapshots", { Owner: ["self"] }),
    instanceSnapshots(region).catch(() => []), // these two only add details, and the user may lack their permissions
    listVolumes(region).catch(() => []),
  ]);
  const devices = new Map(whole.flatMap((s) => (s.volumes ?? []).map((v) => [v.snapshot_id, v.device])));
  const roots = new Map(volumes.filter((v) => isRootDevice(v.device) && cloud.instances.get(v.instance)?.state === "running").map((v) => [v.id, v]));
  return all.list("snapshotSet").map((s) => snapshotRow(region, s, devices.get(s.text("snapshotId")), roots.get(s.text("volumeId"))));
}

export const InstanceSnapshots = (): VNode => (
  <List main title={snapshotWords.allTitle} none={snapshotWords.noneAtAll}
    columns={[["Name"], ["ID", "p3"], ["Instance"], ["Size", "p2"], ["State", "p2"], ["Age", "p2"]]}
    load={async (r) => (await instanceSnapshots(r)).map((s) => instanceSnapshotRow(r, s))} />
);

export const VolumeSnapshots = (): VNode => (
  <List main title={w.snapshots} none={w.noSnapshots} load={snapshotRows}
    columns={[["Name", "tall"], ["ID", "p3"], ["Size"], ["Volume", "p3"], ["State", "p2"], ["Age", "p2"]]} />
);
