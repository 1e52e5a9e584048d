package settings

import (
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/internal/base/units/unitflag"
)

// A layer holds the settings of one source by name. Every value is held by a flag and was parsed by
// that flag, so the same text has the same meaning in every source.
type layer map[string]setting

type setting struct {
	value  pflag.Value
	origin string // for errors: a file and line, or a variable; empty for flags and defaults
}

// settingFlags returns a new set of all settings with their defaults. All commands read the same file,
// so each command accepts the settings of the others.
func settingFlags() *pflag.FlagSet {
	all := pflag.NewFlagSet("settings", pflag.ContinueOnError)
	commonFlags(all)
	for _, declare := range []func(*pflag.FlagSet){UpFlags, ServerFlags, AgentFlags} {
		command := pflag.NewFlagSet("", pflag.ContinueOnError)
		declare(command)
		all.AddFlagSet(command)
	}
	unitflag.Extend(all)
	return all
}

// Load reads the settings of a command, given its parsed flags. In rising precedence they come from the defaults,
// the data directory, the file that --config names, the environment and the flags.
func Load(command *pflag.FlagSet) (*Config, error) {
	defaults, flags := flagLayers(command)
	file, err := fileLayer(command)
	if err != nil {
		return nil, err
	}
	env, err := envLayer(defaults)
	if err != nil {
		return nil, err
	}
	stored, err := mergeLayers(defaults, file, env, flags).storedLayer()
	if err != nil {
		return nil, err
	}
	c := mergeLayers(defaults, stored, file, env, flags)
	c.Flags = command
	c.ClusterListenGiven = slices.ContainsFunc([]layer{file, env, flags}, func(l layer) bool { return l["cluster-listen"].value != nil })
	return c, c.loadAddress()
}

// mergeLayers fills a config. A later layer wins over an earlier one.
func mergeLayers(layers ...layer) *Config {
	c := &Config{origins: map[string]string{}}
	for _, l := range layers {
		for name, field := range c.Fields() {
			if s, ok := l.lookup(name); ok {
				assignField(field, s.value)
				c.origins[name] = s.origin
			}
		}
	}
	return c
}

// lookup finds a setting. It accepts zone, which is the name that `mica agent` has for host-zone.
func (l layer) lookup(name string) (setting, bool) {
	s, ok := l[name]
	if zone, has := l["zone"]; !ok && has && name == "host-zone" && zone.value.String() != "" {
		return zone, true
	}
	return s, ok
}

// assignField copies a flag's value to a field. It drops spaces around the items of a list, as in "a, b".
func assignField(field reflect.Value, value pflag.Value) {
	if value.Type() == "duration" { // unitflag wraps the value
		d, _ := time.ParseDuration(value.String())
		field.SetInt(int64(d))
		return
	}

	if value.Type() == "float64" { // likewise
		x, _ := strconv.ParseFloat(value.String(), 64)
		field.SetFloat(x)
		return
	}

	list, ok := value.(pflag.SliceValue)
	if !ok {
		field.Set(reflect.ValueOf(value).Elem().Convert(field.Type())) // pflag's scalars are pointers to the basic types
		return
	}
	var items []string
	for _, item := range list.GetSlice() {
		items = append(items, strings.TrimSpace(item))
	}
	field.Set(reflect.ValueOf(items))
}

// flagLayers splits a command's settings into those that were left at their defaults and those that were given.
// A flag that only shares its name with a setting, such as the single --region of a tool, is in neither.
func flagLayers(command *pflag.FlagSet) (defaults, given layer) {
	defaults, given = layer{}, layer{}
	all := settingFlags()
	command.VisitAll(func(f *pflag.Flag) {
		if known := all.Lookup(f.Name); known == nil || known.Value.Type() != f.Value.Type() {
			return
		}
		if f.Changed {
			given[f.Name] = setting{value: f.Value}
		} else {
			defaults[f.Name] = setting{value: f.Value}
		}
	})
	return defaults, given
}

// envLayer reads the variables of the settings that the command line left at their defaults.
func envLayer(defaults layer) (layer, error) {
	out := layer{}
	var errs []error
	settingFlags().VisitAll(func(f *pflag.Flag) {
		variable := envName(f.Name)
		text, isSet := os.LookupEnv(variable)
		if _, wanted := defaults[f.Name]; !wanted || !isSet {
			return
		}
		if err := setText(f, text); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", variable, err))
		}
		out[f.Name] = setting{f.Value, variable}
	})
	return out, errors.Join(errs...)
}

func envName(setting string) string {
	return "MICA_" + strings.ToUpper(strings.ReplaceAll(setting, "-", "_"))
}

// flagFormats describes what each type of flag accepts. The parsers' own errors name Go functions.
var flagFormats = map[string]string{
	"bool":        "true or false",
	"int":         "a whole number",
	"float64":     "a number such as 1.5",
	"duration":    "a duration with a unit, such as 30s, 1h30m or 90d",
	"stringSlice": "a list separated by commas, with double quotes only around whole items",
}

// setText parses a text as the flag's argument.
func setText(f *pflag.Flag, text string) error {
	if f.Value.Type() == "stringSlice" && strings.ContainsAny(text, "\r\n") {
		// The flag would silently ignore all lines but the first. Each line counts as one use of the flag.
		for _, line := range strings.FieldsFunc(text, func(r rune) bool { return r == '\r' || r == '\n' }) {
			if err := setText(f, line); err != nil {
				return err
			}
		}
		return nil
	}
	if text == "" && slices.Contains([]string{"0", "0s", "false"}, f.DefValue) && f.Value.Type() != "string" {
		return nil // an empty value could mean zero or the default, and here both are the same
	}
	if err := f.Value.Set(text); err != nil {
		return fmt.Errorf("%s %q: must be %s", f.Name, text, flagFormats[f.Value.Type()])
	}
	return nil
}

// fileLayer reads the file that --config names.
func fileLayer(command *pflag.FlagSet) (layer, error) {
	path, _ := command.GetString("config")
	if path == "" {
		return nil, nil
	}
	return readLayer(path, func(name string) error {
		if command.Lookup(name) != nil {
			return nil // a flag such as --json is no setting, but earlier releases allowed it in the file
		}
		if like := similarSetting(name); like != "" {
			return fmt.Errorf("unknown setting %q; did you mean %q?", name, like)
		}
		return fmt.Errorf("unknown setting %q; `mica up --help` lists the settings", name)
	})
}

// similarSetting returns the setting that a name spells in another style, such as audit_keep, or "".
func similarSetting(name string) string {
	name = strings.TrimPrefix(strings.ToLower(name), "mica_")
	letters := strings.NewReplacer("-", "", "_", "", " ", "", ".", "")
	like := ""
	settingFlags().VisitAll(func(f *pflag.Flag) {
		if letters.Replace(f.Name) == letters.Replace(name) {
			like = f.Name
		}
	})
	return like
}
