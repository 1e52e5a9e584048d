/** Finds the resources that a tag selects, and the tags that the user may have meant. */

export interface Candidate {
  readonly id: string;
  readonly name: string;
  readonly tags: Readonly<Record<string, string>>;
}

export interface Matches {
  readonly matched: readonly Candidate[];
  /** Tags that differ only in case, spaces or punctuation, as KEY=VALUE with the number of their resources. */
  readonly near: ReadonlyMap<string, number>;
  /** The other values that the key has. */
  readonly otherValues: readonly string[];
}

const folded = (text: string): string => text.toLowerCase().replace(/[\s_.-]/g, "");

export function matchTag(candidates: readonly Candidate[], key: string, value: string): Matches {
  const matched = candidates.filter((c) => c.tags[key] === value);
  const near = new Map<string, number>();
  const otherValues = new Set<string>();

  for (const candidate of candidates.filter((c) => c.tags[key] !== value)) {
    for (const [otherKey, otherValue] of Object.entries(candidate.tags)) {
      if (folded(otherKey) !== folded(key)) continue;

      const tag = `${otherKey}=${otherValue}`;
      if (folded(otherValue) === folded(value)) near.set(tag, (near.get(tag) ?? 0) + 1);
      else otherValues.add(tag);
    }
  }
  return { matched, near, otherValues: [...otherValues].sort() };
}
