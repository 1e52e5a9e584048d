/** The settings of replication and of peer copies. */
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import type { PeerCopies, ReplicaStatus, Replication } from "../data/types.gen.ts";
import { choicesOf, type Choice, type Form, type Values } from "../parts/form.ts";
import { peerCopyWords, replicationWords as w } from "../words/replication.ts";

const minutes = { kind: "number", name: "minutes", min: 1, max: 24 * 60, step: "any" } as const;
const secondsOf = (v: Values): number => Math.round(60 * v.number("minutes"));

export const replicaID = (s: ReplicaStatus): string => s.instance ?? s.file_system ?? "";

export const replicationForm = (now: Replication): Form => ({
  action: w.settings,
  submit: w.save,
  fields: [
    { kind: "check", name: "all", label: w.all, initial: now.interval_seconds > 0 },
    { ...minutes, label: w.minutes, initial: now.interval_seconds / 60 || 5, when: (v) => v.checked("all") },
    { kind: "check", name: "automatic", label: w.failover, help: w.failoverHelp, initial: now.automatic },
    {
      kind: "number", name: "limit", label: w.limit, help: w.limitHelp, min: 1, optional: true,
      ...(now.bandwidth_kib !== undefined && { initial: now.bandwidth_kib / 1024 }),
    },
  ],
  run: async (v) => {
    if (!v.changed("all", "minutes", "automatic", "limit")) return;

    await json("operator/replication", "PATCH", {
      ...(v.changed("all", "minutes") && { every: v.checked("all") ? `${secondsOf(v)}s` : "off" }),
      ...(v.changed("automatic") && { automatic: v.checked("automatic") }),
      ...(v.changed("limit") && { bandwidth_kib: 1024 * v.number("limit") }),
    });
  },
});

export function peerForm(s: ReplicaStatus): Form {
  const peers = cloud.hosts.filter((h) => h.Name !== s.host).map((h) => ({ value: h.ID, label: h.Name }));
  const poolsOf = async (v: Values): Promise<Choice[]> => {
    const names = (cloud.hostsByID.get(v.text("peer"))?.Pools ?? []).map((pool) => pool.Name);
    return [{ value: "", label: w.byType }, ...choicesOf([...new Set(["default", ...names])])];
  };
  const chosen = peers.find((peer) => peer.label === s.chosen_peer)?.value ?? "";

  return {
    action: w.choosePeer,
    text: w.peerText,
    fields: [
      { kind: "select", name: "peer", label: w.peer, choices: [{ value: "", label: w.automatic }, ...peers], initial: chosen },
      { kind: "select", name: "pool", label: w.pool, choices: poolsOf, dependsOn: ["peer"], initial: s.chosen_pool ?? "", when: (v) => v.text("peer") !== "" },
    ],
    run: (v) => json(`operator/replication/${replicaID(s)}/peer`, "PUT", { peer: v.text("peer"), pool: v.text("pool") }),
  };
}

export const peerCopiesForm = (now: PeerCopies): Form => ({
  action: now.enabled ? peerCopyWords.change : peerCopyWords.turnOn,
  text: peerCopyWords.about,
  fields: [{ ...minutes, label: peerCopyWords.minutes, initial: (now.interval_seconds ?? 300) / 60 }],
  run: (v) => json("operator/peer-copies", "PUT", { enabled: true, ...(v.changed("minutes") && { interval_seconds: secondsOf(v) }) }),
});

export const stopPeerCopiesForm: Form = {
  action: peerCopyWords.turnOff,
  danger: true,
  text: peerCopyWords.turnsOff,
  run: () => json("operator/peer-copies", "PUT", { enabled: false }),
};

export const verifyPeerCopiesForm: Form = {
  action: peerCopyWords.verify,
  text: peerCopyWords.verifies,
  run: () => json("operator/peer-copies/verify", "POST"),
};
