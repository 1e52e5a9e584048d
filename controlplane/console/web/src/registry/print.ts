/** Prints the registry as JSON. The generator saves it for the browser tests. */
import { pages } from "./pages.ts";

console.log(JSON.stringify(pages, (key, value: unknown) => (key === "finds" ? undefined : value), 1));
