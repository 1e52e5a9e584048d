package settings

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// File is a configuration file that is being changed. Lines that hold no changed setting stay as they are.
type File struct {
	path, original string
	lines          []string
}

// OpenFile reads a configuration file, which need not exist.
func OpenFile(path string) (*File, error) {
	text, err := readText(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	f := &File{path: path, original: text}
	if text = strings.TrimRight(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text), "\n"); text != "" {
		f.lines = strings.Split(text, "\n")
	}
	return f, nil
}

// With returns a copy of the file with new values, which are strings, booleans or lists of strings.
func (f *File) With(values map[string]any) (*File, error) {
	next := &File{f.path, f.original, slices.Clone(f.lines)}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if err := next.set(name, values[name]); err != nil {
			return nil, fmt.Errorf("%s: %w", f.path, err)
		}
	}
	return next, nil
}

// set replaces a setting's lines. It puts a new setting below its commented-out example, or else at the end.
func (f *File) set(name string, value any) error {
	root, err := settingsDialect.ReadAsWritten(strings.ToValidUTF8(strings.Join(f.lines, "\n"), "?"))
	if err != nil {
		return err
	}
	var entries []*userdoc.Node
	if root != nil {
		if userdoc.IsFlow(root) {
			return errors.New("cannot edit settings that are inside { }; write one `name: value` on each line")
		}
		entries = root.Content
	}
	line := name + ": " + yamlValue(value)
	if len(entries) > 0 {
		line = strings.Repeat(" ", entries[0].Column-1) + line
	}
	for i := 0; i < len(entries); i += 2 {
		if entries[i].Value != name {
			continue
		}
		end := len(f.lines)
		if i+2 < len(entries) {
			end = entries[i+2].Line - 1
		}
		if comment := strings.TrimSpace(entries[i].LineComment + " " + entries[i+1].LineComment); comment != "" {
			line += " " + comment
		}
		comments := slices.DeleteFunc(slices.Clone(f.lines[entries[i].Line:end]), func(l string) bool { return !commentOrEmpty.MatchString(l) })
		f.lines = slices.Concat(f.lines[:entries[i].Line-1], []string{line}, comments, f.lines[end:])
		return nil
	}
	at := slices.IndexFunc(f.lines, func(l string) bool { return strings.HasPrefix(l, "# "+name+":") }) + 1
	if at == 0 {
		at = len(f.lines)
	}
	f.lines = slices.Insert(f.lines, at, line)
	return nil
}

var (
	commentOrEmpty = regexp.MustCompile(`^\s*(#|$)`)
	plainValue     = regexp.MustCompile(`^[\w/]([\w/.:@-]*[\w/])?$`)
)

// yamlValue formats a value on one line. The settings loader decides types by the setting, so only null needs quotes among plain words.
func yamlValue(value any) string {
	if list, ok := value.([]string); ok {
		var items []string
		for _, item := range list {
			items = append(items, yamlValue(item))
		}
		return "[" + strings.Join(items, ", ") + "]"
	}
	if text, ok := value.(string); ok && plainValue.MatchString(text) && !strings.EqualFold(text, "null") {
		return text
	}
	b, _ := json.Marshal(value) // strings and booleans always encode
	return string(b)
}

func (f *File) text() string {
	lineEnd := "\n"
	if strings.Contains(f.original, "\r\n") {
		lineEnd = "\r\n"
	}
	if len(f.lines) == 0 {
		return ""
	}
	return strings.Join(f.lines, lineEnd) + lineEnd
}

// Changed reports whether the file differs from what OpenFile read.
func (f *File) Changed() bool { return f.text() != f.original }

// Load returns the settings that `mica up` would read from the file. It also checks them with validate, unless that is nil.
func (f *File) Load(validate func(*Config) error) (*Config, error) {
	draft, err := os.CreateTemp("", "mica-settings-")
	if err != nil {
		return nil, err
	}
	defer os.Remove(draft.Name())
	_, err = draft.WriteString(f.text())
	flags := pflag.NewFlagSet("up", pflag.ContinueOnError)
	GlobalFlags(flags)
	UpFlags(flags)
	if err := errors.Join(err, draft.Close(), flags.Set("config", draft.Name())); err != nil {
		return nil, err
	}
	cfg, err := Load(flags)
	if err == nil && validate != nil {
		err = validate(cfg)
	}
	if err != nil {
		return nil, errors.New(strings.ReplaceAll(err.Error(), draft.Name(), f.path))
	}
	return cfg, nil
}

// Save writes the file with its former owner and permissions. It fails if somebody else has changed the file meanwhile.
func (f *File) Save() error {
	if now, _ := readText(f.path); now != f.original {
		return fmt.Errorf("%s was changed meanwhile, so nothing was written; run the command again", f.path)
	}
	path, mode := f.path, os.FileMode(0o644)
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	var owner *syscall.Stat_t
	if info, err := os.Stat(path); err == nil {
		mode = info.Mode().Perm()
		owner, _ = info.Sys().(*syscall.Stat_t)
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	if err := atomicfile.Write(path, []byte(f.text()), mode); err != nil || owner == nil {
		return err
	}
	if err := os.Chown(path, int(owner.Uid), int(owner.Gid)); err != nil {
		return fmt.Errorf("the settings are saved, but the file has a new owner or group: %w", err)
	}
	return nil
}
