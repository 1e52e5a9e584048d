package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	lists "github.com/micacloud/mica/controlplane/api/wire/gen/members"
	"github.com/micacloud/mica/internal/test/require"
)

// The committed code matches the generator's output.
func TestCommittedCodeIsCurrent(t *testing.T) {
	const committed = "../../gen"
	out := t.TempDir()
	require.NoError(t, run(filepath.Join(committed, "services.txt"), out))
	services, err := readServices(filepath.Join(committed, "services.txt"))
	require.NoError(t, err)
	files := map[string]int{testDir: 1} // at least
	for _, s := range services {
		files[s.dir()] = 4
		if len(s.actions) == 0 {
			files[s.dir()] = 2 // it needs no decoders or encoders
		}
	}
	for folder, least := range files {
		want := generated(t, filepath.Join(out, folder))
		have := generated(t, filepath.Join(committed, folder))
		if len(want) < least {
			t.Errorf("%s: %d files", folder, len(want))
		}
		for name, text := range want {
			if !bytes.Equal(have[name], text) {
				t.Errorf("%s/%s is not what the generator writes: run make generate", folder, name)
			}
		}
		for name := range have {
			if want[name] == nil {
				t.Errorf("%s/%s is written by nobody any more", folder, name)
			}
		}
	}
}

func generated(t *testing.T, folder string) map[string][]byte {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(folder, "*_gen*.go"))
	require.NoError(t, err)
	out := map[string][]byte{}
	for _, name := range names {
		if out[filepath.Base(name)], err = os.ReadFile(name); err != nil {
			t.Fatal(err)
		}
	}
	return out
}

func TestListsAreChecked(t *testing.T) {
	for _, c := range []struct{ services, list, want string }{
		{"# comment\nservice ec2 ec2/1", "action A\n\naction C # why", ""},
		{"service ec2 ec2/1", "action A\naction A", "twice"},
		{"service ec2 ec2/1", "action", "not a rule"},
		{"service ec2 ec2/1", "action A B", "not a rule"},
		{"service s3 s3/1", "", "needs a list"},
		{"service ec2 ec2/1\nservice ec2 ec2/1", "", "a new name"},
	} {
		dir := t.TempDir()
		err := os.CopyFS(dir, fstest.MapFS{"services.txt": {Data: []byte(c.services)}, "members/ec2.txt": {Data: []byte(c.list)}})
		require.NoError(t, err)

		got, err := readServices(filepath.Join(dir, "services.txt"))
		switch {
		case c.want == "" && (err != nil || len(got) != 1 || strings.Join(got[0].actions, " ") != "A C"):
			t.Errorf("%q: %v, %v", c, got, err)
		case c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)):
			t.Errorf("%q: %v", c, err)
		}
	}
}

// An action without input gets an empty input. An action that AWS does not have stops the generator.
func TestInputs(t *testing.T) {
	m := &model{Operations: map[string]*operation{"A": {}}, Shapes: map[string]*shape{"ARequest": {Type: "string"}}}
	m.complete()
	if g, err := newGenerator(m, []string{"A"}); err != nil || !g.inputs["AInput"] {
		t.Errorf("no input: %v", err)
	}
	if _, err := newGenerator(m, []string{"B"}); err == nil || !strings.Contains(err.Error(), "no action") {
		t.Errorf("%v, want something about no action", err)
	}
}

func TestNames(t *testing.T) {
	for value, want := range map[string]string{"shutting-down": "ShuttingDown", "io1": "Io1", "t3.micro": "T3Micro", "Windows with SQL": "WindowsWithSQL", "": ""} {
		if got := camel(value); got != want {
			t.Errorf("%q is %s, want %s", value, got, want)
		}
	}
	m := &model{Shapes: map[string]*shape{"S": {}, "Named": {LocationName: "own"}}}
	m.Metadata.Protocol = "ec2"
	for _, c := range []struct {
		member       member
		query, inXML string
	}{
		{member{Name: "VpcId", ref: ref{Shape: "S"}}, "VpcId", "VpcId"},
		{member{Name: "VpcId", ref: ref{Shape: "S", LocationName: "vpcId"}}, "VpcId", "vpcId"},
		{member{Name: "A", ref: ref{Shape: "S", LocationName: "aSet", QueryName: "A"}}, "A", "aSet"},
		{member{Name: "A", ref: ref{Shape: "Named"}}, "Own", "own"},
	} {
		if q, x := m.queryName(c.member), m.answerName(c.member); q != c.query || x != c.inXML {
			t.Errorf("%+v is %s in requests and %s in answers", c.member, q, x)
		}
	}
	m.Metadata.Protocol = "query"
	if q := m.queryName(member{Name: "Arn", ref: ref{Shape: "S", LocationName: "arn"}}); q != "arn" {
		t.Errorf("AWS Query keeps the case of names, not %s", q)
	}
}

// A rule that does not fit the model stops the generator.
func TestRulesMustFitTheModel(t *testing.T) {
	for text, says := range map[string]string{
		"refuse AssumeRoleRequest.Policy,ExternalId": "",
		"refuse AssumeRoleRequest.Colour":            "no member AssumeRoleRequest.Colour",
		"ignore Colour.Red # a hint":                 "no member Colour.Red",
		"ignore AssumeRoleRequest.Policy":            "says why",
		"refuse AssumeRoleRequest.RoleArn":           "requires",
		"refuse AssumeRoleRequest.Policy,Policy":     "is listed twice",
		"default AssumeRoleRequest.Policy":           "not a rule",
		"allow AssumeRoleRequest.Policy":             "not a rule",
		"without arnType red":                        "no enumeration",
		"rename Tag Credentials":                     "must not have",
	} {
		m, err := load("sts")
		require.NoError(t, err)
		list, err := lists.Parse("list", text)
		if err == nil {
			err = m.apply(list)
		}
		if (err == nil) != (says == "") || (err != nil && !strings.Contains(err.Error(), says)) {
			t.Errorf("%s: got %v, want %q", text, err, says)
		}
	}
}
