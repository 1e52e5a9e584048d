/** The components for the cells of lists. */
import type { VNode } from "preact";
import { cloud } from "../data/cloud.ts";
import { moment, since, words } from "../words.ts";
import { bytes } from "../words/sizes.ts";

export const Id = ({ of }: { of: string }): VNode => <span class="id">{of}</span>;
/** Shows "5 minutes ago". Under a heading such as Age, `age` leaves out the "ago". */
export const When = ({ at, age = false }: { at: Date | null; age?: boolean }): VNode | null =>
  at && <time class="faint" dateTime={at.toISOString()} title={moment(at)}>{age ? since(at) : words.ago(since(at))}</time>;
/** A rounded size that sorts by its exact value. */
export const Size = ({ of }: { of: number }): VNode => <data value={of}>{bytes(of)}</data>;
/** A name with its id below it where there is no room for a column. */
export const Called = ({ name, id }: { name: string; id: string }): VNode => <><span class="name" title={name}>{name || id}</span>{name !== "" && id !== "" && <span class="sub">{id}</span>}</>;
export const Link = ({ to, name }: { to: string; name: string }): VNode => <a class="link name" title={name} href={to}>{name}</a>;
export const instance = (id: string): VNode | string => (id.startsWith("i-") ? <Link to={`/instances/${id}`} name={cloud.instances.get(id)?.name || id} /> : id);
