package problem

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/state/store"
)

// Cloud has what the texts of problems depend on besides the state.
type Cloud struct {
	// Operator is the operator's account.
	Operator string
	// SeveralRegions adds the region to the commands.
	SeveralRegions bool
}

// otherAccounts takes the place of the account in the ID of a summary that covers several accounts.
const otherAccounts = "others"

// summaryID returns the ID of the summary that would include a problem in the operator's list.
func (c Cloud) summaryID(p Problem) string {
	if p.Account != "" && p.Account != c.Operator {
		return p.Kind + "/" + otherAccounts + "//"
	}
	return ownSummaryID(p)
}

func ownSummaryID(p Problem) string { return p.Kind + "/" + p.Account + "/" + p.Region + "/" }

// withRegion makes the command of an account's problem work in any region.
func (c Cloud) withRegion(p Problem) Problem {
	if c.SeveralRegions && p.Region != "" && p.Remedy.Command != "" {
		p.Remedy.Command += " --region " + p.Region
	}
	return p
}

// forOperator leads the operator to a page and a command that work with the operator's credentials.
func (c Cloud) forOperator(p Problem) Problem {
	foreign := p.Account != "" && p.Account != c.Operator
	switch {
	case !foreign:
		p = c.withRegion(p)
	case strings.HasPrefix(p.Subject, "i-"):
		p.Page = p.fill("/instances?accounts=all&find={id}", escape)
		p.Remedy = Remedy{Label: "Show instance", Command: p.fill("mica explain instance {id}", quote)}
	default:
		p.Page = "/accounts/" + p.Account
		p.Remedy = Remedy{Label: "Show account", Command: "mica account show " + p.Account}
	}

	if p.operator.Label != "" {
		p.Remedy = p.operator
		p.Remedy.Command = p.fill(p.Remedy.Command, quote)
		p.Page = cmp.Or(p.kind.OperatorPage, p.Page)
	}
	return p
}

var (
	word = regexp.MustCompile(`[\pL\d]([\pL\d._-]*[\pL\d])?`)
	ipv6 = regexp.MustCompile(`[0-9a-f]+(::?[0-9a-f]+){1,7}`)
)

// forTenant removes what a problem says about hosts.
func (c Cloud) forTenant(p Problem, isHost map[string]bool) Problem {
	p.Cause = cmp.Or(p.kind.TenantCause, p.Cause)
	if p.kind.QuotesHost {
		hide := func(w string) string {
			if isHost[w] {
				return "(a host)"
			}
			return w
		}
		p.Cause = word.ReplaceAllStringFunc(ipv6.ReplaceAllStringFunc(p.Cause, hide), hide)
	}
	return c.withRegion(p)
}

// hostWords returns the IDs, names and addresses of the hosts.
func hostWords(r store.Reader) map[string]bool {
	words := map[string]bool{}
	for h := range store.Hosts.List(r) {
		words[h.ID], words[h.Name], words[h.Underlay.String()] = true, true, true
		for _, address := range h.Addresses {
			words[address.String()] = true
		}
	}

	// The cause of a failure can outlive the host that it names.
	for h := range store.RemovedHosts.List(r) {
		words[h.ID], words[h.Name] = true, true
	}
	return words
}

// summarize replaces each large group of sorted problems with one problem. idOf returns the ID of a problem's group.
func summarize(all []Problem, idOf func(Problem) string) (out []Problem) {
	groups := map[string][]Problem{}
	for _, p := range all {
		id := idOf(p)
		groups[id] = append(groups[id], p)
	}

	for id, group := range groups {
		if len(group) > group[0].kind.Separate {
			out = append(out, summaryOf(id, group))
		} else {
			out = append(out, group...)
		}
	}
	return out
}

// namesShown is how many subjects a summary names.
const namesShown = 5

// CountIn returns the number of problems in the title of a summary.
func CountIn(title string) int {
	number, _, _ := strings.Cut(title, " ")
	count, _ := strconv.Atoi(number) // summaryOf has written it
	return count
}

func summaryOf(id string, group []Problem) Problem {
	// The order of random IDs would look arbitrary.
	slices.SortStableFunc(group, func(a, b Problem) int { return cmp.Compare(a.name, b.name) })
	first, k := group[0], group[0].kind
	out := first
	out.ID, out.Subject, out.Count = id, "", len(group)
	out.Title = fmt.Sprintf("%d %s", len(group), k.Many)

	var names []string
	sameCause, sameAccount, sameRemedy, samePage := true, true, true, true
	for _, p := range group {
		if len(names) < namesShown {
			names = append(names, clip(p.name, maxName/2))
		}
		if !p.Since.IsZero() && p.Since.Before(out.Since) {
			out.Since = p.Since
		}
		sameCause = sameCause && p.Cause == first.Cause
		sameAccount = sameAccount && p.Account == first.Account
		sameRemedy = sameRemedy && p.Remedy == first.Remedy
		samePage = samePage && p.Page == first.Page
	}

	out.Cause = strings.Join(names, ", ")
	if len(group) > len(names) {
		out.Cause += fmt.Sprintf(" and %d more", len(group)-len(names))
	}
	if sameCause {
		out.Cause += ". " + first.Cause
	} else {
		out.Cause += ". For " + names[0] + ": " + first.Cause
	}

	// The command stays that of the first problem, as an example. A form needs one subject.
	out.Remedy.Form = ""
	if !sameRemedy {
		out.Remedy.Label = "Show all"
	}
	foreign := strings.Contains(id, "/"+otherAccounts+"/")
	switch {
	case samePage:
	case foreign && strings.HasPrefix(first.Subject, "i-"):
		out.Page = "/instances?accounts=all"
	case foreign:
		out.Page = "/accounts"
	default:
		out.Page = k.List
	}
	if !sameAccount {
		out.Title += " in other accounts"
		out.Account, out.AccountName, out.Region = "", "", ""
	}
	return out
}
