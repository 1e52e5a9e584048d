/** Compares the configuration items of AWS Config. */

export interface Item {
  readonly configurationItemCaptureTime: number;
  readonly configurationItemStatus: string;
  readonly resourceName?: string;
  readonly configuration: string;
  readonly supplementaryConfiguration?: Readonly<Record<string, string>>;
  readonly tags?: Readonly<Record<string, string>>;
}

export interface Change { readonly path: string; readonly before: readonly string[]; readonly after: readonly string[] }

/** Returns all settings of an item as one object. */
export function settingsOf(item: Item): object {
  const more = Object.entries(item.supplementaryConfiguration ?? {}).map(([name, text]) => [name, JSON.parse(text)]);
  return { ...JSON.parse(item.configuration), ...Object.fromEntries(more), tags: item.tags };
}

const isObject = (v: unknown): v is object => typeof v === "object" && v !== null && !Array.isArray(v);
const elementsOf = (v: unknown): unknown[] => [v ?? []].flat();

/** Writes a value on one line, without its empty lists. IAM returns its policy documents URL-encoded. */
function textOf(v: unknown, name: string): string {
  if (Array.isArray(v)) return `[${v.map((x) => textOf(x, name)).sort().join(", ")}]`;
  if (!isObject(v)) return /^(assumeRoleP|p)olicyDocument$/.test(name) ? decodeURIComponent(String(v)) : JSON.stringify(v);

  const members = Object.entries(v).filter(([, x]) => elementsOf(x).length > 0);
  return `{${members.map(([key, x]) => `${key}: ${textOf(x, key)}`).join(", ")}}`;
}

/** Compares lists as sets of whole elements, so that a changed firewall rule appears with its ports. */
export function changesOf(was: unknown, is: unknown, path = ""): Change[] {
  if (isObject(was ?? {}) && isObject(is ?? {})) {
    const a = new Map(Object.entries(was ?? {})), b = new Map(Object.entries(is ?? {}));
    return [...new Set([...a.keys(), ...b.keys()])].flatMap((key) => changesOf(a.get(key), b.get(key), path ? `${path}.${key}` : key));
  }

  const a = elementsOf(was).map((x) => textOf(x, path)), b = elementsOf(is).map((x) => textOf(x, path));
  const before = a.filter((x) => !b.includes(x)), after = b.filter((x) => !a.includes(x));
  return before.length + after.length === 0 ? [] : [{ path, before, after }];
}
