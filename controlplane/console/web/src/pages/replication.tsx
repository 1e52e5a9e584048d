/** The replicas of all accounts' instances and file systems, and the peer copies. */
import { Clock, LifeBuoy, Repeat, ShieldCheck } from "lucide";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import { fleetLink, useFleet } from "../data/fleet.ts";
import { hostLink } from "../data/hosts.ts";
import type { ReplicaStatus, Replication } from "../data/types.gen.ts";
import { failoverForm } from "../forms/failover.tsx";
import { peerForm, replicaID, replicationForm } from "../forms/replication.ts";
import { Link, Size, When } from "../parts/cells.tsx";
import { openForm } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Loading, Tile } from "../parts/layout.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { explained } from "../parts/mark.tsx";
import { Command, ErrorMessage } from "../parts/parts.tsx";
import { count, since } from "../words.ts";
import { failoverWords } from "../words/host-pages.ts";
import { interval, replicationWords as w } from "../words/replication.ts";
import { PeerCopyList } from "./peer-copies.tsx";

const replicasOf = (r: Replication): ReplicaStatus[] => [...r.instances ?? [], ...r.file_systems ?? []];

/** The time of the oldest write that a replica lacks. It is undefined without a replica, and for a replica that has all writes. */
const lagsSince = (s: ReplicaStatus): string | undefined => (s.current === true ? undefined : s.recoverable_to);

function stateOf(s: ReplicaStatus): VNode {
  if (s.copying === true) return explained("moving", w.states.copying(s.percent ?? 0), s.problem);
  if (s.recoverable_to === undefined) return explained(s.late === true || s.stuck === true ? "failed" : "pending", w.states.none, s.problem);
  if (s.late === true) return explained("failed", w.states.late, s.problem);
  return explained("running", s.current === true ? w.states.current : w.states.ready, s.problem);
}

function hostCell(name = ""): VNode | string {
  const host = cloud.hosts.find((h) => h.Name === name);
  return host === undefined ? name : <Link to={hostLink(host.ID)} name={name} />;
}

function rowOf(s: ReplicaStatus): Row {
  const id = replicaID(s), name = s.name ?? id, lag = lagsSince(s);
  const host = cloud.hosts.find((h) => h.Name === s.host);
  const page = s.account === cloud.session?.account ? `/instances/${id}` : fleetLink({ find: id });
  const pending = s.chosen_peer !== undefined && s.chosen_peer !== s.peer && <p class="why">{w.chosen(s.chosen_peer)}</p>;
  return {
    id,
    cells: [
      s.instance === undefined ? name : <Link to={page} name={name} />,
      accountName(s.account),
      stateOf(s),
      <When age at={lag === undefined ? null : new Date(lag)} />,
      hostCell(s.host),
      <>{hostCell(s.peer ?? s.recoverable_on)}{pending}</>,
      interval(s.interval_seconds),
      s.size_mib !== undefined && <Size of={s.size_mib * 2 ** 20} />,
      w.mode(s.automatic === true),
    ],
    actions: [
      ...(host?.Up === false ? [formAction(failoverWords.action, () => failoverForm(host.ID, [id]))] : []),
      { name: w.now, run: () => json(`operator/replication/${id}/now`, "POST") },
      formAction(w.choosePeer, () => peerForm(s)),
    ],
  };
}

const columns = [
  ["Name"], ["Account", "p3"], ["State", "tall"], ["Lag", "p2"], ["Host", "p2"], ["Peer", "p2 tall"], ["Interval", "p4"], ["Size", "p4"], ["Failover", "p4"],
] as const;

function Summary({ of }: { of: Replication }): VNode {
  const all = replicasOf(of);
  const recoverable = all.filter((s) => s.recoverable_to !== undefined).length;
  const oldest = all.flatMap((s) => lagsSince(s) ?? []).map((at) => Date.parse(at)).sort((a, b) => a - b)[0];
  return (
    <>
      <div class="tiles">
        <Tile title={w.tiles.recoverable} icon={ShieldCheck} value={count(recoverable)} unit={w.of(all.length)}
          share={all.length === 0 ? undefined : recoverable / all.length} fullIsGood note={w.late(all.filter((s) => s.late === true).length)} />
        <Tile title={w.tiles.lag} icon={Clock} value={oldest === undefined ? "–" : since(new Date(oldest))} note={w.lagNote} />
        <Tile title={w.tiles.every} icon={Repeat} value={of.interval_seconds === 0 ? w.byTag : interval(of.interval_seconds)}
          note={`${w.tagNote}. ${w.bandwidth(of.bandwidth_kib ?? 0)}.`} />
        <Tile title={w.tiles.failover} icon={LifeBuoy} value={w.mode(of.automatic)} note={w.modeNote(of.automatic)} />
      </div>
      {of.unguarded !== undefined && (
        <div class="notice warn"><div><p>{w.unguarded(of.unguarded)}</p><Command text="systemctl enable --now mica-guardian" /></div></div>
      )}
      {of.unlimited !== undefined && <p class="notice warn">{w.unlimited(of.unlimited)}</p>}
      {of.warnings?.map(({ problem, remedy }) => <p key={problem} class="notice warn">{w.warning(problem, remedy)}</p>)}
    </>
  );
}

export function ReplicationPage(): VNode {
  const { hostsKnown, operatorFailure } = useFleet();
  const [settings, setSettings] = useState<Replication>();

  // One answer fills the tiles and the list, so that they agree.
  const load = async (): Promise<Row[]> => {
    const answer = await json<Replication>("operator/replication");
    setSettings(answer);
    return replicasOf(answer).map(rowOf);
  };

  return (
    <>
      <Head>
        {settings !== undefined && <button class="btn main push" onClick={() => openForm(replicationForm(settings))}>{w.settings}…</button>}
      </Head>
      <ErrorMessage of={operatorFailure} />
      {settings !== undefined && <Summary of={settings} />}
      {hostsKnown ? <List global polled title={w.replicas} none={w.none} columns={columns} load={load} /> : <Loading />}
      <PeerCopyList />
    </>
  );
}
