/** The lists of hosted zones and health checks, and a zone's page. */
import type { VNode } from "preact";
import { ignoring, type Node } from "../data/api.ts";
import { get, listChecks, listRecords, listZones, placeOf, policyOf, post, readable, remove, replaceRecord, targetOf, valuesOf, zoneOf, type Zone } from "../data/dns.ts";
import { associateVPC, editRecord, newCheck, newRecord, newZone, testRecord } from "../forms/dns.ts";
import { useResource } from "../parts/answer.ts";
import { Called, Id, Link } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { ProblemsOf } from "../parts/problems.tsx";
import { pageWords } from "../words/pages.ts";
import { dnsWords as w } from "../words/dns.ts";

const zoneRow = (z: Zone): Row => ({
  id: z.id,
  cells: [<Link to={`/network/${z.id}`} name={z.name} />, z.private ? w.zone.private : w.zone.public, z.node.text("ResourceRecordSetCount"), z.node.text("Config", "Comment"), <Id of={z.id} />],
  actions: [{ name: pageWords.lists.delete, sure: w.zone.goes(z.name), run: () => remove(`hostedzone/${z.id}`) }],
});

async function statusOf(check: Node): Promise<VNode> {
  const answer = await get(`healthcheck/${check.text("Id")}/status`).catch(() => undefined); // it may be deleted meanwhile, or not permitted
  const report = answer?.list("HealthCheckObservations")[0]?.text("StatusReport", "Status") ?? "";
  if (report === "") return <>{w.check.unknown}</>;
  const healthy = report.startsWith("Success") !== (check.text("HealthCheckConfig", "Inverted") === "true");
  return <><Condition is={healthy ? "running" : "failed"}>{healthy ? w.check.healthy : w.check.unhealthy}</Condition><p class="why reason">{report}</p></>;
}

async function checkRow(check: Node): Promise<Row> {
  const id = check.text("Id"), disabled = check.text("HealthCheckConfig", "Disabled") === "true";
  return {
    id,
    cells: [<Called name={targetOf(check)} id="" />, await statusOf(check), <Id of={id} />],
    actions: [
      { name: disabled ? w.check.enable : w.check.disable, run: () => post(`healthcheck/${id}`, "UpdateHealthCheck", { Disabled: !disabled }) },
      { name: pageWords.lists.delete, sure: w.check.goes(targetOf(check)), run: () => remove(`healthcheck/${id}`) },
    ],
  };
}

export const Zones = (): VNode => (
  <>
    <Head />
    <List global title={w.zone.title} none={w.zone.none} create={[newZone]} load={async () => (await listZones()).map(zoneRow)}
      columns={[[w.zone.name], [w.zone.kind], [w.zone.records, "p2"], [w.zone.comment, "p3"], ["ID", "p3"]]} />
    <List global polled title={w.check.title} none={w.check.none} create={[newCheck]} load={async () => Promise.all((await listChecks()).map(checkRow))}
      columns={[[w.check.target], [w.check.status, "tall"], ["ID", "p3"]]} />
  </>
);

function recordRow(zone: Zone, record: Node): Row {
  const name = readable(record.text("Name")), type = record.text("Type"), alias = readable(record.text("AliasTarget", "DNSName"));
  const required = name === zone.name && (type === "NS" || type === "SOA");
  const values = alias === "" ? valuesOf(record) : [w.record.aliasTo(alias)];
  const policy = [w.record.policies[policyOf(record)], record.text("Weight"), placeOf(record), record.text("SetIdentifier")].filter((part) => part !== "").join(", ");
  return {
    id: `${name} ${type} ${record.text("SetIdentifier")}`,
    cells: [<Called name={name} id="" />, type, <>{values.map((value) => <div class="id reason">{value}</div>)}</>, record.text("TTL"), policy],
    actions: [
      formAction(w.record.edit, () => editRecord(zone, record)),
      formAction(w.test.open, () => testRecord(zone, record)),
      ...(required ? [] : [{ name: pageWords.lists.delete, sure: w.record.goes(type, name), run: () => replaceRecord(zone, record) }]),
    ],
  };
}

async function vpcRows(zone: Zone): Promise<Row[]> {
  return (await get(`hostedzone/${zone.id}`)).list("VPCs").map((vpc) => {
    const VPC = { VPCRegion: vpc.text("VPCRegion"), VPCId: vpc.text("VPCId") };
    const run = (): Promise<Node> => post(`hostedzone/${zone.id}/disassociatevpc`, "DisassociateVPCFromHostedZone", { VPC });
    return { id: VPC.VPCId, cells: [<Id of={VPC.VPCId} />, VPC.VPCRegion], actions: [{ name: w.vpc.remove, sure: w.vpc.goes(VPC.VPCId), run }] };
  });
}

export function ZonePage({ id }: { id: string }): VNode {
  const [found, failure] = useResource(() => ignoring(get(`hostedzone/${id}`), "NoSuchHostedZone"));
  if (found === undefined || found === null) return <><ErrorMessage of={failure} />{found === null && <p class="quiet">{w.zone.missing}</p>}</>;
  const zone = zoneOf(found.at("HostedZone"));
  return (
    <>
      <Head title={zone.name}><Id of={zone.id} /></Head>
      <ProblemsOf subject={zone.id} />
      <p class="quiet">{zone.private ? w.zone.privateHelp : w.zone.servers(found.list("DelegationSet", "NameServers").map((n) => n.text()))}</p>
      <List global title={w.record.title} none={w.record.none} create={[newRecord(zone)]} load={async () => (await listRecords(zone)).map((r) => recordRow(zone, r))}
        columns={[[w.record.name], [w.record.type], [w.record.value, "tall"], [w.record.ttl, "p2"], [w.record.policy, "p2"]]} />
      {zone.private && <List global title={w.vpc.title} none={w.vpc.none} columns={[[w.zone.vpc], ["Region"]]} create={[associateVPC(zone)]} load={() => vpcRows(zone)} />}
    </>
  );
}
