package kubernetes

import (
	"encoding/xml"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/internal/test/require"
)

// client sends signed Query requests to a cloud.
//
// A request is an action and its parameters, separated by spaces: "elb:DeleteRule RuleArn=$rule". EC2's actions have no
// prefix. "A{ B=1 C=2 }" stands for "A.B=1 A.C=2", and $name for an entry of the cloud's vars. Values are URL-encoded.
type client struct {
	*cloud
	key, secret, token string
}

var serviceNames = map[string]string{"elb": "elasticloadbalancing", "as": "autoscaling"}

func (c *client) expand(text string) string {
	return os.Expand(text, func(name string) string {
		if value, ok := c.vars[name]; ok {
			return value
		}
		return "$" + name // such as $Latest
	})
}

func (c *client) send(request string) response {
	c.t.Helper()
	words := strings.Fields(c.expand(request))
	name, action, found := strings.Cut(words[0], ":")
	if !found {
		name, action = "ec2", name
	}
	if long, ok := serviceNames[name]; ok {
		name = long
	}
	service := c.env.Registry.Service(name)
	params, prefix := []string{"Action=" + action, "Version=" + service.Version}, []string{}
	for _, word := range words[1:] {
		if open, ok := strings.CutSuffix(word, "{"); ok {
			prefix = append(prefix, open+".")
		} else if word == "}" {
			prefix = prefix[:len(prefix)-1]
		} else {
			params = append(params, strings.Join(prefix, "")+word)
		}
	}
	body := strings.Join(params, "&")
	r := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if c.token != "" {
		r.Header.Set("X-Amz-Security-Token", c.token)
	}
	signer := auth.Signer{AccessKey: c.key, Secret: c.secret, Region: servicetest.Region, Service: service.Signs}
	require.NoError(c.t, signer.Sign(r, []byte(body), time.Now()))
	w := httptest.NewRecorder()
	c.server.ServeHTTP(w, r)
	var root element
	if err := xml.Unmarshal(w.Body.Bytes(), &root); err != nil {
		c.t.Fatalf("%s: %v\n%s", action, err, w.Body)
	}
	out := response{client: c, action: action, values: map[string][]string{}}
	for _, child := range root.Children {
		out.add("", child)
	}
	out.code = out.get("Errors.Error.Code") + out.get("Error.Code")
	out.message = out.get("Errors.Error.Message") + out.get("Error.Message")
	return out
}

// do sends a request that must succeed. The test continues after an error, so that one run shows every broken step.
func (c *client) do(request string) response {
	c.t.Helper()
	r := c.send(request)
	if r.code != "" {
		c.t.Errorf("%s: %s: %.400s", r.action, r.code, r.message)
	}
	return r
}

// refused checks that a request fails. want is the error code, optionally followed by ": " and a part of the message.
func (c *client) refused(want, request string) {
	c.t.Helper()
	code, message, _ := strings.Cut(c.expand(want), ": ")
	if r := c.send(request); r.code != code || !strings.Contains(r.message, message) {
		c.t.Errorf("%s: got %q: %.400s, want %s", r.action, r.code, r.message, want)
	}
}

// denied checks that the caller's policy refuses a request.
func (c *client) denied(request string) {
	c.t.Helper()
	if strings.Contains(strings.Fields(request)[0], ":") {
		c.refused("AccessDenied", request)
	} else {
		c.refused("UnauthorizedOperation", request)
	}
}

type element struct {
	XMLName  xml.Name
	Text     string    `xml:",chardata"`
	Children []element `xml:",any"`
}

// response has the values of a response by their paths, such as "volumeSet.status". A path omits the elements that only
// wrap a list's items or the result, so it has a value for each item.
type response struct {
	client                *client
	action, code, message string
	values                map[string][]string
}

func (r response) add(path string, e element) {
	if name := e.XMLName.Local; name != "item" && name != "member" && name != r.action+"Result" {
		path = strings.TrimPrefix(path+"."+name, ".")
	}
	if len(e.Children) == 0 && e.Text != "" {
		r.values[path] = append(r.values[path], e.Text)
	}
	for _, child := range e.Children {
		r.add(path, child)
	}
}

// get returns the values at a path, separated by commas.
func (r response) get(path string) string { return strings.Join(r.values[path], ",") }

// keep stores the value at a path in a variable.
func (r response) keep(name, path string) response {
	r.client.t.Helper()
	r.client.vars[name] = r.get(path)
	return r.has(path)
}

// has checks that each path has a value.
func (r response) has(paths ...string) response {
	r.client.t.Helper()
	for _, path := range paths {
		if r.code == "" && r.get(path) == "" {
			r.client.t.Errorf("%s: the response has no %s", r.action, path)
		}
	}
	return r
}

// want checks all values at a path, in any order. Without values, the path must be absent or empty.
func (r response) want(path string, values ...string) response {
	r.client.t.Helper()
	var want []string
	for _, v := range values {
		want = append(want, r.client.expand(v))
	}
	slices.Sort(want)
	if r.code == "" && !slices.Equal(slices.Sorted(slices.Values(r.values[path])), want) {
		r.client.t.Errorf("%s: %s is %q, want %q", r.action, path, r.values[path], want)
	}
	return r
}

// includes checks one of the values at a path.
func (r response) includes(path, value string) response {
	r.client.t.Helper()
	if value = r.client.expand(value); r.code == "" && !slices.Contains(r.values[path], value) {
		r.client.t.Errorf("%s: %s lacks %q: %.200s", r.action, path, value, r.get(path))
	}
	return r
}

// each checks that every item of a list has the fields. id is a field that no item lacks.
func (r response) each(list, id string, fields ...string) response {
	r.client.t.Helper()
	r.has(list + "." + id)
	for _, field := range fields {
		if got, want := len(r.values[list+"."+field]), len(r.values[list+"."+id]); got < want {
			r.client.t.Errorf("%s: only %d of %d items of %s have %s", r.action, got, want, list, field)
		}
	}
	return r
}

// filters returns EC2 filters, each given as "name=value,value".
func filters(all ...string) (out string) {
	for i, filter := range all {
		name, values, _ := strings.Cut(filter, "=")
		out += fmt.Sprintf(" Filter.%d.Name=%s", i+1, name)
		for j, value := range strings.Split(values, ",") {
			out += fmt.Sprintf(" Filter.%d.Value.%d=%s", i+1, j+1, value)
		}
	}
	return out + " "
}

// pairs returns a list of tags or attributes, given as "key=value key=value".
func pairs(list, all string) (out string) {
	for i, pair := range strings.Fields(all) {
		key, value, _ := strings.Cut(pair, "=")
		out += fmt.Sprintf(" %s.%d{ Key=%s Value=%s }", list, i+1, key, value)
	}
	return out + " "
}

// tagged returns tag specifications that put the same tags on each type of resource.
func tagged(tags string, types ...string) (out string) {
	for i, kind := range types {
		out += fmt.Sprintf(" TagSpecification.%d{ ResourceType=%s %s }", i+1, kind, pairs("Tag", tags))
	}
	return out + " "
}

// document returns a policy document as a parameter's value.
func (c *client) document(statements ...string) string {
	return url.QueryEscape(c.expand(`{"Version":"2012-10-17","Statement":[` + strings.Join(statements, ",") + `]}`))
}

// allow returns a policy statement. Actions and resources are separated by spaces. Conditions are JSON members.
func allow(actions, resources string, conditions ...string) string {
	list := func(words string) string { return `["` + strings.Join(strings.Fields(words), `","`) + `"]` }
	statement := `{"Effect":"Allow","Action":` + list(actions) + `,"Resource":` + list(resources)
	if len(conditions) > 0 {
		statement += `,"Condition":{` + strings.Join(conditions, ",") + "}"
	}
	return statement + "}"
}

// prefixed puts a prefix before each word.
func prefixed(prefix, words string) string {
	return prefix + strings.Join(strings.Fields(words), " "+prefix) + " "
}
