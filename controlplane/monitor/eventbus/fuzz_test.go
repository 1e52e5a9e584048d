package eventbus

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

// The lines are an event, a pattern, a path and a template.
func FuzzPatternsAndInputs(f *testing.F) {
	const event = `{"source":"a.b","time":"t","detail":{"n":5,"list":["10.0.0.1",null]}}`
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		lines := append(strings.Split(text, "\n"), "", "", "")
		from := newSource([]byte(lines[0]))
		decoded, _ := from.decoded()
		if p, err := pattern.Compile(lines[1]); err == nil {
			p.Matches(decoded)
		}
		target := &model.EventTarget{Paths: map[string]string{"v": lines[2]}, Template: lines[3]}
		if out, _ := transform(new(model.EventRule), target, from); len(out) > maxInput {
			t.Errorf("the input has %d bytes", len(out))
		}
	},
		event+"\n"+`{"source":[{"prefix":"a"},{"wildcard":"*.b"},{"anything-but":["c"]}]}`+"\n$.detail.list[0]\n"+`{"a":"\"<v>","b":<v>}`,
		event+"\n"+`{"detail":{"$or":[{"n":[{"numeric":[">",1,"<=",5]}]},{"list":[{"cidr":"10.0.0.0/8"},{"exists":false}]}]}}`+"\n$['time']\n<v>",
		`{"a":"`+strings.Repeat("x", 100_000)+"\"}\n\n$\n"+strings.Repeat("<v>", 2000))
}
