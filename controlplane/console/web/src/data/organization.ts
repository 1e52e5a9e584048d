/** Calls of Organizations. The API shows a teacher only the root and the teacher's own classes. */
import { natural } from "../words.ts";
import { ignoring, jsonPages, target } from "./api.ts";
import { listClasses } from "./classes.ts";
import { cloud } from "./cloud.ts";

export interface Named { readonly Id: string; readonly Name: string }
export interface Root extends Named { readonly Arn: string; readonly PolicyTypes?: readonly unknown[] }
export interface Member extends Named { readonly State: string; readonly Paths: readonly string[] }
export interface Policy extends Named { readonly Description: string; readonly AwsManaged: boolean }
export interface WholePolicy extends Policy { readonly Content: string }

/** The root or an organizational unit. */
export interface Unit extends Named {
  readonly Arn: string;
  /** The units from the root to the parent. */
  readonly above: readonly Unit[];
  /** The class determines the unit's name and accounts. */
  readonly isClass: boolean;
}

export const controlPolicy = "SERVICE_CONTROL_POLICY";
export const notInUse = "AWSOrganizationsNotInUseException";

export const organizations = <T>(action: string, body: object = {}): Promise<T> =>
  target<T>(cloud.firstRegion, "organizations", `AWSOrganizationsV20161128.${action}`, body);

/** Returns all pages, sorted by name. A cloud without an organization has no items. */
async function list<T extends { Name: string }>(action: string, member: string, body: object = {}): Promise<T[]> {
  const all = await ignoring(jsonPages<T>((more) => organizations(action, { ...body, ...more }), member), notInUse);
  return (all ?? []).sort((a, b) => natural(a.Name, b.Name));
}

export const pageOf = (id: string): string => `/organization/${id}`;
export const pathOf = (u: Unit): string => [...u.above.slice(1), u].map((part) => part.Name).join(" / ");
export const isEnforcing = (root: Root): boolean => (root.PolicyTypes ?? []).length > 0;

export const getRoot = async (): Promise<Root | undefined> => (await list<Root>("ListRoots", "Roots"))[0];
export const accountsIn = (ParentId: string): Promise<Member[]> => list("ListAccountsForParent", "Accounts", { ParentId });
export const listPolicies = (): Promise<Policy[]> => list("ListPolicies", "Policies", { Filter: controlPolicy });

export const policiesOf = (TargetId: string): Promise<Policy[]> =>
  list("ListPoliciesForTarget", "Policies", { TargetId, Filter: controlPolicy });

export const targetsOf = async (PolicyId: string): Promise<Named[]> =>
  (await list<{ TargetId: string; Name: string }>("ListTargetsForPolicy", "Targets", { PolicyId }))
    .map((t) => ({ Id: t.TargetId, Name: t.Name }));

export async function getPolicy(PolicyId: string): Promise<WholePolicy> {
  const { Policy } = await organizations<{ Policy: { PolicySummary: Policy; Content: string } }>("DescribePolicy", { PolicyId });
  return { ...Policy.PolicySummary, Content: Policy.Content };
}

/** Returns the root and all units, each before its children. */
export async function listUnits(): Promise<Unit[]> {
  const root = await getRoot();
  if (root === undefined) return [];

  const classes = (await listClasses()).map((c) => c.name), all: Unit[] = [];
  const add = async (found: Named & { Arn: string }, above: readonly Unit[]): Promise<void> => {
    const unit = { ...found, above, isClass: above.length === 1 && classes.includes(found.Name) };
    all.push(unit);
    if (unit.isClass) return;
    const children = await list<typeof found>("ListOrganizationalUnitsForParent", "OrganizationalUnits", { ParentId: unit.Id });
    for (const child of children) await add(child, [...above, unit]);
  };
  await add(root, []);
  return all;
}

export const isOperator = (): boolean => cloud.session?.operator === true;

/** Reports whether the user can attach policies to a target that the API has listed. */
export const manages = (t: Named): boolean => isOperator() || !t.Id.startsWith("r-");

/** Returns a policy that denies all instance types except those that match the patterns. */
export function onlyTypes(patterns: readonly string[]): string {
  const deny = (Sid: string, Action: string[], Condition: object): object =>
    ({ Sid, Effect: "Deny", Action, Resource: "arn:aws:ec2:*:*:instance/*", Condition });
  const newType = "ec2:Attribute/InstanceType";
  const Statement = [
    deny("RunOnlyTheseTypes", ["ec2:RunInstances", "ec2:StartInstances"], { StringNotLike: { "ec2:InstanceType": patterns } }),
    // StringNotLike also matches a missing key, so without Null this would deny changes of all other attributes.
    deny("ChangeOnlyToTheseTypes", ["ec2:ModifyInstanceAttribute"], { StringNotLike: { [newType]: patterns }, Null: { [newType]: "false" } }),
  ];
  return JSON.stringify({ Version: "2012-10-17", Statement }, null, 2);
}
