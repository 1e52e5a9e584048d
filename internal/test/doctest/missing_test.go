package doctest

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// missingPage is the only page that lists the features of AWS's APIs that Mica lacks.
const missingPage = "docs/reference/missing.md"

// missingFeature is a row of missingPage.
type missingFeature struct {
	line     int
	name     string
	request  string // a shell command
	code     string
	fragment string // of the error's message; it shows that the request failed because of this feature
}

var (
	featureRow = regexp.MustCompile("^\\| ([^|]+) \\| `(aws [^`]+)` \\| `([\\w.]+)`: ([^|]+) \\|$")
	cliError   = regexp.MustCompile(`An error occurred \(([^)]+)\) when calling the \w+ operation[^:]*: (.*)`)
)

// missingFeatures returns the rows of all tables of a page. It rejects a row that the test could not run.
func missingFeatures(page string) ([]missingFeature, error) {
	var features []missingFeature
	for n, line := range strings.Split(page, "\n") {
		if !strings.HasPrefix(line, "|") || strings.HasPrefix(line, "| Feature |") || strings.HasPrefix(line, "|---") {
			continue
		}

		m := featureRow.FindStringSubmatch(line)
		if m == nil {
			return nil, fmt.Errorf("line %d: a row must have the form | Feature | `aws ...` | `Code`: part of the message |", n+1)
		}
		features = append(features, missingFeature{line: n + 1, name: m[1], request: m[2], code: m[3], fragment: m[4]})
	}
	return features, nil
}

// check compares what the AWS CLI wrote to standard error with the refusal that the row promises.
func (f missingFeature) check(stderr string) error {
	if stderr == "" {
		return fmt.Errorf("the request succeeded; if Mica now has the feature, remove its row")
	}

	m := cliError.FindStringSubmatch(stderr)
	if m == nil {
		return fmt.Errorf("the request got no error from Mica: %s", strings.TrimSpace(stderr))
	}
	if m[1] != f.code || !strings.Contains(m[2], f.fragment) {
		return fmt.Errorf("got %s: %s; want %s with %q", m[1], m[2], f.code, f.fragment)
	}
	return nil
}

// TestMissingFeatures sends each request of missingPage to one simulated Mica, and requires the error that its row names.
func TestMissingFeatures(t *testing.T) {
	if !inSandbox(t) {
		return
	}

	path := filepath.Join(top, missingPage)
	page, err := os.ReadFile(path)
	require.NoError(t, err)
	features, err := missingFeatures(string(page))
	require.NoError(t, err)

	// The page's own examples create the resources that the requests name.
	stderrFile := func(f missingFeature) string { return fmt.Sprintf("%s/stderr-%d", home, f.line) }
	commands := script(blocksOf(t, path))
	for _, f := range features {
		commands += fmt.Sprintf("%s >/dev/null 2>%s || true\n", f.request, stderrFile(f))
	}
	if out, err := runPage(t, withImage+withInstance, filepath.Base(path), commands); err != nil {
		t.Fatalf("%s: %v\n%s", missingPage, err, out)
	}

	t.Run("each request is refused", func(t *testing.T) {
		t.Logf("sent %d requests", len(features))
		for _, f := range features {
			stderr, err := os.ReadFile(stderrFile(f))
			require.NoError(t, err)
			if err := f.check(string(stderr)); err != nil {
				t.Errorf("%s:%d: %s: %v", missingPage, f.line, f.name, err)
			}
		}
	})
}

func TestWrongRefusalsAreFound(t *testing.T) {
	features, err := missingFeatures("| Feature | Request | Error |\n|---|---|---|\n| IPAM | `aws ec2 create-ipam` | `Unsupported`: Ipam |")
	if err != nil || len(features) != 1 {
		t.Fatalf("got %v, %v", features, err)
	}

	const form = "\nAn error occurred (%s) when calling the CreateIpam operation: %s\n"
	for _, c := range []struct {
		reason, stderr string
		right          bool
	}{
		{reason: "the promised refusal", stderr: fmt.Sprintf(form, "Unsupported", "Mica lacks CreateIpam."), right: true},
		{reason: "success"},
		{reason: "a longer code", stderr: fmt.Sprintf(form, "UnsupportedOperation", "Mica lacks CreateIpam.")},
		{reason: "the fragment only in the CLI's own words", stderr: fmt.Sprintf(form, "Unsupported", "The zone is wrong.")},
		{reason: "an error of the CLI", stderr: "Unknown options: Unsupported Ipam"},
	} {
		if err := features[0].check(c.stderr); (err == nil) != c.right {
			t.Errorf("%s: got %v", c.reason, err)
		}
	}

	if _, err := missingFeatures("| IPAM | Any request | `Unsupported` |"); err == nil {
		t.Error("a row without a request was accepted")
	}
}

var (
	denial = regexp.MustCompile(`\b(not (supported|implemented)|unsupported|(does|do) not (support|implement)|Mica (has no|lacks|does not have))\b`)
	// passageStart separates paragraphs, list items and table rows.
	passageStart = regexp.MustCompile(`\n\s*\n|\n\s*(- |\d+\. |\|)`)
)

// otherDenials are phrases that look like denials, but name no feature of AWS's APIs that a request could ask for.
var otherDenials = []string{
	"Mica has no default CA",
	"Mica has no built-in GPU types",
	"This design is not implemented",
	"that Mica lacks", // any such feature, as in "keys of features that Mica lacks"
}

// untestedDenials returns the passages of a page that deny a feature without a link to missingPage.
func untestedDenials(page string) (found []string) {
	for _, passage := range passageStart.Split(fenced.ReplaceAllString(page, ""), -1) {
		passage = strings.Join(strings.Fields(passage), " ")
		rest := passage
		for _, phrase := range otherDenials {
			rest = strings.ReplaceAll(rest, phrase, "")
		}

		if denial.MatchString(rest) && !strings.Contains(rest, filepath.Base(missingPage)) {
			found = append(found, passage)
		}
	}
	return found
}

// TestDenialsLinkToTheTable keeps untested denials out of the manual, where they would outlive the gap that they describe.
func TestDenialsLinkToTheTable(t *testing.T) {
	root := os.DirFS(top)
	exempt := []string{missingPage, "docs/reference/api.md", "docs/reference/commands.md", "docs/reference/settings.md"} // three are generated

	for _, pattern := range []string{"README.md", "docs/*.md", "docs/how-to/*.md", "docs/concepts/*.md", "docs/reference/*.md"} {
		names, err := fs.Glob(root, pattern)
		require.NoError(t, err)

		for _, name := range names {
			if slices.Contains(exempt, name) {
				continue
			}
			page, err := fs.ReadFile(root, name)
			require.NoError(t, err)
			for _, passage := range untestedDenials(string(page)) {
				t.Errorf("%s: add the feature to %s and link to it, or add the phrase to otherDenials: %s", name, missingPage, passage)
			}
		}
	}
}

func TestUntestedDenialsAreFound(t *testing.T) {
	got := untestedDenials("Mica has no default CA.\n\n- SAML is not\n  supported.\n- Mica has [no SQS](missing.md), which is unsupported.\n" +
		"```text\nunsupported\n```\n\n| Mica lacks IPAM. |")
	if want := []string{"- SAML is not supported.", "| Mica lacks IPAM. |"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
