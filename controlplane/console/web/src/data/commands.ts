/** Run Command, documents, associations and sessions of Systems Manager. */
import { jsonPages, target } from "./api.ts";

export const ssm = <T>(region: string, action: string, body: object): Promise<T> => target<T>(region, "ssm", `AmazonSSM.${action}`, body);

/** Returns a list from the pages of an action, until it has `enough` items. */
export const listed = <T>(region: string, action: string, member: string, body: object = {}, enough = Infinity): Promise<T[]> =>
  jsonPages((more) => ssm(region, action, { ...body, ...more }), member, "NextToken", enough);

/** Times are in seconds since 1970. */
export const dateOf = (seconds?: number): Date | null => (seconds === undefined ? null : new Date(seconds * 1000));

export type Texts<Name extends string> = Readonly<Record<Name, string>>;

type ManagedInstance = Texts<"InstanceId" | "PingStatus" | "PlatformName" | "PlatformVersion">;
export type Compliance = Texts<"ResourceId"> & { readonly NonCompliantSummary: { readonly NonCompliantCount: number } };
export type Patch = Texts<"Title" | "State">;
export type Package = Texts<"Name" | "Version" | "Architecture">;
export type Document = Texts<"Name" | "Owner" | "DocumentType" | "DocumentFormat" | "DocumentVersion">;
export type Parameter = Texts<"Name" | "Type"> & Partial<Texts<"Description" | "DefaultValue">>;
export type Session = Texts<"SessionId" | "Target" | "Owner"> & { readonly StartDate: number };
export type Invocation = Texts<"InstanceId" | "Status" | "StatusDetails"> & {
  readonly CommandPlugins: readonly (Texts<"Name" | "Output"> & { readonly ResponseCode: number })[];
};
export type Command = Texts<"CommandId" | "DocumentName" | "Comment" | "Status" | "StatusDetails"> & {
  readonly Parameters: Readonly<Record<string, readonly string[]>>;
  readonly RequestedDateTime: number;
  readonly TargetCount: number;
  readonly CompletedCount: number;
};
export type Association = Texts<"AssociationId" | "Name"> & Partial<Texts<"AssociationName" | "ScheduleExpression">> & {
  readonly Overview: Texts<"Status" | "DetailedStatus"> & { readonly AssociationStatusAggregatedCount?: Readonly<Record<string, number>> };
  readonly LastExecutionDate?: number;
};

export const managedInstances = (region: string): Promise<ManagedInstance[]> => listed(region, "DescribeInstanceInformation", "InstanceInformationList");
