import { count } from "../words.ts";

export function bytes(n: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(n, 1)) / 10));
  if (power === 0) return `${n} B`;

  const rounded = Number((n / 1024 ** power).toFixed(1));
  return `${rounded} ${"KMGT".charAt(power - 1)}iB`;
}

/** Formats an instance's memory without rounding. */
export const memorySize = (mib: number): string => (mib >= 1024 && mib % 256 === 0 ? `${count(mib / 1024)} GiB` : `${count(mib)} MiB`);
