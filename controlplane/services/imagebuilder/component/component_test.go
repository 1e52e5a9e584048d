package component

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

const head = "\ufeffschemaVersion: 1.0\r\nparameters: [{Text: {type: string}}, {Mode: {type: string, default: 0640}}]\r\nphases:\r\n- name: build\r\n  steps:\r\n  - "

func TestAFileHasItsContentUnchanged(t *testing.T) {
	const text = "it's $(exit 1) `id` %s \\n\n"
	dir := t.TempDir()
	d, err := Parse(head + `{name: Write, action: CreateFile, inputs: [{path: "-a b/{{ aws:ssm:/name }}", content: "{{Text}}{{ .Other }}", ` +
		`permissions: "{{ Mode }}", overwrite: false}]}` + "\n---\n")
	require.NoError(t, err)
	values, err := d.Bind(map[string]string{"Text": text})
	require.NoError(t, err)
	script, err := d.Steps[0].Script(values, func(string) (string, error) { return "c'd", nil })
	require.NoError(t, err)

	t.Chdir(dir)
	require.NoError(t, exec.Command("sh", "-c", script).Run())
	got, err := os.ReadFile("-a b/c'd")
	require.NoError(t, err)
	if info, _ := os.Stat("-a b/c'd"); string(got) != text+"{{ .Other }}" || info.Mode() != 0o640 {
		t.Errorf("the file has the mode %v and the content %q", info.Mode(), got)
	}
	if exec.Command("sh", "-c", script).Run() == nil {
		t.Error("the file was overwritten")
	}

	for _, given := range []map[string]string{nil, {"Text": "", "Typo": ""}} {
		if _, err := d.Bind(given); err == nil {
			t.Errorf("the parameters %v were accepted", given)
		}
	}
}

var refusals = map[string]string{
	"{name: a, action: Reboot}\n---\nphases: []":                                           "line 8: a second YAML document",
	`{name: a, action: CreateFile, inputs: [{path: a, overwrite: perhaps}]}`:               "line 6: step 1 of the phase build: overwrite must be",
	"{name: a, action: Reboot}\nconstants: {A: {value: b}}":                                "line 7: constants must be a list",
	`{name: a, action: S3Download}`:                                                        "S3Download",
	`{name: a, action: Reboot, loop: {}}`:                                                  "loop",
	`{name: a, action: Reboot, timeoutSeconds: long}`:                                      "timeoutSeconds",
	`{name: a, action: UpdateOS, inputs: {exclude: [vim]}}`:                                "exclude",
	`{name: a, action: ExecuteBash, inputs: {commands: [echo done: yes]}}`:                 "in quotes",
	`{name: a, action: ExecuteBash, inputs: {commands: ["{{ build.b.outputs.stdout }}"]}}`: "another step",
}

func TestARefusalNamesItsCause(t *testing.T) {
	for step, want := range refusals {
		if _, err := ParseNew(head + step); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", step, err, want)
		}
	}
}

func TestYesOverwrites(t *testing.T) {
	d, err := ParseNew(head + `{name: a, action: CreateFile, inputs: [{path: a, overwrite: yes}]}`)
	require.NoError(t, err)
	script, err := d.Steps[0].Script(nil, nil)
	require.NoError(t, err)

	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("a", nil, 0o600))
	require.NoError(t, exec.Command("sh", "-c", script).Run())
}

func FuzzParse(f *testing.F) {
	f.Add(head + "{name: a, action: Reboot}")
	for step := range refusals {
		f.Add(head + step)
	}
	f.Fuzz(func(t *testing.T, data string) {
		if d, err := Parse(data); err == nil {
			_, err = d.Steps[0].Script(nil, func(name string) (string, error) { return "x", nil })
			require.NoError(t, err)
		}
	})
}
