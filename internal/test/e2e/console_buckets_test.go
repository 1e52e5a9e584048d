package e2e

import (
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	oddFolder  = "<img src=x> #?+%2F&é/"
	storedPage = `<script>console.error("a stored page has run")</script>`
)

// TestConsoleBuckets takes a bucket through its settings, transfers, versions and paging, and shares an object.
//
//testrun:covers controlplane/services/s3
func TestConsoleBuckets(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	o.open("Buckets")
	for _, name := range []string{"site", "spare"} {
		o.Click("Create bucket…")
		o.Submit("Name", name)
	}
	o.ClickInRow("spare", "Delete")
	o.Submit()
	o.Inspect("buckets")
	o.Click("site")
	o.changeBucketSettings()
	o.transferObjects()

	o.ClickInRow("page.html", "Delete")
	o.Submit()
	o.Click("Versions")
	o.Sees("Noncurrent")
	o.Inspect("bucket versions")
	o.ClickInRow("Delete marker", "Delete")
	o.Submit()
	o.Click("Objects")
	link := o.shareObject()

	for n := range 101 {
		o.signedS3(http.MethodPut, fmt.Sprintf("/site/many/file-%03d", n))
	}
	o.Click("site/")
	o.Click("many/")
	o.Click("Next page")
	o.Sees("file-100")
	o.lacks("file-099")
	o.Click("Previous page")
	o.Sees("file-099")

	o.open("Buckets")
	o.ClickInRow("site", "Delete")
	o.Refused("BucketNotEmpty")
	o.lacks("spare")
	o.SignOut()
	if status, _ := o.fetch(http.MethodGet, link, func(*http.Request) {}); status == http.StatusOK {
		t.Error("the link still works after signing out")
	}
}

// TestConsoleFolders uploads, measures and deletes folders with unusual keys, and empties a bucket that has protected versions.
func TestConsoleFolders(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.Python(withS3 + `
from concurrent.futures import ThreadPoolExecutor
s3.create_bucket(Bucket="vault", ObjectLockEnabledForBucket=True)
s3.put_bucket_cors(Bucket="vault", CORSConfiguration={"CORSRules": [{"AllowedOrigins": ["https://a.test"], "AllowedMethods": ["GET", "PUT"]}]})
s3.create_bucket(Bucket="large")
list(ThreadPoolExecutor(8).map(lambda n: s3.put_object(Bucket="large", Key="many/a b+%d" % n, Body=b"1"), range(2100)))`)
	o := newOwner(t, m)
	o.open("Buckets")
	o.Sees("0 B (now)")
	o.Sees("At least 100 B (not fully counted)")
	o.Click("vault")
	o.Click("Settings")
	o.Sees("Enabled, without a default retention")
	o.Sees("GET, PUT from https://a.test")
	o.Click("Change default encryption…")
	o.Submit("Default encryption", "SSE-KMS")
	o.Sees("SSE-KMS: alias/aws/s3")

	o.useUnusualKeys(m)
	o.uploadAndDeleteFolder(m)
	o.emptyProtectedBucket(m)
	o.measureAndEmptyLargeBucket(m)
}

func (o *owner) measureAndEmptyLargeBucket(m *Mica) {
	m.NewAccount("other").Python(withS3 + `s3.create_bucket(Bucket="foreign")`)
	const sizeAnswer = `(bucket, status, text) => {
		const r = new XMLHttpRequest();
		r.open("GET", "/console/bucket-size/any?Path=" + bucket, false);
		r.send();
		return r.status === status && r.responseText.includes(text);
	}`
	o.until("another account's size to be refused", sizeAnswer, "foreign", http.StatusForbidden, "s3:ListBucket")

	// The restart makes the server measure the buckets. The quota counts at least 4 KiB for each object.
	m.Stop()
	m.Up()
	o.until("the measurement", sizeAnswer, "large", http.StatusOK, fmt.Sprint(2100*4096))
	o.Do(chromedp.Navigate(o.At("/buckets/large")))
	o.Sees("8.2 MiB (quota usage, measured every 4 hours)")
	o.Click("Calculate size…")
	o.finishes("2.1 KiB in 2,100 objects")

	// The user clicks Stop while the first page is being deleted.
	o.Do(browserkit.Execute(`{
		const real = fetch;
		window.fetch = (url, init) => {
			if (url.includes("?delete=")) {
				window.fetch = real;
				[...document.querySelectorAll("dialog[open] button")].find((b) => b.textContent === "Stop").click();
			}
			return real(url, init);
		};
	}; 0`))
	o.Click("Empty bucket…")
	o.finishes("You stopped the deletion. 1,000 deleted.", "Bucket name", "large")
	o.Click("Empty bucket…")
	o.finishes("1,100 deleted.", "Bucket name", "large")
	o.Sees("0 B (now)")
}

// finishes submits the open dialog, waits for a text in its result, and closes it.
func (o *owner) finishes(result string, pairs ...string) {
	o.t.Helper()
	o.Submit(pairs...)
	o.Sees(result)
	o.Click("Done")
}

// useUnusualKeys browses to each key, downloads it and deletes it.
func (o *owner) useUnusualKeys(m *Mica) {
	keys := []struct {
		key   string
		names []string // of the folders and the object on the page
	}{
		{"a", []string{"a"}}, {"a/b", []string{"a/", "b"}}, {"a//b", []string{"a/", "/", "b"}}, {"/leading", []string{"/", "leading"}},
		{"..", []string{".."}}, {"../up", []string{"../", "up"}}, {"note/", []string{"note/", "note/"}}, {"c\x01\r/d\n+ e", []string{`c\x01\x0d/`, `d\x0a+ e`}},
	}
	script := withS3
	for _, k := range keys {
		script += fmt.Sprintf("s3.put_object(Bucket='vault', Key=%q, Body=%[1]q)\n", k.key)
	}
	m.Python(script)

	o.Click("Objects")
	for _, k := range keys {
		o.Click("vault/")
		last := len(k.names) - 1
		for _, folder := range k.names[:last] {
			o.ClickInRow(folder, folder)
		}
		click := func(button string) {
			o.until(fmt.Sprintf("%s for %q", button, k.key), `(name, button) => {
				const row = [...document.querySelectorAll("td > span.name")].find((e) => e.title === name)?.closest("tr");
				const e = [...row?.querySelectorAll("button:enabled") ?? []].find((e) => e.textContent === button);
				e?.click();
				return e !== undefined;
			}`, k.names[last], button)
		}

		saves := o.Saves()
		click("Download")
		testkit.Wait(o.t, patience, fmt.Sprintf("the download of %q", k.key), func() bool {
			files, _ := filepath.Glob(filepath.Join(saves, "*")) // the browser chooses a valid name
			if len(files) != 1 || strings.HasSuffix(files[0], ".crdownload") {
				return false
			}
			content, _ := os.ReadFile(files[0])
			return string(content) == k.key
		})
		click("Delete")
		o.Submit()
	}
	m.Python(withS3 + `assert s3.list_objects_v2(Bucket="vault")["KeyCount"] == 0`)
}

func (o *owner) uploadAndDeleteFolder(m *Mica) {
	dir := o.t.TempDir()
	writeTree(o.t, dir, 12)
	o.Click("vault/")
	o.Click("Upload folder…")
	o.Submit("Local folder", filepath.Join(dir, "tree"), "Folder", "copy")
	o.Click("copy/")
	o.until("the uploads to end", `() => !document.querySelector(".imports")`)
	m.Python(withS3 + `
assert s3.head_object(Bucket="vault", Key="copy/tree/folder 4/11")["ServerSideEncryption"] == "aws:kms"
for key in "copy/tree", "copy/tree/\x02", "copy/tree/ <&\r":
    s3.put_object(Bucket="vault", Key=key, Body=b"1")`)

	o.ClickInRow("tree/", "Size…")
	o.finishes("in 14 objects")
	o.ClickInRow("tree/", "Delete…")
	o.finishes("14 deleted.")
	m.Python(withS3 + `assert [o["Key"] for o in s3.list_objects_v2(Bucket="vault")["Contents"]] == ["copy/tree"]`)
}

func (o *owner) emptyProtectedBucket(m *Mica) {
	m.Python(withS3 + `
s3.create_multipart_upload(Bucket="vault", Key="unfinished +é")
s3.put_object(Bucket="vault", Key="held\x04", Body=b"1", ObjectLockLegalHoldStatus="ON")
for key in "kept/1", "kept/2":
    s3.put_object(Bucket="vault", Key=key, Body=b"1")
deny = {"Effect": "Deny", "Principal": "*", "Action": "s3:DeleteObjectVersion", "Resource": "arn:aws:s3:::vault/kept/*"}
s3.put_bucket_policy(Bucket="vault", Policy=json.dumps({"Statement": [deny]}))`)
	o.open("Buckets")
	o.ClickInRow("vault", "Empty…")
	o.Refused("Type vault to confirm", "Bucket name", "large")
	o.ClickInRow("vault", "Empty…")
	o.Submit("Bucket name", "vault")
	for _, text := range []string{"46 deleted, 3 refused.", `held\x04`, "Object Lock protects", "kept/1 and 1 more"} {
		o.Sees(text)
	}
	o.Inspect("bucket emptied")
	o.Click("Done")
	m.Python(withS3 + `
left = s3.list_object_versions(Bucket="vault")
assert [v["Key"] for v in left["Versions"]] == ["held\x04", "kept/1", "kept/2"] and "DeleteMarkers" not in left, left
assert "Uploads" not in s3.list_multipart_uploads(Bucket="vault")`)
}

func (o *owner) changeBucketSettings() {
	o.Click("Settings")
	o.Click("Change versioning…")
	o.Submit("Versioning", "Enabled")
	const policy = `{"Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::site/public/*"},
		{"Effect":"Deny","Principal":"*","Action":"s3:PutObject","Resource":"arn:aws:s3:::site/locked/*"}]}`
	o.Click("Edit bucket policy…")
	o.Refused("AccessDenied", "Policy", policy)
	o.Click("Edit public access block…")
	o.Submit("Refuse public policies", "off")
	o.Click("Edit bucket policy…")
	o.Submit("Policy", policy)
	for _, name := range []string{"logs", "scratch"} {
		o.Click("Add rule…")
		o.Submit("Name", name, "Prefix", name+"<&/", "Expire objects after days", "30")
	}
	o.ClickInRow("scratch", "Delete")
	o.Submit()
	o.ClickInRow("logs", "Disable")
	o.Sees("Disabled")
	o.Sees("prefix logs<&/")
	o.lacks("scratch")
	o.Click("Set tag…")
	o.Submit("Tag key", "team", "Tag value", "web")
	if tags := o.signedS3(http.MethodGet, "/site?tagging"); !strings.Contains(tags, "<Value>web<") {
		o.t.Errorf("the tags are %s", tags)
	}
	o.Inspect("bucket settings")
	o.Click("Objects")
}

func (o *owner) transferObjects() {
	dir, saves := o.t.TempDir(), o.Saves()
	files := map[string]string{"page.html": storedPage, "two-parts.bin": strings.Repeat("1234567", 5<<20)}
	for name, content := range files {
		require.NoError(o.t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
		o.Click("Upload…")
		o.Submit("Files", filepath.Join(dir, name), "Folder", oddFolder)
	}
	o.Click("Upload…")
	o.Submit("Files", filepath.Join(dir, "page.html"), "Folder", "locked")
	o.Sees("AccessDenied")
	o.Click(oddFolder)
	for name, content := range files {
		o.ClickInRow(name, "Download")
		if o.downloaded(filepath.Join(saves, name)) != content {
			o.t.Errorf("the download of %s differs from the upload", name)
		}
	}
	o.Inspect("bucket objects")
	o.Click("Dismiss")
	o.until("a stored page to be only a download", `(Path) => {
		const r = new XMLHttpRequest();
		r.open("GET", "/console/s3/any?" + new URLSearchParams({ Path, "response-content-disposition": "inline" }), false);
		r.send();
		const has = (name, value) => r.getResponseHeader(name).startsWith(value);
		return r.status === 200 && has("Content-Type", "application/octet-stream") && has("Content-Disposition", "attachment") &&
			has("Content-Security-Policy", "sandbox");
	}`, "site/"+oddFolder+"page.html")
}

// shareObject returns a link that gives access to the object, and not to the session.
func (o *owner) shareObject() (link string) {
	o.ClickInRow("page.html", "Share…")
	o.Submit()
	o.Do(browserkit.Into(&link, chromedp.Text(chromedp.CSS("dialog[open] code"))))
	o.Inspect("bucket link")
	o.Click("Done")
	var query url.Values
	if status, body := o.fetch(http.MethodGet, link, func(r *http.Request) { query = r.URL.Query() }); body != storedPage {
		o.t.Errorf("the link gives %d: %s", status, body)
	}
	key, _, _ := strings.Cut(query.Get("X-Amz-Credential"), "/")
	cookie := base64.RawURLEncoding.EncodeToString(fmt.Appendf(nil, `{"AccessKey":%q,"Token":%q}`, key, query.Get("X-Amz-Security-Token")))
	status, _ := o.fetch(http.MethodGet, o.At("/console/session"), func(r *http.Request) { r.Header.Set("Cookie", "mica-session="+cookie) })
	if status != http.StatusUnauthorized {
		o.t.Errorf("a cookie without the secret key gives %d", status)
	}
	return link
}

// fetch sends a request from outside the browser.
func (o *owner) fetch(method, address string, prepare func(*http.Request)) (status int, body string) {
	o.t.Helper()
	r, err := http.NewRequestWithContext(o.t.Context(), method, address, nil)
	require.NoError(o.t, err)
	prepare(r)
	resp, err := http.DefaultClient.Do(r)
	require.NoError(o.t, err)
	defer resp.Body.Close()
	content, err := io.ReadAll(resp.Body)
	require.NoError(o.t, err)
	return resp.StatusCode, string(content)
}

func (o *owner) signedS3(method, path string) string {
	o.t.Helper()
	status, body := o.fetch(method, o.At(path), func(r *http.Request) {
		_ = auth.Signer{AccessKey: AccessKey, Secret: SecretKey, Region: Region, Service: "s3"}.Sign(r, nil, time.Now()) // the status shows a failure
	})
	if status != http.StatusOK {
		o.t.Fatalf("%s %s: %d: %s", method, path, status, body)
	}
	return body
}
