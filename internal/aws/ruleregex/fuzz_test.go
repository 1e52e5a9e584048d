package ruleregex

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzTranslation(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		expression, replacement, _ := strings.Cut(text, "\n")
		for _, ignoreCase := range []bool{false, true} {
			_, _ = Condition(expression, ignoreCase)
			_, _ = NewRewrite(expression, replacement, ignoreCase)
		}
	}, `^/api/(v\d+|[^/]{1,9})/(.*?)$`+"\n/$2/${1}")
}
