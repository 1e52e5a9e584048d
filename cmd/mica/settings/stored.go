package settings

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// storedLayer reads the settings in the data directory. They were written when the installation began, when this
// machine joined a cluster, or by a restore. Unknown names are ignored, because a later release may have written them.
func (c *Common) storedLayer() (layer, error) {
	stored, err := readLayer(c.StoredFile(), func(string) error { return nil })
	formerDefaults := map[string]string{nestedSetting: "true"}
	switch {
	case errors.Is(err, fs.ErrPermission):
		return nil, nil // tools also run as other users
	case errors.Is(err, fs.ErrNotExist):
		if !exists(c.RaftDir()) {
			return nil, nil
		}
		stored, formerDefaults["public-pool"] = layer{}, firstPool
	case err != nil:
		return nil, err
	}
	dropMisreadDurations(stored)
	// An installation that is older than a setting, or than its present default, keeps the behavior that it had.
	all := settingFlags()
	for name, text := range formerDefaults {
		if _, ok := stored[name]; ok {
			continue
		}
		if err := all.Set(name, text); err != nil {
			return nil, err
		}
		stored[name] = setting{value: all.Lookup(name).Value}
	}
	return stored, nil
}

// dropMisreadDurations removes durations below a millisecond. Earlier releases read `audit-keep: 90` as
// 90 nanoseconds, and passed that value on to joining servers and to backups.
func dropMisreadDurations(stored layer) {
	for name, s := range stored {
		if s.value.Type() != "duration" {
			continue
		}
		if d, err := time.ParseDuration(s.value.String()); err == nil && d > 0 && d < time.Millisecond {
			slog.Warn("ignoring a stored duration that an earlier release read without its unit; correct or remove it",
				"origin", s.origin, "setting", name, "value", d)
			delete(stored, name)
		}
	}
}

// KeepDefaults stores the defaults that a new installation takes from this release, so that a later
// release with other defaults does not change the installation.
func (c *Common) KeepDefaults() error {
	if exists(c.RaftDir()) || exists(c.StoredFile()) {
		return nil
	}
	b, err := json.Marshal(map[string]any{"public-pool": defaultPool, nestedSetting: false})
	if err != nil {
		return err
	}
	return atomicfile.Write(c.StoredFile(), b, 0o600)
}

// StoreClusterListen changes cluster-listen in the data directory. An empty address removes the setting.
func (c *Common) StoreClusterListen(address string) error {
	if address == "" {
		return c.Store("cluster-listen", nil)
	}
	return c.Store("cluster-listen", address)
}

// Store changes a setting in the data directory. A nil value removes it.
func (c *Common) Store(name string, value any) error {
	settings := map[string]json.RawMessage{}
	text, err := readText(c.StoredFile())
	if err == nil {
		err = json.Unmarshal([]byte(text), &settings)
	} else if errors.Is(err, fs.ErrNotExist) { // an installation from before this file keeps its pool
		settings["public-pool"], err = json.Marshal(firstPool)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", c.StoredFile(), err)
	}
	if settings[name], err = json.Marshal(value); err != nil {
		return err
	} else if value == nil {
		delete(settings, name)
	}
	b, err := json.Marshal(settings)
	if err != nil {
		return err
	}
	return atomicfile.Write(c.StoredFile(), b, 0o600)
}

// WitnessSetting is the name of the setting that makes a server a witness.
const WitnessSetting = "witness"

// JoinedAsWitness reports whether the data directory records that its server is a witness.
func (c *Common) JoinedAsWitness() bool {
	stored, _ := c.storedLayer() // Load has reported any error
	value := stored[WitnessSetting].value
	return value != nil && value.String() == "true"
}

// SettleWitness compares the setting with the data directory of a server that has joined. A witness can become an
// ordinary server. The opposite is refused, because a server may have the only copy of buckets and images.
func (c *Config) SettleWitness() error {
	switch was := c.JoinedAsWitness(); {
	case c.Witness && !was:
		return c.Named(WitnessSetting, fmt.Errorf("the server in %s is not a witness, and a witness must join as a new server. "+
			"Remove this setting, or run `mica cluster remove` for this server and start it with --join and a new token", c.DataDir))
	case was && !c.Witness:
		return c.Store(WitnessSetting, nil)
	}
	return nil
}

// RefuseWitness refuses to run guests on a witness.
func (c *Config) RefuseWitness() error {
	if !c.Witness {
		return nil
	}
	return c.Named(WitnessSetting, errors.New("a witness runs no instances; run `mica server` on this machine"))
}
