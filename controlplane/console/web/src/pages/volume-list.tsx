/** The list of volumes. */
import type { VNode } from "preact";
import { ec2 } from "../data/api.ts";
import { storedSizes } from "../data/volume-sizes.ts";
import { faultsOf, labelOf, listVolumes, openModifications, type Volume } from "../data/volumes.ts";
import { attachVolumeForm, canDetach, createVolumeForm, detachVolumeForm, resizeVolumeForm } from "../forms/volumes.tsx";
import { Called, Id, When, instance } from "../parts/cells.tsx";
import { sentence } from "../parts/findings.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { Status } from "../parts/status.tsx";
import { pageWords } from "../words/pages.ts";
import { bytes } from "../words/sizes.ts";
import { volumeWords } from "../words/storage.ts";

const w = pageWords.lists;

function volumeRow(v: Volume, remark: string | undefined, stored: number | undefined): Row {
  const { id, region } = v, name = labelOf(v);
  const actions: Action[] = [
    { name: w.snapshot, run: () => ec2(region, "CreateSnapshot", { VolumeId: id, Description: name || id }) },
    formAction(volumeWords.resize, () => resizeVolumeForm(v)),
  ];
  if (canDetach(v)) actions.push(formAction(volumeWords.detach, () => detachVolumeForm(v)));
  if (v.state === "available") actions.push(formAction(volumeWords.attach, () => attachVolumeForm(v)));
  if (v.instance === "" && v.state !== "deleting") {
    actions.push({ name: w.delete, sure: w.volumeGoes(name || id, String(v.size)), run: () => ec2(region, "DeleteVolume", { VolumeId: id }) });
  }
  const note = remark !== undefined && <p class="why reason">{remark}</p>;
  const size = stored === undefined ? `${v.size} GiB` : volumeWords.sizeAndStored(v.size, bytes(stored));
  const cells = [
    <><Called name={name} id={id} />{note}</>, <Id of={id} />, size, v.type,
    <Status is={v.state} />, instance(v.instance), <When age at={v.created} />,
  ];
  return { id, actions, cells };
}

async function volumeRows(region: string): Promise<Row[]> {
  const [volumes, modifications] = await Promise.all([listVolumes(region), openModifications(region)]);
  const [faults, stored] = await Promise.all([faultsOf(region, volumes), storedSizes(volumes.map((v) => v.id))]);
  return volumes.map((v) => {
    const fault = faults.get(v.id);
    return volumeRow(v, fault ? sentence(fault) : modifications.get(v.id), stored[v.id]);
  });
}

export const VolumeList = (): VNode => (
  <List main byName title={w.volumes} none={w.noVolumes} create={[createVolumeForm]} load={volumeRows}
    columns={[["Name"], ["ID", "p3"], ["Size"], ["Type", "p3"], ["State", "p2"], ["Attached to", "p2"], ["Age", "p3"]]} />
);
