/** The VPCs of all regions. */
import type { VNode } from "preact";
import { formatBlock } from "../data/cidr.ts";
import { ipv6BlocksOf } from "../data/ipv6.ts";
import { describe, type Resource } from "../data/resources.ts";
import { blocksOf } from "../data/vpc-create.ts";
import { deleteVpcForm, editVpcForm, vpcWizard } from "../forms/vpcs.tsx";
import { Called, Id } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";

const row = (vpc: Resource): Row => ({
  id: vpc.id,
  cells: [
    <Called name={vpc.label} id={vpc.id} />, <Id of={vpc.id} />, blocksOf(vpc).map(formatBlock).join(", "), ipv6BlocksOf(vpc.node).join(", "), vpc.region,
  ],
  actions: [formAction(net.edit, () => editVpcForm(vpc)), formAction(net.delete, () => deleteVpcForm(vpc))],
});

export const Vpcs = (): VNode => (
  <List
    main byName title={net.vpc.title} none={pageWords.network.none}
    columns={[["Name"], ["ID", "p2"], ["CIDR blocks", "long"], ["IPv6 blocks", "p2"], ["Region", "p2"]]}
    more={<span class="push row"><FormButton main label={net.vpc.create} form={vpcWizard} /></span>}
    load={async (region) => (await describe(region, "vpc")).map(row)}
  />
);
