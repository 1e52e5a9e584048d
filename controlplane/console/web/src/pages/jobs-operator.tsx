/** The rows of the page Jobs that only the operator sees: the jobs of other accounts, migrations, and the cloud's own jobs. */
import type { VNode } from "preact";
import { hasCode, json } from "../data/api.ts";
import { cloud, hostName } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import { fleetLink } from "../data/fleet.ts";
import { isCanceled, jobState } from "../data/job-state.ts";
import { stackPage } from "../data/stack-values.ts";
import type { AnyAccountJob, OperatorJob } from "../data/types.gen.ts";
import { Link, When, instance } from "../parts/cells.tsx";
import type { Row } from "../parts/list.tsx";
import { Share } from "../parts/share.tsx";
import { Status } from "../parts/status.tsx";
import { jobListWords as w } from "../words/job-list.ts";

export const operatorColumns = [["Job", "tall reason"], ["State", "tall"], ["Resource", "p2"], ["Account", "p3"], ["Started by", "p4"], ["Age", "p2"]] as const;

function stateCell(j: AnyAccountJob | OperatorJob): VNode {
  const detail = j.state === "running" ? j.progress : isCanceled(j.error) ? "" : j.error;
  return <><Status is={jobState(j.state, j.error)} />{detail && <p class="why reason">{detail}</p>}</>;
}

function subjectCell(j: AnyAccountJob): VNode | string {
  const id = j.result ?? j.subject;
  if (j.account === cloud.session?.account) return j.kind === "stack" ? <Link to={stackPage(j.subject)} name={j.name} /> : instance(id);
  return id.startsWith("i-") ? <Link to={fleetLink({ find: id })} name={id} /> : j.name;
}

function accountRow(j: AnyAccountJob): Row {
  const title = w.job(j.kind, j.name);
  const route = j.to !== undefined && <p class="why">{w.route(hostName(j.from ?? ""), hostName(j.to))}</p>;
  const cancel = { name: w.cancel, sure: w.cancels(title), run: () => json(`operator/account-jobs/${j.id}/cancel`, "POST") };
  return {
    id: j.id,
    cells: [
      <>{title}{route}</>, stateCell(j), subjectCell(j), <Link to={`/accounts/${j.account}`} name={accountName(j.account)} />,
      j.started_by.replace(/.*[:/]/, ""), <When age at={new Date(j.created)} />,
    ],
    actions: j.cancelable === true ? [cancel] : [],
  };
}

function cloudRow(j: OperatorJob): Row {
  const running = j.state === "running";
  const progress = running && <Share of={j.done / Math.max(j.steps, 1)} text={w.steps(j.done, j.steps)} />;
  const cancel = { name: w.cancel, sure: w.cancelsCloudJob(j.ending === true), run: () => json(`operator/jobs/${j.id}/cancel`, "POST") };
  return {
    id: j.id,
    cells: [w.cloudJob(j.kind), <>{stateCell(j)}{progress}</>, j.subject, "", w.operator, <When age at={new Date(j.created)} />],
    actions: running ? [cancel] : [],
  };
}

/** Returns null if the leader runs a release that cannot list the jobs of all accounts. */
export async function operatorRows(): Promise<Row[] | null> {
  if (!cloud.hostsKnown) await cloud.operator(); // it has the names of hosts and accounts
  try {
    const [ofAccounts, ofCloud] = await Promise.all([json<AnyAccountJob[]>("operator/account-jobs"), json<OperatorJob[]>("operator/jobs")]);
    const all = [...ofAccounts.map((j) => ({ j, row: accountRow(j) })), ...ofCloud.map((j) => ({ j, row: cloudRow(j) }))];
    return all.sort((a, b) => Date.parse(b.j.created) - Date.parse(a.j.created)).map(({ row }) => row);
  } catch (e) {
    if (hasCode(e, "UnknownRoute")) return null;
    throw e;
  }
}
