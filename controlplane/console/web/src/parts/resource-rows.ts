import { describe, labelsOf, type Kind, type Resource } from "../data/resources.ts";
import type { Row } from "./list.tsx";

/** Makes the `load` of a list that has a row for each resource of a kind. `label` names a VPC. */
export const resourceRows = (kind: Kind, row: (r: Resource, label: (vpc: string) => string) => Row) => async (region: string): Promise<Row[]> => {
  const [all, label] = await Promise.all([describe(region, kind), labelsOf(region, "vpc")]);
  return all.map((r) => row(r, label));
};
