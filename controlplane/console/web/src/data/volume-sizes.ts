/** The space that volumes take on their hosts. */
import { json } from "./api.ts";
import { cloud } from "./cloud.ts";

/** How many IDs fit into a URL. For a longer list, all volumes are measured. */
const maxNamed = 100;

/** Returns bytes by volume ID. Only the operator gets any, and a list is useful without them. */
export async function storedSizes(ids: readonly string[]): Promise<Readonly<Record<string, number>>> {
  if (cloud.session?.operator !== true || ids.length === 0) return {};

  const query = new URLSearchParams(ids.length <= maxNamed ? ids.map((id) => ["volume", id]) : []);
  return json<Record<string, number>>(`operator/volume-sizes?${query}`).catch(() => ({}));
}
