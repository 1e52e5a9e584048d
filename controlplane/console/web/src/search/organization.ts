/** How search lists the resources of Organizations. */
import * as org from "../data/organization.ts";
import { global } from "./finder.ts";

export const units = global("organizational unit", org.listUnits, (u) => ({ id: u.Id, name: org.pathOf(u), to: org.pageOf(u.Id) }));

export const controlPolicies = global("service control policy", org.listPolicies, (p) => (
  { id: p.Id, name: p.Name, more: p.Description, to: org.pageOf(p.Id) }));
