package gateway

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

const withAES, withKMS = "x-amz-server-side-encryption: AES256", "x-amz-server-side-encryption: aws:kms"

// customerKey returns the headers for a key. prefix is "x-amz-" or "x-amz-copy-source-".
func customerKey(prefix, letter string) []string {
	key, name := bytes.Repeat([]byte(letter), 32), prefix+"server-side-encryption-customer-"
	return []string{name + "algorithm: AES256", name + "key: " + base64.StdEncoding.EncodeToString(key), name + "key-md5: " + objects.KeyMD5(key)}
}

func (c client) newKey() (arn, header string) {
	arn = c.api.Do(`kms:CreateKey {}`).Get("KeyMetadata.Arn")
	return arn, "x-amz-server-side-encryption-aws-kms-key-id: " + arn
}

// stores reports whether any file of the store has a text.
func (c client) stores(text string) (found bool) {
	require.NoError(c.t, filepath.WalkDir(c.dir, func(path string, d fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path) // it may be a directory
		found = found || bytes.Contains(content, []byte(text))
		return nil
	}))
	return found
}

// uploadWith is upload with headers for the upload and for its parts.
func (c client) uploadWith(path string, create, onParts []string, parts ...string) response {
	c.t.Helper()
	id, list := c.ok("POST "+path+"?uploads", "", create...).all("UploadId"), ""
	for i, part := range parts {
		etag := c.ok(fmt.Sprintf("PUT %s?uploadId=%s&partNumber=%d", path, id, i+1), part, onParts...).Get("ETag")
		list += fmt.Sprintf("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>", i+1, etag)
	}
	return c.ok("POST "+path+"?uploadId="+id, "<CompleteMultipartUpload>"+list+"</CompleteMultipartUpload>")
}

// encryptionMode has the headers to create an object, to read it, and to copy from it.
type encryptionMode struct {
	name, shown          string
	create, read, source []string
}

func (c client) encryptionModes() []encryptionMode {
	_, key := c.newKey()
	return []encryptionMode{
		{name: "s3", shown: "AES256", create: []string{withAES}},
		{name: "managed", shown: "aws:kms", create: []string{withKMS}},
		{name: "kms", shown: "aws:kms", create: []string{withKMS, key}},
		{name: "customer", create: customerKey("x-amz-", "k"), read: customerKey("x-amz-", "k"), source: customerKey("x-amz-copy-source-", "k")},
	}
}

func TestEncryptedObjects(t *testing.T) {
	c := newCloud(t)
	checkEncryption(c, c, c.encryptionModes())
}

// checkEncryption looks for plain text in the files of disk.
func checkEncryption(c, disk client, modes []encryptionMode) {
	secret := rand.Text()
	first, last := strings.Repeat(secret, 5<<20/len(secret)+1), strings.Repeat("."+secret, 5000)
	for i, m := range modes {
		path := "/data/" + m.name
		for _, content := range []string{"", secret, last[:64<<10]} {
			c.equal(c.ok("PUT "+path, content, m.create...).Get(objects.HeaderEncryption), m.shown)
			got := c.ok("GET "+path, "", m.read...)
			c.equal(got.Get(objects.HeaderEncryption)+got.body, m.shown+content)
		}

		c.uploadWith(path, m.create, m.read, first, last)
		whole := first + last
		c.equal(c.ok("GET "+path, "", m.read...).body, whole)
		for _, r := range [][2]int{{0, 1}, {65535, 65537}, {len(first) - 70_000, len(first) + 70_000}, {len(first), len(whole)}} {
			c.equal(c.ok("GET "+path, "", append(m.read, fmt.Sprintf("Range: bytes=%d-%d", r[0], r[1]-1))...).body, whole[r[0]:r[1]])
		}
		c.equal(c.ok("GET /data?prefix="+m.name, "").all("Size"), fmt.Sprint(len(whole)))

		to := modes[(i+1)%len(modes)]
		c.ok("PUT /data/copy", "", slices.Concat(m.source, to.create, []string{"x-amz-copy-source: " + path})...)
		c.equal(c.ok("GET /data/copy", "", to.read...).body, whole)
		id := c.ok("POST /data/part?uploads", "", to.create...).all("UploadId")
		c.ok("PUT /data/part?partNumber=1&uploadId="+id, "", slices.Concat(m.source, to.read, []string{"x-amz-copy-source: " + path, "x-amz-copy-source-range: bytes=0-99"})...)
	}

	// A part is never stored as plain data if its request or its upload asks for encryption.
	c.fails("InvalidArgument", "PUT /data/plain?partNumber=1&uploadId="+c.ok("POST /data/plain?uploads", "").all("UploadId"), secret, withAES)
	c.ok("POST /data/resumed?uploads", "", withAES)
	listed := c.ok("GET /data?uploads&prefix=resumed", "").all("UploadId")
	if r := c.do("PUT /data/resumed?partNumber=1&uploadId="+listed, secret); r.status != http.StatusBadRequest && r.Get(objects.HeaderEncryption) == "" {
		c.t.Errorf("a part of a resumed upload got %d without encryption", r.status)
	}

	if disk.dir == "" {
		return
	}
	if disk.stores(secret) {
		c.t.Error("the store has plain text")
	}
	c.ok("PUT /data/plain", "", "x-amz-copy-source: data/s3")
	if !disk.stores(secret) {
		c.t.Error("the test cannot see plain text")
	}
}

func TestCustomerKeys(t *testing.T) {
	c, key := newCloud(t), customerKey("x-amz-", "k")
	c.ok("PUT /data/plain", "x")
	c.ok("PUT /data/key", "x", key...)
	c.fails("InvalidRequest", "GET /data/key", "")
	c.fails("AccessDenied", "GET /data/key", "", customerKey("x-amz-", "o")...)
	c.fails("InvalidRequest", "GET /data/plain", "", key...)
	c.fails("InvalidRequest", "PUT /data/copy", "", "x-amz-copy-source: data/key")
	c.fails("InvalidArgument", "PUT /data/key", "x", key[0], key[1], customerKey("x-amz-", "o")[2])
	c.fails("InvalidArgument", "PUT /data/key", "x", append(key, withAES)...)

	part := "PUT /data/key?partNumber=1&uploadId=" + c.ok("POST /data/key?uploads", "", key...).all("UploadId")
	c.fails("InvalidRequest", part, "x")
	c.fails("InvalidRequest", part, "x", customerKey("x-amz-", "o")...)
	if c.stores(strings.Repeat("k", 32)) {
		t.Error("the store has the key")
	}
}

func TestKMSDecidesWhoReadsAndWrites(t *testing.T) { checkKMS(newCloud(t)) }

func checkKMS(c client) {
	arn, key := c.newKey()
	const allS3 = `{"Effect":"Allow","Action":"s3:*","Resource":"*"}`
	onKey := func(action, condition string) string {
		return `{"Effect":"Allow","Action":"kms:` + action + `","Resource":"` + arn + `","Condition":{"StringLike":{` + condition + `}}}`
	}
	none, writer := c.user("none", allS3), c.user("writer", allS3, onKey("GenerateDataKey", `"kms:ViaService":"s3.*"`))
	reader := c.user("reader", allS3, onKey("Decrypt", `"kms:EncryptionContext:aws:s3:arn":"arn:aws:s3:::data/shared/*"`))

	none.fails("AccessDenied", "PUT /data/shared/a", "x", withKMS, key)
	none.ok("PUT /data/managed", "x", withKMS)
	none.has("/data/managed", "x")
	c.equal(writer.ok("PUT /data/shared/a", "x", withKMS, key).Get(objects.HeaderKMSKey), arn)
	writer.ok("PUT /data/own", "x", withKMS, key)
	writer.ok("HEAD /data/own", "")
	writer.fails("AccessDenied", "GET /data/own", "")
	writer.fails("AccessDenied", "PUT /data/copy", "", "x-amz-copy-source: data/own")
	reader.has("/data/shared/a", "x")
	reader.fails("AccessDenied", "GET /data/own", "")

	// A bucket's policy does not open the key.
	c.ok("PUT /data?policy", policyOf(`{"Effect":"Allow","Principal":{"AWS":"`+servicetest.Operator+`"},"Action":"s3:*","Resource":"arn:aws:s3:::data/*"}`))
	other := c.root(servicetest.Operator)
	other.fails("AccessDenied", "GET /data/own", "")
	other.fails("AccessDenied", "GET /data/managed", "")
	other.fails("AccessDenied", "PUT /data/new", "x", withKMS, key)

	c.api.Do(`kms:RotateKeyOnDemand {"KeyId":%q}`, arn)
	c.has("/data/own", "x")
	c.api.Do(`kms:DisableKey {"KeyId":%q}`, arn)
	c.fails("KMS.DisabledException", "GET /data/own", "")
	c.fails("KMS.DisabledException", "PUT /data/own", "y", withKMS, key)
	c.fails("KMS.NotFoundException", "PUT /data/own", "y", withKMS, "x-amz-server-side-encryption-aws-kms-key-id: alias/absent")
	c.ok("DELETE /data/own", "")
}

func TestDefaultEncryptionAppliesToEveryWriter(t *testing.T) {
	c, secret := newCloud(t), rand.Text()
	setDefault := func(members string) {
		c.ok("PUT /data?encryption", "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"+members+
			"</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>")
	}
	setDefault("<SSEAlgorithm>AES256</SSEAlgorithm>")
	c.ok("PUT /data/put", secret)
	c.ok("PUT /data/copy", "", "x-amz-copy-source: data/put")
	c.ok(c.upload("/data/parts", secret))
	require.NoError(t, c.bucket().Put(t.Context(), "log", nil, strings.NewReader(secret), int64(len(secret))))
	for _, key := range []string{"put", "copy", "parts", "log"} {
		got := c.ok("GET /data/"+key, "")
		c.equal(got.Get(objects.HeaderEncryption)+got.body, "AES256"+secret)
	}

	arn, _ := c.newKey()
	setDefault("<SSEAlgorithm>aws:kms</SSEAlgorithm><KMSMasterKeyID>" + arn + "</KMSMasterKeyID>")
	c.equal(c.ok("PUT /data/put", secret).Get(objects.HeaderKMSKey), arn)
	if c.bucket().Put(t.Context(), "log", nil, strings.NewReader(secret), int64(len(secret))) == nil {
		t.Error("a client without a caller has used the key")
	}
	if c.stores(secret) {
		t.Error("the store has plain text")
	}
}

// Backups and moves carry objects in this way.
func TestTransfersKeepEncryption(t *testing.T) {
	c := newCloud(t)
	modes, content := c.encryptionModes(), strings.Repeat("content", 20_000)
	c.ok("PUT /second", "")
	second := c.api.Env.Bucket(c.api.DB.Stale(), "second")
	for _, m := range modes {
		c.uploadWith("/data/"+m.name, m.create, m.read, content)
		transfer, err := c.bucket().Export(t.Context(), m.name, objects.NullVersion)
		require.NoError(t, err)
		require.NoError(t, second.Import(t.Context(), m.name, transfer, false, nil))
		transfer.Body.Close()

		want, got := c.ok("HEAD /data/"+m.name, "", m.read...), c.ok("GET /second/"+m.name, "", m.read...)
		c.equal(got.body, content)
		for _, name := range []string{"ETag", objects.HeaderEncryption, objects.HeaderKMSKey} {
			c.equal(got.Get(name), want.Get(name))
		}
	}
}

func TestARestoreReportsADeletedKey(t *testing.T) {
	c, saved := newCloud(t), blobs{}
	c.ok("PUT /data/plain", "x")
	c.ok("PUT /data/encrypted", "x", withAES)
	result, err := archive.Save(t.Context(), *c.bucket(), saved, "")
	require.NoError(t, err)

	c.ok("PUT /second", "")
	for want, to := range []*objects.Bucket{c.api.Env.Bucket(c.api.DB.Stale(), "second"), newCloud(t).bucket()} { // the other cloud lacks the key
		if lost, err := archive.Restore(t.Context(), saved, result.Manifest, archive.Target{Bucket: *to}); err != nil || lost.Count != want {
			t.Errorf("the restore has lost %+v, want %d: %v", lost, want, err)
		}
	}
}

// blobs is a repository in memory.
type blobs map[string][]byte

func (b blobs) Put(_ context.Context, content []byte) (string, error) {
	name := rand.Text()
	b[name] = bytes.Clone(content)
	return name, nil
}

func (b blobs) Get(_ context.Context, name string) ([]byte, error) { return b[name], nil }

func (blobs) List(context.Context) (map[string]bool, error) { return nil, nil }

// An engine from before schema 16 reads only Operation from the ticket.
func TestOldEnginesRefuseWhatTheyWouldGetWrong(t *testing.T) {
	c := newCloud(t)
	var ticket string
	c.api.Env.Objects = watched{c.store, func(r *http.Request) {
		text, _ := base64.StdEncoding.DecodeString(r.Header.Get(objects.HeaderTicket))
		ticket = string(text)
	}}
	for _, request := range [][]string{{"plain"}, {"a/../b"}, {".sgwtmp/a"}, {"a", withAES}, {"copy", "x-amz-copy-source: data/a/../b"}} {
		c.ok("PUT /data/"+request[0], "", request[1:]...)
		if hidden := strings.Contains(ticket, `"Operation":""`); hidden == (request[0] == "plain") {
			t.Errorf("%q has the ticket %s", request, ticket)
		}
	}
}

type watched struct {
	objects.Stores
	before func(*http.Request)
}

func (w watched) Send(store string, r *http.Request) (*http.Response, error) {
	w.before(r)
	return w.Stores.Send(store, r)
}

func TestEncryptionWorksAgainAfterTheKeyFileIsLost(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/old", "x", withAES)
	c.api.Env.Keys = seal.New()
	c.ok("PUT /second", "")
	c.runLoop("bucket-key", 0)

	c.fails("KMS.KeyUnavailableException", "GET /data/old", "")
	for _, path := range []string{"/data/new", "/second/new"} {
		for _, mode := range []string{withAES, withKMS} {
			c.ok("PUT "+path, mode, mode)
			c.has(path, mode)
		}
	}
}
