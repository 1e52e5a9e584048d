package engine

import (
	"encoding/base64"
	"iter"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/oklog/ulid/v2"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/local"
)

const (
	maxPage      = 1000 // S3's limit
	storageClass = "STANDARD"
	// tokenPrefix begins a continuation token, whose rest is a key in base64. Earlier releases gave out the key itself.
	tokenPrefix = "mica1."
)

func parseCount(text, name string, usual int) (int, error) {
	if text == "" {
		return usual, nil
	}
	n, err := strconv.ParseUint(text, 10, 31)
	if err != nil {
		return 0, invalid("%s must be an integer between 0 and %d.", name, math.MaxInt32)
	}
	return int(n), nil
}

// page is a page of a listing.
type page struct {
	*document
	local.Range
	limit, count int
	truncated    bool
	prefixes     []string
	// lastName and lastID say where the next page begins.
	lastName, lastID string
}

// newPage begins a listing. The parameter limit has the page's size, which the element limitElement repeats.
func (c *call) newPage(root, limit, limitElement string) (*page, error) {
	n, err := parseCount(c.Query.Get(limit), limit, maxPage)
	p := &page{document: newDocument(root), Range: local.Range{Prefix: c.Query.Get("prefix"), Delimiter: c.Query.Get("delimiter")}, limit: min(n, maxPage)}
	p.add("Prefix", p.Prefix).optional("Delimiter", p.Delimiter).number(limitElement, int64(n))
	return p, err
}

// take reports whether the page has room for another entry.
func (p *page) take(name, id string) bool {
	if p.count == p.limit {
		p.truncated = p.limit > 0
		return false
	}
	p.count, p.lastName, p.lastID = p.count+1, name, id
	return true
}

// fill adds entries until the page is full. addKey adds the entries of one key, and reports whether all of them had room.
func (p *page) fill(entries iter.Seq[local.Entry], addKey func(local.Entry) bool) {
	for e := range entries {
		if e.IsPrefix && p.take(e.Name, "") {
			p.prefixes = append(p.prefixes, e.Name)
		} else if e.IsPrefix || !addKey(e) {
			return
		}
	}
}

// continues reports whether the key at which the last page ended can have more entries for this page.
func (p *page) continues(afterID string) bool {
	rest, ok := strings.CutPrefix(p.After, p.Prefix)
	return afterID != "" && ok && (p.Delimiter == "" || !strings.Contains(rest, p.Delimiter))
}

func (p *page) reply() *http.Response {
	for _, prefix := range p.prefixes {
		p.begin("CommonPrefixes").add("Prefix", prefix).end()
	}
	return p.flag("IsTruncated", p.truncated).response()
}

func (p *page) describe(v *local.Version) {
	p.add("LastModified", objects.FormatTime(v.Modified()))
	if !v.Marker {
		p.add("ETag", v.ETag).number("Size", v.Size).add("StorageClass", storageClass)
		if v.Checksum.Value != "" {
			p.add("ChecksumAlgorithm", string(v.Checksum.Algorithm)).add("ChecksumType", v.Checksum.Type())
		}
	}
}

// listObjects answers both versions of the operation.
func (c localCall) listObjects() (*http.Response, error) {
	p, err := c.newPage("ListBucketResult", "max-keys", "MaxKeys")
	if err != nil {
		return nil, err
	}
	p.add("Name", c.bucket)
	first := c.Operation == "ListObjects"
	if first {
		p.After = c.Query.Get("marker")
		p.add("Marker", p.After)
	} else if p.After, err = c.continuation(p); err != nil {
		return nil, err
	}

	err = c.View(func(tx *local.Tx) error {
		owner, showOwner := objects.OwnerOf(c.bucket), first || c.Query.Get("fetch-owner") == "true"
		p.fill(tx.Objects(p.Range), func(e local.Entry) bool {
			if !p.take(e.Name, "") {
				return false
			}
			p.begin("Contents").add("Key", e.Name)
			e.Current.Millis -= e.Current.Millis % 1000 // clients compare it with Last-Modified, which has whole seconds
			p.describe(e.Current)
			if showOwner {
				p.account("Owner", owner)
			}
			p.end()
			return true
		})
		return nil
	})

	if !first {
		p.number("KeyCount", int64(p.count))
	}
	if p.truncated && first {
		p.add("NextMarker", p.lastName)
	} else if p.truncated {
		p.add("NextContinuationToken", tokenPrefix+base64.RawURLEncoding.EncodeToString([]byte(p.lastName)))
	}
	return p.reply(), err
}

// continuation returns the key after which a page of ListObjectsV2 begins.
func (c *call) continuation(p *page) (string, error) {
	token, after := c.Query.Get("continuation-token"), c.Query.Get("start-after")
	p.optional("StartAfter", after)
	if c.Query.Has("continuation-token") {
		p.add("ContinuationToken", token)
	}
	encoded, ok := strings.CutPrefix(token, tokenPrefix)
	if !ok {
		return max(token, after), nil
	}
	key, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil {
		return "", invalid("The continuation token is not valid.")
	}
	return string(key), nil
}

func (c localCall) listVersions() (*http.Response, error) {
	p, err := c.newPage("ListVersionsResult", "max-keys", "MaxKeys")
	if err != nil {
		return nil, err
	}
	afterID, owner := c.Query.Get("version-id-marker"), objects.OwnerOf(c.bucket)
	p.After = c.Query.Get("key-marker")
	if afterID != "" && p.After == "" {
		return nil, invalid("A version-id-marker needs a key-marker.")
	}
	p.add("Name", c.bucket).add("KeyMarker", p.After).add("VersionIdMarker", afterID)

	err = c.View(func(tx *local.Tx) error {
		addHistory := func(key string, before int64) bool {
			latest := before == math.MaxInt64
			for v := range tx.History(key, before) {
				if !p.take(key, v.ID) {
					return false
				}
				if before != math.MaxInt64 { // the newer versions may have been deleted since the last page
					latest = tx.Latest(key).Millis == v.Millis
				}
				p.begin(map[bool]string{false: "Version", true: "DeleteMarker"}[v.Marker]).add("Key", key).add("VersionId", v.ID).flag("IsLatest", latest)
				p.describe(v)
				p.account("Owner", owner).end()
				latest = false
			}
			return true
		}
		if !p.continues(afterID) || addHistory(p.After, timeOfVersion(tx, p.After, afterID)) {
			p.fill(tx.Keys(p.Range), func(e local.Entry) bool { return addHistory(e.Name, math.MaxInt64) })
		}
		return nil
	})

	if p.truncated {
		p.add("NextKeyMarker", p.lastName).optional("NextVersionIdMarker", p.lastID)
	}
	return p.reply(), err
}

// timeOfVersion returns a version's time. If the version has been deleted, its ID usually still tells the time. Otherwise the
// key is listed again from its newest version.
func timeOfVersion(tx *local.Tx, key, id string) int64 {
	if v := tx.Find(key, id); v != nil {
		return v.Millis
	}
	if parsed, err := ulid.ParseStrict(id); err == nil {
		return int64(parsed.Time())
	}
	return math.MaxInt64
}

func (c localCall) listUploads() (*http.Response, error) {
	p, err := c.newPage("ListMultipartUploadsResult", "max-uploads", "MaxUploads")
	if err != nil {
		return nil, err
	}
	afterID := c.Query.Get("upload-id-marker")
	p.After = c.Query.Get("key-marker")
	p.add("Bucket", c.bucket).add("KeyMarker", p.After).add("UploadIdMarker", afterID)

	err = c.View(func(tx *local.Tx) error {
		addUploads := func(key, after string) bool {
			for u := range tx.Uploads(key, after) {
				if !p.take(key, u.ID) {
					return false
				}
				c.describeUpload(p.begin("Upload"), u).add("Initiated", objects.FormatTime(u.Modified())).end()
			}
			return true
		}
		if !p.continues(afterID) || addUploads(p.After, afterID) {
			p.fill(tx.UploadKeys(p.Range), func(e local.Entry) bool { return addUploads(e.Name, "") })
		}
		return nil
	})
	p.add("NextKeyMarker", p.lastName).add("NextUploadIdMarker", p.lastID)
	return p.reply(), err
}

func (c *call) describeUpload(d *document, u *local.Version) *document {
	owner := objects.OwnerOf(c.bucket)
	return d.add("Key", u.Key).add("UploadId", u.ID).account("Initiator", owner).account("Owner", owner).add("StorageClass", storageClass).
		optional("ChecksumAlgorithm", string(u.Checksum.Algorithm)).optional("ChecksumType", u.Checksum.Value)
}

func (c localCall) listParts() (*http.Response, error) {
	limit, err := parseCount(c.Query.Get("max-parts"), "max-parts", maxPage)
	if err != nil {
		return nil, err
	}
	after, err := parseCount(c.Query.Get("part-number-marker"), "part-number-marker", 0)
	if err != nil {
		return nil, err
	}

	p := &page{document: newDocument("ListPartsResult"), limit: min(limit, maxPage), lastName: "0"}
	err = c.View(func(tx *local.Tx) error {
		u, err := c.findUpload(tx)
		if err != nil {
			return err
		}
		c.describeUpload(p.add("Bucket", c.bucket), u).number("PartNumberMarker", int64(after)).number("MaxParts", int64(limit))
		for part := range tx.Parts(u, after) {
			if !p.take(strconv.Itoa(part.Part.Number), "") {
				break
			}
			p.begin("Part").add("PartNumber", p.lastName).add("LastModified", objects.FormatTime(time.UnixMilli(part.Millis))).
				add("ETag", part.ETag).number("Size", part.Part.Size).checksum(part.Given).end()
		}
		return nil
	})
	p.add("NextPartNumberMarker", p.lastName)
	return p.reply(), err
}
