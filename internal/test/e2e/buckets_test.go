package e2e

import (
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// absentBucketSettings are the actions of S3 that never succeed. TestBucketsByBoto checks their errors.
var absentBucketSettings = []string{"GetBucketWebsite", "GetBucketReplication"}

func TestBucketsByBoto(t *testing.T) {
	m := Start(t, Options{Sim: true})
	client := fmt.Sprintf(`
import io, socket, urllib.request, urllib.error
resolve = socket.getaddrinfo
socket.getaddrinfo = lambda host, *rest, **named: resolve("127.0.0.1", *rest, **named)
s3 = boto3.client("s3", endpoint_url=%q, verify=%q, config=Config(s3={"addressing_style": "virtual"}, proxies={}))
large = bytes(range(256)) * 40000
`, "https://"+strings.Replace(m.HTTPS, "127.0.0.1", "api.mica.internal", 1), filepath.Join(m.Dir, "data/pki/ca.pem"))
	m.Python(client + `
s3.create_bucket(Bucket="files")
s3.upload_fileobj(io.BytesIO(large), "files", "large", {"Metadata": {"owner": "web"}})
s3.copy({"Bucket": "files", "Key": "large"}, "files", "healthz")
s3.put_object(Bucket="files", Key="a b+ü", Body=b"chunked", ChecksumAlgorithm="CRC32")
assert "ContentEncoding" not in s3.head_object(Bucket="files", Key="a b+ü")

def status(url, **more):
    try:
        return urllib.request.urlopen(urllib.request.Request(url, headers={"Accept": "text/html"}, **more)).read()
    except urllib.error.HTTPError as e:
        return e.code
session = sts.get_session_token()["Credentials"]
for version in "s3", "s3v4":
    signer = boto3.client("s3", endpoint_url=os.environ["MICA_ENDPOINT"], config=Config(signature_version=version),
        aws_access_key_id=session["AccessKeyId"], aws_secret_access_key=session["SecretAccessKey"], aws_session_token=session["SessionToken"])
    url = signer.generate_presigned_url("get_object", {"Bucket": "files", "Key": "a b+ü", "ResponseContentType": "text/plain"})
    got = [status(url), status(url + "&tagging"), status(url + "&attributes"), status(url, method="DELETE")]
    assert got == [b"chunked", 403, 403, 403], (url, got)

fails("NoSuchCORSConfiguration", s3.get_bucket_cors, Bucket="files")
fails("NoSuchWebsiteConfiguration", s3.get_bucket_website, Bucket="files")
fails("ReplicationConfigurationNotFoundError", s3.get_bucket_replication, Bucket="files")
fails("ObjectLockConfigurationNotFoundError", s3.get_object_lock_configuration, Bucket="files")
fails("ServerSideEncryptionConfigurationNotFoundError", s3.get_bucket_encryption, Bucket="files")

import urllib3
for version in "s3", "s3v4":
    signer = boto3.client("s3", endpoint_url=os.environ["MICA_ENDPOINT"], config=Config(signature_version=version))
    form = signer.generate_presigned_post("files", "forms/${filename}")
    assert urllib3.PoolManager().request("POST", form["url"], fields={**form["fields"], "file": ("a.txt", version)}).status == 204
    assert signer.get_object(Bucket="files", Key="forms/a.txt")["Body"].read() == version.encode()
    signer.delete_object(Bucket="files", Key="forms/a.txt")
`)
	m.Kill()
	m.Up()
	m.Python(client + `
assert [o["Key"] for o in s3.list_objects_v2(Bucket="files")["Contents"]] == ["a b+ü", "healthz", "large"]
assert s3.get_object(Bucket="files", Key="healthz")["Body"].read() == large
assert s3.head_object(Bucket="files", Key="large")["Metadata"] == {"owner": "web"}
`)
}

// clientIn returns a command that runs in a directory, with this cloud's keys.
func (m *Mica) clientIn(dir string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(m.t.Context(), args[0], args[1:]...)
	cmd.Dir, cmd.Env = dir, append(m.Env(), "RESTIC_PASSWORD=test", "CHECKPOINT_DISABLE=1", "AWS_CA_BUNDLE=")
	return cmd
}

func (m *Mica) runIn(dir string, args ...string) {
	m.t.Helper()
	if out, err := m.clientIn(dir, args...).CombinedOutput(); err != nil {
		m.t.Fatalf("%v: %v\n%.4000s", args, err, out)
	}
}

// writeTree writes small files into dir/tree.
func writeTree(t *testing.T, dir string, files int) {
	for i := range files {
		folder := filepath.Join(dir, "tree", fmt.Sprint("folder ", i%7))
		require.NoError(t, os.MkdirAll(folder, 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(folder, fmt.Sprint(i)), []byte(rand.Text()), 0o600))
	}
}

//testrun:takes 8m
//testrun:covers controlplane/objects
func TestSyncInBoundedMemory(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	m, dir := Start(t, Options{Sim: true}), t.TempDir()
	writeTree(t, dir, 10_000)
	m.runIn(dir, "sh", "-c", "head -c 20M /dev/urandom >tree/large; truncate -s 5G tree/large; echo end >>tree/large")
	for _, step := range []string{"mb s3://files", "sync --only-show-errors tree s3://files", "sync --only-show-errors s3://files back"} {
		m.runIn(dir, append([]string{"aws", "--endpoint-url", "http://" + m.HTTP, "s3"}, strings.Fields(step)...)...)
	}
	m.runIn(dir, "diff", "-rq", "tree", "back")
	engine, err := exec.Command("pgrep", "-P", fmt.Sprint(m.process.Pid()), "-f", "mica objects").Output()
	require.NoError(t, err)
	for name, pid := range map[string]string{"server": fmt.Sprint(m.process.Pid()), "engine": strings.TrimSpace(string(engine))} {
		status, _ := os.ReadFile("/proc/" + pid + "/status")
		_, rest, _ := strings.Cut(string(status), "VmHWM:")
		var peak int
		if _, err := fmt.Sscan(rest, &peak); err != nil || peak > 512<<10 {
			t.Errorf("the %s used too much memory: %v", name, err)
		}
		t.Logf("the %s's peak memory is %d MiB", name, peak>>10)
	}
}

func TestOwnBucketIsNoPlaceForBackups(t *testing.T) {
	m := Start(t, Options{})
	m.Stop()
	m.Extra["AWS_ACCESS_KEY_ID"], m.Extra["AWS_SECRET_ACCESS_KEY"] = AccessKey, SecretKey
	m.Up()
	m.runIn(t.TempDir(), "aws", "--endpoint-url", "http://"+m.HTTP, "s3", "mb", "s3://backups")

	var out string
	var err error
	testkit.Wait(t, patience, "the host", func() bool {
		out, err = m.asUser("backup", "on", "s3://backups/mica?endpoint=http://"+m.HTTP+"&region="+Region)
		return !strings.Contains(out, "No host")
	})
	if err == nil || !strings.Contains(out, "belongs to this cloud") {
		t.Errorf("%v: %s", err, out)
	}
}
