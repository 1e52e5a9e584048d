/** Calls of Secrets Manager. */
import { jsonPages, target } from "./api.ts";
import type { Tag } from "./tags.ts";

/** Times are seconds since 1970. */
export interface Secret {
  readonly ARN: string;
  readonly Name: string;
  readonly Description?: string;
  readonly KmsKeyId?: string;
  readonly LastChangedDate: number;
  readonly DeletedDate?: number;
  readonly Tags: readonly Tag[];
}

export interface Version { readonly VersionId: string; readonly VersionStages?: readonly string[]; readonly CreatedDate: number }

export const secrets = <T>(region: string, action: string, body: object): Promise<T> => target<T>(region, "secretsmanager", `secretsmanager.${action}`, body);

/** Calls an action for one secret. */
export const ask = <T>(s: Secret, action: string, body: object = {}): Promise<T> => secrets<T>(regionOf(s), action, { SecretId: s.ARN, ...body });

export const regionOf = (s: Secret): string => s.ARN.split(":")[3] ?? "";
export const pageOf = (s: Secret): string => `/secrets/${regionOf(s)}?name=${encodeURIComponent(s.Name)}`;

type Members = Readonly<Record<string, string | number | boolean | undefined>>;

export const change = (s: Secret, action: string, body: Members = {}): Promise<void> => secrets(regionOf(s), action, { SecretId: s.Name, ...body });

export const listSecrets = (region: string): Promise<Secret[]> =>
  jsonPages((more) => secrets(region, "ListSecrets", { IncludePlannedDeletion: true, SortBy: "name", ...more }), "SecretList");
