package local

import (
	"cmp"
	"crypto/md5"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
)

// This file reads the store of plain files. Its functions fail as those of Tx do.
//
//	current/BUCKET/KEY                                   the latest version or delete marker; a directory if KEY ends in a slash
//	current/BUCKET/.sgwtmp/multipart/SHA256/UPLOAD/PART  an unfinished upload, by the key's SHA-256
//	current/staging-RANDOM/                              an engine's unfinished writes
//	versions/BUCKET/XX/XX/XX/SHA256/VERSION              older versions
const (
	legacyCurrent     = "current"
	legacyVersions    = "versions"
	legacyLocks       = "locks"
	legacyTemporary   = ".sgwtmp"
	legacyStagingLock = "in-use"
)

var isLegacyStaging = regexp.MustCompile(`^staging-[a-z2-7]{26}$`).MatchString

// The extended attributes of a file, without "user.".
const (
	attrETag        = "etag"
	attrVersion     = "version-id"
	attrMarker      = "delete-marker"
	attrChecksums   = "checksums"
	attrMetadata    = "metadata"
	attrTags        = "X-Amz-Tagging"
	attrParts       = "part-runs"
	attrPartDefault = "part-crc64nvme" // of a part whose upload names no algorithm
	attrOwner       = "acl"            // of the bucket's directory
	attrKey         = "objname"        // of the directory with a key's uploads
)

var headerAttributes = map[string]string{
	"content-type": "Content-Type", "content-encoding": "Content-Encoding", "content-language": "Content-Language",
	"content-disposition": "Content-Disposition", "cache-control": "Cache-Control", "expires": "Expires",
	"website-redirect-location": "X-Amz-Website-Redirect-Location",
}

// attribute returns "" if the file lacks the attribute.
func attribute(path, name string) string {
	for size := 256; ; size *= 16 {
		value := make([]byte, size)
		switch n, err := unix.Getxattr(path, "user."+name, value); err {
		case nil:
			return string(value[:n])
		case unix.ENODATA, unix.ENOTSUP:
			return ""
		case unix.ERANGE, unix.EINTR:
		default:
			must(&os.PathError{Op: "read the attribute " + name + " of", Path: path, Err: err})
		}
	}
}

// jsonAttribute leaves into unchanged if the attribute is missing or malformed, as the old engine did.
func jsonAttribute(path, name string, into any) {
	_ = json.Unmarshal([]byte(attribute(path, name)), into)
}

func entriesOf(dir string) (names []string) {
	entries, err := os.ReadDir(dir)
	must(ignoreAbsent(err))
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

type legacyFile struct {
	Version
	path  string
	parts []objects.Part
}

func legacyHash(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:])
}

func legacyVersionDir(versions, key string) string {
	h := legacyHash(key)
	return filepath.Join(versions, h[:2], h[2:4], h[4:6], h)
}

// legacyParts is the value of attrParts.
type legacyParts struct {
	Upload string
	Runs   [][2]int64 // a size, and the number of consecutive parts that have it
}

// legacyHistory returns the versions of a key, the newest first. After a crash, an older file can have the latest one's ID.
func legacyHistory(versions, key, latest string) []*legacyFile {
	dir, all := legacyVersionDir(versions, key), []*legacyFile{readLegacy(key, latest)}
	for _, id := range entriesOf(dir) {
		if id != all[0].ID {
			f := readLegacy(key, filepath.Join(dir, id))
			f.ID = id
			all = append(all, f)
		}
	}
	slices.SortFunc(all[1:], func(a, b *legacyFile) int {
		return cmp.Or(cmp.Compare(b.Millis, a.Millis), strings.Compare(b.ID, a.ID))
	})
	return all
}

func readLegacy(key, path string) *legacyFile {
	info, err := os.Stat(path)
	must(err)
	f := &legacyFile{path: path, Version: Version{
		Key: key, ID: cmp.Or(attribute(path, attrVersion), objects.NullVersion), Millis: info.ModTime().UnixMilli(),
		Marker: attribute(path, attrMarker) != "",
	}}
	if f.Marker {
		return f
	}
	if !info.IsDir() {
		f.Size = info.Size()
	}
	etag := strings.Trim(attribute(path, attrETag), `"`)
	if etag == "" && !info.IsDir() { // the store was copied without its attributes
		etag = md5Of(path)
	}
	f.ETag, f.Header, f.Tags = `"`+etag+`"`, legacyHeader(path), legacyTags(path)
	if strings.HasSuffix(key, "/") && f.Header["Content-Type"] == "" {
		f.Header["Content-Type"] = "application/x-directory" // as the old engine showed it
	}

	var sums map[string]string
	jsonAttribute(path, attrChecksums, &sums)
	if a := checksum.Algorithm(sums["Algorithm"]); a.Known() && sums[string(a)] != "" {
		f.Checksum = checksum.Sum{Algorithm: a, Value: sums[string(a)]}
	}

	var parts legacyParts
	jsonAttribute(path, attrParts, &parts)
	for _, run := range parts.Runs {
		for range run[1] {
			f.parts = append(f.parts, objects.Part{Number: len(f.parts) + 1, Size: run[0]})
		}
	}
	f.Upload = parts.Upload
	return f
}

func legacyHeader(path string) map[string]string {
	header := map[string]string{}
	for attr, name := range headerAttributes {
		if value := attribute(path, attr); value != "" {
			header[name] = value
		}
	}
	var metadata map[string]string
	jsonAttribute(path, attrMetadata, &metadata)
	for name, value := range metadata {
		header[http.CanonicalHeaderKey("X-Amz-Meta-"+name)] = value
	}
	return header
}

func legacyTags(path string) string {
	var tags map[string]string
	jsonAttribute(path, attrTags, &tags)
	encoded := url.Values{}
	for name, value := range tags {
		encoded.Set(name, value)
	}
	return encoded.Encode()
}

func legacyUploadChecksum(dir string) checksum.Sum {
	var sums map[string]string
	jsonAttribute(dir, attrChecksums, &sums)
	if a := checksum.Algorithm(sums["Algorithm"]); a.Known() {
		return checksum.Sum{Algorithm: a, Value: sums["Type"]}
	}
	return checksum.Sum{}
}

func md5Of(path string) string {
	f, err := os.Open(path)
	must(err)
	defer f.Close()
	h := md5.New()
	_, err = io.Copy(h, f)
	must(err)
	return hex.EncodeToString(h.Sum(nil))
}

// expected returns a checksum of the whole file, if the old engine has recorded one. It prefers a checksum to the ETag,
// because an ETag from a restored backup need not be an MD5.
func (f *legacyFile) expected() checksum.Sum {
	if f.Checksum.Value != "" && f.Checksum.Type() == checksum.FullObject {
		return f.Checksum
	}
	if sum, err := hex.DecodeString(strings.Trim(f.ETag, `"`)); err == nil && len(sum) == md5.Size {
		return checksum.Sum{Algorithm: checksum.MD5, Value: base64.StdEncoding.EncodeToString(sum)}
	}
	return checksum.Sum{}
}
