package gateway

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestConditionsAndRangesOfReads(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/key", "0123456789")
	head := c.ok("HEAD /data/key", "")
	etag, modified, earlier := head.Get("ETag"), head.Get("Last-Modified"), "Sat, 01 Jan 2000 00:00:00 GMT"
	if listed := c.ok("GET /data", "").all("LastModified"); !strings.HasSuffix(listed, ".000Z") {
		t.Errorf("the listing has the time %s, and the object %s", listed, modified)
	}
	for headers, want := range map[string]string{
		"If-Modified-Since: " + modified:                         "304 ",
		"If-Unmodified-Since: " + modified:                       "200 0123456789",
		"If-Unmodified-Since: " + earlier:                        "412 PreconditionFailed",
		"If-Match: " + etag + "|If-Unmodified-Since: " + earlier: "200 0123456789",
		`If-None-Match: "x", ` + etag:                            "304 ",
		`If-None-Match: "x"|If-Modified-Since: ` + modified:      "200 0123456789",
		"Range: bytes=2-3":                                       "206 23",
		"Range: bytes=-3":                                        "206 789",
		"Range: bytes=8-99999999999999999999":                    "206 89",
		"Range: bytes=10-":                                       "416 InvalidRange",
		"Range: bytes=3-2":                                       "200 0123456789",
		`Range: bytes=2-3|If-Range: "other"`:                     "200 0123456789",
	} {
		r := c.do("GET /data/key", "", strings.Split(headers, "|")...)
		if r.code != "" {
			r.body = r.code
		}
		if got := fmt.Sprint(r.status, " ", r.body); got != want || (r.code == "" && r.Get("ETag") != etag) {
			t.Errorf("%s: got %s with the ETag %s, want %s", headers, got, r.Get("ETag"), want)
		}
	}
}

func TestPagesOfListings(t *testing.T) {
	c := newCloud(t)
	c.setVersioning("Enabled")
	for _, key := range []string{"a", "b/1", "b/2", "c/1", "d", "d"} {
		c.ok("PUT /data/"+key, "")
		c.ok("POST /data/"+key+"?uploads", "")
	}
	c.ok("DELETE /data/a", "")
	c.ok("DELETE /data/c/1", "")

	for query, want := range map[string]string{
		"max-keys=1": "b/ d", "list-type=2&max-keys=1": "b/ d", "versions&max-keys=1": "a a b/ c/ d d", "uploads&max-uploads=1": "a b/ c/ d d",
	} {
		var got []string
		for next, more := "", true; more; {
			page := c.ok("GET /data?delimiter=/&"+query+next, "")
			got, more, next = append(got, page.all("Key")+page.all("Prefix")), page.all("IsTruncated") == "true", ""
			for parameter, element := range map[string]string{
				"marker": "NextMarker", "continuation-token": "NextContinuationToken", "key-marker": "NextKeyMarker",
				"version-id-marker": "NextVersionIdMarker", "upload-id-marker": "NextUploadIdMarker",
			} {
				next += "&" + parameter + "=" + url.QueryEscape(page.all(element))
			}
		}
		c.equal(query+": "+strings.Join(got, " "), query+": "+want)
	}
}

func TestPresignedChecksumsAreChecked(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/key?x-amz-checksum-crc32=AAAAAA%3D%3D&x-amz-sdk-checksum-algorithm=CRC32", "an SDK has presigned the empty body")
	c.ok("PUT /data/key?x-amz-checksum-crc32=y%2FQ5Jg%3D%3D", "123456789")
	c.fails("BadDigest", "PUT /data/key?x-amz-checksum-crc32=y%2FQ5Jg%3D%3D", "another body")
}

func TestDamageIsReported(t *testing.T) {
	c, content := newCloud(t), strings.Repeat("x", 1<<20)
	findings := func() (text string) {
		for _, f := range c.api.Env.Findings(t.Context(), c.api.DB.Stale()) {
			text += f.Problem
		}
		return text
	}
	for _, offset := range []int64{0, 900_000} {
		c.ok("PUT /data/key", content)
		c.equal(findings(), "")
		files, _ := filepath.Glob(filepath.Join(c.dir, "buckets/*/data/*/*"))
		f, err := os.OpenFile(files[0], os.O_WRONLY, 0)
		require.NoError(t, err)
		_, err = f.WriteAt([]byte("y"), offset)
		require.NoError(t, err)
		f.Close()

		if offset == 0 {
			_, err := c.bucket().Scrub(t.Context(), 0)
			require.NoError(t, err)
		} else if r := c.do("GET /data/key", ""); r.status != 0 {
			t.Errorf("the download did not break off: %d with %d bytes", r.status, len(r.body))
		}
		if !strings.Contains(findings(), `"key"`) {
			t.Errorf("mica doctor would report %q", findings())
		}
		c.fails("InternalError", "PUT /data/copy", "", "x-amz-copy-source: data/key")
		c.fails("NoSuchKey", "GET /data/copy", "")
	}
}
