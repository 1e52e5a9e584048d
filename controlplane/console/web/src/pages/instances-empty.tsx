import type { VNode } from "preact";
import { ec2 } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { Command } from "../parts/parts.tsx";
import { words } from "../words.ts";

const w = words.instances;

/** Guides the user to launch a first instance. */
export function Empty(): VNode {
  const c = useCloud();
  const someImages = async (r: string): Promise<unknown[]> => (await ec2(r, "DescribeImages", { MaxResults: 5 })).list("imagesSet");
  const [images] = useLoaded(() => c.inAllRegions(someImages), [c.rest]); // the launch form shows why images cannot be listed
  const needsImage = images?.length === 0;
  return (
    <div class="empty">
      <h2>{w.none}</h2>
      {needsImage && <p>{w.needsImage}</p>}
      <div class="row wrap">
        <a class="btn main" href="/launch">{w.first}</a>
        <a class="btn" href="/images">{w.getImage}</a>
      </div>
      <p class="quiet">{w.shell}</p>
      <Command text="mica launch debian/12 web" />
    </div>
  );
}
