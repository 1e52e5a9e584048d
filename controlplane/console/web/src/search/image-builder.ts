/** How search lists the resources of Image Builder. */
import * as builder from "../data/image-builder.ts";
import { byName, regional } from "./finder.ts";

export const imagePipelines = regional("image pipeline", (r) => builder.listAll(r, "ImagePipeline"), (p) => (
  { id: builder.pathOf(p.arn), name: p.name, to: builder.pageOf(p.arn) }));

export const imageBuilds = regional("image build", (r) => builder.listAll(r, "Image"), (b) => (
  { ...byName(builder.pathOf(b.arn)), to: builder.pageOf(b.arn) }));
