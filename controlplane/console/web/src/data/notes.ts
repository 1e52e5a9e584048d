/** An instance's notes. A tag holds 256 characters, so longer notes continue in further tags. `mica show` joins them too. */

type Tags = Readonly<Record<string, string>>;

const firstTag = "mica:notes";
const tagLength = 256;
const furtherTags = [2, 3, 4, 5, 6, 7, 8].map((n) => `${firstTag}-${n}`);

/** A tag cannot contain control characters. Unicode's line separator stands for a line break, and a space for the others. */
const lineSeparator = "\u2028";

export const maxNotes = tagLength * (1 + furtherTags.length);

/** Returns the keys that can hold the notes, in order. A user's own tag "Notes" stays their beginning. */
export function noteKeys(tags: Tags): string[] {
  const own = firstTag in tags ? undefined : ["Notes", "notes", "Note", "note"].find((key) => key in tags);
  return [own ?? firstTag, ...furtherTags];
}

export const notesOf = (tags: Tags): string => noteKeys(tags).map((key) => tags[key] ?? "").join("").replaceAll(lineSeparator, "\n");

/** Returns the tags to write and the keys to delete, or null if the text is too long. */
export function noteChanges(tags: Tags, text: string): { write: [string, string][]; remove: string[] } | null {
  const storable = text.replace(/\r?\n/g, lineSeparator).replace(/\p{Cc}/gu, " ");
  const characters = [...storable]; // a cut must not divide a surrogate pair
  if (characters.length > maxNotes) return null;

  const parts = noteKeys(tags).map((key, n): [string, string] => [key, characters.slice(n * tagLength, (n + 1) * tagLength).join("")]);
  return {
    write: parts.filter(([key, value]) => value !== "" && value !== tags[key]),
    remove: parts.filter(([key, value]) => value === "" && key in tags).map(([key]) => key),
  };
}

/** Returns the tags that a user set to label an instance. The name, the notes and the settings are shown elsewhere. */
export function labelsOf(tags: Tags): [string, string][] {
  const notes = noteKeys(tags);
  return Object.entries(tags).filter(([key]) => key !== "Name" && !/^(aws|mica):/.test(key) && !notes.includes(key));
}
