/** Converts text to keystrokes, because a guest's screen has no clipboard. */

export interface Key { readonly code: string; readonly symbol: number }
interface Stroke extends Key { readonly shift: boolean }

const code = (name: string, symbol: number): Key => ({ code: name, symbol });
export const keys = {
  control: code("ControlLeft", 0xffe3), alt: code("AltLeft", 0xffe9), shift: code("ShiftLeft", 0xffe1), super: code("MetaLeft", 0xffeb), delete: code("Delete", 0xffff),
  escape: code("Escape", 0xff1b), tab: code("Tab", 0xff09), print: code("PrintScreen", 0xff61), f1: code("F1", 0xffbe), f2: code("F2", 0xffbf), f4: code("F4", 0xffc1),
} as const;

/** The keys of a US keyboard, with their characters without and with Shift. */
const board: readonly (readonly [codes: readonly string[], plain: string, shifted: string])[] = [
  [["Backquote", ..."1234567890".split("").map((d) => `Digit${d}`), "Minus", "Equal"], "`1234567890-=", "~!@#$%^&*()_+"],
  [[..."QWERTYUIOP".split("").map((l) => `Key${l}`), "BracketLeft", "BracketRight", "Backslash"], "qwertyuiop[]\\", "QWERTYUIOP{}|"],
  [[..."ASDFGHJKL".split("").map((l) => `Key${l}`), "Semicolon", "Quote"], "asdfghjkl;'", 'ASDFGHJKL:"'],
  [[..."ZXCVBNM".split("").map((l) => `Key${l}`), "Comma", "Period", "Slash", "Space"], "zxcvbnm,./ ", "ZXCVBNM<>? "],
];

const strokes = new Map<string, Stroke>([["\n", { code: "Enter", symbol: 0xff0d, shift: false }], ["\t", { ...keys.tab, shift: false }]]);
for (const [codes, plain, shifted] of board)
  codes.forEach((name, n) => {
    const low = plain.charAt(n), high = shifted.charAt(n);
    strokes.set(high, { code: name, symbol: high.charCodeAt(0), shift: true });
    strokes.set(low, { code: name, symbol: low.charCodeAt(0), shift: false });
  });

/** The strokes that type a text, and the characters that such a keyboard has no key for. */
export function strokesOf(text: string): { readonly strokes: readonly Stroke[]; readonly missing: readonly string[] } {
  const all = [...text.replace(/\r\n?/g, "\n")];
  return { strokes: all.flatMap((c) => strokes.get(c) ?? []), missing: [...new Set(all.filter((c) => !strokes.has(c)))] };
}
