/** A button that opens a form which must be loaded first. */
import type { VNode } from "preact";
import { openForm, type Form } from "./form.ts";
import { ErrorMessage, useWork } from "./parts.tsx";

/** Shows the reason beside the button if the form cannot be loaded. */
export function FormButton({ label, form, main = false }: { label: string; form: () => Form | Promise<Form>; main?: boolean }): VNode {
  const [, error, run] = useWork();
  return <><ErrorMessage of={error} /><button class={main ? "btn main" : "btn small"} onClick={() => run(async () => openForm(await form()))}>{label}…</button></>;
}
