/** How search lists the resources of Secrets Manager. */
import { listSecrets, pageOf } from "../data/secrets.ts";
import { byName, regional, tagText } from "./finder.ts";

export const secrets = regional("secret", listSecrets, (s) => (
  { ...byName(s.Name), more: `${s.Description ?? ""} ${tagText(s.Tags)}`, to: pageOf(s) }));
