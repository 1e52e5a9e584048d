package engine

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// open returns the version that the request names, with its secret if the request needs it. The caller must close the data.
func (c localCall) open() (v *local.Version, data *local.Data, secret []byte, err error) {
	data, err = c.Open(func(tx *local.Tx) (_ *local.Version, err error) {
		if v, err = c.find(tx); err == nil {
			secret, err = c.checkReadKeys(v.Encryption)
		}
		return v, err
	})
	return v, data, secret, err
}

// getObject also answers HeadObject.
func (c localCall) getObject() (resp *http.Response, err error) {
	v, data, secret, err := c.open()
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil || resp.Body == http.NoBody {
			data.Close()
		}
	}()

	resp = respond(http.StatusOK)
	c.showVersion(resp.Header, v)
	resp.Header.Set("ETag", v.ETag)
	resp.Header.Set("Last-Modified", v.Modified().Format(http.TimeFormat))
	if modified, err := c.checkReadConditions(v); !modified {
		resp.StatusCode = http.StatusNotModified
		if control := v.Header["Cache-Control"]; control != "" {
			resp.Header.Set("Cache-Control", control)
		}
		return resp, err
	}
	c.describe(resp.Header, v)
	start, err := c.selectRange(resp, v, data.Parts)
	if err != nil || c.Operation == "HeadObject" {
		return resp, err
	}

	body := data.Range(start, resp.ContentLength)
	if secret != nil {
		body = objects.Decrypt(data.Parts, secret, start, resp.ContentLength, data.Range)
	} else if c.Raw && len(data.Parts) > 0 {
		layout := (&objects.Layout{Encryption: v.Encryption, Parts: data.Parts, Checksum: v.Checksum}).Encode()
		resp.Header.Set(objects.HeaderLayout, "true")
		body, resp.ContentLength = io.MultiReader(bytes.NewReader(layout), data.Range(0, data.StoredSize())), int64(len(layout))+data.StoredSize()
	}

	// Damage near the start gets a proper error. Later damage can only break the response.
	first := bufio.NewReaderSize(body, int(min(resp.ContentLength, 64<<10)))
	if _, err := first.Peek(1); err != nil && err != io.EOF {
		return nil, err
	}
	resp.Body = readCloser{first, data}
	return resp, nil
}

type readCloser struct {
	io.Reader
	io.Closer
}

// checkReadConditions evaluates the conditions in the order of RFC 9110, 13.2.2.
func (c *call) checkReadConditions(v *local.Version) (modified bool, err error) {
	since := func(name string) (changed, given bool) {
		at, err := http.ParseTime(c.Header.Get(name))
		return v.Modified().Unix() > at.Unix(), err == nil
	}
	if match := c.Header.Get("If-Match"); match != "" {
		if !matchesETag(match, v.ETag) {
			return false, objects.ErrPrecondition
		}
	} else if changed, given := since("If-Unmodified-Since"); given && changed {
		return false, objects.ErrPrecondition
	}
	if noneMatch := c.Header.Get("If-None-Match"); noneMatch != "" {
		return !matchesETag(noneMatch, v.ETag), nil
	}
	changed, given := since("If-Modified-Since")
	return changed || !given, nil
}

// describe sets the headers that do not depend on the range.
func (c *call) describe(h http.Header, v *local.Version) {
	h.Set("Accept-Ranges", "bytes")
	h.Set("Content-Type", objects.DefaultContentType)
	for name, value := range v.Header {
		h[name] = []string{value}
	}
	for name := range c.Query {
		if header, ok := strings.CutPrefix(name, "response-"); ok {
			h.Set(header, c.Query.Get(name))
		}
	}
	if v.Tags != "" {
		h.Set("X-Amz-Tagging-Count", strconv.Itoa(len(tagsOf(v))))
	}
	c.showEncryption(h, v.Encryption)
}

var rangeForm = regexp.MustCompile(`^bytes=(\d*)-(\d*)$`)

// selectRange sets the status, the length and the checksum for the range or part that the request names.
func (c *call) selectRange(resp *http.Response, v *local.Version, parts []objects.Part) (start int64, err error) {
	length, sum, partial := v.Size, v.Checksum, false
	isMultipart := len(parts) > 0 && parts[0].Number > 0
	m := rangeForm.FindStringSubmatch(c.Header.Get("Range")) // S3 ignores any other form
	if unless := c.Header.Get("If-Range"); unless != "" && unless != v.ETag && unless != resp.Header.Get("Last-Modified") {
		m = nil
	}

	switch n, _ := strconv.Atoi(c.Query.Get("partNumber")); {
	case n > 0 && c.Header.Get("Range") != "":
		return 0, apierr.New("InvalidRequest", "A request cannot have both a range and a part number.")
	case n > max(len(parts), 1):
		return 0, apierr.WithStatus(http.StatusRequestedRangeNotSatisfiable, "InvalidPartNumber", "The object has no part %d.", n)
	case n > 0:
		partial = v.Size > 0
		if isMultipart {
			start, length, sum = (&objects.Layout{Parts: parts[:n-1]}).Size(), parts[n-1].Size, parts[n-1].Checksum
			resp.Header.Set("X-Amz-Mp-Parts-Count", strconv.Itoa(len(parts)))
		}
	case m != nil && m[1]+m[2] != "":
		first, _ := strconv.ParseInt(m[1], 10, 64) // a number that is too large becomes the largest one
		last, _ := strconv.ParseInt(m[2], 10, 64)
		if m[1] == "" {
			first, last = max(v.Size-last, 0), v.Size
		} else if m[2] == "" {
			last = v.Size
		} else if last < first {
			break
		}
		if first >= v.Size {
			refusal := apierr.WithStatus(http.StatusRequestedRangeNotSatisfiable, "InvalidRange", "The range is outside the object, which has %d bytes.", v.Size)
			return 0, withHeader{refusal, http.Header{"Content-Range": {fmt.Sprint("bytes */", v.Size)}}}
		}
		if start, length, partial = first, min(last, v.Size-1)-first+1, true; length < v.Size {
			sum = checksum.Sum{}
		}
	}

	resp.ContentLength = length
	if partial {
		resp.StatusCode = http.StatusPartialContent
		resp.Header.Set("Content-Range", fmt.Sprintf("bytes %d-%d/%d", start, start+length-1, v.Size))
	}
	if strings.EqualFold(c.Header.Get("X-Amz-Checksum-Mode"), "ENABLED") && sum.Value != "" {
		showChecksum(resp.Header, sum)
		resp.Header.Set(checksum.HeaderType, v.Checksum.Type())
	}
	return start, nil
}

func (c localCall) getAttributes() (*http.Response, error) {
	v, data, _, err := c.open()
	if err != nil {
		return nil, err
	}
	defer data.Close()
	return c.attributes(v, data.Parts)
}

func (c *call) attributes(v *local.Version, parts []objects.Part) (*http.Response, error) {
	wanted := strings.Split(strings.ReplaceAll(c.Header.Get("X-Amz-Object-Attributes"), " ", ""), ",")
	for _, name := range wanted {
		if !slices.Contains([]string{"ETag", "Checksum", "ObjectParts", "StorageClass", "ObjectSize"}, name) {
			return nil, invalid("x-amz-object-attributes must name ETag, Checksum, ObjectParts, StorageClass or ObjectSize.")
		}
	}
	limit, err1 := parseCount(c.Header.Get("X-Amz-Max-Parts"), "x-amz-max-parts", maxPage)
	after, err2 := parseCount(c.Header.Get("X-Amz-Part-Number-Marker"), "x-amz-part-number-marker", 0)
	if err := cmp.Or(err1, err2); err != nil {
		return nil, err
	}

	d := newDocument("GetObjectAttributesResponse")
	for _, name := range wanted {
		switch {
		case name == "ETag":
			d.add(name, strings.Trim(v.ETag, `"`))
		case name == "ObjectSize":
			d.number(name, v.Size)
		case name == "StorageClass":
			d.add(name, storageClass)
		case name == "Checksum" && v.Checksum.Value != "":
			value, _, _ := strings.Cut(v.Checksum.Value, "-") // here S3 omits the number of parts
			d.begin(name).checksum(checksum.Sum{Algorithm: v.Checksum.Algorithm, Value: value}).add("ChecksumType", v.Checksum.Type()).end()
		case name == "ObjectParts" && len(parts) > 0 && parts[0].Number > 0:
			addObjectParts(d, parts, after, min(limit, maxPage))
		}
	}
	resp := d.response()
	c.showVersion(resp.Header, v)
	resp.Header.Set("Last-Modified", v.Modified().Format(http.TimeFormat))
	return resp, nil
}

func addObjectParts(d *document, parts []objects.Part, after, limit int) {
	d.begin("ObjectParts").number("PartsCount", int64(len(parts))).number("PartNumberMarker", int64(after)).number("MaxParts", int64(limit))
	parts = slices.DeleteFunc(slices.Clone(parts), func(p objects.Part) bool { return p.Number <= after })
	for _, p := range parts[:min(len(parts), limit)] {
		d.begin("Part").number("PartNumber", int64(p.Number)).number("Size", p.Size).checksum(p.Checksum).end()
		after = p.Number
	}
	d.number("NextPartNumberMarker", int64(after)).flag("IsTruncated", len(parts) > limit).end()
}

func tagsOf(v *local.Version) url.Values {
	tags, _ := url.ParseQuery(v.Tags) // the gateway has encoded them
	return tags
}
