package eventbus

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/controlplane/state/model"
)

// maxInput limits what a template produces.
const maxInput = 256 << 10

var errLargeInput = errors.New("the output of the input template exceeds 256 KiB")

// source is an event's JSON, which is decoded once for all targets.
type source struct {
	text    []byte
	decoded func() (pattern.Event, error)
}

func newSource(text []byte) source {
	return source{text, sync.OnceValues(func() (pattern.Event, error) { return pattern.Decode(text) })}
}

// targetInput returns what a target receives for an event: a constant, a part of the event, a filled template, or the whole event.
func targetInput(r *model.EventRule, t *model.EventTarget, event source) ([]byte, error) {
	switch {
	case t.Input != "":
		return []byte(t.Input), nil
	case t.InputPath != "":
		v, err := at(event, t.InputPath)
		if err != nil {
			return nil, err
		}
		return json.Marshal(v)
	case t.Template != "":
		return transform(r, t, event)
	}
	return event.text, nil
}

var (
	stepForm = regexp.MustCompile(`^(?:\.([A-Za-z0-9_-]+)|\[(\d{1,6})\]|\['([^']+)'\])`)
	variable = regexp.MustCompile(`^<[A-Za-z0-9_.-]+>`)
)

// CheckPath reports what is wrong with a path such as $.detail.state.
func CheckPath(path string) error {
	_, err := at(newSource([]byte("{}")), path)
	return err
}

// at returns the part of an event that a path names, or nil if that part does not exist.
func at(event source, path string) (any, error) {
	rest, ok := strings.CutPrefix(path, "$")
	if !ok {
		return nil, fmt.Errorf("invalid path %q: it must start with $, as in $.detail.state", path)
	}
	decoded, err := event.decoded()
	if err != nil {
		return nil, err
	}
	var v any = map[string]any(decoded)
	for rest != "" {
		m := stepForm.FindStringSubmatch(rest)
		if m == nil {
			return nil, fmt.Errorf("unsupported path %q: use a form such as $.detail.state or $.resources[0]", path)
		}
		rest = rest[len(m[0]):]
		if m[2] != "" {
			n, _ := strconv.Atoi(m[2])
			list, _ := v.([]any)
			v = nil
			if n < len(list) {
				v = list[n]
			}
			continue
		}
		o, _ := v.(map[string]any)
		v = o[m[1]+m[3]]
	}
	return v, nil
}

// transform fills in a template. A string value is inserted as it is inside a quoted string, and as JSON elsewhere.
func transform(r *model.EventRule, t *model.EventTarget, event source) ([]byte, error) {
	whole := json.RawMessage(event.text)
	values := map[string]any{"aws.events.rule-arn": RuleARN(r), "aws.events.rule-name": r.Name, "aws.events.event": whole, "aws.events.event.json": whole}
	for name, path := range t.Paths {
		v, err := at(event, path)
		if err != nil {
			return nil, err
		}
		values[name] = v
	}
	if v, err := at(event, "$.time"); err == nil {
		values["aws.events.event.ingestion-time"] = v
	}
	var out bytes.Buffer
	inText := false
	for s := t.Template; s != "" && out.Len() <= maxInput; {
		if where := variable.FindStringIndex(s); where != nil {
			if v, ok := values[s[1:where[1]-1]]; ok {
				b, err := json.Marshal(v)
				if err != nil {
					return nil, err
				}
				if _, isText := v.(string); inText && isText {
					b = b[1 : len(b)-1]
				} else if inText {
					b, _ = json.Marshal(string(b)) // cannot fail for a string
					b = b[1 : len(b)-1]
				}
				out.Write(b)
				s = s[where[1]:]
				continue
			}
		}
		if s[0] == '\\' && len(s) > 1 {
			out.WriteString(s[:2])
			s = s[2:]
			continue
		}
		if s[0] == '"' {
			inText = !inText
		}
		out.WriteByte(s[0])
		s = s[1:]
	}
	if out.Len() > maxInput {
		return nil, errLargeInput
	}
	return out.Bytes(), nil
}
