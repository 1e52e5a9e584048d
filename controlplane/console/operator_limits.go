package console

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// restrictRequest returns the body to send to the operator's API. From another machine, the operator can do less than root on a
// server, and a teacher less than the operator. Each body is decoded and encoded again, so the API reads what was checked.
func restrictRequest(route string, body []byte, teacher bool) ([]byte, error) {
	switch {
	case route == "PUT backups/schedule":
		return restrictSchedule(body)
	case route == "POST backups/restore":
		return restrictRestore(body)
	case route == "POST tokens":
		return restrictToken(body)
	case route == "PUT classes/*/settings" && teacher:
		return restrictClass(body)
	}
	return body, nil
}

// restrictSchedule keeps backups, which hold every account's disks and the cluster's keys, from going to any endpoint. It also
// refuses to claim or replace a repository.
func restrictSchedule(body []byte) ([]byte, error) {
	var in struct {
		Place string `json:"place"`
		Hours int    `json:"hours"`
		At    string `json:"at"`
		Keep  int    `json:"keep"`
	}
	if err := decodeStrictly(body, &in); err != nil {
		return nil, err
	}
	if in.Place != "" { // empty keeps the present location
		if err := checkBackupDirectory(in.Place); err != nil {
			return nil, err
		}
		in.Place = path.Clean(in.Place)
	}
	return json.Marshal(in)
}

// restrictRestore refuses to overwrite a volume without a snapshot of its data.
func restrictRestore(body []byte) ([]byte, error) {
	var in struct {
		ID      string    `json:"id"`
		From    string    `json:"from"`
		At      time.Time `json:"at,omitzero"`
		InPlace bool      `json:"in_place"`
		Discard bool      `json:"discard,omitempty"`
		Zone    string    `json:"zone,omitempty"`
		DryRun  bool      `json:"dry_run,omitempty"`
	}
	if err := decodeStrictly(body, &in); err != nil {
		return nil, err
	}
	if in.Discard {
		return nil, errors.New("only root on a server can restore without a snapshot of the replaced data")
	}
	return json.Marshal(in)
}

// restrictToken refuses a server's token, which would bring the cluster's keys. The default is one host within an hour.
func restrictToken(body []byte) ([]byte, error) {
	in := struct {
		Role  string        `json:"role"`
		TTL   time.Duration `json:"ttl"`
		Host  string        `json:"host,omitempty"`
		Fixed model.Claims  `json:"fixed,omitzero"`
	}{Role: "host", TTL: time.Hour}
	if err := json.Unmarshal(body, &in); err != nil && len(body) > 0 {
		return nil, fmt.Errorf("invalid request: %w", err)
	}
	if in.Role != "host" && in.Role != "agent" {
		return nil, errors.New("only root on a server can create a token for a server, because a server gets the cluster's keys")
	}
	return json.Marshal(in)
}

// restrictClass leaves to the operator the settings that hand out the cloud's capacity or the class itself.
func restrictClass(body []byte) ([]byte, error) {
	var in struct {
		Ends       *string `json:"ends,omitempty"`
		MaxRunTime *string `json:"max_run_time,omitempty"`
		IdleStop   *string `json:"idle_stop,omitempty"`
	}
	if decodeStrictly(body, &in) != nil {
		return nil, errors.New("a teacher can change only the end date, the maximum run time and the idle time; " +
			"ask the operator to change quotas, the budget or the teachers")
	}
	return json.Marshal(in)
}

func decodeStrictly(body []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(body))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return fmt.Errorf("invalid request: %w", err)
	}
	return nil
}

// systemDirectories hold programs, settings or web sites. Hosts write backups as root, so the console refuses them.
var systemDirectories = []string{
	"/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/proc", "/root", "/run", "/sbin", "/srv/http", "/srv/www", "/sys", "/usr",
	"/var/lib", "/var/run", "/var/spool", "/var/www",
}

func checkBackupDirectory(place string) error {
	clean := path.Clean(place)
	switch {
	case strings.Contains(place, "://"):
		return errors.New("without machine access, the console accepts only a directory; to back up to a bucket, sign in with a link from `mica console-login`")
	case !path.IsAbs(clean):
		return fmt.Errorf("%q is not an absolute path; enter a directory such as /mnt/backup/mica", place)
	case clean == "/" || slices.ContainsFunc(systemDirectories, func(dir string) bool { return strings.HasPrefix(clean+"/", dir+"/") }):
		return fmt.Errorf("%s is a system directory; choose another directory, or sign in with a link from `mica console-login`", clean)
	}
	return nil
}
