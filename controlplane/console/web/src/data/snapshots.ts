/** The account's snapshots. */
import { ec2, type Params } from "./api.ts";

export interface Snapshot {
  readonly id: string;
  /** The Name tag, or empty. */
  readonly name: string;
  readonly volume: string;
  readonly at: Date;
  readonly state: string;
  readonly progress: string;
  /** Why the snapshot failed, if its state is "error". */
  readonly reason: string;
}

/** Lists snapshots, newest first. */
export async function snapshotsOf(region: string, filter: Params = {}): Promise<Snapshot[]> {
  return (await ec2(region, "DescribeSnapshots", { Owner: ["self"], ...filter })).list("snapshotSet").map((s) => ({
    id: s.text("snapshotId"), name: s.tags()["Name"] ?? "", volume: s.text("volumeId"), at: s.time("startTime") ?? new Date(0),
    state: s.text("status"), progress: s.text("progress"), reason: s.text("statusMessage"),
  })).sort((a, b) => b.at.getTime() - a.at.getTime());
}
