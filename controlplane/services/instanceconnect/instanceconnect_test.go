package instanceconnect_test

import (
	"bytes"
	"encoding/base64"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/instanceconnect"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJmZx0Zc9Q6mS0o0c9VJ0Uj7YyqQwKcT1R5yGJ6mZl0w"

// running launches an instance and lets it come up.
func running(t *testing.T, c *servicetest.Cloud) string {
	t.Helper()
	id := c.CLI(servicetest.Account, "ec2", "run-instances", "--image-id", servicetest.Image, "--instance-type", "t3.nano", "--query", "Instances[0].InstanceId", "--output", "text")
	err := c.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		i := store.Instances.Get(tx, id)
		if i == nil {
			return errors.New("nothing was launched")
		}
		return errors.Join(lifecycle.ReportVolume(tx, "host-1", lifecycle.VolumeReport{ID: i.RootVolume, State: "created"}),
			lifecycle.ReportBoot(tx, "host-1", lifecycle.BootReport{Instance: id, Epoch: i.Epoch, Phase: model.PhaseRunning}))
	})
	require.NoError(t, err)
	return id
}

// TestKeysReachTheGuest checks that a key sent by Amazon's client reaches the guest and expires after a minute. Its
// signature must pass each OpenSSL step that the guest's package runs.
func TestKeysReachTheGuest(t *testing.T) {
	testkit.NeedProgram(t, "openssl")
	c := servicetest.New(t, nil)
	id := running(t, c)
	for _, user := range []string{"admin", "deploy"} {
		if got := c.CLI(servicetest.Account, "ec2-instance-connect", "send-ssh-public-key", "--instance-id", id, "--instance-os-user", user, "--ssh-public-key", key+" me@home", "--query", "Success"); got != "true" {
			t.Error(got)
		}
	}
	ca, err := pki.Open(t.TempDir())
	require.NoError(t, err)
	s, v := &instanceconnect.Signer{Authority: ca, Domain: "amazonaws.com"}, c.DB.Stale()
	got, err := s.ForGuest(v, store.Instances.Get(v, id), time.Now())
	if err != nil || len(got.Keys) != 2 || len(got.Staples) != 1 {
		t.Fatalf("%+v, %v", got, err)
	}
	dir := t.TempDir()
	write := func(name string, b []byte) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), b, 0o600))
	}
	openssl := func(want string, args ...string) {
		t.Helper()
		cmd := exec.Command("openssl", args...)
		cmd.Dir = dir
		if out, err := cmd.Output(); err != nil || !strings.Contains(string(out), want) {
			t.Errorf("openssl %s: %v\n%s", strings.Join(args, " "), err, out)
		}
	}
	leaf, root, _ := bytes.Cut(got.Chain, []byte("-----END CERTIFICATE-----\n"))
	write("leaf.pem", append(leaf, "-----END CERTIFICATE-----\n"...))
	write("root.pem", root)
	for print, staple := range got.Staples {
		write(print, staple)
		openssl("="+strings.Join(pairs(print), ":"), "x509", "-noout", "-fingerprint", "-sha1", "-in", "leaf.pem")
		openssl("leaf.pem: good", "ocsp", "-no_nonce", "-issuer", "root.pem", "-cert", "leaf.pem", "-VAfile", "root.pem", "-respin", print)
	}
	openssl("leaf.pem: OK", "verify", "-x509_strict", "-CAfile", "root.pem", "leaf.pem")
	openssl("managed-ssh-signer."+servicetest.Region+".amazonaws.com", "x509", "-noout", "-subject", "-in", "leaf.pem")

	said, sig, _ := strings.Cut(got.Keys["admin"], key+"\n")
	for _, want := range []string{"#Instance=" + id, "#Caller=arn:aws:iam::" + servicetest.Account + ":root", "#Timestamp=", "#Request="} {
		if !strings.Contains(said, want) {
			t.Errorf("%q lacks %s", said, want)
		}
	}
	raw, err := base64.StdEncoding.DecodeString(strings.TrimSpace(sig))
	if err != nil || !strings.HasSuffix(sig, "\n\n") {
		t.Errorf("%q: %v", sig, err)
	}
	write("said", []byte(said+key+"\n"))
	write("sig", raw)
	cmd := exec.Command("openssl", "x509", "-noout", "-pubkey", "-in", "leaf.pem")
	cmd.Dir = dir
	pub, _ := cmd.Output()
	write("key.pem", pub)
	openssl("Verified OK", "dgst", "-sha256", "-sigopt", "rsa_padding_mode:pss", "-sigopt", "rsa_pss_saltlen:32", "-verify", "key.pem", "-signature", "sig", "said")

	if got, err := s.ForGuest(v, store.Instances.Get(v, id), time.Now().Add(instanceconnect.Life)); err != nil || len(got.Keys) != 0 || got.Chain != nil {
		t.Errorf("a minute later: %+v, %v", got, err)
	}
}

func pairs(s string) (out []string) {
	for ; len(s) > 1; s = s[2:] {
		out = append(out, s[:2])
	}
	return out
}

// TestRefusals checks that each refusal gives its reason with the service's own error code.
func TestRefusals(t *testing.T) {
	c := servicetest.New(t, nil)
	c.Boto(servicetest.Account, `
import boto3, sys
from botocore.exceptions import ClientError
id, key = sys.argv[1:]
eic, ec2 = boto3.client("ec2-instance-connect"), boto3.client("ec2")
def refused(want, call, **q):
    try: call(**q)
    except ClientError as e:
        assert e.response["Error"]["Code"] == want, e
        return
    raise Exception(want + " is missing")
send = dict(InstanceId=id, InstanceOSUser="admin", SSHPublicKey=key)
assert eic.send_ssh_public_key(**send, AvailabilityZone="eu-central-1a")["Success"]
refused("InvalidArgsException", eic.send_ssh_public_key, **{**send, "AvailabilityZone": "eu-central-1b"})
refused("InvalidArgsException", eic.send_ssh_public_key, **{**send, "InstanceOSUser": "a/b"})
refused("InvalidArgsException", eic.send_ssh_public_key, **{**send, "SSHPublicKey": key + "\n" + key})
refused("InvalidArgsException", eic.send_ssh_public_key, **{**send, "SSHPublicKey": "x" * 100})
refused("EC2InstanceNotFoundException", eic.send_ssh_public_key, **{**send, "InstanceId": "i-0123456789abcdef0"})
serial = dict(InstanceId=id, SSHPublicKey=key)
assert ec2.get_serial_console_access_status()["SerialConsoleAccessEnabled"]
assert eic.send_serial_console_ssh_public_key(**serial)["Success"]
ec2.disable_serial_console_access()
assert not ec2.get_serial_console_access_status()["SerialConsoleAccessEnabled"]
refused("SerialConsoleAccessDisabledException", eic.send_serial_console_ssh_public_key, **serial)
ec2.enable_serial_console_access()
ec2.stop_instances(InstanceIds=[id])
refused("EC2InstanceStateInvalidException", eic.send_ssh_public_key, **send)
`, running(t, c), key)
}
