// Package equivalent translates the requests that the web console has sent into commands and code that do the same.
// It is the only source of such commands. Every word of a command passes through one function that quotes it.
package equivalent

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"unicode"
)

// Request is a request that a page has sent to the console's server.
type Request struct {
	// Method is the method towards the API, which may differ from the browser's.
	Method string `json:"method"`
	// Path is below /console/, and includes the query string.
	Path        string `json:"path"`
	ContentType string `json:"content_type,omitempty"`
	Target      string `json:"target,omitempty"` // the header X-Amz-Target
	Body        string `json:"body,omitempty"`
	// File names the local file that was the body.
	File string `json:"file,omitempty"`
}

// Tools has the same work for each tool. A tool that cannot express all of the work is empty.
type Tools struct {
	CLI       string `json:"AWS CLI,omitempty"` // or mica
	Terraform string `json:"Terraform,omitempty"`
	Boto3     string `json:"boto3,omitempty"`
}

// API decodes requests as the AWS services do. See services.Preview.
type API interface {
	Read(service string, r *http.Request, body []byte) (action string, params any, err error)
}

// Translator translates requests.
type Translator struct {
	API API
	// Regional says that the cloud has several regions, so commands must name theirs.
	Regional bool
}

// Translate returns the commands and code that are equivalent to the requests, in order. The result is empty if the
// requests were only previews.
func (t Translator) Translate(requests []Request) (Tools, error) {
	var cli, terraform, boto3 []string
	for n, r := range requests {
		tools, err := t.translate(r, n < len(requests)-1)
		if err != nil {
			return Tools{}, fmt.Errorf("translate request %d: %w", n+1, err)
		}
		if tools.CLI != "" {
			cli, terraform, boto3 = append(cli, tools.CLI), append(terraform, tools.Terraform), append(boto3, tools.Boto3)
		}
	}
	return Tools{CLI: joinComplete(cli), Terraform: joinComplete(terraform), Boto3: joinComplete(boto3)}, nil
}

func joinComplete(steps []string) string {
	for _, step := range steps {
		if step == "" {
			return ""
		}
	}
	return strings.Join(steps, "\n")
}

// translate translates one request. followed says that the action has further requests.
func (t Translator) translate(r Request, followed bool) (Tools, error) {
	u, err := url.Parse("/" + r.Path)
	if err != nil {
		return Tools{}, err
	}
	route, rest, _ := strings.Cut(u.EscapedPath()[1:], "/")
	if route == "operator" {
		return operatorCommands(r, strings.TrimPrefix(u.Path, "/operator/"), u.Query())
	}

	region, rest, _ := strings.Cut(rest, "/")
	if !t.Regional {
		region = ""
	}
	if route == "s3" {
		return t.s3Commands(r, region, u.Query())
	}
	if route != "api" {
		return consoleCommands(r, route, region, u.Query())
	}

	service, rest, _ := strings.Cut(rest, "/")
	c, err := t.decode(r, region, service, "/"+rest+"?"+u.RawQuery)
	switch {
	case err != nil:
		return Tools{}, err
	case micaServices[service+":"+c.action] != nil:
		return commandsOf(micaServices[service+":"+c.action], input{body: c.params}), nil
	case partOfAnalysis.MatchString(c.action):
		return Tools{}, nil
	}

	tools := c.tools()
	if c.action == "StopInstances" && followed { // the page has waited too
		wait := call{region, service, "wait instance-stopped", map[string]any{"InstanceIds": c.params["InstanceIds"]}}
		tools.CLI += "\n" + wait.command(wait.options()...)
	}
	return tools, nil
}

var (
	// partOfAnalysis matches the actions that the script of CreateNetworkInsightsPath covers.
	partOfAnalysis = regexp.MustCompile(`^(Start|Delete)NetworkInsights`)
	plainInShell   = regexp.MustCompile(`^[\w@%+:,./-][\w@%+=:,./-]*$`) // zsh expands a leading =
)

// shell joins the words of a command, and quotes each word that needs it.
func shell(words ...string) string {
	quoted := make([]string, len(words))
	for n, word := range words {
		quoted[n] = quote(word)
	}
	return strings.Join(quoted, " ")
}

func quote(word string) string {
	if plainInShell.MatchString(word) {
		return word
	}
	if !strings.ContainsFunc(word, isKey) {
		return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
	}

	var escaped strings.Builder
	for _, r := range word {
		if isKey(r) || r == '\'' || r == '\\' || r == '!' {
			for _, b := range []byte(string(r)) {
				fmt.Fprintf(&escaped, `\%03o`, b)
			}
		} else {
			escaped.WriteRune(r)
		}
	}
	return "$'" + escaped.String() + "'"
}

// isKey reports whether a terminal would act on a pasted character, even between quotes.
func isKey(r rune) bool { return unicode.IsControl(r) && r != '\n' }
