/** Forms that measure and delete a folder, or all of a bucket. */
import type { VNode } from "preact";
import { messageOf } from "../data/api.ts";
import { Deletion, measure, type Folder } from "../data/s3-folders.ts";
import type { Form, Work } from "../parts/form.ts";
import { bucketWords as w, visible } from "../words/buckets.ts";

export const calculateSize = (folder: Folder): Form => ({
  action: w.calculate, text: w.calculateHelp(`${folder.bucket}/${folder.prefix}`),
  run: async (_, work) => {
    const stop = work.stoppable();
    const totals = await measure(folder, stop, (t) => work.progress(w.total(t.objects + t.noncurrent, t.bytes + t.noncurrentBytes)));
    work.show(
      <>
        {stop.aborted && <p>{w.calculationStopped}</p>}
        <dl class="facts">
          <dt>{w.current}</dt><dd>{w.total(totals.objects, totals.bytes)}</dd>
          {folder.versions && <><dt>{w.noncurrent}</dt><dd>{w.total(totals.noncurrent, totals.noncurrentBytes, "version")}</dd></>}
        </dl>
      </>,
    );
  },
});

const maxReasons = 10;

function Outcome({ of, stopped }: { of: Deletion; stopped: boolean }): VNode {
  const reasons = [...of.refusals].slice(0, maxReasons).map(([reason, { count, key }]) => (
    <li><b class="reason">{w.refusedKeys(visible(key), count)}</b><span class="reason">{reason}</span></li>
  ));
  return (
    <>
      <p role="status">{stopped && `${w.deletionStopped} `}{w.deleted(of.deleted, of.refused)}</p>
      {reasons.length > 0 && <ul class="imports">{reasons}</ul>}
      {of.refusals.size > maxReasons && <p>{w.moreReasons(of.refusals.size - maxReasons)}</p>}
    </>
  );
}

async function deleteAll(folder: Folder, work: Work): Promise<void> {
  const deletion = new Deletion(folder), stop = work.stoppable();
  const progress = (): void => work.progress(w.deleted(deletion.deleted, deletion.refused));
  progress();
  await deletion.run(stop, progress).catch((e: unknown) => {
    throw new Error(w.deletionFailed(messageOf(e), w.deleted(deletion.deleted, deletion.refused)));
  });

  work.show(<Outcome of={deletion} stopped={stop.aborted} />);
}

export const deleteFolder = (folder: Folder): Form => ({
  action: w.deleteFolder, danger: true, text: (folder.versions ? w.folderVersionsGo : w.folderGoes)(visible(folder.prefix)),
  run: (_, work) => deleteAll(folder, work),
});

export const emptyBucket = (bucket: string): Form => ({
  action: w.emptyBucket, danger: true, text: w.contentsGo(bucket),
  fields: [{ kind: "text", name: "name", label: w.bucketName, help: w.confirmHelp(bucket) }],
  run: async (v, work) => {
    if (v.text("name") !== bucket) throw new Error(w.confirmHelp(bucket));
    await deleteAll({ bucket, prefix: "", versions: true }, work);
  },
});
