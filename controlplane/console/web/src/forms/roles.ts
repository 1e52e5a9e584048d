/** Forms that create, change and delete IAM roles. */
import { cloud } from "../data/cloud.ts";
import { callIAM, dependentsOfRole, policyDocument, trustDocument } from "../data/iam.ts";
import { labelled, type Form, type Values, type Work } from "../parts/form.ts";
import { common, policies, roles as w } from "../words/access.ts";
import { attachFirstPolicy, deleteWithDependents, documentField, editDocument, firstPolicyField } from "./policies.tsx";

const trusting = (principal: object): string => policyDocument({ Effect: "Allow", Principal: principal, Action: "sts:AssumeRole" });
const forInstances = trusting({ Service: "ec2.amazonaws.com" });

const kindOf = (v: Values): keyof typeof w.kinds => v.text("kind") as keyof typeof w.kinds;

function trustOf(v: Values): string {
  if (kindOf(v) !== "account") return kindOf(v) === "custom" ? v.raw("document") : forInstances;
  const account = v.text("account").replace(/[\s-]/g, "");
  if (!/^\d{12}$/.test(account)) throw new Error(w.badAccount);
  return trusting({ AWS: `arn:aws:iam::${account}:root` });
}

async function create(v: Values, work: Work): Promise<void> {
  const name = v.text("name"), role = { RoleName: name }, profile = { InstanceProfileName: name };
  await callIAM("CreateRole", { ...role, AssumeRolePolicyDocument: trustOf(v) });
  work.undo(w.part.role(name), () => callIAM("DeleteRole", role));
  await attachFirstPolicy({ kind: "Role", name }, v.text("policy"), work);
  if (kindOf(v) !== "instances") return;
  await callIAM("CreateInstanceProfile", profile);
  work.undo(w.part.profile(name), () => callIAM("DeleteInstanceProfile", profile));
  await callIAM("AddRoleToInstanceProfile", { ...role, ...profile });
}

export const createRole = (): Form => ({
  action: w.create,
  text: (v: Values) => w.about[kindOf(v)],
  fields: [
    { kind: "text", name: "name", label: w.name, help: common.nameHelp },
    { kind: "select", name: "kind", label: w.trusted, initial: "instances", choices: labelled(w.kinds) },
    { kind: "text", name: "account", label: w.account, initial: cloud.session?.account ?? "", when: (v) => kindOf(v) === "account" },
    { ...documentField(w.trust, forInstances), when: (v) => kindOf(v) === "custom" },
    firstPolicyField(""),
  ],
  run: create,
});

export const editTrust = (name: string): Promise<Form> => editDocument(
  policies.applies(w.trustOf, name), () => trustDocument(name), (document) => callIAM("UpdateAssumeRolePolicy", { RoleName: name, PolicyDocument: document }),
);

export async function deleteRole(name: string): Promise<Form> {
  if (cloud.session?.user.toLowerCase().startsWith(`${name.toLowerCase()}/`) === true) throw new Error(w.yourself);
  if ((await callIAM("GetRole", { RoleName: name })).text("Role", "Path").startsWith("/aws-service-role/")) {
    return { action: w.delete, danger: true, text: w.goes(name), run: () => callIAM("DeleteServiceLinkedRole", { RoleName: name }) };
  }
  return deleteWithDependents({ kind: "Role", name }, w.delete, w.goes(name), await dependentsOfRole(name));
}
