import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { Requests, fitting, nameOf, onlyReads } from "./requests.ts";
import type { SentRequest } from "./types.gen.ts";

const ec2 = (body: string, region = "r1"): SentRequest => ({ method: "POST", path: `api/${region}/ec2/`, body: `Action=${body}` });

function tab(): { requests: Requests; send: (r: SentRequest) => void; go: (to: string) => void } {
  let address = new URL("http://localhost/a");
  const requests = new Requests(() => address, () => {});
  const go = (to: string): void => {
    address = new URL(to, address);
    requests.moved();
  };
  return { requests, go, send: (r) => requests.begin(r)() };
}

test("requests of every protocol have a name, and either read or change", () => {
  const all: [SentRequest, string, boolean][] = [
    [ec2("DescribeVpcs&Version=1"), "DescribeVpcs", true],
    [{ method: "POST", path: "api/r/ssm/", target: "AmazonSSM.SendCommand", body: "{}" }, "SendCommand", false],
    [{ method: "POST", path: "api/r/savingsplans/DescribeSavingsPlans" }, "DescribeSavingsPlans", true],
    [{ method: "DELETE", path: "api/r/fis/experiments/E1" }, "fis/experiments/E1", false],
    [{ method: "POST", path: "api/r/inspector2/findings/list" }, "inspector2/findings/list", true],
    [{ method: "DELETE", path: "api/r/backup/backup-vaults/list" }, "backup/backup-vaults/list", false],
    [{ method: "GET", path: "s3/r?Path=" }, "ListBuckets", true],
    [{ method: "POST", path: "operator/classes/a/import" }, "operator/classes/a/import", false],
  ];
  for (const [request, name, reads] of all) deepEqual([nameOf(request), onlyReads(request)], [name, reads]);
});

test("a page's command is its first request of that name in each region", () => {
  const { requests, send, go } = tab();
  const [first, second] = [ec2("DescribeVolumes"), ec2("DescribeVolumes", "r2")];
  [second, ec2("DescribeVolumesModifications"), first, ec2("DescribeVolumes&NextToken=t")].forEach(send);
  deepEqual(requests.readsOf(["DescribeVolumes"]), [first, second]);

  go("/a?filter=x");
  deepEqual(requests.readsOf(["DescribeVolumes"]), [first, second]);
  go("/b");
  deepEqual(requests.readsOf(["DescribeVolumes"]), []);
});

test("the command follows the address's query, also back", () => {
  const { requests, send, go } = tab();
  const usage = (by: string): SentRequest => ({ method: "GET", path: `operator/usage?by=${by}` });
  send(usage("day"));
  go("/a?period=year");
  [usage("class"), usage("month")].forEach(send);
  const patterns = ["operator/usage?*by=day*", "operator/usage?*by=month*"];
  deepEqual(requests.readsOf(patterns), [usage("month")]);
  go("/a");
  deepEqual(requests.readsOf(patterns), [usage("day")]);
});

test("a late answer does not become the next page's command, but a shared listing does", () => {
  const { requests, send, go } = tab();
  const succeeded = requests.begin(ec2("DescribeVpcs"));
  requests.shared("listing", () => send(ec2("DescribeInstances")));
  go("/b");
  succeeded();
  deepEqual(requests.readsOf(["DescribeVpcs", "DescribeInstances"]), []);
  deepEqual(requests.readsOf(["listing"]), [ec2("DescribeInstances")]);
});

test("an action has all changes of one click, and nothing of a failed form or a sign-in", async () => {
  const { requests, send } = tab();
  [ec2("CreateVpc"), ec2("DescribeVpcs"), { method: "POST", path: "session", body: "secret" }, ec2("CreateSubnet")].forEach(send);
  deepEqual(requests.action?.changes, [ec2("CreateVpc"), ec2("CreateSubnet")]);

  requests.endAction();
  send(ec2("DeleteVpc"));
  await requests.asOneAction(async () => {
    send(ec2("CreateVolume"));
    throw new Error("refused");
  }).catch(() => {});
  deepEqual(requests.action?.changes, [ec2("DeleteVpc")]);
});

test("signing out forgets all requests", () => {
  const { requests, send } = tab();
  [ec2("CreateVpc"), ec2("DescribeVpcs")].forEach(send);
  requests.clear();
  deepEqual([requests.action, requests.readsOf(["DescribeVpcs"])], [null, []]);
});

test("a roster is not sent again, and a huge action is cut", () => {
  const roster = { method: "POST", path: "operator/classes/a/import", body: `{"roster":"${"QUJD".repeat(600_000)}","skip":1}` };
  equal(fitting([roster])[0]?.body, '{"roster":"","skip":1}');
  equal(fitting(Array<SentRequest>(5).fill(ec2("A".repeat(400_000)))).length, 2);
});
