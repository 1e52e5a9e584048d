package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli/lab"
	"github.com/micacloud/mica/hostagent/agent/metrics"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// snippet is a piece of code in a document: a line of a block, or a span.
type snippet struct{ where, text string }

// userDocs returns the code in README.md and docs, and the whole text by file.
func userDocs(t *testing.T) (code []snippet, text map[string]string) {
	t.Helper()
	top := filepath.Join("..", "..")
	text = map[string]string{}
	read := func(path string) {
		b, err := os.ReadFile(path)
		require.NoError(t, err)
		name, err := filepath.Rel(top, path)
		require.NoError(t, err)
		text[name] = string(b)
		code = append(code, snippets(name, string(b))...)
	}
	read(filepath.Join(top, "README.md"))
	read(filepath.Join(top, "CONTRIBUTING.md"))
	err := filepath.WalkDir(filepath.Join(top, "docs"), func(path string, _ fs.DirEntry, err error) error {
		// The reference of commands quotes help texts, whose sentences may begin with "mica".
		if err == nil && strings.HasSuffix(path, ".md") && filepath.Base(path) != "commands.md" {
			read(path)
		}
		return err
	})
	require.NoError(t, err)
	return code, text
}

var span = regexp.MustCompile("(?s)``(.+?)``|`([^`]+)`")

// snippets finds code as Markdown has it here: fenced, indented by four, or in backticks.
func snippets(name, text string) []snippet {
	var out []snippet
	var prose strings.Builder // spans may run over the end of a line
	fenced, begins, continued := false, 1, ""
	flush := func(at int) {
		for _, m := range span.FindAllStringSubmatchIndex(prose.String(), -1) {
			from, to := max(m[2], m[4]), max(m[3], m[5])
			line := begins + strings.Count(prose.String()[:from], "\n")
			out = append(out,
				snippet{fmt.Sprintf("%s:%d", name, line), strings.Join(strings.Fields(prose.String()[from:to]), " ")})
		}
		prose.Reset()
		begins = at + 1
	}
	for n, line := range strings.Split(text, "\n") {
		fence := strings.HasPrefix(strings.TrimSpace(line), "```")
		switch {
		case fence:
			fenced = !fenced
			flush(n + 1)
		case fenced || strings.HasPrefix(line, "    ") || strings.HasPrefix(line, "\t"):
			flush(n + 1)
			line = continued + strings.TrimSpace(line)
			continued = ""
			if strings.HasSuffix(line, "\\") {
				continued = strings.TrimSuffix(line, "\\") + " "
				continue
			}
			out = append(out, snippet{fmt.Sprintf("%s:%d", name, n+1), line})
		case strings.TrimSpace(line) == "":
			flush(n + 1)
		default:
			prose.WriteString(line + "\n")
		}
	}
	flush(0)
	return out
}

var (
	// separators split a line into commands. The text of a comment is checked too.
	separators = regexp.MustCompile(`;|&&|\|\||\||&|\$\(|\)|#|\bor:`)
	// before matches the words that can precede a command.
	before = regexp.MustCompile(`^(sudo|nohup|time|exec|\$|[A-Z_]+=\S*)$`)
)

// commands returns the arguments of each call of mica in a piece of code.
func commands(text string) [][]string {
	var out [][]string
	for _, part := range separators.Split(text, -1) {
		words := strings.Fields(part)
		for len(words) > 0 && before.MatchString(words[0]) {
			words = words[1:]
		}
		if len(words) > 1 && (words[0] == "mica" || strings.HasSuffix(words[0], "/mica")) {
			out = append(out, words[1:])
		}
	}
	return out
}

// documentedRoot is the command tree with what cobra adds when it runs.
func documentedRoot() *cobra.Command {
	r := root()
	r.InitDefaultHelpCmd()
	r.InitDefaultCompletionCmd("completion")
	return r
}

// checkCommand returns an error if a call of mica names a command or flag that does not exist.
func checkCommand(r *cobra.Command, args []string) error {
	c := r
	for len(args) > 0 {
		a := args[0]
		if a == "--" || strings.HasPrefix(a, "<") || a == "..." {
			return nil
		}
		args = args[1:]
		if strings.HasPrefix(a, "-") && a != "-" { // a single dash means standard input
			if err := checkFlag(c, a); err != nil {
				return err
			}
			continue
		}
		if !c.HasSubCommands() {
			continue // an argument, or the value of a flag
		}
		next := slices.IndexFunc(c.Commands(), func(s *cobra.Command) bool { return s.Name() == a || s.HasAlias(a) })
		if next < 0 && strings.Contains(c.Use, " ") {
			continue // the command has subcommands, and also takes an argument
		}
		if next < 0 {
			return fmt.Errorf("%q has no subcommand %q", c.CommandPath(), a)
		}
		c = c.Commands()[next]
	}
	return nil
}

func checkFlag(c *cobra.Command, arg string) error {
	c.InitDefaultHelpFlag()
	c.InitDefaultVersionFlag()
	name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
	found := c.Flags().Lookup(name) != nil || c.InheritedFlags().Lookup(name) != nil
	if !strings.HasPrefix(arg, "--") {
		found = len(name) == 1 &&
			(c.Flags().ShorthandLookup(name) != nil || c.InheritedFlags().ShorthandLookup(name) != nil)
	}
	if !found {
		return fmt.Errorf("%q has no flag %q", c.CommandPath(), arg)
	}
	return nil
}

// TestDocumentedCommandsExist: every command in the documentation exists.
func TestDocumentedCommandsExist(t *testing.T) {
	code, _ := userDocs(t)
	r := documentedRoot()
	seen := 0
	for _, s := range code {
		for _, args := range commands(s.text) {
			seen++
			if err := checkCommand(r, args); err != nil {
				t.Errorf("%s: %s: %v", s.where, s.text, err)
			}
		}
	}
	if seen < 30 {
		t.Errorf("only %d calls of mica were found: the reading of the documents is broken", seen)
	}
}

// notMica lists the documented flags of other programs, and the variables that are not settings.
var notMica = []string{"--endpoint-url", "--group-names", "--resource-tags", "--wait-time-seconds", "--notification-target-arn",
	"--capabilities", "--disable-rollback", "--import-existing-resources", "--include-nested-stacks", "--no-notices",
	"--resources-to-skip", "--retain-resources", "--role-arn", "--url",
	"MICA_UPDATE", "MICA_SEED", "MICA_SEEDS", "MICA_TEST_STRICT", "MICA_TERRAFORM_MIRROR", "MICA_CI_BASE", "MICA_CACHE", "MICA_AWS_EXAMPLES",
	"MICA_TABLES"}

// TestDocumentedSettingsExist: a flag that is mentioned without a command belongs to some command, and each variable
// MICA_X has a flag --x.
func TestDocumentedSettingsExist(t *testing.T) {
	r := documentedRoot()
	code, _ := userDocs(t)
	variable := regexp.MustCompile(`\bMICA_[A-Z][A-Z_]*[A-Z]\b`)
	for _, s := range code {
		var names []string
		// The page lists the flags of Kubernetes controllers.
		othersFlags := strings.HasPrefix(s.where, "docs/how-to/kubernetes.md:")
		endsString := strings.Count(s.text, `"`)%2 == 1 // it continues a shell variable
		if word, _, _ := strings.Cut(s.text, " "); strings.HasPrefix(word, "--") && !othersFlags && !endsString {
			names = append(names, strings.SplitN(word, "=", 2)[0])
		}
		for _, v := range variable.FindAllString(s.text, -1) {
			if !slices.Contains(notMica, v) {
				names = append(names,
					"--"+strings.ReplaceAll(strings.ToLower(strings.TrimPrefix(v, "MICA_")), "_", "-"))
			}
		}
		for _, name := range names {
			if !slices.Contains(notMica, name) && !anyHasFlag(r, name) {
				t.Errorf("%s: %s: no command has the flag %s", s.where, s.text, name)
			}
		}
	}
}

// anyHasFlag looks for a flag in a command and those below it.
func anyHasFlag(c *cobra.Command, name string) bool {
	return slices.ContainsFunc(allCommands(c), func(c *cobra.Command) bool { return checkFlag(c, name) == nil })
}

// TestTheLabsPageHasItsCommands: docs/lab.md describes each lab command.
func TestTheLabsPageHasItsCommands(t *testing.T) {
	_, text := userDocs(t)
	page := text[filepath.Join("docs", "lab.md")]
	for _, c := range lab.Command().Commands() {
		if !c.Hidden && !strings.Contains(page, "\n| `mica lab "+c.Name()) {
			t.Errorf("docs/lab.md has no row for mica lab %s", c.Name())
		}
	}
}

// TestHelpExamplesExist checks the commands and flags in the examples of --help.
func TestHelpExamplesExist(t *testing.T) {
	r, seen := documentedRoot(), 0
	for _, c := range allCommands(r) {
		for _, s := range snippets(c.CommandPath(), "```\n"+c.Example+"\n```") {
			for _, args := range commands(s.text) {
				seen++
				if err := checkCommand(r, args); err != nil {
					t.Errorf("%s: %s: %v", s.where, s.text, err)
				}
			}
		}
	}
	if seen < 20 {
		t.Errorf("found only %d examples", seen)
	}
}

// TestDocumentedCommandsCanFail checks that wrong commands and flags are found.
func TestDocumentedCommandsCanFail(t *testing.T) {
	r := documentedRoot()
	for text, want := range map[string]string{
		"Type `mica up --hypervisor sim`, or `mica`.":                                               "",
		"    AWS_PROFILE=x sudo bin/mica image list && mica host list   # or: mica log show --json": "",
		"    mica ssh NAME -l debian -- ls --color":                                                 "",
		"    systemctl enable --now mica\n    journalctl -u mica -f":                                "",
		"    mica completion bash; mica --version":                                                  "",
		"Type `mica explain\ninstance i-1 --json`.":                                                 "",
		"Type `mica go`.":                                        `"mica" has no subcommand "go"`,
		"```\nmica image bild debian\n```":                       `"mica image" has no subcommand "bild"`,
		"    mica up --hypervisor sim \\\n        --simulated 3": `"mica up" has no flag "--simulated"`,
		"    ls   # or: mica down --all":                         `"mica down" has no flag "--all"`,
		"    curl x | mica log show -j":                          `"mica log show" has no flag "-j"`,
		"Type `mica --regoin=x up`.":                             `"mica" has no flag "--regoin=x"`,
	} {
		var errs []error
		for _, s := range snippets("x.md", text) {
			for _, args := range commands(s.text) {
				errs = append(errs, checkCommand(r, args))
			}
		}
		err := errors.Join(errs...)
		if (want == "" && err != nil) || (want != "" && (err == nil || err.Error() != want)) {
			t.Errorf("%q: %v, not %q", text, err, want)
		}
	}
	for _, c := range []struct{ text, where string }{{"a\nb `x\ny` c", "x.md:2"}, {"a\n\n    x", "x.md:3"}} {
		if got := snippets("x.md", c.text); len(got) != 1 || got[0].where != c.where {
			t.Errorf("%q: %v", c.text, got)
		}
	}
}

// TestDocumentedMetrics: every mica_ metric in the documentation exists, and every one
// that exists is in reference/metrics.md.
func TestDocumentedMetrics(t *testing.T) {
	exist := map[string]bool{}
	for _, f := range scrapeSimulated(t) {
		exist[f] = true
	}
	for _, f := range hostMetrics(t) {
		exist[f] = true
	}
	if !exist["mica_api_requests_total"] {
		t.Errorf("a request was not counted; there are %v", slices.Sorted(maps.Keys(exist)))
	}
	_, text := userDocs(t)
	dashboards, _ := filepath.Glob("../../deploy/monitoring/grafana*.json")
	for _, file := range append(dashboards, "../../deploy/monitoring/prometheus-alerts.yml") {
		body, err := os.ReadFile(file)
		text[file] = string(body)
		if err != nil || (strings.HasSuffix(file, ".json") && !json.Valid(body)) {
			t.Errorf("%s is unreadable or invalid: %v", file, err)
		}
	}
	named := regexp.MustCompile(`\bmica_[a-z0-9_]+`)
	for file, body := range text {
		for _, m := range named.FindAllString(body, -1) {
			if base := regexp.MustCompile(`_(bucket|sum|count)$`).ReplaceAllString(m, ""); !exist[m] && !exist[base] {
				t.Errorf("%s: there is no metric %s", file, m)
			}
		}
	}
	for m := range exist {
		if !strings.Contains(text["docs/reference/metrics.md"], "`"+m+"`") {
			t.Errorf("docs/reference/metrics.md lacks %s", m)
		}
	}
}

// hostMetrics returns the metrics of the services that hosts provide to real guests.
func hostMetrics(t *testing.T) []string {
	t.Helper()
	reg := prometheus.NewRegistry()
	metrics.MissedNetworkChanges(reg)
	metrics.GuestMemory(reg, nil)
	metrics.HypervisorUp(reg, func() float64 { return 1 })
	s := metrics.NewServices(reg)
	s.IMDS(200)
	s.DHCP("ACK")
	s.DNS("NOERROR", true)
	s.NTP(true)
	families, err := reg.Gather()
	require.NoError(t, err)
	var names []string
	for _, f := range families {
		names = append(names, f.GetName())
	}
	return names
}

// scrapeSimulated runs `mica up --hypervisor sim`, sends it a request, and returns the
// names of its mica_ metrics.
func scrapeSimulated(t *testing.T) []string {
	t.Helper()
	dir, old := t.TempDir(), slog.Default()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	// An address of this machine that nobody else is likely to use.
	address := fmt.Sprintf("127.%d.%d.%d:%d",
		1+rand.IntN(250), rand.IntN(250), 1+rand.IntN(250), 20000+rand.IntN(10000))
	r := root()
	r.SetArgs([]string{
		"up", "--hypervisor", "sim", "--data-dir", filepath.Join(dir, "data"), "--run-dir", filepath.Join(dir, "run"),
		"--listen", "", "--listen-http", address, "--log-level", "error",
	})
	go func() { ended <- r.ExecuteContext(ctx) }()
	defer func() {
		cancel()
		if err := <-ended; err != nil && !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
		slog.SetDefault(old)
	}()
	get := func(path string) *http.Response {
		resp, err := http.Get("http://" + address + path)
		if err != nil {
			return nil
		}
		t.Cleanup(func() { resp.Body.Close() })
		return resp
	}
	testkit.Wait(t, 2*time.Minute, "the API", func() bool {
		resp := get("/readyz")
		return resp != nil && resp.StatusCode == http.StatusOK
	})
	get("/?Action=DescribeInstances") // unsigned: refused, and counted
	var body []byte
	testkit.Wait(t, 2*time.Minute, "metrics that tell of the host", func() bool {
		if resp := get("/metrics"); resp != nil {
			body, _ = io.ReadAll(resp.Body)
		}
		return strings.Contains(string(body), "mica_host_up")
	})
	var names []string
	for _, m := range regexp.MustCompile(`(?m)^# TYPE (mica_\S+) `).FindAllStringSubmatch(string(body), -1) {
		names = append(names, m[1])
	}
	return names
}
