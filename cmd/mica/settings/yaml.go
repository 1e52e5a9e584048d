package settings

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/internal/base/userdoc"
)

// readText reads a text file as editors save it: UTF-8 with or without a byte order mark, or UTF-16 with one.
func readText(path string) (string, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	return userdoc.Text(b), nil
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
		return nil, fmt.Errorf("%s: %w", path, withSetting(text, err))
	}
	out, all := layer{}, settingFlags()
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(nodes)) {
		node := nodes[name]
		origin := fmt.Sprintf("%s: line %d", path, node.Line)
		if f := all.Lookup(name); f == nil {
			err = unknown(name)
		} else {
			err = setNode(f, node)
			out[name] = setting{f.Value, origin}
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", origin, err))
		}
	}
	return out, errors.Join(errs...)
}

// settingsDialect is that of mica.yaml.
var settingsDialect = userdoc.Dialect{Local: true, Aliases: true}

// parseSettings returns the values of a YAML map by their names.
func parseSettings(text string) (map[string]*userdoc.Node, error) {
	root, err := settingsDialect.Read(text)
	if err != nil || root == nil {
		return nil, err
	}
	if root.Kind != userdoc.Mapping {
		return nil, userdoc.ErrorAt(root, userdoc.NeedsColon)
	}

	out := map[string]*userdoc.Node{}
	for entry := range slices.Chunk(root.Content, 2) {
		out[entry[0].Value] = entry[1]
	}
	return out, nil
}

var topKey = regexp.MustCompile(`^["']?([a-z][a-z0-9-]*)["']?\s*[:=]`)

// withSetting adds to an error of parseSettings the name of the setting that the faulty line belongs to.
func withSetting(text string, err error) error {
	mistake, ok := errors.AsType[*userdoc.Error](err)
	if !ok {
		return err
	}

	lines := strings.Split(text, "\n")
	for _, line := range slices.Backward(lines[:min(mistake.Line, len(lines))]) {
		if m := topKey.FindStringSubmatch(line); m != nil {
			return fmt.Errorf("line %d: %s: %s", mistake.Line, m[1], mistake.Cause)
		}
		if line != "" && !strings.ContainsAny(line[:1], " \t#-") {
			break // this line does not continue the setting above it
		}
	}
	return err
}

// setNode sets a flag to a YAML value.
func setNode(f *pflag.Flag, node *userdoc.Node) error {
	if list, ok := f.Value.(pflag.SliceValue); ok && node.Kind != userdoc.Scalar {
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
		if on, ok := userdoc.ParseBool(text); ok {
			text = strconv.FormatBool(on)
		}
	case "int": // programs that write YAML or JSON may write 4 as 4.0
		if n, ok := userdoc.Number(node); ok && node.Tag == "!!float" && n == math.Trunc(n) {
			text = strconv.FormatFloat(n, 'f', 0, 64)
		}
	}
	return setText(f, text)
}

// scalarText returns a single value as it was written, or "" for null.
func scalarText(node *userdoc.Node) (text string, err error) {
	if node.Kind != userdoc.Scalar {
		return "", errors.New("must be a single value, not a list or a map; put the value in quotes if it has brackets or colons")
	}
	text = userdoc.String(node)
	if strings.ContainsRune(text, utf8.RuneError) {
		return "", errors.New("the value is not valid UTF-8; save the file as UTF-8")
	}
	if userdoc.IsPlain(node) && (strings.HasPrefix(text, "“") || strings.HasPrefix(text, "‘")) {
		return "", errors.New("the value is in typographic quotes; use straight quotes")
	}
	if userdoc.IsBlock(node) {
		text = strings.TrimRight(text, "\n")
	}
	return text, nil
}

// listItems returns the items of a sequence or a map. An item is not split at commas.
func listItems(f *pflag.Flag, node *userdoc.Node) (items []string, err error) {
	if node.Kind == userdoc.Mapping {
		return mapItems(f, node)
	}
	for _, item := range node.Content {
		more := make([]string, 1)
		if item.Kind == userdoc.Mapping {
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
func mapItems(f *pflag.Flag, node *userdoc.Node) (items []string, err error) {
	separator, ok := f.Annotations[mapAnnotation]
	if !ok {
		return nil, errors.New("must be a list, not a map")
	}
	for entry := range slices.Chunk(node.Content, 2) {
		name, err := scalarText(entry[0])
		if err != nil {
			return nil, err
		}
		value, err := mapValue(entry[1], separator[0])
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

func mapValue(node *userdoc.Node, separator string) (string, error) {
	if separator == "" {
		return scalarText(node)
	}
	nodes := []*userdoc.Node{node}
	if node.Kind == userdoc.Sequence {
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
