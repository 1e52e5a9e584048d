/** The line of fields that adds a rule to a security group or a network ACL. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { hasPorts, isPeerID, parseRule, wideWarning, type ParsedRule } from "../data/rule-input.ts";
import { words } from "../words.ts";
import { net } from "../words/network.ts";
import { ruleWords as w } from "../words/rule-editor.ts";
import { confirm } from "./form.ts";
import { ErrorMessage, useSubmit } from "./parts.tsx";

export interface NewRule extends ParsedRule {
  readonly note: string;
  /** Only a network ACL has a number, and can deny. */
  readonly number: number;
  readonly allows: boolean;
}

interface Props {
  /** An instance's page offers only TCP and UDP. */
  readonly of: "instance" | "group" | "acl";
  readonly egress?: boolean;
  /** Says who else the rule applies to. The user must confirm a text that is not empty. */
  readonly shared?: () => string;
  readonly add: (rule: NewRule) => Promise<unknown>;
}

/** The peer is a visible value and not a placeholder, so an empty field never means any address. */
const untouched = { number: "", action: "allow", protocol: "tcp", ports: "", peer: "0.0.0.0/0", note: "" };
type Typed = typeof untouched;

function ruleOf(typed: Typed, isACL: boolean): NewRule {
  const rule = { ...parseRule(typed), note: typed.note.trim(), number: Number(typed.number), allows: typed.action === "allow" };
  if (isACL && isPeerID(rule.peer)) throw new Error(w.onlyAddresses);
  if (isACL && !(Number.isInteger(rule.number) && rule.number >= 1 && rule.number <= 32766)) throw new Error(w.badNumber);
  return rule;
}

export function RuleEditor({ of, egress = false, shared, add }: Props): VNode {
  const [typed, setTyped] = useState(untouched);
  const [busy, error, submit] = useSubmit(async () => {
    const rule = ruleOf(typed, of === "acl");
    const run = async (): Promise<void> => {
      await add(rule);
      setTyped((now) => ({ ...now, number: "", ports: "", note: "" }));
    };

    const wide = wideWarning(rule, rule.allows, egress);
    const others = shared?.() ?? "";
    if (wide === "" && others === "") return run();
    confirm({ action: wide === "" ? words.reach.openShared : w.addWide, text: `${wide} ${others}`.trim(), run });
  });

  const field = (name: keyof Typed, label: string) => {
    const set = ({ currentTarget: { value } }: { currentTarget: { value: string } }): void => setTyped((now) => ({ ...now, [name]: value }));
    return { name, "aria-label": label, value: typed[name], onInput: set, onChange: set };
  };
  const { protocols, portLabel } = words.reach;
  const onInstance = of === "instance";
  const offered = onInstance ? { tcp: protocols.tcp, udp: protocols.udp } : protocols;
  const peerLabel = { instance: words.reach.fromLabel, group: words.rules.who, acl: net.cidr }[of];

  return (
    <>
      <form class="row wrap" onSubmit={submit}>
        {of === "acl" && (
          <>
            <input class="input port" {...field("number", w.number)} required inputMode="numeric" placeholder={w.numberShort} />
            <select class="input kind" {...field("action", `${words.rules.allow} or ${words.rules.deny}`)}>
              <option value="allow">{words.rules.allow}</option>
              <option value="deny">{words.rules.deny}</option>
            </select>
          </>
        )}
        <select class="input kind" {...field("protocol", onInstance ? net.group.protocol : words.reach.protocol)}>
          {Object.entries(offered).map(([value, name]) => <option key={value} value={value}>{name}</option>)}
          {!onInstance && <option value="-1">{words.rules.every}</option>}
        </select>
        <input class="input kind" {...field("ports", portLabel)} required={hasPorts(typed.protocol)} placeholder={portLabel} title={net.group.ports} />
        <input class="input cidr" {...field("peer", peerLabel)} required title={peerLabel} onFocus={(e) => e.currentTarget.select()} />
        {of === "group" && <input class="input cidr" {...field("note", words.rules.note)} maxLength={255} placeholder={words.rules.note} />}
        <button class="btn" disabled={busy}>{onInstance ? words.reach.open : words.rules.add}</button>
      </form>
      <ErrorMessage of={error} />
    </>
  );
}
