/** How search lists the resources of EFS. */
import * as efs from "../data/file-systems.ts";
import { regional, tagText } from "./finder.ts";

export const fileSystems = regional("file system", (r) => efs.listFileSystems(r), (f) => (
  { id: f.FileSystemId, name: f.Name || f.FileSystemId, more: tagText(f.Tags), to: efs.pageOf(f) }));
