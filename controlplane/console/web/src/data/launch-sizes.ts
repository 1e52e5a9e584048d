/** The sizes that the launch form suggests, and the hosts' capacity for a size. */

export interface Shape {
  readonly vcpus: number;
  /** In MiB. */
  readonly memory: number;
}

/** What one host has for guests. Memory is in MiB. */
export interface Room {
  readonly cpus: number;
  readonly memory: number;
  readonly free: number;
}

/** The first five are the usual suggestions. The others replace those that are too large for the hosts. */
const ladder: readonly Shape[] = ([[2, 1], [2, 4], [4, 8], [8, 16], [16, 32], [1, 1], [2, 2], [1, 2], [4, 4], [1, 0.5], [1, 4], [2, 8]] as const)
  .map(([vcpus, gib]) => ({ vcpus, memory: gib * 1024 }));

/** Hosts share their CPUs among guests, but one guest cannot have more vCPUs than its host has CPUs. */
export const fitsAHost = (s: Shape, hosts: readonly Room[]): boolean => hosts.some((h) => s.vcpus <= h.cpus && s.memory <= h.memory);

/** Returns how many instances of a size fit into the hosts' free memory. */
export const capacityFor = (s: Shape, hosts: readonly Room[]): number =>
  hosts.filter((h) => s.vcpus <= h.cpus).reduce((n, h) => n + Math.floor(Math.max(0, h.free) / s.memory), 0);

/** Returns up to five possible sizes, smallest first. */
export const suggestedShapes = (isPossible: (s: Shape) => boolean): Shape[] =>
  ladder.filter(isPossible).slice(0, 5).sort((a, b) => a.memory - b.memory || a.vcpus - b.vcpus);
