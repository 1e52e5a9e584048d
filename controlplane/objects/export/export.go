// Package export writes the objects of a bucket in a directory into a folder, as plain files. It needs no server.
package export

import (
	"bufio"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/controlplane/objects/sse"
)

// ManifestFile has an Entry in each line.
const ManifestFile = "manifest.jsonl"

// Entry describes a version or a delete marker.
type Entry struct {
	Key          string    `json:"key"`
	Version      string    `json:"version_id"`
	Modified     time.Time `json:"last_modified"`
	Current      bool      `json:"current"`
	DeleteMarker bool      `json:"delete_marker,omitempty"`
	// File is relative to the folder. It is empty for a delete marker, and with an Error.
	File  string `json:"file,omitempty"`
	Error string `json:"error,omitempty"`

	Size       int64             `json:"size"`
	ETag       string            `json:"etag,omitempty"`
	Headers    map[string]string `json:"headers,omitempty"`
	Tags       map[string]string `json:"tags,omitempty"`
	Encryption string            `json:"encryption,omitempty"` // that the object had; the file is plain
}

// Export is one run. Set the exported fields before Run.
type Export struct {
	From *local.Bucket
	KMS  *objects.KMS
	// AllVersions adds the older versions and the delete markers.
	AllVersions bool
	// Skip is called for whatever cannot be exported.
	Skip func(what string, why error)

	// Files and Bytes count what Run has written.
	Files, Bytes int64

	root *os.Root
}

type item struct {
	*local.Version
	current bool
	// isFolder says that other keys begin with this key and a slash.
	isFolder bool
}

// Run writes into a folder, which must be empty or not exist. It fails only if it cannot write there.
func (e *Export) Run(ctx context.Context, folder string) (err error) {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	if names, err := os.ReadDir(folder); err != nil {
		return err
	} else if len(names) > 0 {
		return fmt.Errorf("%s is not empty; choose a new folder", folder)
	}
	if e.root, err = os.OpenRoot(folder); err != nil {
		return err
	}
	defer e.root.Close()

	file, err := e.root.OpenFile(ManifestFile, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	manifest := bufio.NewWriter(file)
	err = e.writeAll(ctx, json.NewEncoder(manifest))
	return errors.Join(err, manifest.Flush(), unix.Syncfs(int(file.Fd())), file.Close())
}

func (e *Export) writeAll(ctx context.Context, manifest *json.Encoder) error {
	for after, more := "", true; more; {
		var batch []item
		var previous string
		last, hasMore, err := e.From.NextVersions(after, func(tx *local.Tx, v *local.Version) {
			it := item{Version: v, current: v.Key != previous}
			previous = v.Key
			if e.AllVersions || (it.current && !v.Marker) {
				for range tx.Keys(local.Range{Prefix: v.Key + "/"}) {
					it.isFolder = true
					break
				}
				batch = append(batch, it)
			}
		})
		if err != nil { // the keys behind a damaged entry may be readable
			e.Skip(fmt.Sprintf("the index at or after the key %q", last), err)
			hasMore = last > after
		}
		after, more = last, hasMore

		for _, it := range batch {
			entry, err := e.write(it)
			if err := cmp.Or(err, ctx.Err()); err != nil {
				return err
			}
			if err := manifest.Encode(entry); err != nil {
				return err
			}
		}
	}
	return nil
}

func (e *Export) write(it item) (Entry, error) {
	entry := Entry{
		Key: it.Key, Version: it.ID, Modified: it.Modified(), Current: it.current, DeleteMarker: it.Marker,
		Size: it.Size, ETag: it.ETag, Headers: it.Header, Tags: map[string]string{},
	}
	tags, _ := url.ParseQuery(it.Tags) // the gateway has checked them
	for name := range tags {
		entry.Tags[name] = tags.Get(name)
	}
	if it.Encryption != nil {
		entry.Encryption = it.Encryption.Mode
	}
	if it.Marker {
		return entry, nil
	}

	name := it.fileName()
	unreadable, err := e.writeFile(name, it.Version)
	if unreadable != nil {
		entry.Error = unreadable.Error()
		e.Skip(fmt.Sprintf("%q (version %s)", it.Key, it.ID), unreadable)
	} else if err == nil {
		entry.File, e.Files, e.Bytes = name, e.Files+1, e.Bytes+it.Size
	}
	return entry, err
}

// writeFile leaves no file unless it has all the data.
func (e *Export) writeFile(name string, v *local.Version) (unreadable, err error) {
	secret, err := e.secretOf(v.Encryption)
	if err != nil {
		return err, nil
	}
	data, err := e.From.Open(func(tx *local.Tx) (*local.Version, error) {
		if now := tx.Find(v.Key, v.ID); now == nil || now.Content != v.Content {
			return nil, errors.New("another server has changed it during the export")
		}
		return v, nil
	})
	if err != nil {
		return err, nil
	}
	defer data.Close()
	body := &objects.SharedBody{From: data.Range(0, v.Size)}
	if secret != nil {
		body.From = objects.Decrypt(data.Parts, secret, 0, v.Size, data.Range)
	}

	if err := e.root.MkdirAll(path.Dir(name), 0o700); err != nil {
		return nil, err
	}
	f, err := e.root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) { // the file system ignores case
		return err, nil
	} else if err != nil {
		return nil, err
	}
	_, err = objects.Copy(f, body)
	if err = errors.Join(err, f.Close()); err == nil {
		return nil, e.root.Chtimes(name, v.Modified(), v.Modified())
	}
	if unreadable = body.Detach(); unreadable != nil {
		err = nil
	}
	return unreadable, errors.Join(err, e.root.Remove(name))
}

func (e *Export) secretOf(encryption *sse.Encryption) ([]byte, error) {
	switch {
	case encryption == nil:
		return nil, nil
	case encryption.Mode == sse.ModeCustomer:
		return nil, errors.New("it is encrypted with a customer's key (SSE-C), which only the client has")
	}
	return e.KMS.Unwrap(encryption)
}

// maxName leaves room for a suffix within the 255 bytes of a file's name.
const maxName = 200

// fileName returns a distinct path for each version. Every "%" that a key contains is escaped, so the suffixes are unambiguous.
func (it item) fileName() string {
	segments := strings.Split(it.Key, "/")
	for n, s := range segments {
		segments[n] = escape(s)
	}
	name := strings.Join(segments, "/")
	switch {
	case !it.current:
		return "versions/" + name + it.Modified().Format("%@20060102T150405.000Z")
	case it.isFolder:
		return "objects/" + name + "%file"
	}
	return "objects/" + name
}

func escape(segment string) string {
	switch segment {
	case "":
		return "%empty"
	case ".", "..":
		return strings.Repeat("%2E", len(segment))
	}
	var name strings.Builder
	for _, b := range []byte(segment) {
		if b == '%' || b < ' ' || b == 0x7f {
			fmt.Fprintf(&name, "%%%02X", b)
		} else {
			name.WriteByte(b)
		}
	}
	if name.Len() <= maxName {
		return name.String()
	}
	sum := sha256.Sum256([]byte(segment))
	return fmt.Sprintf("%s%%~%x", strings.ToValidUTF8(name.String()[:maxName-40], ""), sum[:16])
}
