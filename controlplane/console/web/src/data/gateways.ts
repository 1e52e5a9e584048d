/** Deleting internet gateways and NAT gateways. */
import { net } from "../words/network.ts";
import { ec2 } from "./api.ts";
import { describe, poll, requirePermission } from "./resources.ts";

/** Marks an Elastic IP that was allocated for a NAT gateway, so that it is released with the gateway. */
export const natAddressTag = "mica:allocated-for-nat-gateway";

/** Deletes a gateway, and first detaches it unless `vpc` is empty. */
export async function deleteInternetGateway(region: string, id: string, vpc: string): Promise<void> {
  await requirePermission(region, "DeleteInternetGateway", { InternetGatewayId: id });
  if (vpc !== "") await ec2(region, "DetachInternetGateway", { InternetGatewayId: id, VpcId: vpc });
  await ec2(region, "DeleteInternetGateway", { InternetGatewayId: id });
}

/** Deletes a NAT gateway, and waits until it has freed its subnet and its address. */
export async function deleteNatGateway(region: string, id: string): Promise<void> {
  await ec2(region, "DeleteNatGateway", { NatGatewayId: id });
  const gone = await poll(async () => (await describe(region, "nat", { "nat-gateway-id": id, state: "deleting" })).length === 0);
  if (!gone) throw new Error(net.nat.slow(id));
}
