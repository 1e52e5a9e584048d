package gateway

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func newCloudOn(t *testing.T, endpoint, key, secret string) client {
	t.Setenv("AWS_ACCESS_KEY_ID", key)
	t.Setenv("AWS_SECRET_ACCESS_KEY", secret)
	at, err := objects.ParseLocation("s3://outer?endpoint=" + endpoint)
	require.NoError(t, err)
	return newCloudAt(t, at)
}

// externalChecks run on each kind of external store. disk is the store if it is a Mica, and else the zero client.
var externalChecks = map[string]func(c, disk client){
	"keys":       func(c, _ client) { checkKeys(c) },
	"damage":     func(c, _ client) { checkDamagedUploads(c) },
	"conditions": func(c, _ client) { checkConditionalWrites(c) },
	"kms":        func(c, _ client) { checkKMS(c) },
	"lock":       func(c, _ client) { checkObjectLock(c) },
	"transfers":  func(c, _ client) { checkTransfers(c) },
	"encryption": func(c, disk client) {
		modes := c.encryptionModes()
		checkEncryption(c, disk, modes[:3])
		c.fails("NotImplemented", "PUT /data/key", "x", modes[3].create...)
		c.fails("InvalidArgument", "PUT /data/key", "x", "x-amz-meta-mica-encryption: forged")
	},
}

func TestAnotherMicaAsTheStore(t *testing.T) {
	for name, check := range externalChecks {
		t.Run(name, func(t *testing.T) {
			inner := newCloud(t)
			check(newCloudOn(t, inner.url, inner.signer.AccessKey, inner.signer.Secret), inner)
			if strings.Contains(inner.ok("GET /", "").body, "probe") {
				t.Error("a temporary bucket is left")
			}
		})
	}
}

func TestRGWAsTheStore(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	endpoint := testkit.RGW(t)
	t.Run("quota", func(t *testing.T) { checkQuota(newCloudOn(t, endpoint, testkit.RGWAccessKey, testkit.RGWSecretKey)) }) // while the store is empty
	for name, check := range externalChecks {
		t.Run(name, func(t *testing.T) {
			check(newCloudOn(t, endpoint, testkit.RGWAccessKey, testkit.RGWSecretKey), client{})
		})
	}

	c := newCloudOn(t, endpoint, testkit.RGWAccessKey, testkit.RGWSecretKey)
	c.ok("PUT /data/key", "text", withAES)
	c.equal(c.ok("GET /data/key?attributes", "", "x-amz-object-attributes: ObjectSize").all("ObjectSize"), "4")
	rgw := c.withKey(testkit.RGWAccessKey, testkit.RGWSecretKey)
	rgw.url, rgw.signer.Region = endpoint, "us-east-1"
	if r := rgw.do("GET /"+c.bucket().ID+"/key", ""); r.status != http.StatusBadRequest {
		t.Errorf("without the key, RGW answers %d %s", r.status, r.body)
	}
}

// checkTransfers carries objects from a directory to an external store and back, and sends a body of unknown length.
func checkTransfers(c client) {
	// The directory's bucket belongs to the same cloud, so that both have the same KMS.
	directory, stores := newCloud(c.t), c.api.Env.Objects
	modes, own := c.encryptionModes()[:3], *c.bucket()
	row := *own.Bucket
	row.Store, row.ID = directory.bucket().Store, directory.bucket().ID
	own.Bucket, own.Stores = &row, directory.store
	carry := func(from, to objects.Bucket, key string) {
		transfer, err := from.Export(c.t.Context(), key, "")
		require.NoError(c.t, err)
		defer transfer.Body.Close()
		transfer.Version = objects.NullVersion
		require.NoError(c.t, to.Import(c.t.Context(), key, transfer, to.Stores == stores, nil))
	}

	content := strings.Repeat("content", 20_000)
	for _, m := range modes {
		c.ok("PUT /data/"+m.name, content, m.create...)
		carry(*c.bucket(), own, m.name)
		c.ok("DELETE /data/"+m.name, "")
		carry(own, *c.bucket(), m.name)
		got := c.ok("GET /data/"+m.name, "")
		c.equal(got.Get(objects.HeaderEncryption)+got.body, m.shown+content)
	}
	if directory.stores(content[:100]) {
		c.t.Error("the directory has plain text")
	}

	for _, size := range []int{0, 10, 5 << 20, 6 << 20} {
		r, text := objects.ForVersion("PutObject", http.MethodPut, "unknown", ""), strings.Repeat("x", size)
		r.Header.Set(objects.HeaderEncryption, "AES256")
		r.Body, r.Length, r.MaxLength = io.MultiReader(strings.NewReader(text)), -1, 8<<20
		_, err := c.bucket().Call(c.t.Context(), r, nil)
		require.NoError(c.t, err)
		c.has("/data/unknown", text)
	}
}

// This store ignores the headers for encryption, and treats keys as paths.
func TestAStoreThatOnlyPretends(t *testing.T) {
	inner := newCloud(t)
	to, err := url.Parse(inner.url)
	require.NoError(t, err)
	careless := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(to)
		r.Out.Host, r.Out.URL.Path, r.Out.URL.RawPath = to.Host, path.Clean(r.Out.URL.Path), ""
		r.Out.Header = http.Header{"X-Amz-Content-Sha256": {"UNSIGNED-PAYLOAD"}}
		require.NoError(t, inner.signer.Sign(r.Out, nil, time.Now()))
	}})
	defer careless.Close()

	c := newCloudOn(t, careless.URL, "any", "any")
	c.ok("PUT /data/plain", "x")
	c.fails("NotImplemented", "PUT /data/encrypted", "x", withAES)
	c.fails("NotImplemented", "PUT /data/../data/escaped", "x")
	c.equal(c.ok("GET /data", "").all("Key")+inner.ok("GET /data", "").all("Key"), "plain")
}
