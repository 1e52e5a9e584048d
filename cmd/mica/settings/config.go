// Package settings declares the flags of Mica's processes, and loads, checks and edits their values.
//
//   - common.go, server.go and agent.go each declare one part of [Config] and its flags.
//   - load.go and yaml.go read the flags, the environment and the files. check.go validates the result.
//   - edit.go changes the operator's configuration file. stored.go and address.go change the settings in the data directory.
//
// The package starts nothing. The processes are in cmd/mica/daemon, which passes plain values to the subsystems.
package settings

import (
	"iter"
	"reflect"

	"github.com/spf13/pflag"
)

// Config holds the settings that an operator can choose. A field's tag names its flag. Load fills those fields, and
// Check validates them and derives the fields that have the tag "-".
//
// Every command loads all three parts, because `mica up` runs both processes, and a server and an agent can share one file.
type Config struct {
	Common
	Server
	Agent

	// Flags are the flags that Load read.
	Flags *pflag.FlagSet `flag:"-"`
	// ClusterListenGiven says that a flag, a variable or the file overrides the stored cluster-listen.
	ClusterListenGiven bool `flag:"-"`
	// MayRestart says that the caller of daemon.Up starts a new process when Up returns daemon.ErrRestart.
	MayRestart bool `flag:"-"`
	// ServerOnly says that this process runs no agent, and HostOnly that it runs no server.
	ServerOnly, HostOnly bool `flag:"-"`

	// origins names the line of a file or the variable that a setting came from. Flags and defaults have no entry.
	origins map[string]string
}

// UpFlags declares the flags of `mica up`, which runs a server and an agent.
func UpFlags(f *pflag.FlagSet) {
	apiFlags(f)
	hostFlags(f)
	clusterFlags(f, "")
	joinFlags(f)
}

// Fields yields the name and the field of each setting.
func (c *Config) Fields() iter.Seq2[string, reflect.Value] {
	return func(yield func(string, reflect.Value) bool) {
		config := reflect.ValueOf(c).Elem()
		for _, field := range reflect.VisibleFields(config.Type()) {
			name := field.Tag.Get("flag")
			if name == "" || name == "-" {
				continue
			}
			if !yield(name, config.FieldByIndex(field.Index)) {
				return
			}
		}
	}
}

// Origin returns the line of a file or the variable that a setting came from, or "" for a flag or a default.
func (c *Config) Origin(setting string) string { return c.origins[setting] }
