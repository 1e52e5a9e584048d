/** Forms for security groups and network ACLs. */
import { ec2 } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import type { Resource } from "../data/resources.ts";
import { createSecurityGroup } from "../data/security-groups.ts";
import { mergedAtSubmit } from "../parts/form-merge.ts";
import type { Form } from "../parts/form.ts";
import { net } from "../words/network.ts";
import { choicesInVpc, createInVpcForm, deleteForm, vpcField } from "./network-fields.ts";

const w = net.group;

export const createGroupForm: Form = {
  action: w.create,
  text: w.help,
  regional: true,
  fields: [{ kind: "text", name: "name", label: net.name }, { kind: "text", name: "description", label: w.description, optional: true }, vpcField],
  run: (v, work) => createSecurityGroup(v.region, { vpc: v.text("vpc"), name: v.text("name"), description: v.text("description") || v.text("name") }, work),
};

const groupsForm = (i: Instance): Form => ({
  action: w.change,
  text: w.changeHelp(i.name || i.id),
  fields: [{ kind: "several", name: "groups", label: w.many, initial: i.groups, choices: () => choicesInVpc(i.region, "group", i.vpc) }],
  run: async (v) => {
    await ec2(i.region, "ModifyInstanceAttribute", { InstanceId: i.id, GroupId: v.list("groups") });
    await cloud.some([i.id]);
  },
});

export const changeGroupsForm = (i: Instance): Form => mergedAtSubmit(groupsForm(i), async () => {
  await cloud.some([i.id]);
  return groupsForm(cloud.instances.get(i.id) ?? i);
});

export const createACLForm = createInVpcForm(net.acl.create, net.acl.help, "CreateNetworkAcl", "network-acl");

/** Throws, with the reason, if a subnet uses the ACL. */
export function deleteACLForm(acl: Resource): Form {
  const subnets = acl.node.list("associationSet").length;
  if (subnets > 0) throw new Error(net.acl.inUse(acl.label, subnets));
  return deleteForm(acl, net.acl, "DeleteNetworkAcl", { NetworkAclId: acl.id });
}
