/** Shows the equivalent command of the last action on a page, or else the command that prints the page's data. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json, useRequests } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import { fitting } from "../data/requests.ts";
import type { SentRequest, Tools } from "../data/types.gen.ts";
import { Copy, Dialog } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import type { Page } from "../registry/page.ts";
import { words } from "../words.ts";

async function translate(requests: readonly SentRequest[]): Promise<Tools> {
  const sent = fitting(requests), left = requests.length - sent.length;
  const tools = sent.length === 0 ? {} : await json<Tools>("equivalent", "POST", sent);
  if (left === 0) return tools;
  return Object.fromEntries(Object.entries(tools).map(([tool, code]) => [tool, `${code}\n# ${words.moreRequests(left)}`]));
}

function AllTools({ title, tools, close }: { title: string; tools: Tools; close: () => void }): VNode {
  return (
    <Dialog label={title} onClose={close}>
      <div class="again">
        {Object.entries(tools).map(([tool, code]: [string, string]) => (
          <div key={tool} class="same">
            <div class="row"><h2>{tool}</h2><span class="push"><Copy text={() => code} /></span></div>
            <pre class="out" tabIndex={0} data-tool={tool}>{code}</pre>
          </div>
        ))}
        <button class="btn" onClick={close}>{words.close}</button>
      </div>
    </Dialog>
  );
}

export function CommandBar({ page }: { page: Page }): VNode | null {
  const requests = useRequests(), path = useRoute().pathname;
  const [open, setOpen] = useState(false);
  const action = path === "/launch" ? null : requests.action; // the launch form has its own commands
  const reads = requests.readsOf([page.command ?? []].flat());

  const [shown] = useLoaded(async () => {
    const did = await translate(action?.changes ?? []);
    return did["AWS CLI"] === undefined ? { title: words.same, tools: await translate(reads) } : { title: words.did, tools: did };
  }, [path, action, JSON.stringify(reads)], { clear: true, delay: 100 }); // the delay gathers requests that end together
  const text = shown?.tools["AWS CLI"];
  if (shown === undefined || text === undefined) return null;

  const others = Object.keys(shown.tools).slice(1);
  return (
    <>
      <span class="faint">{shown.title}</span>
      <code class="cut">{text.replace(/\n(?=aws |mica )/g, "; ")}</code>
      <Copy text={() => text} />
      {(others.length > 0 || text.includes("\n")) && <button class="copy" onClick={() => setOpen(true)}>{others.join(", ") || words.showAll}</button>}
      {open && <AllTools {...shown} close={() => setOpen(false)} />}
    </>
  );
}
