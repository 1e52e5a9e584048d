/** Forms for the organization, its units and policies, and for sharing an image with units. */
import { ec2, ignoring, numbered, type Params } from "../data/api.ts";
import {
  controlPolicy, isEnforcing, isOperator, listPolicies, listUnits, manages, notInUse, onlyTypes, organizations, pathOf, policiesOf,
  type Named, type Policy, type Root, type Unit, type WholePolicy,
} from "../data/organization.ts";
import { changedParts } from "../parts/form-merge.ts";
import { labelled, type Choice, type Form, type FormField, type Values } from "../parts/form.ts";
import { organizationWords as w } from "../words/organization.ts";

const nameField = (initial = ""): FormField => ({ kind: "text", name: "name", label: w.name, initial });

const unitChoices = async (wanted: (u: Unit) => boolean): Promise<Choice[]> =>
  (await listUnits()).filter(wanted).map((u) => ({ value: u.Id, label: pathOf(u) }));

export const createOrganization: Form = { action: w.create, text: w.createText, run: () => organizations("CreateOrganization") };

export const deleteOrganization: Form = {
  action: w.delete, danger: true, text: w.deleteText, run: () => organizations("DeleteOrganization"),
};

export function switchPolicies(root: Root): Form {
  const body = { RootId: root.Id, PolicyType: controlPolicy };
  return isEnforcing(root)
    ? { action: w.disable, text: w.disableText, danger: true, run: () => organizations("DisablePolicyType", body) }
    : { action: w.enable, text: w.enableText, run: () => organizations("EnablePolicyType", body) };
}

export const createUnit: Form = {
  action: w.createUnit,
  fields: [nameField(), { kind: "select", name: "parent", label: w.parent, choices: () => unitChoices((u) => !u.isClass) }],
  run: (v) => organizations("CreateOrganizationalUnit", { ParentId: v.text("parent"), Name: v.text("name") }),
};

export const renameUnit = (u: Unit): Form => ({
  action: w.rename, fields: [nameField(u.Name)],
  run: (v) => organizations("UpdateOrganizationalUnit", { OrganizationalUnitId: u.Id, Name: v.text("name") }),
});

export const moveAccount = (account: Named, from: Unit): Form => ({
  action: w.move, text: w.moveText(account.Name),
  fields: [{
    kind: "select", name: "to", label: w.destination, none: w.noDestination,
    choices: () => unitChoices((u) => !u.isClass && u.Id !== from.Id),
  }],
  run: (v) => organizations("MoveAccount", { AccountId: account.Id, SourceParentId: from.Id, DestinationParentId: v.text("to") }),
});

const documentFields = (p?: WholePolicy): FormField[] => [
  { kind: "text", name: "description", label: w.description, optional: true, initial: p?.Description ?? "" },
  { kind: "lines", name: "document", label: w.document, help: w.documentHelp, initial: p?.Content ?? "" },
];

const limitsTypes = (v: Values): boolean => v.text("template") === "types";

function policyOf(v: Values): object {
  if (!limitsTypes(v)) return { Name: v.text("name"), Description: v.text("description"), Content: v.text("document") };

  const types = v.text("types").match(/[^\s,]+/g);
  if (!types?.every((t) => /^[a-z\d.*?-]+$/.test(t) && /[.*]/.test(t))) throw new Error(w.badTypes);
  return { Name: v.text("name"), Description: w.typesDescription, Content: onlyTypes(types) };
}

export const createPolicy = (root: Root): Form => ({
  action: w.createPolicy, wide: true,
  fields: [
    nameField(),
    { kind: "select", name: "template", label: w.template, choices: labelled(w.templates), initial: "types" },
    { kind: "text", name: "types", label: w.types, help: w.typesHelp, placeholder: "t3.nano, t3.micro", when: limitsTypes },
    ...documentFields().map((f) => ({ ...f, when: (v: Values) => !limitsTypes(v) })),
    {
      kind: "select", name: "target", label: w.attachTo, when: () => isEnforcing(root),
      choices: async () => [{ value: "", label: w.later }, ...await unitChoices(manages)],
    },
  ],
  run: async (v, work) => {
    const created = await organizations<{ Policy: { PolicySummary: Policy } }>("CreatePolicy", { Type: controlPolicy, ...policyOf(v) });
    const PolicyId = created.Policy.PolicySummary.Id;
    work.undo(PolicyId, () => organizations("DeletePolicy", { PolicyId }));
    if (v.text("target") !== "") await organizations("AttachPolicy", { PolicyId, TargetId: v.text("target") });
  },
});

export const editPolicy = (p: WholePolicy): Form => ({
  action: w.editPolicy, wide: true, fields: [nameField(p.Name), ...documentFields(p)],
  run: (v) => organizations("UpdatePolicy", {
    PolicyId: p.Id,
    ...changedParts<object>(v, {
      name: { Name: v.text("name") },
      description: { Description: v.text("description") },
      document: { Content: v.text("document") },
    }),
  }),
});

export const attachToUnit = (p: Policy): Form => ({
  action: w.attach, fields: [{ kind: "select", name: "target", label: w.attachTo, choices: () => unitChoices(manages) }],
  run: (v) => organizations("AttachPolicy", { PolicyId: p.Id, TargetId: v.text("target") }),
});

export function attachPolicy(to: Named): Form {
  const choices = async (): Promise<Choice[]> => {
    const [all, attached] = await Promise.all([listPolicies(), policiesOf(to.Id)]);
    return all.filter((p) => (isOperator() || !p.AwsManaged) && !attached.some((a) => a.Id === p.Id))
      .map((p) => ({ value: p.Id, label: `${p.Name} (${p.Id})` }));
  };
  return {
    action: w.attach, fields: [{ kind: "select", name: "policy", label: w.policy, choices, none: w.noPolicy }],
    run: (v) => organizations("AttachPolicy", { PolicyId: v.text("policy"), TargetId: to.Id }),
  };
}

const permissions = (change: "Add" | "Remove", arns: readonly string[]): Params => numbered(`LaunchPermission.${change}`,
  arns.map((arn) => (arn.includes(":organization/") ? { OrganizationArn: arn } : { OrganizationalUnitArn: arn })));

export async function shareImage(region: string, ImageId: string, name: string): Promise<Form> {
  const [described, units, attribute] = await Promise.all([
    ignoring(organizations<{ Organization: { Arn: string } }>("DescribeOrganization"), notInUse), listUnits(),
    ec2(region, "DescribeImageAttribute", { ImageId, Attribute: "launchPermission" }),
  ]);
  if (described === undefined) throw new Error(w.none);

  const before = attribute.list("launchPermission").flatMap((p) => p.text("organizationArn") || p.text("organizationalUnitArn") || []);
  const labels: Record<string, string> = { [described.Organization.Arn]: w.whole };
  for (const u of units.slice(1)) labels[u.Arn] = pathOf(u);
  for (const arn of before) labels[arn] ??= arn.replace(/.*\//, ""); // a deleted unit, or another teacher's class

  return {
    action: w.share, text: w.shareText(name),
    fields: [{ kind: "several", name: "units", label: w.shareWith, optional: true, initial: before, choices: labelled(labels) }],
    run: async (v) => {
      const after = v.list("units"), added = after.filter((a) => !before.includes(a)), removed = before.filter((a) => !after.includes(a));
      if (added.length + removed.length === 0) return;
      await ec2(region, "ModifyImageAttribute", { ImageId, ...permissions("Add", added), ...permissions("Remove", removed) });
    },
  };
}
