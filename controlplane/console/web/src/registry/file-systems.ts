/** The pages of EFS. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/file-systems.ts")> => import("../search/file-systems.ts");

export const fileSystems: readonly Page[] = [
  page({
    title: "File systems", addresses: ["/storage/file-systems"], aliases: ["/storage?file-systems"],
    group: "Storage",
    keywords: "efs nfs mount shared storage",
    finds: [async () => (await finders()).fileSystems],
    command: "elasticfilesystem/*/file-systems",
    manual: "how-to/file-systems",
    view: async () => (await import("../pages/file-systems.tsx")).FileSystemList,
  }),
  page({
    title: "File system", addresses: ["/storage/{region}/{id}"], parent: "/storage/file-systems",
    command: "elasticfilesystem/*/file-systems",
    view: async () => (await import("../pages/file-systems.tsx")).FileSystemPage,
  }),
];
