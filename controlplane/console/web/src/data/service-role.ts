/** The default roles that forms create for services. */
import type { Work } from "../parts/form.ts";
import { ignoring } from "./api.ts";
import { callIAM, policyDocument } from "./iam.ts";

export interface ServiceRole {
  readonly name: string;
  readonly path?: string;
  readonly service: string;
  /** The names of managed policies with the path `policyPath`, which is /service-role/ by default. */
  readonly policies: readonly string[];
  readonly policyPath?: string;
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
    const attachment = { ...role, PolicyArn: `arn:aws:iam::aws:policy${defaultRole.policyPath ?? "/service-role/"}${policy}` };
    await callIAM("AttachRolePolicy", attachment);
    work.undo(`attachment of ${policy}`, () => callIAM("DetachRolePolicy", attachment));
  }
  return created.text("Role", "Arn");
}

/** Creates the instance profile with a default role's name, unless it exists. */
export async function ensureProfile(role: ServiceRole, work: Work): Promise<void> {
  const profile = { InstanceProfileName: role.name }, membership = { ...profile, RoleName: role.name };
  if (await ignoring(callIAM("GetInstanceProfile", profile), "NoSuchEntity")) return;

  await roleARN(role.name, role, work);
  await callIAM("CreateInstanceProfile", profile);
  work.undo(`instance profile ${role.name}`, () => callIAM("DeleteInstanceProfile", profile));
  await callIAM("AddRoleToInstanceProfile", membership);
  work.undo(`role in the instance profile ${role.name}`, () => callIAM("RemoveRoleFromInstanceProfile", membership));
}
