/** Instance types, and the choice of a type for a number of vCPUs and a memory size. */
import { sizeWords as w } from "../words/instance-settings.ts";
import { ec2, filtered, type Params } from "./api.ts";

export interface Size {
  readonly name: string;
  readonly arch: string;
  readonly vcpus: number;
  /** In MiB. */
  readonly memory: number;
  readonly uefi: boolean;
  /** The type has instance store disks. */
  readonly store: boolean;
  /** Each instance has its own cores and huge pages. */
  readonly dedicated?: boolean;
  /** Its GPUs, such as "1 × NVIDIA T4". */
  readonly gpus?: string;
}

/** What an image or an instance requires of a type. */
export interface Needs { readonly arch: string; readonly uefi: boolean }

/** Lists instance types, smallest first. */
export async function listSizes(region: string, params: Params = {}): Promise<Size[]> {
  return (await ec2(region, "DescribeInstanceTypes", params)).list("instanceTypeSet").map((t) => ({
    name: t.text("instanceType"),
    arch: t.text("processorInfo", "supportedArchitectures", "item"),
    vcpus: Number(t.text("vCpuInfo", "defaultVCpus")),
    memory: Number(t.text("memoryInfo", "sizeInMiB")),
    uefi: t.list("supportedBootModes").some((mode) => mode.text() === "uefi"),
    store: t.text("instanceStorageSupported") === "true",
    dedicated: t.list("processorInfo", "supportedFeatures").some((feature) => feature.text() === "dedicated-cores"),
    gpus: t.list("gpuInfo", "gpus").map((g) => `${g.text("count")} × ${g.text("manufacturer")} ${g.text("name")}`).join(", "),
  })).sort((a, b) => a.memory - b.memory || a.vcpus - b.vcpus);
}

export const suitable = (sizes: readonly Size[], needs: Needs): Size[] => sizes.filter((s) => s.arch === needs.arch && (s.uefi || !needs.uefi));

export const sizeText = (s: Size): string => w.size(s.vcpus, s.memory) + (s.dedicated === true ? w.dedicated : "") + (s.gpus ? `, ${s.gpus}` : "");

export const sizeLabel = (s: Size): string => `${s.name}: ${sizeText(s)}`;

/** Writes MiB as the memory field takes them. */
export const memoryText = (mib: number): string => (mib % 256 === 0 ? String(mib / 1024) : `${mib}M`);

/** Reads "6", "1.5", "1,5", "6G", "6 GiB" or "512M" as MiB. It returns 0 for other text, and for the ambiguous "1,024". */
function parseMemory(text: string): number {
  const [, number = "0", unit = "g"] = /^(\d*\.\d+|\d+,\d\d?|\d+)\s*(?:([mgt])(?:i?b|i)?)?$/.exec(text.trim().toLowerCase()) ?? [];
  return Math.round(Number(number.replace(",", ".")) * 1024 ** "mgt".indexOf(unit));
}

/** Names a custom type as the Go package customtype does. */
function customName(vcpus: number, mib: number, arch: string): string {
  return `${arch === "arm64" ? "customg" : "custom"}.${vcpus}cpu-${mib % 1024 === 0 ? `${mib / 1024}gib` : `${mib}mib`}`;
}

/** The size fields of a form. `type` is the type that was selected last, which wins among types of the same size. */
export interface TypedSize { readonly type: string; readonly vcpus: string; readonly memory: string }

/** The initial size in the forms that launch instances. */
export const defaultSize: TypedSize = { type: "", vcpus: "2", memory: "1" };

export const typedSize = (s: Size): TypedSize => ({ type: s.name, vcpus: String(s.vcpus), memory: memoryText(s.memory) });

/** EC2's general families. This pattern and `preferred` repeat cmd/mica/cli/ami/ami.go, so that both choose the same type. */
const plainType = /^[tmcr]\d[agi]?\.(nano|micro|small|medium|\d*x?large)$/;

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b);

const isBurstable = (s: Size): boolean => s.name.startsWith("t");

/** Prefers fixed performance, then the newest generation, then the name without a processor suffix. */
const preferred = (a: Size, b: Size): number =>
  Number(isBurstable(a)) - Number(isBurstable(b)) || compare(b.name.slice(0, 2), a.name.slice(0, 2)) || compare(a.name, b.name);

/** Reports whether the operator allows custom types. */
export const hasCustomTypes = async (region: string): Promise<boolean> =>
  (await listSizes(region, filtered({ "instance-type": ["x86_64", "arm64"].map((arch) => customName(1, 1024, arch)) }))).length > 0;

/**
 * Returns an offered type of exactly the typed size, or else a custom type. A burstable type has little bandwidth, so it is
 * chosen only if custom types are turned off. It returns an error for invalid text.
 */
export function sizeFor(typed: TypedSize, offered: readonly Size[], needs: Needs, customTypes: boolean): Size | Error {
  const vcpus = Number(typed.vcpus), memory = parseMemory(typed.memory);
  if (!Number.isInteger(vcpus) || vcpus < 1) return new Error(w.badVCPUs);
  if (memory < 1) return new Error(w.badMemory);
  const exact = suitable(offered, needs).filter((s) => s.vcpus === vcpus && s.memory === memory);
  const plainest = exact.filter((s) => !s.store && plainType.test(s.name) && !(customTypes && isBurstable(s))).sort(preferred)[0];
  const custom = { name: customName(vcpus, memory, needs.arch), arch: needs.arch, vcpus, memory, uefi: true, store: false };
  return exact.find((s) => s.name === typed.type) ?? plainest ?? exact.find((s) => s.name === custom.name) ?? custom;
}
