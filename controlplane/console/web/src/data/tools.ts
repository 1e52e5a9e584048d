/** Writes a launch as code for other tools. */
import type { LANOrder } from "./lans.ts";
import type { Numbering } from "./numbering.ts";
import { portText, type Ports } from "./ports.ts";
import { quoted, sh } from "./shell.ts";

/** The description of the security group that a launch creates. */
export const groupDescription = "Created by the launch form";

export interface Order {
  readonly image: string;
  readonly type: string;
  readonly count: number;
  readonly key: string;
  readonly subnet: string;
  /** The number of IPv6 addresses. Null leaves it to the subnet. */
  readonly ipv6Count: number | null;
  readonly lan: LANOrder | null;
  readonly groups: readonly string[];
  /** The security group to create first, if any. */
  readonly newGroup: { readonly name: string; readonly vpc: string; readonly ports: readonly Ports[]; readonly ipv6Only: boolean } | null;
  readonly profile: string;
  readonly data: string;
  /** Whether the launch also enables fast launch. The code for other tools leaves that out. */
  readonly fast?: boolean;
  readonly name: string;
  /** The instances' tags other than Name. */
  readonly tags: Readonly<Record<string, string>>;
  /** How several instances are named, if they have a name. */
  readonly numbering: Numbering | null;
  /** The root volume; a size of 0 is the image's. */
  readonly root: { readonly device: string; readonly size: number; readonly keep?: boolean };
}

const py = (value: unknown): string => JSON.stringify(value);
const hcl = (value: unknown): string => py(value).replace(/([$%])\{/g, "$1$1{");
const lines = (between: string, all: readonly (string | false)[]): string => all.filter((s) => s !== false).join(between);
/** All tags of a launch, as keys and values. */
export const tagsOf = (o: Order): [string, string][] => Object.entries({ ...(o.name === "" ? {} : { Name: o.name }), ...o.tags });
const tags = (o: Order): string => py([{ ResourceType: "instance", Tags: tagsOf(o).map(([Key, Value]) => ({ Key, Value })) }]);
const disks = (o: Order): string => py([{ DeviceName: o.root.device, Ebs: { VolumeSize: o.root.size } }]);

/** The IDs of a launch's groups. `created` is the tool's expression for the ID of the new group. */
const groupIDs = (o: Order, created: string, write: (id: string) => string): string[] => [...(o.newGroup === null ? [] : [created]), ...o.groups.map(write)];

const ipv6Permissions = (p: Ports): string =>
  JSON.stringify([{ IpProtocol: p.protocol, FromPort: p.from, ToPort: p.to, Ipv6Ranges: [{ CidrIpv6: "::/0" }] }]);

const shellGroup = ({ newGroup: g }: Order): string => (g === null ? "" : lines("", [
  sh`group=$(aws ec2 create-security-group \\\n  --group-name ${g.name} \\\n  --description ${groupDescription} \\\n  `,
  g.vpc !== "" && sh`--vpc-id ${g.vpc} \\\n  `, "--query GroupId --output text)\n",
  ...g.ports.map((p) => g.ipv6Only
    ? sh`aws ec2 authorize-security-group-ingress \\\n  --group-id "$group" \\\n  --ip-permissions ${ipv6Permissions(p)}\n`
    : sh`aws ec2 authorize-security-group-ingress \\\n  --group-id "$group" --protocol ${p.protocol} \\\n  --port ${portText(p)} --cidr 0.0.0.0/0\n`),
]));

const hclAnywhere = (ipv6: boolean): string => (ipv6 ? 'ipv6_cidr_blocks = ["::/0"]' : 'cidr_blocks = ["0.0.0.0/0"]');
const hclRule = (kind: string, protocol: string, from: number, to: number, ipv6: boolean): string =>
  `${lines("\n    ", [`${kind} {`, `protocol = "${protocol}"`, `from_port = ${from}`, `to_port = ${to}`, hclAnywhere(ipv6)])}\n  }`;
const hclGroup = ({ newGroup: g }: Order): string => (g === null ? "" : `${lines("\n  ", [
  'resource "aws_security_group" "this" {', `name = ${hcl(g.name)}`, g.vpc !== "" && `vpc_id = ${hcl(g.vpc)}`,
  ...g.ports.map((p) => hclRule("ingress", p.protocol, p.from, p.to, g.ipv6Only)), hclRule("egress", "-1", 0, 0, g.ipv6Only),
])}\n}\n`);

const pyGroup = ({ newGroup: g }: Order): string => (g === null ? "" : lines("", [
  `group = ec2.create_security_group(\n  GroupName=${py(g.name)},\n  Description=${py(groupDescription)}`,
  g.vpc !== "" && `,\n  VpcId=${py(g.vpc)}`, ')["GroupId"]\n',
  ...g.ports.map((p) => g.ipv6Only
    ? `ec2.authorize_security_group_ingress(\n  GroupId=group,\n  IpPermissions=${ipv6Permissions(p)})\n`
    : `ec2.authorize_security_group_ingress(\n  GroupId=group, IpProtocol="${p.protocol}",\n  FromPort=${p.from}, ToPort=${p.to}, CidrIp="0.0.0.0/0")\n`),
]));

const hasGroups = (o: Order): boolean => o.newGroup !== null || o.groups.length > 0;

type Members = readonly (string | false)[];

/** Writes the interfaces of a launch on a LAN. `primary` has the members for the VPC's interface. */
function interfaces(lan: LANOrder, primary: Members, write: (members: Members, index: number, subnet: string) => string): string[] {
  const local = write([], lan.only ? 0 : 1, lan.subnet || "subnet-...");
  return lan.only ? [local] : [write(primary, 0, ""), local];
}

const shellInterfaces = (o: Order, lan: LANOrder): string => interfaces(
  lan, [o.subnet !== "" && sh`SubnetId=${o.subnet}`, hasGroups(o) && `Groups=${groupIDs(o, '"$group"', quoted).join(",")}`],
  (members, index, subnet) => lines(",", [`DeviceIndex=${index}`, subnet !== "" && sh`SubnetId=${subnet}`, ...members]),
).join(" \\\n    ");

const pyInterfaces = (o: Order, lan: LANOrder): string => interfaces(
  lan, [o.subnet !== "" && `"SubnetId": ${py(o.subnet)}`, hasGroups(o) && `"Groups": [${groupIDs(o, "group", py).join(", ")}]`],
  (members, index, subnet) => `{${lines(", ", [`"DeviceIndex": ${index}`, subnet !== "" && `"SubnetId": ${py(subnet)}`, ...members])}}`,
).join(",\n    ");

/** aws_instance cannot create a second interface at launch, so Terraform launches from a template. */
const hclTemplate = (o: Order): string => (o.lan === null ? "" : `resource "aws_launch_template" "this" {\n  ${interfaces(
  o.lan, [o.subnet !== "" && `subnet_id = ${hcl(o.subnet)}`, hasGroups(o) && `security_groups = [${groupIDs(o, "aws_security_group.this.id", hcl).join(", ")}]`],
  (members, index, subnet) => `${lines("\n    ", ["network_interfaces {", `device_index = ${index}`, subnet !== "" && `subnet_id = ${hcl(subnet)}`, ...members])}\n  }`,
).join("\n  ")}\n}\n`);

function shellLaunch(o: Order): string {
  const run = lines(" \\\n  ", [
    "aws ec2 run-instances", sh`--image-id ${o.image}`, sh`--instance-type ${o.type}`,
    o.count > 1 && sh`--count ${o.count}`,
    o.key !== "" && sh`--key-name ${o.key}`,
    o.lan !== null && "--network-interfaces " + shellInterfaces(o, o.lan),
    o.lan === null && o.subnet !== "" && sh`--subnet-id ${o.subnet}`,
    o.ipv6Count !== null && sh`--ipv6-address-count ${o.ipv6Count}`,
    o.lan === null && hasGroups(o) && ["--security-group-ids", ...groupIDs(o, '"$group"', quoted)].join(" "),
    o.profile !== "" && sh`--iam-instance-profile ${py({ Name: o.profile })}`,
    o.root.size > 0 && sh`--block-device-mappings ${disks(o)}`,
    o.data !== "" && sh`--user-data ${o.data}`,
    tagsOf(o).length > 0 && sh`--tag-specifications ${tags(o)}`,
    o.numbering !== null && "--query 'Instances[].InstanceId' --output text",
  ]);
  if (o.numbering === null) return run;
  const tag = `${quoted(`[{"Key":"Name","Value":${py(o.numbering.prefix).slice(0, -1)}`)}$n'"}]'`;
  return `n=${o.numbering.first}\nfor id in $(${run})\ndo\n  aws ec2 create-tags --resources "$id" \\\n    --tags ${tag}\n  n=$((n + 1))\ndone`;
}

function hclLaunch(o: Order): string {
  const name = o.numbering === null ? hcl(o.name) : `${hcl(o.numbering.prefix).slice(0, -1)}\${count.index + ${o.numbering.first}}"`;
  return `${lines("\n  ", [
    'resource "aws_instance" "this" {',
    o.count > 1 && `count = ${o.count}`,
    `ami = ${hcl(o.image)}`, `instance_type = ${hcl(o.type)}`,
    o.key !== "" && `key_name = ${hcl(o.key)}`,
    o.lan !== null && "launch_template { id = aws_launch_template.this.id }",
    o.lan === null && o.subnet !== "" && `subnet_id = ${hcl(o.subnet)}`,
    o.ipv6Count !== null && `ipv6_address_count = ${o.ipv6Count}`,
    o.lan === null && hasGroups(o) && `vpc_security_group_ids = [${groupIDs(o, "aws_security_group.this.id", hcl).join(", ")}]`,
    o.profile !== "" && `iam_instance_profile = ${hcl(o.profile)}`,
    o.root.size > 0 && `root_block_device { volume_size = ${o.root.size} }`,
    o.data !== "" && `user_data = ${hcl(o.data)}`,
    tagsOf(o).length > 0 && `tags = { ${tagsOf(o).map(([k, v]) => (k === "Name" ? `Name = ${name}` : `${hcl(k)} = ${hcl(v)}`)).join(", ")} }`,
  ])}\n}`;
}

function pyLaunch(o: Order): string {
  const run = `ec2.run_instances(\n  ${lines(",\n  ", [
    `ImageId=${py(o.image)}`, `InstanceType=${py(o.type)}`, `MinCount=${o.count}, MaxCount=${o.count}`,
    o.key !== "" && `KeyName=${py(o.key)}`,
    o.lan !== null && `NetworkInterfaces=[${pyInterfaces(o, o.lan)}]`,
    o.lan === null && o.subnet !== "" && `SubnetId=${py(o.subnet)}`,
    o.ipv6Count !== null && `Ipv6AddressCount=${o.ipv6Count}`,
    o.lan === null && hasGroups(o) && `SecurityGroupIds=[${groupIDs(o, "group", py).join(", ")}]`,
    o.profile !== "" && `IamInstanceProfile=${py({ Name: o.profile })}`,
    o.root.size > 0 && `BlockDeviceMappings=${disks(o)}`,
    o.data !== "" && `UserData=${py(o.data)}`,
    tagsOf(o).length > 0 && `TagSpecifications=${tags(o)}`,
  ])})`;
  if (o.numbering === null) return run;
  return `launched = ${run}["Instances"]\nfor n, i in enumerate(launched, ${o.numbering.first}):\n` +
    `  ec2.create_tags(Resources=[i["InstanceId"]],\n    Tags=[{"Key": "Name", "Value": ${py(o.numbering.prefix)} + str(n)}])`;
}

export const tools = {
  "AWS CLI": (o: Order): string => shellGroup(o) + shellLaunch(o),
  Terraform: (o: Order): string => hclGroup(o) + hclTemplate(o) + hclLaunch(o),
  boto3: (o: Order): string => pyGroup(o) + pyLaunch(o),
};

export type Tool = keyof typeof tools;
