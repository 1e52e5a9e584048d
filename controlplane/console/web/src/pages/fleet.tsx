/** The instances of all accounts. The operator can start, stop and migrate them all, but opens only those of the operator account. */
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { cloud, hostName } from "../data/cloud.ts";
import { accountName, fleetCondition, searchFleet } from "../data/fleet-search.ts";
import { fleetLink, useFleet } from "../data/fleet.ts";
import { hostLink } from "../data/hosts.ts";
import { sortedBy } from "../data/sorting.ts";
import type { FleetInstance } from "../data/types.gen.ts";
import { fleetActions } from "../forms/fleet.ts";
import { csv } from "../parts/cell-values.ts";
import { Head } from "../parts/head.tsx";
import { Condition } from "../parts/mark.tsx";
import { Menu } from "../parts/menu.tsx";
import { Copy, ErrorMessage } from "../parts/parts.tsx";
import { setQuery, useRoute } from "../parts/route.ts";
import { Rows } from "../parts/rows.tsx";
import { Heading } from "../parts/sheet.tsx";
import { natural, words } from "../words.ts";
import { fleetWords as w } from "../words/accounts.ts";

/** An instance with the texts of its columns. */
type Row = Readonly<Record<keyof typeof w.columns, string>> & { readonly of: FleetInstance };

/** The columns, each with the classes that hide it in a narrow window. */
const columns = [
  ["name", ""], ["account", "p2"], ["state", ""], ["host", "p2"], ["type", "p3"], ["address", "p3"], ["public", "p2"], ["id", "p4"],
] as const;

function rowsOf(list: readonly FleetInstance[], sort: string): Row[] {
  const rows = list.map((i): Row => ({
    of: i, name: i.Name || i.ID, account: accountName(i.Account), state: fleetCondition(i).label, host: hostName(i.Host),
    type: i.Type, address: i.PrivateIP, public: i.PublicIP, id: i.ID,
  }));
  const by = columns.find(([key]) => key === sort.replace("-", ""))?.[0] ?? "account";
  return sortedBy(rows.sort((a, b) => natural(a.name, b.name)), (row) => row[by], sort.startsWith("-"));
}

function Cell({ row, column }: { row: Row; column: keyof typeof w.columns }): VNode {
  const i = row.of;
  switch (column) {
    case "name": {
      const own = i.Account === cloud.session?.account;
      const name = own
        ? <a class="link name" href={`/instances/${i.ID}`} title={row.name}>{row.name}</a>
        : <span class="name" title={row.name}>{row.name}</span>;
      return <>{name}<span class="sub"><span class="name">{row.account} · {row.host || row.address}</span></span></>;
    }
    case "account":
      return <a class="link name" href={fleetLink({ account: i.Account })} title={`${row.account}, ${i.Account}`}>{row.account}</a>;
    case "host":
      return row.host === "" ? <span /> : <a class="link name" href={hostLink(i.Host)}>{row.host}</a>;
    case "state":
      return <span title={fleetCondition(i).why}><Condition is={fleetCondition(i).shape}>{row.state}</Condition></span>;
    default:
      return <span class={column === "id" ? "id" : ""}>{row[column]}</span>;
  }
}

const line = (row: Row, n: number): VNode => (
  <tr key={row.id} aria-rowindex={n}>
    {columns.map(([key, kind]) => <td key={key} class={kind}><Cell row={row} column={key} /></td>)}
    <td class="num"><Menu label={words.actionsOf(row.name)} items={fleetActions(row.of)} /></td>
  </tr>
);

export function AllInstances(): VNode {
  const c = useFleet();
  const query = useRoute().searchParams;
  const [find = "", sort = "", host = "", account = ""] = ["find", "sort", "host", "account"].map((name) => query.get(name) ?? "");
  const rows = useMemo(() => {
    const wanted = (i: FleetInstance): boolean => (host === "" || i.Host === host && i.State !== "stopped") && (account === "" || i.Account === account);
    return rowsOf(searchFleet(c.fleet.Instances.filter(wanted), find), sort);
  }, [c.fleet, c.hosts, find, sort, host, account]);
  const known = c.fleet.Tag !== "", list = words.instances;
  const title = host !== "" ? `${list.title} ${w.onHost(hostName(host) || host)}` : account !== "" ? `${list.title} ${w.ofAccount(accountName(account))}` : w.title;
  const table = (): string => csv([columns.map(([key]) => key), ...rows.map((row) => columns.map(([key]) => row[key]))]);
  const head = columns.map(([key, kind]) => <Heading key={key} name="sort" column={key} title={w.columns[key]} kind={kind} />);
  return (
    <>
      <Head title={title}>{title !== w.title && <a href={fleetLink()}>{w.everything}</a>}<a href="/instances">{w.own}</a></Head>
      {c.operatorFailure !== null && <div><b>{w.unlisted}</b><ErrorMessage of={c.operatorFailure} /></div>}
      {known && <>
        <div class="tools">
          <div class="row wrap">
            <input class="input narrow" type="search" value={find} placeholder={list.filter} aria-label={list.filter}
              onInput={(e) => setQuery("find", e.currentTarget.value)} />
            <span class="push row">
              <span class="quiet matches" role="status">{list.match(rows.length)}</span><span class="p2"><Copy text={table}>{list.csv}</Copy></span>
            </span>
          </div>
        </div>
        {rows.length === 0 ? <p class="quiet">{list.noMatch}</p> : <Rows rows={rows} head={<>{head}<td /></>} line={line} />}
      </>}
    </>
  );
}
