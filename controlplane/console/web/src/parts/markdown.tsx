/** Draws Markdown. Only the library's lexer is used, so no text of a document is ever parsed as HTML. */
import { Lexer, type MarkedToken, type Token, type Tokens } from "marked";
import { h, type ComponentChildren, type VNode } from "preact";
import { anchorOf } from "../data/manual-links.ts";
import { Copy } from "./parts.tsx";

/** Returns the address of a link or picture, or null to show only its text. */
type Resolve = (link: string) => string | null;

export const tokensOf = (text: string): MarkedToken[] => new Lexer({ gfm: true }).lex(text) as MarkedToken[];

function Table({ of, resolve }: { of: Tokens.Table; resolve: Resolve }): VNode {
  const heading = (cell: Tokens.TableCell): VNode => (cell.text === "" ? <td /> : <th>{draw(cell.tokens, resolve)}</th>);
  return (
    <div class="scrolls" tabIndex={0}>
      <table>
        <thead><tr>{of.header.map(heading)}</tr></thead>
        <tbody>{of.rows.map((row) => <tr>{row.map((cell) => <td>{draw(cell.tokens, resolve)}</td>)}</tr>)}</tbody>
      </table>
    </div>
  );
}

function link(token: Tokens.Link, resolve: Resolve): ComponentChildren {
  const href = resolve(token.href);
  const text = draw(token.tokens, resolve);
  if (href === null) return text;

  const isPage = href.startsWith("/manual") || href.startsWith("#");
  return isPage ? <a href={href}>{text}</a> : <a href={href} target="_blank" rel="noreferrer">{text}</a>;
}

function drawOne(token: MarkedToken, resolve: Resolve): ComponentChildren {
  const inner = "tokens" in token && token.tokens !== undefined ? (): ComponentChildren => draw(token.tokens ?? [], resolve) : undefined;
  switch (token.type) {
    case "heading":
      return h(`h${token.depth}`, { id: anchorOf(token.text) }, inner?.());
    case "paragraph":
      return <p>{inner?.()}</p>;
    case "blockquote":
    case "strong":
    case "em":
    case "del":
      return h(token.type, null, inner?.());
    case "list": {
      const items = token.items.map((item) => <li>{draw(item.tokens, resolve)}</li>);
      return token.ordered ? <ol start={token.start || 1}>{items}</ol> : <ul>{items}</ul>;
    }
    case "table":
      return <Table of={token} resolve={resolve} />;
    case "code":
      return <div class="listing"><pre tabIndex={0}>{token.text}</pre><Copy text={() => token.text} /></div>;
    case "codespan":
      return <code>{token.text}</code>;
    case "link":
      return link(token, resolve);
    case "image": {
      const source = resolve(token.href);
      return source?.startsWith("/") === true ? <img src={source} alt={token.text} /> : token.text;
    }
    case "html":
      return token.raw.startsWith("<!--") ? null : token.raw;
    case "br":
    case "hr":
      return h(token.type, null);
    case "text":
    case "escape":
      return inner?.() ?? token.text;
    default:
      return null;
  }
}

function draw(tokens: readonly Token[], resolve: Resolve): ComponentChildren {
  return tokens.map((token) => drawOne(token as MarkedToken, resolve));
}

export const Markdown = ({ tokens, resolve }: { tokens: readonly Token[]; resolve: Resolve }): VNode => (
  <article class="markdown">{draw(tokens, resolve)}</article>
);
