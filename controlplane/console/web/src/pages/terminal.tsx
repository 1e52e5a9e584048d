/** A guest's serial console. This module is loaded on demand. */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { pageWords } from "../words/pages.ts";
import { settingWords } from "../words/instance-settings.ts";

const w = pageWords.instance;

/** The WebSocket close code that the server sends when there is nothing to connect to. */
export const refused = 4000;
const noSerialPort = 4002;

/** Shows the read-only output in place of a guest's serial console or screen, with the reason. */
export function ReadOnly({ why, output, children }: { why: string; output: VNode; children?: ComponentChildren }): VNode {
  return <div class="stack">{output}<p class="why reason" role="status">{settingWords.readOnly(why)}</p>{children}</div>;
}

/** A host reports a guest without a serial port as not running, although the page shows a running instance. */
function whyUnavailable({ code, reason }: CloseEvent): string {
  if (code === noSerialPort) return settingWords.noSerialPort;
  return reason.replace(/^open the console of \S+: /, "") || settingWords.noConnection;
}

/** Connects to a guest. The guest's data is binary. A text message is the API's reason for denying access. */
export function socketTo(part: "serial" | "screen", id: string): WebSocket {
  const socket = new WebSocket(`${location.protocol === "https:" ? "wss" : "ws"}://${location.host}/console/${part}/${id}`);
  socket.binaryType = "arraybuffer";
  return socket;
}

/**
 * The bar that switches between a guest's serial console and its screen. The guest gets every key except Ctrl-], which returns
 * the focus to this bar.
 */
export function GuestHead({ id, tab, state, children }: { id: string; tab: "serial" | "screen"; state: string; children: ComponentChildren }): VNode {
  const head = useRef<HTMLElement>(null);
  useEffect(() => {
    const leave = (e: KeyboardEvent): void => {
      if (!e.ctrlKey || e.key !== "]" || e.target === null || (e.target as Element).closest(".view") === null) return;
      e.preventDefault();
      e.stopPropagation();
      head.current?.querySelector<HTMLElement>("[aria-current]")?.focus();
    };
    const section = head.current?.parentElement;
    section?.addEventListener("keydown", leave, true);
    return () => section?.removeEventListener("keydown", leave, true);
  }, []);
  const way = (to: string, name: string, here: boolean): VNode => <a href={to} title={w.leave} {...(here ? { "aria-current": "page" as const } : {})}>{name}</a>;
  return <header ref={head}>{way(`/instances/${id}/console`, w.serial, tab === "serial")}{way(`/instances/${id}/screen`, pageWords.screen.title, tab === "screen")}<span class="state" role="status">{state}</span><span class="push row">{children}</span></header>;
}

/** Returns an element whose text becomes a style sheet of the page. Even an empty style element would violate the CSP. */
function styleElement(page: Document): HTMLElement {
  const sheet = new CSSStyleSheet();
  page.adoptedStyleSheets = [...page.adoptedStyleSheets, sheet];
  return Object.defineProperty(page.createElement("template"), "textContent", { set: (text: string) => sheet.replaceSync(text) });
}

// xterm.js gives a character its 24-bit colour with the attribute `style`, in spans that it creates with the global document.
// The CSP allows only the property.
HTMLSpanElement.prototype.setAttribute = function (this: HTMLSpanElement, name, value): void {
  if (name === "style") this.style.cssText = value;
  else Element.prototype.setAttribute.call(this, name, value);
};

/** Returns the document for xterm.js, whose inline styles the CSP would block. */
function styled(page: Document): Document {
  return new Proxy(page, {
    get(target, name): unknown {
      if (name === "createElement") return (tag: string) => (tag === "style" ? styleElement(target) : target.createElement(tag));

      const value: unknown = Reflect.get(target, name, target);
      return typeof value === "function" ? (value as (...args: unknown[]) => unknown).bind(target) : value;
    },
  });
}

interface Props {
  readonly id: string;
  /** Shown if the user may not type, or if the guest has no serial console, as in a simulated cloud. */
  readonly otherwise: VNode;
}

export function Terminal({ id, otherwise }: Props): VNode {
  const [unavailable, setUnavailable] = useState<string | null>(null);
  const [denial, setDenial] = useState("");
  const at = useRef<HTMLDivElement>(null);
  const [state, setState] = useState<string>(w.joining);
  useEffect(() => {
    let ended = false;
    let stop = (): void => {};
    void Promise.all([import("@xterm/xterm"), import("@xterm/addon-fit")]).then(([{ Terminal: Xterm }, { FitAddon }]) => {
      if (ended || at.current === null) return;
      const box = at.current, sheets = document.adoptedStyleSheets;
      const term = new Xterm({
        documentOverride: styled(document), convertEol: false, scrollback: 10000, fontSize: 13, screenReaderMode: true,
        theme: { background: "#16181b", foreground: "#d7d9d4", cursor: "#d7d9d4" },
        logLevel: "off", // xterm.js logs only output that it cannot parse, such as an escape sequence that systemd cut short with "…"
      });
      const fit = new FitAddon();
      term.loadAddon(fit);
      term.open(box);
      const size = new ResizeObserver(() => fit.fit());
      size.observe(box);
      let socket: WebSocket;
      let past = false; // replayed output: programs that queried the terminal in it no longer wait for an answer
      term.parser.registerCsiHandler({ final: "n" }, () => past);
      term.parser.registerCsiHandler({ final: "c" }, () => past);
      // SeaBIOS turns line wrapping off (ESC [?7l), and many guests never turn it on again.
      term.parser.registerCsiHandler({ prefix: "?", final: "l" }, (modes) => modes.length === 1 && modes[0] === 7);
      let before = false;
      const join = (): void => {
        setState(w.joining);
        socket = socketTo("serial", id);
        let opened = false;
        socket.onopen = () => {
          opened = past = true;
          setTimeout(() => term.write("", () => { past = false; }), 500);
          setState(w.connected);
        };
        socket.onmessage = (e: MessageEvent<ArrayBuffer | string>) => (typeof e.data === "string" ? setDenial(e.data) : term.write(new Uint8Array(e.data)));
        socket.onclose = (e) => {
          if (ended) return;
          opened &&= e.code !== refused && e.code !== noSerialPort;
          if (!opened && !before) setUnavailable(whyUnavailable(e));
          before ||= opened;
          setState(w.ended);
        };
      };
      join();
      const typed = new TextEncoder();
      term.onData((text) => {
        if (socket.readyState === WebSocket.OPEN) socket.send(typed.encode(text));
        else if (socket.readyState === WebSocket.CLOSED && text === "\r") join();
      });
      stop = () => {
        size.disconnect();
        socket.close();
        term.dispose();
        document.adoptedStyleSheets = sheets;
      };
    });
    return () => {
      ended = true;
      stop();
    };
  }, [id]);
  if (denial !== "") return <ReadOnly why={denial} output={otherwise} />;
  if (unavailable !== null) return <ReadOnly why={unavailable} output={otherwise}><a href={`/instances/${id}/screen`}>{pageWords.screen.title}</a></ReadOnly>;
  return (
    <section class="term" aria-label={w.serial}>
      <GuestHead id={id} tab="serial" state={state}><button onClick={() => void at.current?.requestFullscreen()}>{w.full}</button></GuestHead>
      <div class="view" ref={at} />
    </section>
  );
}
