/** IAM's users, roles, policies and credentials. */
import { common, mfa, passwords, policies, roles, users } from "../words/access.ts";
import { hasCode, iam, ignoring, messageOf, pages, type Node, type Params } from "./api.ts";
import { cloud } from "./cloud.ts";

/** Calls IAM, which is the same in all regions. */
export const callIAM = (action: string, params: Params = {}): Promise<Node> => iam(cloud.firstRegion, action, params);

/** Returns the items of all pages of a listing. */
export const listIAM = (action: string, member: string, params: Params = {}): Promise<Node[]> =>
  pages((more) => callIAM(action, { ...params, MaxItems: 1000, ...more }), member, "Marker");

/** A user or a role. */
export interface Principal { readonly kind: "User" | "Role"; readonly name: string }

/** The parameter that names a principal. */
export const named = (p: Principal): Params => ({ [`${p.kind}Name`]: p.name });

export const pageOf = (p: Principal): string => `/access/${p.kind.toLowerCase()}s/${encodeURIComponent(p.name)}`;

/** Decodes a policy document from an answer, and indents it. */
const documentOf = (encoded: string): string => JSON.stringify(JSON.parse(decodeURIComponent(encoded)), null, 2);

export const policyDocument = (...statements: readonly object[]): string => JSON.stringify({ Version: "2012-10-17", Statement: statements }, null, 2);

export const attachedPolicies = (p: Principal): Promise<Node[]> => listIAM(`ListAttached${p.kind}Policies`, "AttachedPolicies", named(p));
export const inlineNames = async (p: Principal): Promise<string[]> => (await listIAM(`List${p.kind}Policies`, "PolicyNames", named(p))).map((n) => n.text());

export const inlineDocument = async (p: Principal, name: string): Promise<string> =>
  documentOf((await callIAM(`Get${p.kind}Policy`, { ...named(p), PolicyName: name })).text("PolicyDocument"));

export const trustDocument = async (role: string): Promise<string> =>
  documentOf((await callIAM("GetRole", { RoleName: role })).text("Role", "AssumeRolePolicyDocument"));

/** Returns null if the user has no password. */
export const loginProfile = async (user: string): Promise<Node | null> =>
  (await ignoring(callIAM("GetLoginProfile", { UserName: user }), "NoSuchEntity"))?.at("LoginProfile") ?? null;

/** Describes the account's password policy, or says why it cannot be read. */
export async function passwordRules(): Promise<string> {
  try {
    const p = (await ignoring(callIAM("GetAccountPasswordPolicy"), "NoSuchEntity"))?.at("PasswordPolicy");
    if (p === undefined) return passwords.usual;
    const kinds = Object.entries(passwords.kinds).filter(([member]) => p.text(member) === "true").map(([, text]) => text);
    const remembered = Number(p.text("PasswordReusePrevention")), days = Number(p.text("MaxPasswordAge"));
    return [passwords.rules(p.text("MinimumPasswordLength"), kinds), remembered > 0 && passwords.reuse(remembered), days > 0 && passwords.expires(days)]
      .filter(Boolean).join(" ");
  } catch (e) {
    return passwords.unknownRules(messageOf(e));
  }
}

export const accessKeysOf = (user: string): Promise<Node[]> => listIAM("ListAccessKeys", "AccessKeyMetadata", { UserName: user });
export const devicesOf = (user: string): Promise<Node[]> => listIAM("ListMFADevices", "MFADevices", { UserName: user });
export const deviceName = (serial: string): string => serial.slice(serial.lastIndexOf("/") + 1);

/** Adds advice to a refusal by the caller's policies, and throws it. */
function explainDenial(e: unknown, advice: string): never {
  throw hasCode(e, "AccessDenied") ? new Error(`${advice} ${messageOf(e)}`) : e;
}

/**
 * Creates an unassigned MFA device. It has the user's name, which is what most policies expect, unless that device is in
 * use. An unassigned device with the name, such as one left by a closed tab, is replaced.
 */
export async function createDevice(user: string): Promise<Node> {
  const create = async (name: string): Promise<Node> => (await callIAM("CreateVirtualMFADevice", { VirtualMFADeviceName: name })).at("VirtualMFADevice");
  const device = await ignoring(create(user), "EntityAlreadyExists");
  if (device !== undefined) return device;
  try {
    await callIAM("DeleteVirtualMFADevice", { SerialNumber: `arn:aws:iam::${cloud.session?.account}:mfa/${user}` }); // IAM refuses if it is in use
  } catch (e) {
    const suffix = crypto.getRandomValues(new Uint32Array(1))[0]?.toString(36);
    return create(`${user.slice(0, 50)}-${suffix}`)
      .catch((refusal: unknown) => explainDenial(refusal, hasCode(e, "DeleteConflict") ? mfa.onlyOne : messageOf(e)));
  }
  return create(user);
}

export async function removeDevice(user: string, serial: string): Promise<void> {
  await callIAM("DeactivateMFADevice", { UserName: user, SerialNumber: serial })
    .catch((e: unknown) => (user === cloud.session?.user ? explainDenial(e, mfa.needsCode) : Promise.reject(e)));
  await callIAM("DeleteVirtualMFADevice", { SerialNumber: serial }).catch((e: unknown) => {
    throw new Error(mfa.notDeleted(deviceName(serial), messageOf(e)));
  });
}

const ownUser = ["arn:aws:iam::*:user/${aws:username}", "arn:aws:iam::*:user/*/${aws:username}"];

/**
 * An inline policy that lets a user manage their own password and MFA device, and nobody else's. A stolen access key must
 * not be enough to remove the device or to add a second one. So removal requires MFA, and only one device name is allowed.
 */
export const selfService = {
  name: "ManageOwnSignIn",
  document: policyDocument(
    { Effect: "Allow", Action: ["iam:ChangePassword", "iam:ListMFADevices", "iam:EnableMFADevice"], Resource: ownUser },
    { Effect: "Allow", Action: "iam:DeactivateMFADevice", Resource: ownUser, Condition: { Bool: { "aws:MultiFactorAuthPresent": "true" } } },
    { Effect: "Allow", Action: ["iam:CreateVirtualMFADevice", "iam:DeleteVirtualMFADevice"], Resource: "arn:aws:iam::*:mfa/${aws:username}" },
    { Effect: "Allow", Action: "iam:GetAccountPasswordPolicy", Resource: "*" },
  ),
} as const;

/** Something that IAM requires to be removed before its user or role. */
export interface Dependent { readonly what: string; readonly remove: () => Promise<unknown> }

const dependent = (what: string, action: string, params: Params): Dependent => ({ what, remove: () => callIAM(action, params) });

async function policiesOf(p: Principal): Promise<Dependent[]> {
  const [attached, inline] = await Promise.all([attachedPolicies(p), inlineNames(p)]);
  return [
    ...attached.map((a) => dependent(policies.part.attached(a.text("PolicyName")), `Detach${p.kind}Policy`, { ...named(p), PolicyArn: a.text("PolicyArn") })),
    ...inline.map((name) => dependent(policies.part.inline(name), `Delete${p.kind}Policy`, { ...named(p), PolicyName: name })),
  ];
}

/** Credentials come first, so that an interrupted deletion does not leave a user who can sign in without MFA or a Deny. */
export async function dependentsOfUser(name: string): Promise<Dependent[]> {
  const user = { UserName: name };
  const [login, keys, devices, groups, attached] = await Promise.all([
    loginProfile(name), accessKeysOf(name), devicesOf(name), listIAM("ListGroupsForUser", "Groups", user), policiesOf({ kind: "User", name }),
  ]);
  const texts = (nodes: readonly Node[], member: string): string[] => nodes.map((n) => n.text(member));
  return [
    ...(login === null ? [] : [dependent(users.part.password, "DeleteLoginProfile", user)]),
    ...texts(keys, "AccessKeyId").map((id) => dependent(users.part.key(id), "DeleteAccessKey", { ...user, AccessKeyId: id })),
    ...texts(devices, "SerialNumber").map((serial) => ({ what: users.part.device(deviceName(serial)), remove: () => removeDevice(name, serial) })),
    ...attached,
    ...texts(groups, "GroupName").map((group) => dependent(users.part.group(group), "RemoveUserFromGroup", { ...user, GroupName: group })),
  ];
}

/** An instance profile is deleted with the role only if it has the role's name. */
export async function dependentsOfRole(name: string): Promise<Dependent[]> {
  const [profiles, attached] = await Promise.all([
    listIAM("ListInstanceProfilesForRole", "InstanceProfiles", { RoleName: name }), policiesOf({ kind: "Role", name }),
  ]);
  const inProfiles = profiles.map((p) => p.text("InstanceProfileName")).flatMap((profile) => [
    dependent(roles.part.inProfile(profile), "RemoveRoleFromInstanceProfile", { RoleName: name, InstanceProfileName: profile }),
    ...(profile === name ? [dependent(roles.part.profile(profile), "DeleteInstanceProfile", { InstanceProfileName: profile })] : []),
  ]);
  return [...inProfiles, ...attached];
}

/** Deletes a user or role after its dependents. `removed` records what is gone, for the error and for the next attempt. */
export async function deletePrincipal(p: Principal, dependents: readonly Dependent[], removed: string[]): Promise<void> {
  try {
    for (const d of dependents.filter(({ what }) => !removed.includes(what))) {
      await ignoring(d.remove(), "NoSuchEntity");
      removed.push(d.what);
    }
    await callIAM(`Delete${p.kind}`, named(p));
  } catch (e) {
    throw removed.length === 0 ? e : new Error(common.partly(messageOf(e), removed));
  }
}
