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
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	oddFolder  = "<img src=x> #?+%2F&é/"
	storedPage = `<script>console.error("a stored page has run")</script>`
)

// TestConsoleBuckets takes a bucket through its settings, transfers, versions and paging, and shares an object.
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
	o.Do(chromedp.Text("dialog[open] code", &link, chromedp.ByQuery))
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
