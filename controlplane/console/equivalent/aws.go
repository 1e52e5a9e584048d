package equivalent

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
)

// call is a decoded request of an AWS service. The parameters have the names that the SDKs use.
type call struct {
	region, service, action string
	params                  map[string]any
}

// decode reads a request of a service. uri is its path and query string at the service's endpoint.
func (t Translator) decode(r Request, region, service, uri string) (call, error) {
	head, err := http.NewRequest(r.Method, "http://localhost"+uri, nil)
	if err != nil {
		return call{}, err
	}
	head.Header.Set("Content-Type", r.ContentType)
	if r.Target != "" {
		head.Header.Set("X-Amz-Target", r.Target)
	}

	action, request, err := t.API.Read(service, head, []byte(r.Body))
	if err != nil {
		return call{}, err
	}
	params, err := parseObject(literal(request))
	if err != nil {
		return call{}, err
	}

	dropNulls(params)
	maps.DeleteFunc(params, func(name string, _ any) bool { return idempotency.MatchString(name) })
	if reads.MatchString(action) { // the CLI fetches all pages by itself
		maps.DeleteFunc(params, func(name string, _ any) bool { return paging.MatchString(name) })
	}
	return call{region, service, action, params}, nil
}

var (
	// idempotency matches the tokens with which a repeated request would do nothing, or fail. The SDKs create new tokens.
	idempotency = regexp.MustCompile(`(?i)^(client(request)?|creation)token$`)

	reads  = regexp.MustCompile(`^(Describe|List|Get|Lookup)`)
	paging = regexp.MustCompile(`(?i)^(max-?(results|records|items|keys)|nexttoken|marker|continuation-?token)$`)
)

// parseObject reads a JSON object, and keeps the digits of its numbers. An empty text is an empty object.
func parseObject(text string) (object map[string]any, err error) {
	d := json.NewDecoder(strings.NewReader(cmp.Or(text, "{}")))
	d.UseNumber()
	err = d.Decode(&object)
	return object, err
}

func dropNulls(value any) {
	switch v := value.(type) {
	case map[string]any:
		maps.DeleteFunc(v, func(_ string, member any) bool { dropNulls(member); return member == nil })
	case []any:
		for _, item := range v {
			dropNulls(item)
		}
	}
}

// clientNames are what clients call the services that sign under another name.
var clientNames = map[string]string{
	"monitoring": "cloudwatch", "elasticloadbalancing": "elbv2", "elasticfilesystem": "efs", "tagging": "resourcegroupstaggingapi",
}

// tools writes a call for each tool.
func (c call) tools() Tools {
	hideSecrets(c.action, c.params)
	service := cmp.Or(clientNames[c.service], c.service)

	client := literal(service)
	if c.region != "" {
		client += ", " + literal(c.region)
	}
	var arguments []string
	for _, name := range slices.Sorted(maps.Keys(c.params)) {
		arguments = append(arguments, name+"="+python(c.params[name]))
	}

	out := Tools{
		CLI:       c.command(c.options()...),
		Terraform: terraform(c.action, c.params),
		Boto3:     fmt.Sprintf("boto3.client(%s).%s(%s)", client, wordsOf(c.action, "_"), strings.Join(arguments, ", ")),
	}
	if c.action == "CreateNetworkInsightsPath" { // the page deletes the path after the analysis, so the script needs its own path's ID
		start, show := c, c
		start.action, show.action = "StartNetworkInsightsAnalysis", "DescribeNetworkInsightsAnalyses"
		return Tools{CLI: fmt.Sprintf("id=$(%s --query NetworkInsightsPath.NetworkInsightsPathId --output text)\n", out.CLI) +
			start.command("--network-insights-path-id") + " \"$id\"\n" + show.command("--network-insights-path-id") + ` "$id"`}
	}
	return out
}

// command returns the AWS CLI's command for the call's action.
func (c call) command(options ...string) string {
	service := cmp.Or(clientNames[c.service], c.service)
	switch service {
	case "s3":
		service = "s3api"
	case "config":
		service = "configservice"
	}
	return shell(slices.Concat([]string{"aws", service}, strings.Fields(wordsOf(c.action, "-")), c.regionOption(), options)...)
}

func (c call) regionOption() []string {
	if c.region == "" {
		return nil
	}
	return []string{"--region", c.region}
}

// options returns the call's parameters as options of the AWS CLI.
func (c call) options() (options []string) {
	for _, name := range slices.Sorted(maps.Keys(c.params)) {
		options = append(options, option(c.action, name, c.params[name])...)
	}
	if slices.ContainsFunc(options, namesFile.MatchString) {
		options = []string{"--cli-input-json", literal(c.params)}
	}
	if n := slices.Index(options, "--template-body"); n >= 0 {
		options[n+1] = "file://template.yaml"
	}
	if c.action == "CreateVirtualMFADevice" { // the CLI requires a file for the device's secret
		options = append(options, "--bootstrap-method", "QRCodePNG", "--outfile", "mfa.png")
	}
	return options
}

var (
	wordBegins = regexp.MustCompile(`([a-z0-9])([A-Z])|([A-Z])([A-Z][a-z]{2})`)
	// namesFile matches a value that the CLI would replace with the content of a local file.
	namesFile = regexp.MustCompile(`^fileb?://`)
)

// wordsOf writes a name in lower case, with a separator between its words.
func wordsOf(name, between string) string {
	return strings.ToLower(wordBegins.ReplaceAllString(name, "${1}${3}"+between+"${2}${4}"))
}

// literal is a value in JSON. A text in JSON is one in Python too.
func literal(value any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(value) // it was decoded from JSON
	return strings.TrimSuffix(b.String(), "\n")
}

// option is a parameter on the command line.
func option(action, name string, value any) []string {
	flag := "--" + wordsOf(name, "-")
	if action == "Subscribe" && name == "Endpoint" { // the CLI would read --endpoint as --endpoint-url
		flag = "--notification-endpoint"
	}
	switch v := value.(type) {
	case bool:
		if !v && name == "Egress" {
			return []string{"--ingress"}
		} else if !v {
			flag = "--no-" + flag[2:]
		}
		return []string{flag}
	case string:
		if strings.HasPrefix(v, "-") {
			return []string{flag + "=" + v}
		}
		return []string{flag, v}
	case []any:
		if len(v) == 0 {
			return []string{flag, "[]"}
		}
		out := []string{flag}
		for _, item := range v {
			text, ok := item.(string)
			if !ok || strings.HasPrefix(text, "-") {
				return []string{flag, literal(v)}
			}
			out = append(out, text)
		}
		return out
	}
	if action == "RunInstances" && strings.HasSuffix(name, "Count") { // the CLI has one option for MinCount and MaxCount
		if name == "MinCount" {
			return nil
		}
		flag = "--count"
	}
	return []string{flag, literal(value)}
}

func python(value any) string {
	var parts []string
	switch v := value.(type) {
	case bool:
		return map[bool]string{true: "True", false: "False"}[v]
	case []any:
		for _, item := range v {
			parts = append(parts, python(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			parts = append(parts, literal(name)+": "+python(v[name]))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	return literal(value)
}
