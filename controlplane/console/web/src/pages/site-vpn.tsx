/** Site-to-site VPN connections, and the tunnels and routes of one connection. */
import type { VNode } from "preact";
import { ec2, type Node } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { save } from "../data/key.ts";
import { describe, type Resource } from "../data/resources.ts";
import { addRouteForm, call, createConnectionForm, deleteConnectionForm, deleteRouteForm, isWireGuard, peerKeyForm } from "../forms/site-vpn.ts";
import { useResource } from "../parts/answer.ts";
import { Id, Link, When } from "../parts/cells.tsx";
import { openForm } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { resourceRows } from "../parts/resource-rows.ts";
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";
import { siteVpn as w } from "../words/site-vpn.ts";

const protocolOf = (c: Resource): string => (isWireGuard(c) ? "WireGuard" : "IPsec");
const usesBgp = (c: Resource): boolean => c.node.text("options", "staticRoutesOnly") !== "true";
const networksOf = (c: Resource): string[] => c.node.list("routes").map((r) => r.text("destinationCidrBlock"));

const transitGatewayOf = (c: Resource): string => c.node.text("transitGatewayId");

function Networks({ of: c }: { of: Resource }): VNode {
  if (transitGatewayOf(c) !== "") return <Link to={`/network/${transitGatewayOf(c)}`} name={w.atTransitGateway} />;
  return <>{usesBgp(c) ? w.fromBgp : networksOf(c).join(", ")}</>;
}

/** WireGuard uses only the first tunnel. */
const tunnelsOf = (c: Resource): Node[] => c.node.list("vgwTelemetry").slice(0, isWireGuard(c) ? 1 : 2);

/** Shows whether one of some tunnels is up, and otherwise why the first one is down. */
function State({ tunnels }: { tunnels: readonly Node[] }): VNode {
  if (tunnels.some((t) => t.text("status") === "UP")) return <Condition is="running">{w.tunnel.up}</Condition>;
  return <><Condition is="stopped">{w.tunnel.down}</Condition><p class="quiet reason">{tunnels[0]?.text("statusMessage")}</p></>;
}

const connectionRows = resourceRows("siteVpn", (c) => ({
  id: c.id,
  cells: [
    <Link to={`/network/${c.id}`} name={c.label} />, <State tunnels={tunnelsOf(c)} />, protocolOf(c),
    <Networks of={c} />,
  ],
  actions: [formAction(net.delete, () => deleteConnectionForm(c))],
}));

export const SiteVpns = (): VNode => (
  <List
    main title={w.title} none={w.none} create={[createConnectionForm]} load={connectionRows}
    columns={[["Name"], ["State", "long"], ["Protocol", "p3"], ["Networks", "p2"]]}
  />
);

/** Makes the `load` of a list with some parts of a connection. It reads the connection again. */
const partRows = ({ region, id }: Resource, rows: (c: Resource) => Row[]) => async (): Promise<Row[]> =>
  (await describe(region, "siteVpn", { "vpn-connection-id": id })).flatMap(rows);

const tunnelRows = (c: Resource): Row[] => tunnelsOf(c).map((t) => ({
  id: t.text("outsideIpAddress"),
  cells: [t.text("outsideIpAddress"), <State tunnels={[t]} />, <When at={new Date(t.text("lastStatusChange"))} />, t.text("acceptedRouteCount")],
  actions: [],
}));

const routeRows = (c: Resource): Row[] => networksOf(c).map((block) => ({
  id: block,
  cells: [block],
  actions: [formAction(net.delete, () => deleteRouteForm(c, block))],
}));

async function downloadConfiguration(c: Resource): Promise<void> {
  const devices = (await ec2(c.region, "GetVpnConnectionDeviceTypes")).list("vpnConnectionDeviceTypeSet");
  const device = devices.find((d) => (d.text("vendor") === "WireGuard") === isWireGuard(c));

  const sample = await call(c, "GetVpnConnectionDeviceSampleConfiguration", { VpnConnectionDeviceTypeId: device?.text("vpnConnectionDeviceTypeId") });
  save(`${c.id}.conf`, sample.text("vpnConnectionDeviceSampleConfiguration"));
}

export function SiteVpn({ id }: { id: string }): VNode {
  const [c, failure] = useResource(async () => (await cloud.inAllRegions((r) => describe(r, "siteVpn", { "vpn-connection-id": id })))[0]);
  const [, error, run] = useWork();
  if (c === null) return <p>{pageWords.rules.missing(id)}</p>;
  if (c === undefined) return <ErrorMessage of={failure} />;

  return (
    <>
      <Head title={c.label}>
        <span class="quiet">{protocolOf(c)}</span>
        {c.label !== id && <Id of={id} />}
        <span class="push row wrap">
          {isWireGuard(c) && <button class="btn" onClick={() => openForm(peerKeyForm(c))}>{w.setPeerKey}…</button>}
          {!usesBgp(c) && <button class="btn main" title={w.downloadHelp} onClick={() => run(() => downloadConfiguration(c))}>{w.download}</button>}
        </span>
      </Head>
      <ErrorMessage of={error} />
      <List
        global title={w.tunnel.title} none="" load={partRows(c, tunnelRows)}
        columns={[["Address"], ["State", "long"], ["Since", "p2"], ["Routes", "num p2"]]}
      />
      {transitGatewayOf(c) !== "" && <p><Networks of={c} /></p>}
      {!usesBgp(c) && transitGatewayOf(c) === "" && (
        <List global title={w.route.title} none={w.route.none} create={[addRouteForm(c)]} load={partRows(c, routeRows)} columns={[["Network", "long"]]} />
      )}
    </>
  );
}
