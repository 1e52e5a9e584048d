package equivalent

import (
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const formType = "application/x-www-form-urlencoded"

func newTranslator() Translator {
	return Translator{API: services.Preview{Registry: services.New(services.Config{}).Registry}}
}

func query(service, form string) Request {
	return Request{Method: "POST", Path: "api/r/" + service + "/", ContentType: formType, Body: form}
}

var requestLine = regexp.MustCompile(`^> (\w+) (\S+)(?: (\w+\.\w+))?(?: @(.*)| (.*))?$`)

// TestCommands also requires an example for every line of the tables.
func TestCommands(t *testing.T) {
	text, err := os.ReadFile("testdata/commands.txt")
	require.NoError(t, err)
	translator, tested := newTranslator(), map[string]bool{}

	for _, example := range strings.Split(strings.TrimSpace(string(text)), "\n\n")[1:] {
		var requests []Request
		var want []string
		for line := range strings.SplitSeq(example, "\n") {
			m := requestLine.FindStringSubmatch(line)
			if m == nil {
				want = append(want, line)
				continue
			}
			r := Request{Method: m[1], Path: m[2], Target: m[3], File: m[4], Body: m[5], ContentType: formType}
			if r.Target != "" {
				r.ContentType = "application/x-amz-json-1.1"
			}
			requests = append(requests, r)

			path, _, _ := strings.Cut(strings.TrimPrefix(r.Path, "operator/"), "?")
			route, _, _ := operator.FindRoute(r.Method, path)
			tested[route.Pattern] = true
		}

		got, err := translator.Translate(requests)
		if err != nil || got.CLI != strings.Join(want, "\n") {
			t.Errorf("%s\ngot (%v)\n%s", example, err, got.CLI)
		}
	}

	for pattern := range operatorRoutes {
		if !tested[pattern] {
			t.Errorf("testdata/commands.txt has no example of %s", pattern)
		}
	}
}

// operatorChange matches a call such as json(`operator/hosts/${id}/drain`, "POST").
var operatorChange = regexp.MustCompile("[\"`]operator/([^\"`?]+)[^\"`]*[\"`], \"(POST|PUT|PATCH|DELETE)\"")

func TestEveryChangeOfThePagesHasACommand(t *testing.T) {
	var patterns []string
	sources := os.DirFS("../web/src")
	require.NoError(t, fs.WalkDir(sources, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(sources, name)
		for _, m := range operatorChange.FindAllStringSubmatch(string(text), -1) {
			if route, _, known := operator.FindRoute(m[2], m[1]); known { // a route whose verb is a variable is not known
				patterns = append(patterns, route.Pattern)
			}
		}
		return err
	}))
	if len(patterns) < 20 {
		t.Fatalf("found only these changes in the pages: %q", patterns)
	}

	for _, route := range operator.Routes {
		used := slices.Contains(patterns, route.Pattern) || (route.Audit != "" && strings.Contains(route.Pattern, " classes"))
		if used && operatorRoutes[route.Pattern] == nil {
			t.Errorf("operatorRoutes has no command for %s", route.Pattern)
		}
	}
}

func TestShellReadsEveryWordBack(t *testing.T) {
	testkit.NeedProgram(t, "bash")
	words := []string{"", "a b", "sg-1;date", "$(date)", "`date`", "it's", `\'`, "a\nb", "~", "*", "=a", "#", "é!", "\x1b[201~'\\\t\u009b!1"}
	command := shell(append([]string{"printf", `%s\0`}, words...)...)
	if strings.ContainsFunc(command, isKey) {
		t.Errorf("a terminal would act on a character of %q", command)
	}

	out, err := exec.Command("bash", "-c", command).Output()
	require.NoError(t, err)
	if got := strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00"); !slices.Equal(got, words) {
		t.Errorf("%s printed %q", command, got)
	}
}

func TestRegionsAndTools(t *testing.T) {
	translator := newTranslator()
	translator.Regional = true
	volume := query("ec2", "Action=CreateVolume&AvailabilityZone=ra&Size=8")

	got, err := translator.Translate([]Request{volume})
	require.NoError(t, err)
	want := Tools{
		CLI:       "aws ec2 create-volume --region r --availability-zone ra --size 8",
		Terraform: "resource \"aws_ebs_volume\" \"this\" {\n  availability_zone = \"ra\"\n  size = 8\n}",
		Boto3:     `boto3.client("ec2", "r").create_volume(AvailabilityZone="ra", Size=8)`,
	}
	if got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}

	// Only the shell can express the second request, so the other tools would do half of the work.
	got, err = translator.Translate([]Request{volume, {Method: "POST", Path: "rollback/r", Body: `{"Instance":"i-1"}`}})
	require.NoError(t, err)
	if want := (Tools{CLI: want.CLI + "\nmica rollback i-1 --region r"}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
