package template

import (
	"errors"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

// A few functions can turn a small template into gigabytes. An evaluator therefore pays for each value and each byte, from the
// budget that it shares with the rest of its request or turn. evaluationLimit also limits its time, and the size of a plan.
const (
	evaluationLimit = 32 << 20
	valueCost       = 32
)

// The parser needs up to parseFactor times the size of a text. The limits on values keep that below maxParseCost.
const (
	parseFactor  = 32
	maxParseCost = 24 << 20
)

// Read is Parse within a budget, which keeps paying for the result.
func Read(body string, how Reading, budget *bounded.Budget) (*Template, error) {
	cost := min(parseFactor*len(body), maxParseCost)
	if mayHaveAliases(body) {
		cost = maxParseCost
	}

	mark := budget.Held()
	if err := Spend(budget, cost); err != nil {
		return nil, err
	}
	t, err := Parse(body, how)
	budget.ReturnTo(mark)
	if err != nil {
		return nil, err
	}

	return t, Spend(budget, bounded.Footprint(t))
}

// mayHaveAliases reports whether a text has an asterisk that is followed by the name of an anchor. With aliases, a short text
// can have as many values as the longest.
func mayHaveAliases(body string) bool {
	nameAt := func(text string) string {
		const longest = 8 // comparing the beginnings is enough
		text = text[:min(len(text), longest)]
		end := strings.IndexFunc(text, func(c rune) bool { return !isAnchorCharacter(c) })
		if end < 0 {
			return text
		}
		return text[:end]
	}

	anchors := map[string]bool{}
	for i := range len(body) {
		if body[i] != '&' && body[i] != '*' {
			continue
		}
		name := nameAt(body[i+1:])
		if body[i] == '*' && anchors[name] {
			return true
		}
		if body[i] == '&' && name != "" {
			anchors[name] = true
		}
	}
	return false
}

func isAnchorCharacter(c rune) bool {
	return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || ('0' <= c && c <= '9') || c == '_' || c == '-'
}

// ErrOverBudget is the API's error for bounded.ErrOverBudget.
var ErrOverBudget = apierr.New("ValidationError",
	"The template and the stacks above it need more than %d MiB of memory. Use smaller loops and texts.", bounded.MaxBudget>>20)

// Spend takes some bytes from a budget, and returns the API's error if it lacks them.
func Spend(budget *bounded.Budget, bytes int) error { return budgetError(budget.Spend(bytes)) }

func budgetError(err error) error {
	if errors.Is(err, bounded.ErrOverBudget) {
		return ErrOverBudget
	}
	return err
}

// spend reports whether the evaluation can go on.
func (e *Evaluator) spend(at *node, bytes int) bool {
	if e.err != nil {
		return false
	}

	e.spent += bytes
	if e.spent > evaluationLimit {
		e.fail(at, "the template's functions produce more than %d MiB", evaluationLimit>>20)
		return false
	}

	e.err = budgetError(e.budget.Produce(bytes))
	return e.err == nil
}

// SizeOf returns about the length of a value as text, without allocating that text.
func SizeOf(v any) (size int) {
	const punctuation = 4
	switch v := v.(type) {
	case value.Map:
		for name, member := range v {
			size += punctuation + len(name) + SizeOf(member)
		}
	case []any:
		for _, item := range v {
			size += punctuation + SizeOf(item)
		}
	case mixed:
		const spanSize = 16
		size = len(v.text) + spanSize*len(v.data)
	default:
		size = len(value.Text(v))
	}
	return size
}
