package gateway

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

func TestKeysAreStoredExactly(t *testing.T) { checkKeys(newCloud(t)) }

func checkKeys(c client) {
	keys := []string{
		"\x01\r\n", " a b ", "%2F", ".", "..", "../../other/x", ".sgwtmp/multipart/a", "/leading", "a", "a+b", "a/", "a/./b", "a//b", "a/b",
		"q?versionId=1#f", strings.Repeat("z", 1024), `ü/日本\<&>`, strings.Repeat("報告", 45), "\uffff",
	}
	for _, key := range keys {
		path := "/data/" + url.PathEscape(key)
		c.ok("PUT "+path, "")
		c.ok("PUT "+path, key)
		c.ok("PUT /data/copy", "", "x-amz-copy-source: data/"+url.QueryEscape(key))
		c.has("/data/copy", key)
	}
	c.ok("DELETE /data/copy", "")
	var listed []string
	for history, err := range c.bucket().Histories(c.t.Context(), "") {
		require.NoError(c.t, err)
		listed = append(listed, history[0].Key)
	}
	if !slices.Equal(listed, keys) {
		c.t.Errorf("listed %q", listed)
	}
	for key, code := range map[string]string{"%00": "InvalidArgument", "%ff": "InvalidArgument", strings.Repeat("z", 1025): "KeyTooLongError"} {
		c.fails(code, "PUT /data/"+key, "x")
	}
	c.fails("BucketNotEmpty", "DELETE /data", "")
	for _, key := range keys {
		c.has("/data/"+url.PathEscape(key), key)
		c.ok("DELETE /data/"+url.PathEscape(key), "")
	}
	c.equal(c.ok("GET /data?delimiter=/", "").all("Prefix"), "")
	c.ok("DELETE /data", "")
	c.fails("NoSuchBucket", "PUT /data/a", "x")
}

func TestListingsEncodeKeys(t *testing.T) {
	c := newCloud(t)
	for _, key := range []string{"100% done & C++", "city=New York/ü/x", "city=New York/y z"} {
		c.ok("PUT /data/"+url.PathEscape(key), "")
	}
	for _, kind := range []string{"", "list-type=2&", "versions&"} {
		top := c.ok("GET /data?"+kind+"encoding-type=url&delimiter=/", "")
		c.equal(top.all("Key")+" "+top.all("EncodingType"), "100%25%20done%20%26%20C%2B%2B url")
		c.equal(fmt.Sprint(strings.Count(top.body, "<EncodingType>")), "1")
		c.equal(strings.TrimSpace(top.all("Prefix")), "city%3DNew%20York/")
		c.equal(c.ok("GET /data?"+kind+"encoding-type=url&prefix=city", "").all("Key"), "city%3DNew%20York/y%20z city%3DNew%20York/%C3%BC/x")
		c.equal(c.ok("GET /data?"+kind+"prefix=city=New+York/y", "").all("Key"), "city=New York/y z")
		c.fails("InvalidArgument", "GET /data?"+kind+"encoding-type=base64", "")
	}
	c.equal(c.ok("GET /data?encoding-type=url&delimiter=/&max-keys=1", "").all("NextMarker"), "100%25%20done%20%26%20C%2B%2B")
	c.ok("POST /data/a%20b?uploads", "")
	c.equal(c.ok("GET /data?uploads&encoding-type=url", "").all("Key"), "a%20b")
}

func (c client) bucket() *objects.Bucket { return c.api.Env.Bucket(c.api.DB.Stale(), "data") }

func TestAbsentFeaturesAreRefused(t *testing.T) {
	c := newCloud(t)
	for header, code := range map[string]string{
		"x-amz-server-side-encryption: aws:kms:dsse": "InvalidArgument", "x-amz-server-side-encryption-customer-key: x": "InvalidArgument",
		"x-amz-acl: public-read": "AccessControlListNotSupported", "x-amz-storage-class: GLACIER": "InvalidStorageClass",
		"x-amz-object-lock-mode: COMPLIANCE": "InvalidRequest", "x-amz-write-offset-bytes: 1": "NotImplemented",
	} {
		c.fails(code, "PUT /data/key", "x", header)
	}
	c.fails("NotImplemented", "POST /data/key?restore", "")
	c.fails("InvalidArgument", "PUT /data/key?future", "x")
	c.fails("InvalidArgument", "DELETE /data?future", "")
	c.fails("NoSuchKey", "GET /data/key", "")
}

func TestVirtualHosts(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /metrics", "mine", "Host: data.cloud.test:8443")
	c.equal(c.ok("GET /metrics", "", "Host: data.s3.cloud.test").body, "mine")
	c.equal(c.ok("GET /data/metrics", "", "Host: s3.cloud.test").body, "mine")
	c.equal(c.ok("GET /", "", "Host: data.cloud.test").all("Name"), "data")
}

func TestDamagedUploadsAreNotStored(t *testing.T) { checkDamagedUploads(newCloud(t)) }

func checkDamagedUploads(c client) {
	c.ok("PUT /data/key", "old", "Content-Type: multipart/form-data; boundary=x")
	c.fails("XAmzContentSHA256Mismatch", "PUT /data/key", "new", "x-amz-content-sha256: "+strings.Repeat("0", 64))
	c.fails("BadDigest", "PUT /data/key", "new", "Content-MD5: 1B2M2Y8AsgTpgAmY7PhCfg==")
	c.fails("BadDigest", "PUT /data/key", "3\r\nnew\r\n0\r\nx-amz-checksum-crc32:AAAAAA==\r\n\r\n", "x-amz-decoded-content-length: 3",
		"x-amz-content-sha256: STREAMING-UNSIGNED-PAYLOAD-TRAILER", "x-amz-trailer: x-amz-checksum-crc32")

	var whole strings.Builder
	r := c.request("PUT /data/key", strings.Repeat("n", 8<<20), "x-amz-content-sha256: UNSIGNED-PAYLOAD")
	require.NoError(c.t, r.Write(&whole))
	conn, err := net.Dial("tcp", r.URL.Host)
	require.NoError(c.t, err)
	defer conn.Close()
	_, err = io.WriteString(conn, whole.String()[:6<<20])
	require.NoError(c.t, err)
	require.NoError(c.t, conn.(*net.TCPConn).CloseWrite())
	answer, _ := io.ReadAll(conn)
	c.equal(response{body: string(answer)}.all("Code"), "IncompleteBody")
	c.ok("PUT /data/later", whole.String()) // the engine has dealt with the shorter upload by then
	c.has("/data/key", "old")
}

func TestOneConditionalWriteWins(t *testing.T) { checkConditionalWrites(newCloud(t)) }

func checkConditionalWrites(c client) {
	c.setVersioning("Enabled")
	for round := range 5 { // from the second round on, the current version is a delete marker
		var winners atomic.Int32
		var all sync.WaitGroup
		for range 12 {
			all.Go(func() {
				if r := c.do("PUT /data/lock", "mine", "If-None-Match: *"); r.code != "PreconditionFailed" {
					winners.Add(1)
				}
			})
		}
		all.Wait()
		if winners.Load() != 1 {
			c.t.Fatalf("round %d has %d winners", round, winners.Load())
		}
		c.fails("PreconditionFailed", "PUT /data/lock", strings.Repeat("x", 4<<20), `If-Match: "other"`)
		c.fails("PreconditionFailed", "DELETE /data/lock", "", `If-Match: "other"`)
		c.fails("PreconditionFailed", "PUT /data/lock", "", "x-amz-copy-source: data/lock", "x-amz-metadata-directive: REPLACE", "If-None-Match: *")
		c.ok("PUT /data/lock", "next", "If-Match: "+c.ok("HEAD /data/lock", "").Get("ETag"))
		c.ok("DELETE /data/lock", "", "If-Match: "+c.ok("HEAD /data/lock", "").Get("ETag"))
	}
}

func TestVersions(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/d/k", "zero")
	c.setVersioning("Enabled")
	one, two, marker := c.ok("PUT /data/d/k", "one").version(), c.ok("PUT /data/d/k", "two").version(), c.ok("DELETE /data/d/k", "").version()
	c.fails("NoSuchKey", "GET /data/d/k", "")
	c.fails("NoSuchKey", "PUT /data/copy", "", "x-amz-copy-source: data/d/k")
	c.equal(c.ok("GET /data?list-type=2&delimiter=/", "").all("Prefix"), "")
	c.fails("BucketNotEmpty", "DELETE /data", "")
	c.has("/data/d/k?versionId=null", "zero")
	times := strings.SplitN(c.ok("GET /data?versions", "").all("LastModified"), " ", 2)[1]
	c.ok("DELETE /data/d/k?versionId="+marker, "")
	c.has("/data/d/k", "two")
	c.equal(c.ok("GET /data?versions", "").all("LastModified"), times)

	c.setVersioning("Suspended")
	c.ok(c.upload("/data/d/k", "three"))
	c.equal(c.ok("GET /data?versions", "").all("VersionId"), "null "+two+" "+one)
	c.ok("DELETE /data/d/k?versionId=null", "")
	c.has("/data/d/k", "two")
	c.fails("InvalidArgument", "DELETE /data/d/k?versionId=../x", "")
}

func TestVersionsCanBeDeletedWhilePaging(t *testing.T) {
	c := newCloud(t)
	c.setVersioning("Enabled")
	var written []string
	for _, key := range strings.Fields("b b b b a/x a/x a-b a-b a-b") {
		written = slices.Insert(written, 0, c.ok("PUT /data/"+key, "x").version())
	}
	for _, deleting := range []bool{false, true} {
		var listed []string
		for after, more := "", true; more; {
			page := c.ok("GET /data?versions&max-keys=2"+after, "")
			for i, id := range strings.Fields(page.all("VersionId")) {
				listed = append(listed, id)
				if deleting {
					c.ok("DELETE /data/"+strings.Fields(page.all("Key"))[i]+"?versionId="+id, "")
				}
			}
			after, more = "&key-marker="+page.all("NextKeyMarker")+"&version-id-marker="+page.all("NextVersionIdMarker"), page.all("IsTruncated") == "true"
		}
		c.equal(fmt.Sprint(listed), fmt.Sprint(written))
	}
	c.ok("DELETE /data", "")
}

func TestMultipartUploads(t *testing.T) {
	c := newCloud(t)
	large := strings.Repeat("a", 5<<20)
	c.ok("PUT /data/key", "old")
	complete, parts := c.upload("/data/key", large, "end")
	c.fails("NoSuchUpload", "POST /data/key?uploadId="+strings.Repeat("0", 36), parts)
	c.fails("PreconditionFailed", complete, parts, "If-None-Match: *")
	c.has("/data/key", "old")
	first := c.ok(complete, parts)
	c.equal(first.all("Bucket"), "data")
	c.equal(c.ok(complete, parts).all("ETag"), first.all("ETag"))
	c.has("/data/key", large+"end")
	c.has("/data/key?partNumber=2", "end")
	c.equal(c.ok("GET /data/key", "", fmt.Sprint("Range: bytes=10-", len(large))).body, large[10:]+"e")
	c.equal(c.ok("GET /data?uploads", "").all("UploadId"), "")
}

// slowStore holds each PUT until release is closed.
type slowStore struct {
	objects.Stores
	release chan struct{}
}

func (s slowStore) Send(store string, r *http.Request) (*http.Response, error) {
	if r.Method == http.MethodPut {
		<-s.release
	}
	return s.Stores.Send(store, r)
}

func TestSlowCopiesBeginTheirResponse(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/key", "x")
	defer func(usual time.Duration) { keepAlive = usual }(keepAlive)
	keepAlive = time.Millisecond
	for source, root := range map[string]string{"key": "<CopyObjectResult", "absent": "<Error>"} {
		slow := slowStore{c.store, make(chan struct{})}
		c.api.Env.Objects = slow
		resp, err := http.DefaultClient.Do(c.request("PUT /data/copy", "", "x-amz-copy-source: data/"+source))
		require.NoError(t, err)
		close(slow.release)
		body, _ := io.ReadAll(resp.Body)
		if _, rest, _ := strings.Cut(string(body), "?>"); !strings.HasPrefix(strings.TrimSpace(rest), root) {
			t.Errorf("%s: %q", source, body)
		}
	}
}

func TestQuota(t *testing.T) { checkQuota(newCloud(t)) }

func checkQuota(c client) {
	c.ok("PUT /second", "")
	b, mib := c.bucket(), strings.Repeat("x", 1<<20)
	c.equal(fmt.Sprint(*b.Limit>>30), "100")
	b.Limit = new(int64(3<<20 + 100<<10))
	put := func(key string, fits bool) {
		c.t.Helper()
		if err := b.Put(context.Background(), key, nil, strings.NewReader(mib), 1<<20); (fits && err != nil) || (!fits && !apierr.Is(err, "QuotaExceeded")) {
			c.t.Errorf("%s: %v", key, err)
		}
	}
	for range 5 {
		put("a", true) // a replaced object does not count
	}
	complete, _ := c.upload("/second/parts", mib)
	c.setVersioning("Enabled")
	c.ok("PUT /data/a", mib)
	put("b", false)
	c.store.Local.Kill()
	put("b", false)
	c.ok(strings.Replace(complete, "POST", "DELETE", 1), "")
	put("b", true)
}
