package objects

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// StoreIDFile is the file in a directory that has the store's ID.
const StoreIDFile = "store-id"

// Location is where a server keeps objects: in a directory, or in an external S3 store.
type Location struct {
	Dir string
	// Prefix begins the name of each bucket that Mica creates in an external store.
	Prefix, Endpoint, Region string
}

var storeIDForm = regexp.MustCompile(`^[a-z][a-z0-9-]{0,29}$`)

// ParseLocation reads the setting buckets, or an entry of bucket-stores.
func ParseLocation(text string) (Location, error) {
	if filepath.IsAbs(text) {
		return Location{Dir: filepath.Clean(text)}, nil
	}
	u, err := url.Parse(text)
	if err == nil && u.User != nil {
		return Location{}, errors.New("the URL must not contain credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
	}
	if err != nil || u.Scheme != "s3" || strings.Trim(u.Path, "/") != "" {
		return Location{}, fmt.Errorf("%q must be an absolute path or s3://PREFIX?endpoint=https://HOST", text)
	}
	if !storeIDForm.MatchString(u.Host) {
		return Location{}, fmt.Errorf("the prefix %q must begin with a letter, and have at most 30 lowercase letters, digits and hyphens", u.Host)
	}
	q := u.Query()
	for name := range q {
		if name != "endpoint" && name != "region" {
			return Location{}, fmt.Errorf("%q: the supported options are endpoint and region, not %q", text, name)
		}
	}
	if e, err := url.Parse(q.Get("endpoint")); err != nil || (e.Scheme != "http" && e.Scheme != "https") || e.Host == "" {
		return Location{}, fmt.Errorf("%q needs an option such as endpoint=https://s3.example.org", text)
	}
	return Location{Prefix: u.Host, Endpoint: q.Get("endpoint"), Region: cmp.Or(q.Get("region"), "us-east-1")}, nil
}

// String returns the location as ParseLocation reads it, without the region.
func (l Location) String() string {
	return cmp.Or(l.Dir, "s3://"+l.Prefix+"?endpoint="+l.Endpoint)
}

// StoreID returns the ID of the store at the location, or "" for a directory that has never had a bucket. Because the
// ID is in the directory, a disk that is not mounted does not look like a store with empty buckets.
func (l Location) StoreID() (string, error) {
	if l.Dir == "" {
		return l.Prefix, nil
	}
	file := filepath.Join(l.Dir, StoreIDFile)
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	id := strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(string(text)), storeFormat))
	if err == nil && !storeIDForm.MatchString(id) {
		return "", fmt.Errorf("%s does not contain a store's ID, or a newer version of Mica wrote it", file)
	}
	return id, err
}

// storeFormat follows the ID in StoreIDFile. A server from before the index cannot read such a file, and therefore sends its
// requests to another server instead of using a shared directory itself.
const storeFormat = "format 2"

// MarkFormat records in a directory that its buckets have indexes.
func (l Location) MarkFormat() error {
	id, err := l.StoreID()
	if id == "" {
		return err
	}
	if text, err := os.ReadFile(filepath.Join(l.Dir, StoreIDFile)); err != nil || strings.Contains(string(text), storeFormat) {
		return err
	}
	return l.writeID(id)
}

// UnmarkFormat is the reverse of MarkFormat.
func (l Location) UnmarkFormat() error {
	id, err := l.StoreID()
	if id == "" {
		return err
	}
	return atomicfile.Write(filepath.Join(l.Dir, StoreIDFile), []byte(id+"\n"), 0o600)
}

func (l Location) writeID(id string) error {
	return atomicfile.Write(filepath.Join(l.Dir, StoreIDFile), []byte(id+"\n"+storeFormat+"\n"), 0o600)
}

// initialize gives a new directory an ID, and returns the location's ID.
func (l Location) initialize() (string, error) {
	if id, err := l.StoreID(); id != "" || err != nil {
		return id, err
	}
	if err := os.MkdirAll(l.Dir, 0o700); err != nil {
		return "", err
	}
	id := "mica" + strings.ToLower(rand.Text()[:8])
	return id, l.writeID(id)
}
