/** The line of fields that adds a rule to a security group or a network ACL. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { hasPorts, isPeerID, parseRule, wideWarning, type ParsedRule } from "../data/rule-input.ts";
import { pageWords } from "../words/pages.ts";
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
    confirm({ action: wide === "" ? pageWords.reach.openShared : w.addWide, text: `${wide} ${others}`.trim(), run });
  });

  const field = (name: keyof Typed, label: string) => {
    const set = ({ currentTarget: { value } }: { currentTarget: { value: string } }): void => setTyped((now) => ({ ...now, [name]: value }));
    return { name, "aria-label": label, value: typed[name], onInput: set, onChange: set };
  };
  const { protocols, portLabel } = pageWords.reach;
  const onInstance = of === "instance";
  const offered = onInstance ? { tcp: protocols.tcp, udp: protocols.udp } : protocols;
  const peerLabel = { instance: pageWords.reach.fromLabel, group: pageWords.rules.who, acl: net.cidr }[of];

  return (
    <>
      <form class="row wrap" onSubmit={submit}>
        {of === "acl" && (
          <>
            <input class="input port" {...field("number", w.number)} required inputMode="numeric" placeholder={w.numberShort} />
            <select class="input kind" {...field("action", `${pageWords.rules.allow} or ${pageWords.rules.deny}`)}>
              <option value="allow">{pageWords.rules.allow}</option>
              <option value="deny">{pageWords.rules.deny}</option>
            </select>
          </>
        )}
        <select class="input kind" {...field("protocol", onInstance ? net.group.protocol : pageWords.reach.protocol)}>
          {Object.entries(offered).map(([value, name]) => <option key={value} value={value}>{name}</option>)}
          {!onInstance && <option value="-1">{pageWords.rules.every}</option>}
        </select>
        <input class="input kind" {...field("ports", portLabel)} required={hasPorts(typed.protocol)} placeholder={portLabel} title={net.group.ports} />
        <input class="input cidr" {...field("peer", peerLabel)} required title={peerLabel} onFocus={(e) => e.currentTarget.select()} />
        {of === "group" && <input class="input cidr" {...field("note", pageWords.rules.note)} maxLength={255} placeholder={pageWords.rules.note} />}
        <button class="btn" disabled={busy}>{onInstance ? pageWords.reach.open : pageWords.rules.add}</button>
      </form>
      <ErrorMessage of={error} />
    </>
  );
}
