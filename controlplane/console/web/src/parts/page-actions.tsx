/** The actions beside the title of a resource's page. */
import type { VNode } from "preact";
import { words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { FormButton } from "./form-button.tsx";
import { openForm, type Form } from "./form.ts";
import { Menu } from "./menu.tsx";
import { ErrorMessage, useWork } from "./parts.tsx";

export interface PageAction {
  readonly label: string;
  readonly form: () => Form | Promise<Form>;
  /** The action stops or deletes something. */
  readonly danger?: boolean;
}

/** The first action is the primary button, unless it is dangerous. The others are in a menu. False entries are left out. */
export function PageActions({ of, actions }: { of: string; actions: readonly (PageAction | false)[] }): VNode {
  const [, error, run] = useWork();
  const offered = actions.filter((action) => action !== false);
  const primary = offered[0]?.danger === true ? undefined : offered[0];
  const items = offered.filter((action) => action !== primary).map(({ label, form, danger = false }) => ({
    name: `${label}…`,
    danger,
    run: () => run(async () => openForm(await form())),
  }));

  return (
    <span class="push row wrap">
      <ErrorMessage of={error} />
      {items.length > 0 && <Menu label={words.actionsOf(of)} text={pageWords.actions} items={items} />}
      {primary !== undefined && <FormButton main label={primary.label} form={primary.form} />}
    </span>
  );
}
