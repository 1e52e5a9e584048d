/** The three ways to get an image. Each starts an import, which the Images page then shows. */
import type { VNode } from "preact";
import { offeredArchitectures } from "../data/architectures.ts";
import { cloud } from "../data/cloud.ts";
import { importImage, loadCatalog, nameOfFile, type CatalogEntry } from "../data/images.ts";
import { startUpload } from "../data/uploads.ts";
import { choicesOf, type Form, type FormField, type Values } from "../parts/form.ts";
import { imageWords as w } from "../words/images.ts";
import { windowsWords } from "../words/windows.ts";

const shareField = (initial: boolean): FormField[] =>
  cloud.session?.operator === true ? [{ kind: "check", name: "share", label: w.shareAll, help: w.shareAllHelp, initial }] : [];

const shared = (v: Values): string => (v.checked("share") ? "true" : "");

const archField: FormField = {
  kind: "select", name: "arch", label: w.architecture, help: w.architectureHelp, choices: async (v) => choicesOf(await offeredArchitectures(v.region)),
};

const platform = (v: Values): string => (v.text("platform") === "detect" ? "" : v.text("platform"));

const imageFields = (): FormField[] => [
  archField,
  { kind: "select", name: "platform", label: windowsWords.platform, help: windowsWords.platformHelp, choices: windowsWords.platforms },
  { kind: "text", name: "name", label: w.name, help: w.nameHelp, optional: true },
  { kind: "text", name: "user", label: w.loginUser, help: w.loginUserHelp, optional: true },
  ...shareField(false),
];

export function catalogForm(): Form {
  let entries: readonly CatalogEntry[] = [];
  const choices = async () => (entries = await loadCatalog()).map((e) => ({ value: e.name, label: `${e.title || e.name} (${e.name})` }));
  return {
    action: w.fromCatalog,
    regional: true,
    text: (v) => {
      const e = entries.find((entry) => entry.name === v.text("system"));
      return <><p>{w.catalogText}</p>{e !== undefined && <p class="quiet">{w.entry(e.site, e.user)} {e.note !== "" && w.note(e.title, e.note)}</p>}</>;
    },
    fields: [{ kind: "select", name: "system", label: w.system, choices, none: w.emptyCatalog }, archField, ...shareField(true)],
    run: async (v, work) => {
      const task = await importImage(v.region, v.text("arch"), { "mica:catalog": v.text("system"), "mica:public": shared(v) });
      if (task.text("importTaskId") === "") work.show(<p>{w.alreadyAvailable(task.text("imageId"))} {v.checked("share") && w.sharingKept}</p>);
    },
  };
}

/** Returns the last part of a URL's path, or "" if the URL is malformed. The API then explains what is wrong with it. */
function fileOfURL(url: string): string {
  try {
    return decodeURIComponent(new URL(url).pathname.split("/").pop() ?? "");
  } catch {
    return "";
  }
}

const ISONote = ({ file }: { file: string }): VNode | null => (/\.iso(\.\w+)?$/i.test(file) ? <p class="quiet">{w.iso}</p> : null);

export const urlForm = (): Form => ({
  action: w.fromURL,
  regional: true,
  text: (v) => <><p>{w.urlText}</p><ISONote file={fileOfURL(v.text("url"))} /></>,
  fields: [
    { kind: "text", name: "url", label: w.url, help: w.formats, placeholder: "https://example.org/disk.qcow2" },
    { kind: "text", name: "checksum", label: w.checksum, help: w.checksumHelp, optional: true },
    ...imageFields(),
  ],
  run: (v) => importImage(v.region, v.text("arch"), {
    "mica:image-name": v.text("name") || nameOfFile(fileOfURL(v.text("url"))),
    "mica:checksum": v.text("checksum").split(/\s+/).find((word) => word.length >= 64) ?? v.text("checksum"), // also from a pasted line
    "mica:login-user": v.text("user"),
    "mica:public": shared(v),
  }, v.text("url"), platform(v)),
});

export const uploadForm = (): Form => ({
  action: w.upload,
  regional: true,
  text: (v) => <><p>{w.uploadText}</p><ISONote file={v.file("file")?.name ?? ""} /></>,
  fields: [{ kind: "file", name: "file", label: w.file, help: w.formats }, ...imageFields()],
  run: async (v) => {
    const file = v.file("file"), user = v.text("user");
    if (file === null) return;
    const name = v.text("name") || nameOfFile(file.name);
    await startUpload(v.region, file, { Name: name, Architecture: v.text("arch"), Platform: platform(v), LoginUser: user, Public: shared(v) });
  },
});
