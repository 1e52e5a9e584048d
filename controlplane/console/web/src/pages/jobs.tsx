/** Everything that runs in the background: the account's jobs and image imports, and for the operator the jobs of the whole cloud. */
import type { VNode } from "preact";
import { cloud } from "../data/cloud.ts";
import { isCanceled, jobState } from "../data/job-state.ts";
import { cancelJob, listJobs, type AccountJob } from "../data/jobs.ts";
import { stackPage } from "../data/stack-values.ts";
import { Link, When, instance } from "../parts/cells.tsx";
import { List, type Row } from "../parts/list.tsx";
import { Status } from "../parts/status.tsx";
import { jobListWords as w } from "../words/job-list.ts";
import { Imports } from "./image-imports.tsx";
import { operatorColumns, operatorRows } from "./jobs-operator.tsx";

export function jobRow(region: string, j: AccountJob): Row {
  const title = w.job(j.Kind, j.Name), running = j.State === "running";
  const detail = running ? j.Progress : isCanceled(j.Error) ? "" : j.Error;
  const ofStack = j.Kind === "stack"; // only CloudFormation can cancel such a job
  const subject = ofStack ? <Link to={stackPage(j.Subject ?? "")} name={j.Name} /> : instance(j.Result || j.Subject || "");
  return {
    id: j.JobId,
    cells: [
      title, <><Status is={jobState(j.State, j.Error)} />{detail && <p class="why reason">{detail}</p>}</>,
      subject, j.StartedBy.replace(/.*[:/]/, ""), <When age at={new Date(j.Created)} />,
    ],
    actions: running && !ofStack && j.Kind !== "migration" ? [{ name: w.cancel, sure: w.cancels(title), run: () => cancelJob(region, j.JobId) }] : [],
  };
}

export const ownColumns = [["Job", "tall reason"], ["State", "tall"], ["Resource", "p2"], ["Started by", "p3"], ["Age", "p2"]] as const;

const ownRows = async (region: string): Promise<Row[]> => (await listJobs(region)).map((j) => jobRow(region, j));

/** During an upgrade, an older leader can list only the operator account's own jobs. */
async function allRows(): Promise<Row[]> {
  const all = await operatorRows();
  if (all !== null) return all;

  const own = await cloud.inAllRegions(ownRows);
  return own.map((r) => ({ ...r, cells: r.cells.toSpliced(3, 0, "") }));
}

export const Jobs = (): VNode => (
  <>
    {cloud.session?.operator === true
      ? <List main polled global title={w.title} none={w.none} load={allRows} columns={operatorColumns} />
      : <List main polled title={w.title} none={w.none} load={ownRows} columns={ownColumns} />}
    <Imports />
  </>
);
