/** The default roles that forms create for services. */
import type { Work } from "../parts/form.ts";
import { ignoring } from "./api.ts";
import { callIAM, policyDocument } from "./iam.ts";

export interface ServiceRole {
  readonly name: string;
  readonly path?: string;
  readonly service: string;
  /** The names of managed policies with the path /service-role/. */
  readonly policies: readonly string[];
}

/** Returns the ARN of a role. It creates the default role if that is missing, and never changes an existing role. */
export async function roleARN(name: string, defaultRole: ServiceRole, work: Work): Promise<string> {
  if (name.startsWith("arn:")) return name;
  const role = { RoleName: name }, request = callIAM("GetRole", role);
  const existing = await (name === defaultRole.name ? ignoring(request, "NoSuchEntity") : request);
  if (existing !== undefined) return existing.text("Role", "Arn");

  const trust = policyDocument({ Effect: "Allow", Principal: { Service: defaultRole.service }, Action: "sts:AssumeRole" });
  const created = await callIAM("CreateRole", { ...role, Path: defaultRole.path, AssumeRolePolicyDocument: trust });
  work.undo(`role ${name}`, () => callIAM("DeleteRole", role));

  for (const policy of defaultRole.policies) {
    const attachment = { ...role, PolicyArn: `arn:aws:iam::aws:policy/service-role/${policy}` };
    await callIAM("AttachRolePolicy", attachment);
    work.undo(`attachment of ${policy}`, () => callIAM("DetachRolePolicy", attachment));
  }
  return created.text("Role", "Arn");
}
