/** The tag editor: it finds resources of all services by tag, and changes their tags. */
import type { VNode } from "preact";
import { useCloud } from "../data/cloud.ts";
import { findTagged, type Tagged } from "../data/tags.ts";
import { removeTagsForm, setTagForm, tagByARN } from "../forms/tags.ts";
import { textOf } from "../parts/cell-values.ts";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List, filterOf, formAction, type Row } from "../parts/list.tsx";
import { go, useRoute } from "../parts/route.ts";
import { hasWords } from "../words.ts";
import { tagWords as w } from "../words/tags.ts";

function row(r: Tagged): Row {
  const [, , service, region, , ...path] = r.ResourceARN.split(":");
  const resource = path.join(":");
  const name = r.Tags.find((t) => t.Key === "Name")?.Value ?? "";
  const tags = r.Tags.map((t) => <><span class="tag">{t.Key}={t.Value}</span>{" "}</>);
  return {
    id: r.ResourceARN,
    cells: [
      <div title={r.ResourceARN}>{name !== "" && <p>{name} </p>}<p class="id">{resource}</p></div>,
      <span class="tags">{tags}</span>,
      service,
      region,
    ],
    actions: [formAction(w.set, () => setTagForm([r])), formAction(w.remove, () => removeTagsForm([r]))],
  };
}

const filters = ["key", "value", "type"] as const;

function search(e: SubmitEvent): void {
  e.preventDefault();
  const entered = new FormData(e.currentTarget as HTMLFormElement);
  go(`/tags?${new URLSearchParams(filters.map((name) => [name, String(entered.get(name)).trim()]))}`);
}

export function Tags(): VNode {
  const regions = useCloud().regions, query = useRoute().searchParams;
  const [key = "", value = "", type = ""] = filters.map((name) => query.get(name) ?? "");
  const find = (): Promise<Tagged[]> => findTagged(regions, key, value, type);
  // A change of all results must leave out the rows that the list's own filter hides.
  const visible = hasWords(query.get(filterOf(w.title)) ?? "");
  const shown = async (): Promise<Tagged[]> => (await find()).filter((r) => visible(`${r.ResourceARN} ${row(r).cells.map(textOf).join(" ")}`));
  return (
    <>
      <Head>
        <span class="push row wrap">
          <FormButton label={w.removeAll} form={async () => removeTagsForm(await shown())} />
          <FormButton main label={w.setAll} form={async () => setTagForm(await shown())} />
        </span>
      </Head>
      <form class="row wrap" onSubmit={search}>
        {filters.map((name) => (
          <input key={`${name} ${query.get(name)}`} class="input narrow" name={name} aria-label={w[name]}
            placeholder={name === "type" ? w.typeExample : w[name]} defaultValue={query.get(name) ?? ""} />
        ))}
        <button class="btn">{w.search}</button>
      </form>
      <List global byName key={JSON.stringify([key, value, type])} title={w.title} none={w.none} create={[tagByARN]} load={async () => (await find()).map(row)}
        columns={[[w.resource, "tall reason"], [w.tags, "tall reason"], [w.service, "p2"], ["Region", "p3"]]} />
    </>
  );
}
