/** Images and their imports. */
import type { VNode } from "preact";
import { type Node } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { deleteImage, isoSnapshotOf, listImages, setShared } from "../data/images.ts";
import { catalogForm, uploadForm, urlForm } from "../forms/images.tsx";
import { shareImage } from "../forms/organization.ts";
import { Called, Id, When } from "../parts/cells.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { go } from "../parts/route.ts";
import { Status } from "../parts/status.tsx";
import { imageWords as w } from "../words/images.ts";
import { organizationWords } from "../words/organization.ts";
import { Imports } from "./image-imports.tsx";

function actionsOf(region: string, image: Node): Action[] {
  const id = image.text("imageId"), name = image.text("name") || id, shared = image.text("isPublic") === "true";
  const available = image.text("imageState") === "available", mine = image.text("imageOwnerId") === cloud.session?.account;
  const inRegion = cloud.regions.length > 1 ? `&region=${region}` : "";
  const actions: Action[] = available ? [{ name: w.launch, singleRow: true, run: async () => go(`/launch?image=${id}${inRegion}`) }] : [];
  if (mine && available && cloud.session?.operator === true) {
    actions.push({ name: shared ? w.unshare : w.share, sure: (shared ? w.unshareText : w.shareText)(name), run: () => setShared(region, id, !shared) });
  }
  if (mine && available && !shared && (cloud.session?.operator || cloud.session?.teaches?.length)) {
    actions.push(formAction(organizationWords.share, () => shareImage(region, id, name)));
  }
  if (mine) actions.push({ name: w.delete, sure: w.deleteText(name, shared), run: () => deleteImage(region, id) });
  return actions;
}

function rowOf(region: string, image: Node): Row {
  const id = image.text("imageId"), owner = image.text("imageOwnerId");
  const gib = image.list("blockDeviceMapping").reduce((sum, device) => sum + Number(device.text("ebs", "volumeSize")), 0);
  const isoGiB = isoSnapshotOf(image) === "" ? "" : image.list("blockDeviceMapping")[1]?.text("ebs", "volumeSize") ?? "";
  const access = owner !== cloud.session?.account ? w.sharedBy(owner) : image.text("isPublic") === "true" ? w.everyone : w.private;
  const overlap = image.text("stateReason", "message"); // a copy says if it adds no protection
  return {
    id,
    cells: [
      <><Called name={image.text("name")} id={id} />{overlap && <p class="why reason">{overlap}</p>}</>,
      <Id of={id} />, <data value={isoGiB === "" ? gib : Number(isoGiB)}>{isoGiB === "" ? `${gib} GiB` : w.isoSize(isoGiB)}</data>,
      image.tags()["mica:login-user"] ?? <span class="faint">{w.unknownUser}</span>,
      access, image.text("architecture"), image.text("bootMode") || "BIOS",
      <Status is={image.text("imageState")} />, <When age at={image.time("creationDate")} />,
    ],
    actions: actionsOf(region, image),
  };
}

const columns = [
  ["Name", "tall"], ["ID", "p3"], ["Size", "num p2"], ["Login user", "p2"], ["Access", "p3"], ["Architecture", "p2"], ["Boot mode", "p3"],
  ["State"], ["Age", "p2"],
] as const;

export const Images = (): VNode => (
  <>
    <List main title="Images" none={w.none} columns={columns} create={[catalogForm(), urlForm(), uploadForm()]}
      load={async (region) => (await listImages(region)).map((image) => rowOf(region, image))} />
    <Imports />
  </>
);
