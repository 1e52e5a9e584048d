/** How search lists the resources of Fault Injection Service. */
import * as fis from "../data/experiments.ts";
import { byName, regional } from "./finder.ts";

export const experimentTemplates = regional("experiment template", (r) => fis.listAll<fis.TemplateSummary>(r, "experimentTemplates"), (t) => (
  { id: t.id, name: fis.nameOf(t), more: t.description }));

export const experiments = regional("experiment", (r) => fis.listAll<fis.ExperimentSummary>(r, "experiments"), (e, region) => (
  { ...byName(e.id), to: fis.pageOf(region, e.id) }));
