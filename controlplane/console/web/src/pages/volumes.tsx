/** An instance's volumes: add, enlarge, snapshot, and bring back a snapshot beside them. */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { ec2 } from "../data/api.ts";
import { cloud, useCloud, type Instance } from "../data/cloud.ts";
import { Part, Wrong, useWork } from "../parts/parts.tsx";
import { since, words } from "../words.ts";

const w = words.volumes;

interface Volume { readonly id: string; readonly size: number; readonly state: string; readonly shot: { readonly id: string; readonly at: Date; readonly state: string; readonly progress: string } | null }

async function volumesOf(i: Instance): Promise<ReadonlyMap<string, Volume>> {
  const ids = i.volumes.map((v) => v.id);
  const [volumes, snapshots] = await Promise.all([
    ec2(i.region, "DescribeVolumes", { "Filter.1.Name": "volume-id", "Filter.1.Value": ids }),
    ec2(i.region, "DescribeSnapshots", { Owner: ["self"], "Filter.1.Name": "volume-id", "Filter.1.Value": ids }),
  ]);
  const shots = snapshots.list("snapshotSet").map((s) => ({ of: s.text("volumeId"), id: s.text("snapshotId"), at: s.time("startTime") ?? new Date(0), state: s.text("status"), progress: s.text("progress") }));
  shots.sort((a, b) => b.at.getTime() - a.at.getTime());
  return new Map(volumes.list("volumeSet").map((v) => [v.text("volumeId"), { id: v.text("volumeId"), size: Number(v.text("size")), state: v.text("status"), shot: shots.find((s) => s.of === v.text("volumeId")) ?? null }]));
}

/** The next name that EC2's users would take. */
const freeDevice = (i: Instance): string => [..."fghijklmnop"].map((l) => `/dev/sd${l}`).find((d) => !i.volumes.some((v) => v.device === d)) ?? "/dev/sdf";

/** Makes a volume, waits for it, and attaches it. */
async function add(i: Instance, what: { Size: number } | { SnapshotId: string }): Promise<void> {
  const id = (await ec2(i.region, "CreateVolume", { AvailabilityZone: i.zone, VolumeType: "gp3", ...what })).text("volumeId");
  for (let state = "creating"; state === "creating"; ) {
    state = (await ec2(i.region, "DescribeVolumes", { VolumeId: [id] })).list("volumeSet")[0]?.text("status") ?? "";
    if (state === "creating") await new Promise((done) => setTimeout(done, 500));
    else if (state !== "available") throw new Error(w.failed(id, state));
  }
  await ec2(i.region, "AttachVolume", { VolumeId: id, InstanceId: i.id, Device: freeDevice(i) });
  await cloud.some([i.id]);
}

export function Volumes({ i }: { i: Instance }): VNode {
  const c = useCloud();
  const [all, setAll] = useState<ReadonlyMap<string, Volume>>(new Map());
  const [changes, count] = useState(0);
  const [busy, wrong, run] = useWork();
  const size = useRef<HTMLInputElement>(null);
  const ids = i.volumes.map((v) => v.id).join(",");
  useEffect(() => {
    if (ids !== "") void volumesOf(i).then(setAll, () => {});
  }, [i.region, ids, c.rest, changes]);
  const after = (f: () => Promise<unknown>): void => run(async () => {
    await f();
    count(changes + 1);
  });
  const create = (e: SubmitEvent): void => {
    e.preventDefault();
    after(() => add(i, { Size: size.current?.valueAsNumber ?? 8 }));
  };
  return (
    <Part title={w.title}>
      <ul class="disks">{i.volumes.map(({ id, device }) => {
        const v = all.get(id);
        return (
          <li key={id}>
            <div><p><b>{device}</b>{v !== undefined && `, ${v.size} GiB`} <span class="id">{id}</span></p>
              <p class="why">{v?.shot == null ? w.noShot : v.shot.state === "completed" ? w.shot(since(v.shot.at)) : `${w.making} ${v.shot.progress}`}</p></div>
            <span class="row wrap">
              <button class="btn plain small" disabled={busy} onClick={() => after(() => ec2(i.region, "CreateSnapshot", { VolumeId: id, Description: `${i.name || i.id} ${device}` }))}>{w.snapshot}</button>
              {v !== undefined && <button class="btn plain small" disabled={busy} onClick={() => after(() => ec2(i.region, "ModifyVolume", { VolumeId: id, Size: Math.ceil(v.size * 1.5) }))}>{w.grow(Math.ceil(v.size * 1.5))}</button>}
              {v?.shot?.state === "completed" && <button class="btn plain small" disabled={busy} title={w.restoreHelp} onClick={() => after(() => add(i, { SnapshotId: v.shot?.id ?? "" }))}>{w.restore}</button>}
            </span>
          </li>
        );
      })}</ul>
      <form class="row" onSubmit={create}><input class="input port" ref={size} type="number" min={1} max={16384} value={8} aria-label={w.size} /><span>GiB</span><button class="btn" disabled={busy}>{busy ? w.working : w.add}</button></form>
      <Wrong of={wrong} />
    </Part>
  );
}
