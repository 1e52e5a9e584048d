/** The manual, whose files the server embeds. */
import type { MarkedToken } from "marked";
import type { VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { json, send } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import { anchorOf, targetOf } from "../data/manual-links.ts";
import { Head, useTitle } from "../parts/head.tsx";
import { Loading } from "../parts/layout.tsx";
import { Markdown, tokensOf } from "../parts/markdown.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { helpWords as w } from "../words/help.ts";

interface Guide {
  readonly path: string;
  readonly tokens: readonly MarkedToken[];
  /** All files of the manual. */
  readonly files: readonly string[];
}

async function loadGuide(path: string): Promise<Guide> {
  const escaped = path.split("/").map(encodeURIComponent).join("/");
  const [answer, files] = await Promise.all([send(`manual/${escaped}`, { method: "GET" }), json<string[]>("manual/")]);
  return { path, tokens: tokensOf(await answer.text()), files };
}

const headingsOf = ({ tokens }: Guide, depth: number): string[] =>
  tokens.flatMap((token) => (token.type === "heading" && token.depth === depth ? [token.text.replaceAll("`", "")] : []));

function GuideView({ guide }: { guide: Guide }): VNode {
  const { hash } = useRoute();
  useTitle(headingsOf(guide, 1)[0] ?? guide.path);
  useLayoutEffect(() => document.getElementById(hash.slice(1))?.scrollIntoView(), [hash]); // the browser tried before the text had loaded

  return (
    <div class="manual">
      <Markdown tokens={guide.tokens} resolve={(link) => targetOf(link, guide.path, guide.files)} />
      <nav aria-label={w.onThisPage}>
        <a href="/manual"><b>{w.contents}</b></a>
        {headingsOf(guide, 2).map((heading) => <a href={`#${anchorOf(heading)}`}>{heading}</a>)}
      </nav>
    </div>
  );
}

export function Manual({ folder, name }: { folder: string; name: string }): VNode {
  const path = `${folder && `${folder}/`}${name.replace(/\.md$/, "") || "README"}.md`;
  const [guide, error] = useLoaded(() => loadGuide(path), [path]);

  if (error !== null) return <><Head /><ErrorMessage of={error} /><a href="/manual">{w.contents}</a></>;
  return guide === undefined ? <Loading /> : <GuideView guide={guide} />;
}
