package balancer

import (
	"fmt"
	"net/http"

	"github.com/micacloud/mica/internal/aws/ruleregex"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// unrouted is an HAProxy condition that is true until a rule has chosen a target group.
	unrouted = "!{ var(txn.group) -m found }"
	// maxHeaderCopies limits how often a request may repeat a header that is matched by regular expressions. Each copy
	// costs one more match.
	maxHeaderCopies = 4
	// scratchHeader holds a rewritten value until it is checked. Targets never receive it.
	scratchHeader = "x-mica-rewrite"
)

// conditions writes the ACLs (HAProxy's named conditions) of r, a listener's routing rule number n. It returns the "if"
// clause under which the rule applies.
func (w *writer) conditions(n int, r *agentpb.Balancer_Route) string {
	when := "if " + unrouted
	var regexes []*agentpb.Balancer_Condition
	for k, c := range r.Conditions {
		if len(c.Regexes) > 0 {
			regexes = append(regexes, c)
			continue
		}
		acl := fmt.Sprintf("rule%d.%d", n, k)
		for _, v := range c.Values {
			w.writeLine("  acl %s %s", acl, matchClause(c, v))
		}
		when += " " + acl
	}

	if regexes == nil && r.HostRewrite == nil && r.UrlRewrite == nil {
		return when
	}

	acls := ""
	for k, c := range regexes {
		acl := fmt.Sprintf("regex%d.%d", n, k)
		w.regexCondition(acl, c, when)
		acls += " " + acl
	}

	// Store the number of the matching rule in txn.rule. The regular expressions then run only once, and a rewritten
	// request cannot stop matching its rule.
	w.writeLine("  http-request set-var(txn.rule) int(%d) %s%s", n, when, acls)
	return fmt.Sprintf("if %s { var(txn.rule) -m int %d }", unrouted, n)
}

// regexCondition defines an ACL that is true if one of c's regular expressions matches. It also rejects requests that
// satisfy the "if" clause when, but for which matching would exceed the regular expression engine's step limit.
func (w *writer) regexCondition(acl string, c *agentpb.Balancer_Condition, when string) {
	samples := []string{"path"}
	switch c.Field {
	case "host-header":
		samples = []string{"req.hdr(host),host_only"}
	case "http-header":
		tooMany := fmt.Sprintf("%s { %s gt %d }", when, quote(`req.fhdr_cnt("`+c.Header+`")`), maxHeaderCopies)
		w.fail(http.StatusBadRequest, tooMany)
		samples = nil
		for i := range maxHeaderCopies {
			samples = append(samples, quote(fmt.Sprintf(`req.fhdr("%s",%d)`, c.Header, i+1)))
		}
	}

	for _, expression := range c.Regexes {
		p, err := ruleregex.Condition(expression, c.Field != "path-pattern")
		if err != nil { // the API has already rejected invalid expressions
			w.writeLine("  acl %s always_false", acl)
			w.fail(http.StatusInternalServerError, when)
			continue
		}
		for _, sample := range samples {
			w.writeLine("  acl %s %s -m reg %s", acl, sample, quote(p.Match))
			w.failAtLimit(sample, p, when)
		}
	}
}

// fail writes a rule that answers with an error status under the given condition.
func (w *writer) fail(status int, when string) {
	w.writeLine("  http-request return status %d %s", status, when)
}

// failAtLimit writes a rule that answers with status 500 if matching p against a sample (HAProxy's term for a value
// from the request) exceeds the step limit. HAProxy cannot tell that case from a mismatch. The rule therefore tests
// p.Finishes, a pattern that always matches unless the limit is reached.
func (w *writer) failAtLimit(sample string, p ruleregex.Pattern, when string) {
	w.fail(http.StatusInternalServerError, fmt.Sprintf("%s { %s -m found } !{ %[2]s -m reg %s }", when, sample, quote(p.Finishes)))
}

// rewriteTarget describes a part of a request that a routing rule can rewrite.
type rewriteTarget struct {
	sample, action string // how HAProxy reads and sets the part
	valid          string // a regular expression that the rewritten value must match
	ignoreCase     bool
}

var (
	// The Host header.
	hostTarget = rewriteTarget{"req.hdr(host),host_only", "set-header host", `^[a-zA-Z0-9._-]+(:[0-9]+)?$`, true}
	urlTarget  = rewriteTarget{"pathq", "set-pathq", `^/[^#]*$`, false} // the URL's path and query
)

// rewrite writes the rules that rewrite a request's host or URL. As in AWS's load balancers, a request that does not
// match transform's regular expression is unchanged, and a failed rewrite gets status 500.
func (w *writer) rewrite(target rewriteTarget, transform *agentpb.Balancer_Rewrite, when string) {
	if transform == nil {
		return
	}
	r, err := ruleregex.NewRewrite(transform.Regex, transform.Replace, target.ignoreCase)
	if err != nil { // the API has already rejected invalid expressions
		w.fail(http.StatusInternalServerError, when)
		return
	}

	// Copy the value to the scratch header if the expression matches.
	const scratch = "req.fhdr(" + scratchHeader + ")"
	w.writeLine("  http-request del-header %s %s", scratchHeader, when)
	w.failAtLimit(target.sample, r.Applies, when)
	w.writeLine("  http-request set-header %s %%[%s] %s { %[2]s -m reg %[4]s }", scratchHeader, target.sample, when, quote(r.Applies.Match))

	// Rewrite the copy.
	when += " { req.fhdr_cnt(" + scratchHeader + ") gt 0 }"
	w.failAtLimit(scratch, r.Groups, when)
	w.writeLine("  http-request replace-header %s %s %s %s", scratchHeader, quote(r.Groups.Match), quote(r.Replacement), when)

	// Validate the result before it replaces the original.
	w.fail(http.StatusInternalServerError, fmt.Sprintf("%s !{ %s -m reg %s }", when, scratch, quote(target.valid)))
	w.writeLine("  http-request %s %%[%s] %s", target.action, scratch, when)
	w.writeLine("  http-request del-header %s %s", scratchHeader, when)
}
