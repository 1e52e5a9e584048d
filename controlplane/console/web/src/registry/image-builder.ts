/** The pages of Image Builder. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/image-builder.ts")> => import("../search/image-builder.ts");

export const imageBuilder: readonly Page[] = [
  page({
    title: "Image pipelines", addresses: ["/image-pipelines"], group: "Automation",
    keywords: "builder golden base recipe weekly",
    finds: [async () => (await finders()).imagePipelines],
    command: "ListImagePipelines",
    manual: "how-to/image-builder",
    view: async () => (await import("../pages/image-builder.tsx")).ImagePipelines,
  }),
  page({
    title: "Image pipeline", addresses: ["/image-pipelines/{region}/{name}"], parent: "/image-pipelines",
    command: "GetImagePipeline",
    view: async () => (await import("../pages/image-builder.tsx")).ImagePipelinePage,
  }),
  page({
    title: "Image builds", addresses: ["/image-builds"], group: "Automation",
    keywords: "builder steps",
    finds: [async () => (await finders()).imageBuilds],
    command: "ListImageBuildVersions",
    manual: "how-to/image-builder",
    view: async () => (await import("../pages/image-builder.tsx")).ImageBuilds,
  }),
  page({
    title: "Image build", addresses: ["/image-builds/{region}/{name}/{version}/{build}"], parent: "/image-builds",
    command: "GetImage",
    view: async () => (await import("../pages/image-builder.tsx")).ImageBuildPage,
  }),
];
