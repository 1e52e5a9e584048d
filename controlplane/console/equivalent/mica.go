package equivalent

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
)

// input is a request as the tables in mica_table.go read it.
type input struct {
	ids   []string // the segments of the path that the route's stars stand for
	query url.Values
	body  map[string]any
	file  string
}

// text returns a member of the body, or else a parameter of the query string. Commas separate the items of a list.
func (in input) text(name string) string { return strings.Join(in.list(name), ",") }

// list is like text for lists. A map becomes items of the form KEY=VALUE, in which null is "default".
func (in input) list(name string) (items []string) {
	switch v := in.body[name].(type) {
	case nil:
		return in.query[name]
	case []any:
		for _, item := range v {
			items = append(items, fmt.Sprint(item))
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			value := v[key]
			if value == nil {
				value = "default"
			}
			items = append(items, fmt.Sprintf("%s=%v", key, value))
		}
	default:
		items = []string{fmt.Sprint(v)}
	}
	return items
}

func (in input) is(name string) bool { return in.text(name) == "true" }

func (in input) has(name string) bool { return in.body[name] != nil }

// orNone is like text for a setting that an empty value or zero removes.
func (in input) orNone(name string) string {
	if value := in.text(name); !in.has(name) || (value != "" && value != "0") {
		return value
	}
	return "none"
}

// duration returns a member that counts units of time.
func (in input) duration(name string, unit time.Duration) string {
	number, _ := in.body[name].(json.Number)
	n, err := number.Int64()
	if err != nil {
		return ""
	}
	return (time.Duration(n) * unit).String()
}

// command is a command of mica.
type command struct {
	name        string
	args, flags []string
}

func mica(name string, args ...string) *command {
	return &command{name: name, args: slices.DeleteFunc(slices.Clone(args), func(arg string) bool { return arg == "" })}
}

// flag adds a flag once for each value that is not empty.
func (c *command) flag(name string, values ...string) *command {
	for _, value := range values {
		if value != "" {
			c.flags = append(c.flags, "--"+name, value)
		}
	}
	return c
}

// set adds a flag that has no value, if on is true.
func (c *command) set(name string, on bool) *command {
	if on {
		c.flags = append(c.flags, "--"+name)
	}
	return c
}

// from adds flags whose values are the request's members of the same names, with underscores in place of dashes.
func (c *command) from(in input, names ...string) *command {
	for _, name := range names {
		member := strings.ReplaceAll(name, "-", "_")
		if on, isBool := in.body[member].(bool); isBool {
			c.set(name, on)
		} else {
			c.flag(name, in.text(member))
		}
	}
	return c
}

// when returns the command, or nil if it is not needed.
func (c *command) when(needed bool) *command {
	if !needed {
		return nil
	}
	return c
}

func (c *command) String() string {
	name := strings.Fields("mica " + c.name)
	if slices.ContainsFunc(c.args, func(arg string) bool { return strings.HasPrefix(arg, "-") }) {
		return shell(slices.Concat(name, c.flags, []string{"--"}, c.args)...)
	}
	return shell(slices.Concat(name, c.args, c.flags)...)
}

// A recipe returns the commands for a request. Nil commands are left out.
type recipe func(in input) []*command

func one(write func(in input) *command) recipe {
	return func(in input) []*command { return []*command{write(in)} }
}

// plain is the recipe of a command whose arguments are the IDs in the request's path, and whose flags are those of `from`.
func plain(name string, flags ...string) recipe {
	return one(func(in input) *command { return mica(name, in.ids...).from(in, flags...) })
}

// noCommand stands for a change that mica cannot make, so that the other commands do not look complete.
const noCommand = "# There is no command for this step."

func commandsOf(write recipe, in input) Tools {
	var lines []string
	for _, c := range write(in) {
		if c == missing {
			lines = append(lines, noCommand)
		} else if c != nil {
			lines = append(lines, c.String())
		}
	}
	return Tools{CLI: strings.Join(lines, "\n")}
}

// missing is the command that noCommand stands for.
var missing = &command{}

// operatorCommands translates a request of the operator's API. path is below /v1/.
func operatorCommands(r Request, path string, query url.Values) (Tools, error) {
	body, err := parseObject(r.Body)
	route, ids, _ := operator.FindRoute(r.Method, path)
	in := input{ids: ids, query: query, body: body}

	switch write := operatorRoutes[route.Pattern]; {
	case err != nil || in.is("dry_run"):
		return Tools{}, err
	case write != nil:
		return commandsOf(write, in), nil
	case route.Audit != "":
		return Tools{CLI: noCommand}, nil
	}
	return Tools{}, nil
}

// consoleCommands translates a request for which the console's server runs the same code as mica.
func consoleCommands(r Request, route, region string, query url.Values) (Tools, error) {
	body, err := parseObject(r.Body)
	in, write := input{query: query, body: body, file: r.File}, consoleRoutes[r.Method+" "+route]
	if err != nil || write == nil || in.is("DryRun") {
		return Tools{}, err
	}
	return Tools{CLI: write(in).flag("region", region).String()}, nil
}
