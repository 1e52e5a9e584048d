/** A launch as the tools write it. */

export interface Order {
  readonly image: string;
  readonly type: string;
  readonly count: number;
  readonly key: string;
  readonly subnet: string;
  readonly groups: readonly string[];
  readonly data: string;
  readonly name: string;
  /** The root volume; a size of 0 is the image's. */
  readonly root: { readonly device: string; readonly size: number };
}

/** A text as a shell takes it, whatever is in it. */
export const quoted = (s: string): string => (/^[\w@%+=:,./-]+$/.test(s) ? s : `'${s.replace(/'/g, "'\\''")}'`);

const py = (value: unknown): string => JSON.stringify(value);
const hcl = (value: unknown): string => py(value).replace(/([$%])\{/g, "$1$1{");
const lines = (between: string, all: readonly (string | false)[]): string => all.filter((s) => s !== false).join(between);
const tags = (o: Order): string => py([{ ResourceType: "instance", Tags: [{ Key: "Name", Value: o.name }] }]);
const disks = (o: Order): string => py([{ DeviceName: o.root.device, Ebs: { VolumeSize: o.root.size } }]);

export const tools = {
  "AWS CLI": (o: Order): string => lines(" \\\n  ", [
    "aws ec2 run-instances", `--image-id ${o.image}`, `--instance-type ${o.type}`, o.count > 1 && `--count ${o.count}`, o.key !== "" && `--key-name ${quoted(o.key)}`,
    o.subnet !== "" && `--subnet-id ${o.subnet}`, o.groups.length > 0 && `--security-group-ids ${o.groups.join(" ")}`, o.root.size > 0 && `--block-device-mappings ${quoted(disks(o))}`,
    o.data !== "" && `--user-data ${quoted(o.data)}`, o.name !== "" && `--tag-specifications ${quoted(tags(o))}`,
  ]),
  Terraform: (o: Order): string => `${lines("\n  ", [
    'resource "aws_instance" "this" {', o.count > 1 && `count = ${o.count}`, `ami = ${hcl(o.image)}`, `instance_type = ${hcl(o.type)}`, o.key !== "" && `key_name = ${hcl(o.key)}`,
    o.subnet !== "" && `subnet_id = ${hcl(o.subnet)}`, o.groups.length > 0 && `vpc_security_group_ids = ${hcl(o.groups)}`, o.root.size > 0 && `root_block_device { volume_size = ${o.root.size} }`,
    o.data !== "" && `user_data = ${hcl(o.data)}`, o.name !== "" && `tags = { Name = ${hcl(o.name)} }`,
  ])}\n}`,
  boto3: (o: Order): string => `ec2.run_instances(\n  ${lines(",\n  ", [
    `ImageId=${py(o.image)}`, `InstanceType=${py(o.type)}`, `MinCount=${o.count}, MaxCount=${o.count}`, o.key !== "" && `KeyName=${py(o.key)}`,
    o.subnet !== "" && `SubnetId=${py(o.subnet)}`, o.groups.length > 0 && `SecurityGroupIds=${py(o.groups)}`, o.root.size > 0 && `BlockDeviceMappings=${disks(o)}`,
    o.data !== "" && `UserData=${py(o.data)}`, o.name !== "" && `TagSpecifications=${tags(o)}`,
  ])})`,
};

export type Tool = keyof typeof tools;
