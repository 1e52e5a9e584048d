/** Reminds the teacher on every page that the console acts in a student's account. */
import type { VNode } from "preact";
import type { Visit } from "../data/types.gen.ts";
import { endVisit } from "../data/visit.ts";

export const VisitBanner = ({ of }: { of: Visit }): VNode => (
  <div class="notice warn row wrap" role="note">
    <span>You are in the account of <b><bdi>{of.name || of.account_name}</bdi></b>. The student's audit trail records your changes.</span>
    <button class="btn small push" onClick={() => endVisit(of)}>Back to the class</button>
  </div>
);
