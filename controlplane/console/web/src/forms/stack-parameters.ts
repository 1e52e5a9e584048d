/** The fields for a template's parameters. */
import { ec2Pages, isDenial, type Node, type Params } from "../data/api.ts";
import { listZones } from "../data/dns.ts";
import { imageChoices } from "../data/image-choice.ts";
import { offeredImages } from "../data/image-offer.ts";
import { describe, type Kind } from "../data/resources.ts";
import { choicesOf, type Choice, type FormField, type Values } from "../parts/form.ts";
import { stackWords as w } from "../words/stacks.ts";
import { byLabel, choiceOf, instancesByID, zonesOf } from "./network-fields.ts";

type Picker = (region: string) => Promise<Choice[]>;

const named = (value: string, name = ""): Choice => ({ value, label: name === "" ? value : `${name} (${value})` });
const network = (kind: Kind): Picker => async (r) => byLabel((await describe(r, kind)).map(choiceOf));

const pickers: Readonly<Record<string, Picker>> = {
  "AWS::EC2::AvailabilityZone::Name": async (r) => choicesOf(await zonesOf(r)),
  "AWS::EC2::Image::Id": async (r) => imageChoices(await offeredImages(r)),
  "AWS::EC2::Instance::Id": (r) => instancesByID((i) => i.region === r && i.state !== "terminated"),
  "AWS::EC2::KeyPair::KeyName": async (r) => (await ec2Pages(r, "DescribeKeyPairs", "keySet")).map((k) => named(k.text("keyName"))),
  "AWS::EC2::SecurityGroup::GroupName": async (r) => choicesOf([...new Set((await describe(r, "group")).map((g) => g.name))]),
  "AWS::EC2::SecurityGroup::Id": async (r) => byLabel((await describe(r, "group")).map((g) => named(g.id, g.name))),
  "AWS::EC2::Subnet::Id": network("subnet"),
  "AWS::EC2::Volume::Id": async (r) =>
    (await ec2Pages(r, "DescribeVolumes", "volumeSet")).map((v) => named(v.text("volumeId"), v.tags()["Name"])),
  "AWS::EC2::VPC::Id": network("vpc"),
  "AWS::Route53::HostedZone::Id": async () => (await listZones()).map((z) => named(z.id, z.name)),
};

/** The API returns this in place of a secret, also if the new template no longer has NoEcho. */
const masked = "****";

export interface Parameter {
  readonly key: string;
  readonly field: FormField;
  /** The stack's value, if it has one. */
  readonly previous: string | undefined;
  readonly hasDefault: boolean;
}

/** Returns undefined if the user must type the value. */
async function choicesFor(region: string, declared: Node): Promise<Choice[] | undefined> {
  const allowed = declared.list("ParameterConstraints", "AllowedValues").map((v) => v.text());
  if (allowed.length > 0) return allowed.map((value) => ({ value, label: value || w.empty }));

  const picker = pickers[declared.text("ParameterType").replace(/^List<(.*)>$/, "$1")];
  return picker?.(region).catch((e: unknown) => (isDenial(e) ? undefined : Promise.reject(e)));
}

/** `declared` is from GetTemplateSummary, and `current` has the parameters of the stack. */
export async function parameterOf(region: string, declared: Node, current: readonly Node[]): Promise<Parameter> {
  const key = declared.text("ParameterKey"), type = declared.text("ParameterType");
  const previous = current.find((p) => p.text("ParameterKey") === key)?.text("ParameterValue");
  const hasDefault = declared.all("DefaultValue").length > 0, hasValue = previous !== undefined || hasDefault;
  const common = { name: `parameter-${key}`, label: key };
  const withField = (field: FormField, hint = ""): Parameter => {
    const help = [declared.text("Description"), hint].filter((text) => text !== "").join(" · ");
    return { key, previous, hasDefault, field: help === "" ? field : { ...field, help } };
  };

  if (declared.text("NoEcho") === "true" || previous === masked) {
    const hint = previous !== undefined ? w.keepsSecret : hasDefault ? w.defaultSecret : "";
    return withField({ ...common, kind: "new-password", optional: hasValue }, hint);
  }

  const initial = previous ?? declared.text("DefaultValue"), isList = /^(List<|CommaDelimitedList)/.test(type);
  const offered = await choicesFor(region, declared);
  if (offered === undefined) {
    const hint = isList ? w.commas : type.startsWith("AWS::SSM::") ? w.fromSSM : "";
    return withField({ ...common, kind: initial.includes("\n") ? "lines" : "text", optional: true, initial }, hint);
  }

  // A field drops a value that is not among its choices. For a deregistered image, that would replace an instance.
  const selected = isList ? itemsOf(initial) : hasValue ? [initial] : [];
  const absent = selected.filter((value) => !offered.some((c) => c.value === value));
  const choices = [...absent.map((value) => ({ value, label: value === "" ? w.empty : w.unavailable(value) })), ...offered];
  if (isList) return withField({ ...common, kind: "several", optional: hasValue, initial: selected, choices });
  return withField({ ...common, kind: "select", initial, choices });
}

const itemsOf = (list: string): string[] => (list === "" ? [] : list.split(",").map((item) => item.trim()));

/** Returns the request's parameters. With `hide`, they have placeholders for the secrets. */
export const argumentsOf = (all: readonly Parameter[], v: Values, hide: boolean): Params[] =>
  all.flatMap(({ key, field, previous, hasDefault }): Params[] => {
    const secret = field.kind === "new-password", value = field.kind === "several" ? v.list(field.name).join(",") : v.raw(field.name);
    if (previous !== undefined && value === (secret ? "" : previous)) return [{ ParameterKey: key, UsePreviousValue: true }];
    if (secret && value === "" && hasDefault) return [];
    return [{ ParameterKey: key, ParameterValue: secret && hide ? "<secret>" : value }];
  });
