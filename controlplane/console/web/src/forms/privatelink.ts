/** Forms for endpoint services and interface endpoints. */
import { ec2, ec2Pages, tagged, type Node } from "../data/api.ts";
import { listBalancers } from "../data/balancers.ts";
import type { Resource } from "../data/resources.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { net } from "../words/network.ts";
import { link as w } from "../words/privatelink.ts";
import { byLabel, inSelectedVpc, nameField, vpcField } from "./network-fields.ts";

/** These actions report a refusal in their result. */
export async function requireSuccess(request: Promise<Node>): Promise<void> {
  const failed = (await request).list("unsuccessful")[0];
  if (failed !== undefined) throw new Error(failed.text("error", "message"));
}

const serviceFields = (acceptance: boolean, principals: readonly string[]): FormField[] => [
  { kind: "check", name: "acceptance", label: w.acceptance, initial: acceptance },
  { kind: "lines", name: "principals", label: w.principals, help: w.principalsHelp, optional: true, initial: principals.join("\n") },
];

async function setPrincipals(region: string, ServiceId: string, had: readonly string[], v: Values): Promise<void> {
  const wanted = v.text("principals").split(/\s+/).filter((p) => p !== "");
  const AddAllowedPrincipals = wanted.filter((p) => !had.includes(p)), RemoveAllowedPrincipals = had.filter((p) => !wanted.includes(p));
  if (AddAllowedPrincipals.length + RemoveAllowedPrincipals.length === 0) return;
  await ec2(region, "ModifyVpcEndpointServicePermissions", { ServiceId, AddAllowedPrincipals, RemoveAllowedPrincipals });
}

export const deleteService = (region: string, id: string): Promise<void> =>
  requireSuccess(ec2(region, "DeleteVpcEndpointServiceConfigurations", { ServiceId: [id] }));

export const createServiceForm: Form = {
  action: w.createService,
  regional: true,
  fields: [
    nameField(),
    {
      kind: "select", name: "balancer", label: w.balancer, none: w.noBalancers,
      choices: async (v) => byLabel((await listBalancers(v.region)).filter((b) => b.type === "network").map((b) => ({ value: b.arn, label: b.name }))),
    },
    ...serviceFields(true, []),
  ],
  run: async (v, work) => {
    const created = await ec2(v.region, "CreateVpcEndpointServiceConfiguration", {
      NetworkLoadBalancerArn: [v.text("balancer")], AcceptanceRequired: String(v.checked("acceptance")),
      ...tagged("vpc-endpoint-service", { Name: v.text("name") }),
    });
    const id = created.text("serviceConfiguration", "serviceId");
    work.undo(id, () => deleteService(v.region, id));
    await setPrincipals(v.region, id, [], v);
  },
};

export async function editServiceForm(region: string, service: Node): Promise<Form> {
  const ServiceId = service.text("serviceId");
  const had = (await ec2Pages(region, "DescribeVpcEndpointServicePermissions", "allowedPrincipals", { ServiceId })).map((p) => p.text("principal"));
  return {
    action: w.editService,
    text: service.text("serviceName"),
    fields: serviceFields(service.text("acceptanceRequired") === "true", had),
    run: async (v) => {
      if (v.changed("acceptance")) {
        await ec2(region, "ModifyVpcEndpointServiceConfiguration", { ServiceId, AcceptanceRequired: String(v.checked("acceptance")) });
      }
      await setPrincipals(region, ServiceId, had, v);
    },
  };
}

export const createEndpointForm: Form = {
  action: w.createEndpoint,
  regional: true,
  fields: [
    nameField(),
    {
      kind: "select", name: "service", label: w.service, none: w.noneOffered,
      choices: async (v) => (await ec2Pages(v.region, "DescribeVpcEndpointServices", "serviceDetailSet")).filter((s) => s.text("owner") !== "amazon")
        .map((s) => ({ value: s.text("serviceName"), label: `${s.tags()["Name"] ?? s.text("serviceId")} (${s.text("owner")})` })),
    },
    vpcField,
    { kind: "several", name: "subnets", label: net.subnet.many, help: w.subnetsHelp, none: net.subnet.none, ...inSelectedVpc("subnet") },
    { kind: "several", name: "groups", label: net.group.many, help: w.groupsHelp, optional: true, ...inSelectedVpc("group") },
  ],
  run: (v) => ec2(v.region, "CreateVpcEndpoint", {
    VpcEndpointType: "Interface", ServiceName: v.text("service"), VpcId: v.text("vpc"), SubnetId: v.list("subnets"), SecurityGroupId: v.list("groups"),
    ...tagged("vpc-endpoint", { Name: v.text("name") }),
  }),
};

export const deleteEndpoint = (e: Resource): Promise<void> => requireSuccess(ec2(e.region, "DeleteVpcEndpoints", { VpcEndpointId: [e.id] }));
