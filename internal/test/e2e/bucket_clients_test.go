package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

//testrun:covers controlplane/services/s3
func TestBucketClients(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	m := Start(t, Options{Sim: true})
	runBucketClients(t, m)
	configureEventsWithTerraform(t, m, true)
}

//testrun:covers controlplane/services/s3
func TestBucketClientsOnRGW(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	endpoint := testkit.RGW(t)
	m := Start(t, Options{Sim: true})
	m.Stop()
	m.Extra["AWS_ACCESS_KEY_ID"], m.Extra["AWS_SECRET_ACCESS_KEY"] = testkit.RGWAccessKey, testkit.RGWSecretKey
	m.opt.Flags = []string{"--buckets", "s3://mica?endpoint=" + endpoint}
	m.Up()
	runBucketClients(t, m)
	configureEventsWithTerraform(t, m, false)
}

// runBucketClients runs each client in its own directory and bucket.
func runBucketClients(t *testing.T, m *Mica) {
	for name, client := range map[string]func(t *testing.T, m *Mica, dir string){
		"terraform": keepTerraformState, "restic": backUpWithRestic, "rclone": syncWithRclone, "s3cmd": editWithS3cmd, "browser": uploadFromBrowser,
	} {
		t.Run(name, func(t *testing.T) {
			own := *m
			own.t = t
			client(t, &own, t.TempDir())
		})
	}
}

// withS3 is the beginning of a script for Mica.Python.
const withS3 = `s3 = boto3.client("s3", endpoint_url=os.environ["MICA_ENDPOINT"], config=Config(signature_version="s3v4"))` + "\n"

func keepTerraformState(t *testing.T, m *Mica, dir string) {
	tofu, _ := testkit.TerraformPrograms(t)
	m.Python(withS3 + `
s3.create_bucket(Bucket="state")
s3.put_bucket_versioning(Bucket="state", VersioningConfiguration={"Status": "Enabled"})`)
	const configuration = `
terraform {
  backend "s3" {
    bucket         = "state"
    key            = "web/terraform.tfstate"
    encrypt        = true
    use_lockfile   = true
    use_path_style = true
  }
}
resource "terraform_data" "slow" {
  provisioner "local-exec" { command = "touch running; while [ -e running ]; do sleep 0.1; done" }
}`
	require.NoError(t, os.WriteFile(filepath.Join(dir, "main.tf"), []byte(configuration), 0o600))
	m.runIn(dir, tofu, "init")

	first := m.clientIn(dir, tofu, "apply", "-auto-approve")
	require.NoError(t, first.Start())
	testkit.Wait(t, patience, "the first run to hold the lock", func() bool {
		_, err := os.Stat(filepath.Join(dir, "running"))
		return err == nil
	})
	if out, err := m.clientIn(dir, tofu, "apply", "-auto-approve").CombinedOutput(); err == nil || !strings.Contains(string(out), "PreconditionFailed") {
		t.Errorf("the second run is not locked out: %v\n%s", err, out)
	}
	m.runIn(dir, "rm", "running")
	require.NoError(t, first.Wait())

	m.runIn(dir, tofu, "plan", "-detailed-exitcode")
	m.Python(withS3 + `
state = s3.get_object(Bucket="state", Key="web/terraform.tfstate")
assert state["ServerSideEncryption"] == "AES256" and state["VersionId"], state
assert json.load(state["Body"])["resources"][0]["name"] == "slow"`)
	m.runIn(dir, tofu, "destroy", "-auto-approve")
}

// configureEventsWithTerraform finds a write in the queue, the replica and the access log that Terraform has set up.
// It restarts m, because a server writes its access logs when it stops.
func configureEventsWithTerraform(t *testing.T, m *Mica, replicate bool) {
	const clients = watching + withS3 + `sqs = boto3.client("sqs", endpoint_url=os.environ["MICA_ENDPOINT"])` + "\n"
	queue := m.Python(clients + `
url = sqs.create_queue(QueueName="uploads")["QueueUrl"]
arn = sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
allow = {"Effect": "Allow", "Principal": {"Service": "s3.amazonaws.com"}, "Action": "sqs:SendMessage", "Resource": arn}
sqs.set_queue_attributes(QueueUrl=url, Attributes={"Policy": json.dumps({"Statement": [allow]})})
print(arn)`)

	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/bucket-events")))
	tf := testkit.NewTerraform(t, dir, append(m.Env(), "TF_VAR_queue="+queue, fmt.Sprint("TF_VAR_replicate=", replicate)))
	terraform := func(args ...string) {
		t.Helper()
		if out, err := tf.Run(args...); err != nil {
			t.Fatalf("terraform %s: %v\n%s", args[0], err, out[max(0, len(out)-6000):])
		}
	}
	terraform("apply", "-auto-approve")
	terraform("plan", "-detailed-exitcode")

	m.Python(clients + `
etag = s3.put_object(Bucket="inbox", Key="docs/a.txt", Body=b"hello")["ETag"]
url, records = sqs.get_queue_url(QueueName="uploads")["QueueUrl"], []
def received():
    for message in sqs.receive_message(QueueUrl=url, WaitTimeSeconds=1).get("Messages", []):
        records.extend(json.loads(message["Body"]).get("Records", [])) # the test event has none
    return records
until("the event", received)
event, written = records[0], records[0]["s3"]["object"]
assert (event["eventName"], event["s3"]["bucket"]["name"]) == ("ObjectCreated:Put", "inbox"), event
assert (written["key"], written["size"], written["eTag"]) == ("docs/a.txt", 5, etag.strip('"')), event`)
	if replicate {
		m.Python(clients + `
until("the replica", lambda: s3.list_objects_v2(Bucket="inbox-copy")["KeyCount"])
assert s3.get_object(Bucket="inbox-copy", Key="docs/a.txt")["Body"].read() == b"hello"`)
	}

	m.Stop()
	m.Up()
	m.Python(clients + `
logs = s3.list_objects_v2(Bucket="inbox-logs", Prefix="inbox/")["Contents"]
text = "".join(s3.get_object(Bucket="inbox-logs", Key=o["Key"])["Body"].read().decode() for o in logs)
assert 'REST.PUT.OBJECT docs/a.txt "PUT /inbox/docs/a.txt HTTP/1.1" 200 ' in text, text`)

	terraform("destroy", "-auto-approve")
	m.Python(clients + `assert not [b for b in s3.list_buckets()["Buckets"] if b["Name"].startswith("inbox")]`)
}

func backUpWithRestic(t *testing.T, m *Mica, dir string) {
	testkit.NeedProgram(t, "restic")
	writeTree(t, dir, 100)
	m.runIn(dir, "sh", "-c", "head -c 40M /dev/urandom >tree/large")
	for _, step := range []string{"init", "backup tree", "check --read-data", "restore latest --target restored"} {
		m.runIn(dir, append([]string{"restic", "--no-cache", "-r", "s3:http://" + m.HTTP + "/restic"}, strings.Fields(step)...)...)
	}
	m.runIn(dir, "diff", "-r", "tree", "restored/tree")
}

// syncWithRclone uploads "notes/today" while the object "notes" still exists, because rclone deletes last.
func syncWithRclone(t *testing.T, m *Mica, dir string) {
	testkit.NeedProgram(t, "rclone")
	writeTree(t, dir, 10)
	for _, name := range []string{"notes", "a b+c%2F&<é>?#", " space ", "new\nline", "bell\a", "...", `back\slash`, strings.Repeat("n", 200)} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "tree", name), []byte(name), 0o600))
	}
	m.runIn(dir, "sh", "-exc", `
export RCLONE_CONFIG=/dev/null RCLONE_RETRIES=1 RCLONE_S3_UPLOAD_CUTOFF=5M
export RCLONE_S3_PROVIDER=Other RCLONE_S3_ENV_AUTH=true RCLONE_S3_ENDPOINT=$MICA_ENDPOINT RCLONE_S3_LIST_URL_ENCODE=true
unset AWS_CA_BUNDLE
head -c 11M /dev/urandom >tree/large
rclone sync tree :s3:rclone
rm tree/notes; mkdir tree/notes; echo text >tree/notes/today
rclone sync tree :s3:rclone
rclone check tree :s3:rclone
rclone sync :s3:rclone back
diff -r tree back
rclone purge :s3:rclone`)
}

func editWithS3cmd(t *testing.T, m *Mica, dir string) {
	testkit.NeedProgram(t, "s3cmd")
	configuration := fmt.Sprintf("[default]\nhost_base = %s\nhost_bucket = %[1]s\nuse_https = False\nbucket_location = %s\n", m.HTTP, Region)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "s3cfg"), []byte(configuration), 0o600))
	m.runIn(dir, "sh", "-exc", `
export S3CMD_CONFIG=s3cfg
head -c 6M /dev/urandom >file
s3cmd mb s3://s3cmd
s3cmd put --multipart-chunk-size-mb=5 file s3://s3cmd/first
s3cmd cp s3://s3cmd/first s3://s3cmd/second
s3cmd mv s3://s3cmd/second 's3://s3cmd/first/a b+c'
s3cmd modify --add-header=Cache-Control:max-age=60 's3://s3cmd/first/a b+c'
s3cmd get 's3://s3cmd/first/a b+c' back
cmp file back`)
	m.Python(withS3 + `
assert [o["Key"] for o in s3.list_objects_v2(Bucket="s3cmd")["Contents"]] == ["first", "first/a b+c"]
assert s3.head_object(Bucket="s3cmd", Key="first/a b+c")["CacheControl"] == "max-age=60"`)
}

// uploadPage sends a presigned PUT, which needs a preflight, and submits an HTML form with a file. It gets a JSON object
// with the URL "put" and the presigned "form".
const uploadPage = `<!doctype html><meta charset="utf-8">
<form method="post" enctype="multipart/form-data"><input type="file" name="file"></form><button onclick="document.forms[0].submit()">Send</button>
<script>
const signed = %s, form = document.forms[0];
form.action = signed.form.url;
for (const [name, value] of Object.entries(signed.form.fields)) form.prepend(Object.assign(document.createElement("input"), {name, value}));
const put = () => fetch(signed.put, {method: "PUT", body: "by PUT", headers: {"Content-Type": "text/x-note"}})
	.then((r) => r.status + " " + (r.headers.get("ETag") !== null), () => "blocked");
</script>`

func uploadFromBrowser(t *testing.T, m *Mica, dir string) {
	pages, arrived := http.NewServeMux(), make(chan string, 1)
	site := httptest.NewServer(pages)
	defer site.Close()
	signed := m.Python(withS3 + fmt.Sprintf(`
s3.create_bucket(Bucket="browser")
redirect = {"success_action_redirect": %q}
print(json.dumps({
    "put": s3.generate_presigned_url("put_object", {"Bucket": "browser", "Key": "put é", "ContentType": "text/x-note"}),
    "form": s3.generate_presigned_post("browser", "form/${filename}", redirect, [redirect, ["content-length-range", 1, 100]])}))`, site.URL+"/done"))
	pages.HandleFunc("/upload", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, uploadPage, signed) })
	pages.HandleFunc("/done", func(_ http.ResponseWriter, r *http.Request) { arrived <- r.URL.Query().Get("key") })

	b := m.Browser()
	b.Do(chromedp.Navigate(site.URL + "/upload"))
	put := func(want string) {
		t.Helper()
		var got string
		b.Do(browserkit.Evaluate("put()", &got, browserkit.AwaitPromise))
		if got != want {
			t.Errorf("the PUT's result is %q, want %q", got, want)
		}
	}
	put("blocked")
	m.Python(withS3 + fmt.Sprintf(`
rule = {"AllowedOrigins": [%q], "AllowedMethods": ["PUT"], "AllowedHeaders": ["content-type"], "ExposeHeaders": ["ETag"]}
s3.put_bucket_cors(Bucket="browser", CORSConfiguration={"CORSRules": [rule]})`, site.URL))
	put("200 true")

	file := filepath.Join(dir, "my é.txt")
	require.NoError(t, os.WriteFile(file, []byte("by form"), 0o600))
	b.Do(chromedp.SetUploadFiles(chromedp.CSS("[type=file]"), []string{file}), chromedp.Click(chromedp.CSS("button")))
	testkit.Wait(t, patience, "the redirect after the form", func() bool { return len(arrived) > 0 })
	if key := <-arrived; key != "form/my é.txt" {
		t.Errorf("the redirect names the key %q", key)
	}
	m.Python(withS3 + `
for key, body in ("put é", b"by PUT"), ("form/my é.txt", b"by form"):
    assert s3.get_object(Bucket="browser", Key=key)["Body"].read() == body`)
}
