/** The parts of Node that the unit tests use. */
declare module "node:test" {
  export function test(name: string, run: () => void | Promise<void>): void;
}

declare module "node:assert/strict" {
  export function deepEqual<T>(actual: T, expected: T, message?: string): void;
  export function equal<T>(actual: T, expected: T, message?: string): void;
  export function ok(value: unknown, message?: string): asserts value;
  export function throws(run: () => unknown, error: RegExp): void;
}

declare module "node:child_process" {
  export function execFileSync(program: string, args: readonly string[], options: { encoding: "utf8" }): string;
}

declare module "node:fs" {
  export function existsSync(path: string): boolean;
}
