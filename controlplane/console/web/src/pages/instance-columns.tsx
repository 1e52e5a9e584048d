/** The columns of the list of instances. */
import type { VNode } from "preact";
import { ec2 } from "../data/api.ts";
import { cloud, condition, hostName, type Instance } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { labelsOf } from "../data/notes.ts";
import type { SortValue } from "../data/sorting.ts";
import { shapeOf } from "../data/type-sizes.ts";
import { utilizationOf, type Utilization } from "../data/utilization.ts";
import { csv } from "../parts/cell-values.ts";
import { Named } from "../parts/mark.tsx";
import { Share } from "../parts/share.tsx";
import { moment, since, words } from "../words.ts";
import { memorySize } from "../words/sizes.ts";

const w = words.instances;

/** A guest's screen as it was when its row came into view. */
function Screenshot({ i }: { i: Instance }): VNode {
  const load = async (): Promise<string> => (i.state === "running" ? (await ec2(i.region, "GetConsoleScreenshot", { InstanceId: i.id })).text("imageData") : "");
  const [picture = ""] = useLoaded(load, [i.state], { clear: true, delay: 300 }); // the delay spares rows that scroll by
  return <span class="shot">{picture !== "" && <a href={`/instances/${i.id}/screen`}><img src={`data:image/jpeg;base64,${picture}`} alt={w.screenOf(i.name || i.id)} /></a>}</span>;
}

export interface Column {
  readonly title: string;
  /** The classes of its cells, which also say at which width the column is left out. */
  readonly kind: string;
  readonly value: (i: Instance) => SortValue;
  /** The default is the value. */
  readonly cell?: (i: Instance) => VNode | string;
}

/** The API tells an account only about its Dedicated Hosts. The operator sees every host. */
export const hostOf = (i: Instance): string => hostName(cloud.hostOf.get(i.id) ?? "") || i.dedicatedHost;

/** A phone has only this column, so the line below the name has the address and an unusual state. */
function nameCell(i: Instance): VNode {
  const { label } = condition(i);
  return <><Named i={i} /><span class="sub">{i.address || i.ipv6}{label !== "running" && ` · ${label}`}</span></>;
}

function stateCell(i: Instance): VNode {
  const { shape, label, why } = condition(i);
  return <span class={shape === "failed" ? "poor" : "quiet"} title={why}>{label}</span>;
}

function uptimeCell(i: Instance): VNode {
  const { shape, why } = condition(i);
  if (shape === "running" && why === "") return <time class="faint" title={moment(i.since)}>{since(i.since)}</time>;
  return <span class="faint" title={why}>{why}</span>;
}

const percentage = (title: string, name: keyof Utilization): Column => ({
  title, kind: "p2", value: (i) => utilizationOf(i)[name],
  cell: (i) => {
    const percent = utilizationOf(i)[name];
    return percent === undefined ? "" : <Share of={percent / 100} />;
  },
});

function memoryCell(i: Instance): string {
  const shape = shapeOf(i);
  return shape === undefined ? "" : memorySize(shape.memory);
}

const tagTexts = (i: Instance): string[] => labelsOf(i.tags).map(([key, value]) => (value === "" ? key : `${key}=${value}`));

const tagsCell = (i: Instance): VNode => <span title={tagTexts(i).join("\n")}>{tagTexts(i).map((text) => <span key={text} class="tag">{text}</span>)}</span>;

export const columns: Readonly<Record<string, Column>> = {
  name: { title: "Name", kind: "", value: (i) => i.name, cell: nameCell },
  screen: { title: "Screen", kind: "p2", value: () => "", cell: (i) => <Screenshot i={i} /> },
  id: { title: "ID", kind: "p3", value: (i) => i.id, cell: (i) => <span class="id">{i.id}</span> },
  state: { title: "State", kind: "p2", value: (i) => condition(i).label, cell: stateCell },
  up: { title: "Uptime or reason", kind: "p3 up", value: (i) => (i.state === "running" ? -i.since.getTime() : i.why), cell: uptimeCell },
  vcpus: { title: "vCPUs", kind: "p2 num", value: (i) => shapeOf(i)?.vcpus },
  cpu: percentage("CPU", "cpu"),
  ram: { title: "RAM", kind: "p2 num", value: (i) => shapeOf(i)?.memory, cell: memoryCell },
  memory: percentage("Memory", "memory"),
  address: { title: "Private IP", kind: "p2", value: (i) => i.address },
  public: { title: "Public IP", kind: "p4", value: (i) => i.publicAddress },
  host: { title: "Host", kind: "p3 quiet", value: hostOf },
  zone: { title: "Zone", kind: "p3 quiet", value: (i) => i.zone },
  type: { title: "Type", kind: "p3 quiet", value: (i) => i.type },
  tags: { title: "Tags", kind: "p3 labels", value: (i) => tagTexts(i).join(" "), cell: tagsCell },
  image: { title: "Image", kind: "p2 quiet", value: (i) => i.image },
  vpc: { title: "VPC", kind: "p2 quiet", value: (i) => i.vpc },
};

export const instancesAsCSV = (list: readonly Instance[]): string => csv([
  ["name", "id", "state", "address", "public", "zone", "type", "launched", "host"],
  ...list.map((i) => [i.name, i.id, i.state, i.address, i.publicAddress, i.zone, i.type, i.since.toISOString(), hostOf(i)]),
]);
