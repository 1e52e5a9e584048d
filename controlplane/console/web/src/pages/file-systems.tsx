/** The list of file systems, and a file system's page. */
import type { VNode } from "preact";
import { ignoring } from "../data/api.ts";
import { deleteMountTarget } from "../data/file-system-access.ts";
import { asTagged, efs, listFileSystems, mountTargets, pageOf, regionOf, sizeOf, type FileSystem, type MountTarget } from "../data/file-systems.ts";
import { sh } from "../data/shell.ts";
import { addMountTarget, createFileSystem, editGroups, growFileSystem } from "../forms/file-systems.ts";
import { setTagForm } from "../forms/tags.ts";
import { useResource } from "../parts/answer.ts";
import { Id, Link, Size } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { PageActions } from "../parts/page-actions.tsx";
import { Command, ErrorMessage } from "../parts/parts.tsx";
import { ProblemsOf } from "../parts/problems.tsx";
import { Status } from "../parts/status.tsx";
import { pageWords } from "../words/pages.ts";
import { fileWords as w } from "../words/file-systems.ts";
import { bytes } from "../words/sizes.ts";
import { tagWords } from "../words/tags.ts";

/** The size is the text of a tag, such as "20GiB". */
const shownSize = (f: FileSystem): string => sizeOf(f).replace(/(\d)([a-z])/i, "$1 $2");

function fileSystemRow(f: FileSystem): Row {
  const id = f.FileSystemId, name = f.Name || id;
  const run = (): Promise<unknown> => efs(regionOf(f), "DELETE", `file-systems/${id}`);
  return {
    id, cells: [<Link to={pageOf(f)} name={name} />, <Id of={id} />, <Size of={f.SizeInBytes.Value} />, shownSize(f),
      <Status is={f.LifeCycleState} />, String(f.NumberOfMountTargets)],
    actions: [formAction(w.grow, () => growFileSystem(f)), { name: pageWords.lists.delete, sure: w.goes(name), run }],
  };
}

export const FileSystemList = (): VNode => (
  <List main byName title={w.title} none={w.none} create={[createFileSystem]} load={async (r) => (await listFileSystems(r)).map(fileSystemRow)}
    columns={[[w.name], ["ID", "p3"], [w.used], [w.size, "p2"], [w.state, "p2"], [w.targets, "p3"]]} />
);

function targetRow(region: string, t: MountTarget): Row {
  const id = t.MountTargetId;
  const run = (): Promise<unknown> => deleteMountTarget(region, t);
  return {
    id, cells: [t.IpAddress, t.AvailabilityZoneName, <Id of={t.SubnetId} />, <Status is={t.LifeCycleState} />],
    actions: [formAction(w.editGroups, () => editGroups(region, t)), { name: pageWords.lists.delete, sure: w.targetGoes(t.IpAddress), run }],
  };
}

export function FileSystemPage({ region, id }: { region: string; id: string }): VNode {
  const [f, failure] = useResource(async () => (await ignoring(listFileSystems(region, { FileSystemId: id }), "FileSystemNotFound"))?.[0]);
  if (f === undefined || f === null) return <><ErrorMessage of={failure} />{f === null && <p class="quiet">{w.missing}</p>}</>;
  return (
    <>
      <Head title={f.Name || f.FileSystemId}>
        <PageActions of={f.Name || f.FileSystemId} actions={[
          { label: w.grow, form: () => growFileSystem(f) },
          { label: tagWords.set, form: () => setTagForm(asTagged(f)) },
        ]} />
      </Head>
      <ProblemsOf subject={f.FileSystemId} />
      <dl class="facts">
        <dt>ID</dt><dd><Id of={f.FileSystemId} /></dd>
        <dt>{w.state}</dt><dd><Status is={f.LifeCycleState} /></dd>
        <dt>{w.used}</dt><dd>{bytes(f.SizeInBytes.Value)}</dd>
        <dt>{w.size}</dt><dd>{shownSize(f)}</dd>
        <dt>{w.key}</dt><dd>{f.KmsKeyId ?? w.unencrypted}</dd>
        <dt>{w.tags}</dt><dd>{f.Tags.map((t) => `${t.Key}=${t.Value}`).join(", ")}</dd>
      </dl>
      <div class="stack">
        <p>{w.mount}</p>
        <Command text={sh`sudo mount -t nfs4 -o nfsvers=4.1,noresvport ${f.FileSystemId}.efs.${regionOf(f)}.amazonaws.com:/ /mnt`} />
      </div>
      <List global title={w.targets} none={w.noTargets} create={[addMountTarget(f)]} load={async () => (await mountTargets(f)).map((t) => targetRow(region, t))}
        columns={[[w.address], [w.zone, "p2"], [w.subnet, "p3"], [w.state]]} />
    </>
  );
}
