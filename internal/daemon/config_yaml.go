package daemon

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"
	"go.yaml.in/yaml/v3"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// readText reads a text file as editors save it: UTF-8 with or without a byte order mark, or UTF-16 with one.
func readText(path string) (string, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	if b, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), b); err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}
	return string(b), nil
}

// readLayer reads settings from a YAML or JSON file. The flag decides the type of a value, not YAML: 000000000001
// is an account id and 90 is not a duration. unknown decides whether a name that is no setting is an error.
func readLayer(path string, unknown func(name string) error) (layer, error) {
	text, err := readText(path)
	if err != nil {
		return nil, err
	}
	// A comment may be in any encoding. scalarText refuses a value with a replaced byte.
	text = strings.ToValidUTF8(text, string(utf8.RuneError))
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
	nodes, err := parseSettings(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, explainSyntax(text, err))
	}
	out, all := layer{}, settingFlags()
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(nodes)) {
		node := nodes[name]
		origin := fmt.Sprintf("%s: line %d", path, node.Line)
		if f := all.Lookup(name); f == nil {
			err = unknown(name)
		} else {
			err = setNode(f, &node)
			out[name] = setting{f.Value, origin}
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", origin, err))
		}
	}
	return out, errors.Join(errs...)
}

var errNotMap = errors.New("expected `name: value`, with a space after the colon")

// parseSettings returns the values of a YAML map by their names.
func parseSettings(text string) (map[string]yaml.Node, error) {
	var out map[string]yaml.Node
	for d := yaml.NewDecoder(strings.NewReader(text)); ; {
		var document yaml.Node
		if err := d.Decode(&document); errors.Is(err, io.EOF) {
			return out, nil
		} else if err != nil {
			return nil, err
		}
		switch top := document.Content[0]; {
		case isNull(top):
		case out != nil:
			return nil, errors.New("a second YAML document begins here; remove the --- above it")
		case top.Kind != yaml.MappingNode:
			return nil, errNotMap
		default:
			if err := top.Decode(&out); err != nil {
				return nil, err
			}
		}
	}
}

// maxExplainedLines bounds the search of explainSyntax, which takes quadratic time.
const maxExplainedLines = 1000

var (
	yamlPrefix = regexp.MustCompile(`^yaml: (unmarshal errors:\s+)?(line \d+: )?`)
	topKey     = regexp.MustCompile(`^["']?([a-z][a-z0-9-]*)["']?\s*[:=]`)
	// syntaxHints are for common mistakes in a line.
	syntaxHints = []struct {
		line *regexp.Regexp
		hint string
	}{
		{regexp.MustCompile(`^ *\t`), "indent with spaces, not tabs"},
		{regexp.MustCompile("^```"), "remove the lines with ```, which belong to Markdown"},
		{regexp.MustCompile(`\x00`), "save the file as UTF-8"},
		{regexp.MustCompile(`\x{a0}`), "replace the no-break space with an ordinary space"},
		{regexp.MustCompile(`^[\w-]+(\s*=|:\S)`), errNotMap.Error()},
		{regexp.MustCompile("(:\\s+|- |[\\[,]\\s*)([@%*`]|\\[[0-9a-fA-F:]*\\]:)"), "put the value in quotes"},
	}
)

// explainSyntax adds the line, the setting and a hint to an error of parseSettings. The parser's own line is
// often missing or that of the enclosing block, so the line is the one after the longest beginning that parses.
// The line is not quoted, because it may contain a secret.
func explainSyntax(text string, err error) error {
	lines := strings.Split(text, "\n")
	if len(lines) > maxExplainedLines {
		return err
	}
	bad := len(lines) - 1
	for ; bad > 0; bad-- {
		if _, err := parseSettings(strings.Join(lines[:bad], "\n")); err == nil {
			break
		}
	}
	cause := yamlPrefix.ReplaceAllString(err.Error(), "")
	for _, h := range syntaxHints {
		if h.line.MatchString(lines[bad]) && h.hint != cause {
			cause += "; " + h.hint
			break
		}
	}
	for _, line := range slices.Backward(lines[:bad+1]) {
		if m := topKey.FindStringSubmatch(line); m != nil {
			cause = m[1] + ": " + cause
			break
		}
		if line != "" && !strings.ContainsAny(line[:1], " \t#-") {
			break // this line does not continue the setting above it
		}
	}
	return fmt.Errorf("line %d: %s", bad+1, cause)
}

// setNode sets a flag to a YAML value.
func setNode(f *pflag.Flag, node *yaml.Node) error {
	node = followAlias(node)
	if list, ok := f.Value.(pflag.SliceValue); ok && node.Kind != yaml.ScalarNode {
		items, err := listItems(f, node)
		if err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
		return list.Replace(items)
	}
	text, err := scalarText(node)
	if err != nil {
		return fmt.Errorf("%s: %w", f.Name, err)
	}
	switch f.Value.Type() {
	case "bool":
		switch strings.ToLower(text) {
		case "yes", "y", "on":
			text = "true"
		case "no", "n", "off":
			text = "false"
		}
	case "int": // programs that write YAML or JSON may write 4 as 4.0
		var n float64
		if node.ShortTag() == "!!float" && node.Decode(&n) == nil && n == math.Trunc(n) {
			text = strconv.FormatFloat(n, 'f', 0, 64)
		}
	}
	return setText(f, text)
}

// scalarText returns a single value as it was written, or "" for null.
func scalarText(node *yaml.Node) (text string, err error) {
	if node = followAlias(node); node.Kind != yaml.ScalarNode {
		return "", errors.New("must be a single value, not a list or a map; put the value in quotes if it has brackets or colons")
	}
	if err := node.Decode(&text); err != nil {
		return "", err
	}
	if strings.ContainsRune(text, utf8.RuneError) {
		return "", errors.New("the value is not valid UTF-8; save the file as UTF-8")
	}
	if node.Style == 0 && (strings.HasPrefix(text, "“") || strings.HasPrefix(text, "‘")) {
		return "", errors.New("the value is in typographic quotes; use straight quotes")
	}
	if node.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0 {
		text = strings.TrimRight(text, "\n")
	}
	return text, nil
}

// listItems returns the items of a sequence or a map. An item is not split at commas.
func listItems(f *pflag.Flag, node *yaml.Node) (items []string, err error) {
	if node.Kind == yaml.MappingNode {
		return mapItems(f, node)
	}
	for _, item := range node.Content {
		more := make([]string, 1)
		if item = followAlias(item); item.Kind == yaml.MappingNode {
			more, err = mapItems(f, item)
		} else {
			more[0], err = scalarText(item)
		}
		if err != nil {
			return nil, err
		}
		items = append(items, more...)
	}
	return items, nil
}

const mapAnnotation = "mica-map"

// acceptMap lets a file give a list of NAME=VALUE items as a map. If separator is not empty,
// a value can be a list, whose items are joined with the separator.
func acceptMap(flags *pflag.FlagSet, name, separator string) {
	flags.Lookup(name).Annotations = map[string][]string{mapAnnotation: {separator}}
}

// mapItems returns NAME=VALUE for each entry of a map in the order of the file, and NAME for an entry without a value.
func mapItems(f *pflag.Flag, node *yaml.Node) (items []string, err error) {
	separator, ok := f.Annotations[mapAnnotation]
	if !ok {
		return nil, errors.New("must be a list, not a map")
	}
	seen := map[string]bool{}
	for entry := range slices.Chunk(node.Content, 2) {
		name, err := scalarText(entry[0])
		if err != nil {
			return nil, err
		}
		if seen[name] {
			return nil, fmt.Errorf("%s is given twice", name)
		}
		seen[name] = true
		value, err := mapValue(followAlias(entry[1]), separator[0])
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		if value != "" {
			name += "=" + value
		}
		items = append(items, name)
	}
	return items, nil
}

func mapValue(node *yaml.Node, separator string) (string, error) {
	if separator == "" {
		return scalarText(node)
	}
	nodes := []*yaml.Node{node}
	if node.Kind == yaml.SequenceNode {
		nodes = node.Content
	}
	var parts []string
	for _, n := range nodes {
		text, err := scalarText(n)
		if err != nil {
			return "", err
		}
		for part := range strings.SplitSeq(text, ",") {
			parts = append(parts, strings.TrimSpace(part))
		}
	}
	return strings.Join(parts, separator), nil
}

// followAlias returns the anchor of an alias, and any other node unchanged.
func followAlias(node *yaml.Node) *yaml.Node {
	if node.Kind == yaml.AliasNode {
		return node.Alias
	}
	return node
}

func isNull(node *yaml.Node) bool { return node.ShortTag() == "!!null" }
