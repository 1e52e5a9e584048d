package objects

import (
	"bytes"
	"cmp"
	"context"
	"html"
	"iter"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Version is a version of an object, or a delete marker.
type Version struct {
	Key          string
	ID           string `xml:"VersionId"`
	ETag         string
	Size         int64
	Modified     time.Time `xml:"LastModified"`
	IsLatest     bool
	DeleteMarker bool `xml:"-"`
}

type versionPage struct {
	Versions    []Version `xml:"Version"`
	Markers     []Version `xml:"DeleteMarker"`
	IsTruncated bool
	NextKey     string `xml:"NextKeyMarker"`
	NextVersion string `xml:"NextVersionIdMarker"`
}

// Histories yields all versions of each key with a prefix, the newest first. Keys are in ascending order.
func (b Bucket) Histories(ctx context.Context, prefix string) iter.Seq2[[]Version, error] {
	return func(yield func([]Version, error) bool) {
		r := Request{Ticket: Ticket{Operation: "ListObjectVersions"}, Method: http.MethodGet, Query: url.Values{"prefix": {prefix}}}
		var history []Version
		for more := true; more; {
			var page versionPage
			if _, err := b.Call(ctx, r, &page); err != nil {
				yield(nil, err)
				return
			}
			for _, v := range page.merged() {
				if len(history) > 0 && history[0].Key != v.Key {
					if !yield(history, nil) {
						return
					}
					history = nil
				}
				history = append(history, v)
			}
			more = page.IsTruncated
			r.Query.Set("key-marker", decodeKey(page.NextKey))
			r.Query.Set("version-id-marker", page.NextVersion)
		}
		if len(history) > 0 {
			yield(history, nil)
		}
	}
}

func (p *versionPage) merged() []Version {
	for i := range p.Markers {
		p.Markers[i].DeleteMarker = true
	}
	all := slices.Concat(p.Versions, p.Markers)
	for i := range all {
		all[i].Key = decodeKey(all[i].Key)
	}
	rank := map[bool]int{true: 0, false: 1}
	slices.SortStableFunc(all, func(a, b Version) int {
		return cmp.Or(strings.Compare(a.Key, b.Key), rank[a.IsLatest]-rank[b.IsLatest], b.Modified.Compare(a.Modified))
	})
	return all
}

// Upload is a multipart upload that is neither completed nor aborted.
type Upload struct {
	Key       string
	ID        string `xml:"UploadId"`
	Initiated time.Time
}

// Uploads returns the bucket's uploads.
func (b Bucket) Uploads(ctx context.Context) (all []Upload, err error) {
	r := Request{Ticket: Ticket{Operation: "ListMultipartUploads"}, Method: http.MethodGet}
	for {
		var page struct {
			Uploads     []Upload `xml:"Upload"`
			IsTruncated bool
			NextKey     string `xml:"NextKeyMarker"`
			NextUpload  string `xml:"NextUploadIdMarker"`
		}
		_, err := b.Call(ctx, r, &page)
		for _, u := range page.Uploads {
			u.Key = decodeKey(u.Key)
			all = append(all, u)
		}
		if err != nil || !page.IsTruncated {
			return all, err
		}
		r.Query = url.Values{"key-marker": {decodeKey(page.NextKey)}, "upload-id-marker": {page.NextUpload}}
	}
}

// Abort deletes an upload and its parts.
func (b Bucket) Abort(ctx context.Context, u Upload) error {
	r := ForVersion("AbortMultipartUpload", http.MethodDelete, u.Key, "")
	r.Query.Set("uploadId", u.ID)
	_, err := b.Call(ctx, r, nil)
	return err
}

// keyElement matches the elements of a listing that hold a key or a part of one.
var keyElement = regexp.MustCompile(`(<CommonPrefixes>\s*)?<(Key|Prefix|Delimiter|StartAfter|Marker|NextMarker|KeyMarker|NextKeyMarker)>([^<]+)`)

// escapeKey writes a space as %20, which clients decode correctly whether or not they take + for a space.
var escapeKey = strings.NewReplacer("%2F", "/", "+", "%20").Replace

// EncodeKeys applies encoding-type=url to a listing. The engine does not get that parameter, because stores differ in it.
func EncodeKeys(operation string, document []byte) []byte {
	document = keyElement.ReplaceAllFunc(document, func(element []byte) []byte {
		m := keyElement.FindSubmatch(element)
		if operation == "ListObjects" && string(m[2]) == "Prefix" && len(m[1]) == 0 { // SDKs do not decode this one
			return element
		}
		encoded := escapeKey(url.QueryEscape(html.UnescapeString(string(m[3]))))
		return append(bytes.Clone(element[:len(element)-len(m[3])]), encoded...)
	})

	document = bytes.Replace(document, []byte("<EncodingType></EncodingType>"), nil, 1)
	end := max(bytes.LastIndex(document, []byte("</")), 0)
	return bytes.Join([][]byte{document[:end], document[end:]}, []byte("<EncodingType>url</EncodingType>"))
}

func decodeKey(encoded string) string {
	key, _ := url.QueryUnescape(encoded) // EncodeKeys has encoded it
	return key
}
