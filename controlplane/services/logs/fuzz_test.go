package logs

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

// The first line is a filter pattern, and the rest is an event.
func FuzzPatternsAndEvents(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		text, message, _ := strings.Cut(text, "\n")
		if p, err := parsePattern(text); err == nil && p.matches(message) {
			p.field(message, "$.a")
		}
		parseEmbedded(message, time.UnixMilli(1000), new(1000))
	}, "ERROR -\"b c\" ?%x+%\nERROR x", "[ip, ..., status=4* || status>500, size]\na [b c] \"d\" 404 1",
		`{($.a[0].b = 1 || $.c NOT EXISTS) && $.d != "e*"}`+"\n"+`{"a":[{"b":1}],"d":"x"}`,
		"\n"+`{"_aws":{"Timestamp":1000,"CloudWatchMetrics":[{"Namespace":"n","Dimensions":[["d"]],"Metrics":[{"Name":"m"}]}]},"d":"x","m":[1,2]}`)
}
