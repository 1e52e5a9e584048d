package document

import (
	"fmt"
	"strings"
	"testing"
)

func TestBuiltinsParse(t *testing.T) {
	for _, name := range Builtins() {
		kind, content, _ := Builtin(name)
		if _, err := Parse(kind, "YAML", content); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestSteps(t *testing.T) {
	const form = "schemaVersion: 2.2\nparameters: {p: {%s}}\nmainSteps: [{name: one, action: 'aws:runShellScript', inputs: {%s}}]"
	const echo = "runCommand: ['<{{ p }}>']"
	for _, c := range []struct {
		parameter, inputs string
		values            []string
		want              string // in the script or the error
	}{
		{"type: String, default: 1.10", echo, nil, "<1.10>"},
		{"type: String", echo, []string{"{{ p }} $1"}, "<{{ p }} $1>"},
		{"type: StringList", echo, []string{"a", "b"}, "<a\nb>"},
		{"type: String", echo, nil, "p is required"},
		{"type: Integer", echo, []string{"x"}, "of type Integer"},
		{"type: String, allowedValues: [a]", echo, []string{"b"}, "must be one of"},
		{"type: String, allowedPattern: 'a|b'", echo, []string{"a\nb"}, "must match"},
		{"type: String, allowedPattern: '[a-z]{1,1000}'", echo, []string{strings.Repeat("a", 9000)}, "too long to be checked"},
		{"type: String", "runCommand: ['{{p}}{{p}}']", []string{strings.Repeat("a", 40_000)}, "larger than 64 KiB"},
		{"type: String", echo, []string{"\x00"}, "zero byte"},
		{"type: MapList", echo, nil, `"MapList"`},
		{"type: String", echo + ", runAs: me", nil, `does not support the field "runAs"`},
		{"type: &t String", "runCommand: [*t]", nil, "aliases"},
	} {
		var steps []Step
		d, err := Parse(TypeCommand, "YAML", fmt.Sprintf(form, c.parameter, c.inputs))
		if err == nil {
			steps, err = d.Steps(Given{Values: map[string][]string{"p": c.values}}, nil)
		}
		got := fmt.Sprint(err)
		if err == nil {
			got = steps[0].Script
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s; %s: got %.200q, want %q", c.parameter, c.inputs, got, c.want)
		}
	}
}

func TestNewDocumentsAreCheckedMoreThanStoredOnes(t *testing.T) {
	const valid = "schemaVersion: 2.2\nmainSteps:\n- name: a\n  action: aws:runShellScript\n  inputs:\n    finallyStep: yes\n    runCommand: [yes]\n"
	for _, c := range []struct {
		format, content, want string
		stored                bool // an earlier release has accepted it
	}{
		{"YAML", valid + "---\na: 1", "line 9: a second YAML document", true},
		{"YAML", valid + "    workingDirectory: {{ Name }}", "line 8: YAML reads {{ }}", false},
		{"YAML", valid + "    runAs: me", `line 8: Mica does not support the field "runAs"`, false},
		{"YAML", strings.Replace(valid, "2.2", "“2.2”", 1), "line 1 has typographic quotes", false},
		{"JSON", "{\n\"schemaVersion\": \"2.2\",\n}", "line 2, column 23: invalid JSON: remove the trailing comma", false},
	} {
		if _, err := ParseNew(TypeCommand, c.format, c.content); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%q: got %v, want %q", c.content, err, c.want)
		}
		if !c.stored {
			continue
		}

		d, err := Parse(TypeCommand, c.format, c.content)
		if err != nil {
			t.Fatal(err)
		}
		if steps, err := d.Steps(Given{}, nil); err != nil || !steps[0].Finally || steps[0].Script != "yes\n" {
			t.Errorf("%q: got %+v and %v", c.content, steps, err)
		}
	}
}
