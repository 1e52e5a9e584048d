package e2e

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Data on encrypted volumes never appears as plaintext in a file of the host. It is readable after a detach, on another
// guest, and in a volume created from a snapshot. A disabled key blocks new attachments, but does not affect running
// guests.
//
//testrun:covers controlplane/compute/envelope controlplane/services/kms
func TestEncryptedVolumes(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	m := real(t)
	ami := m.ImportTiny()
	var key struct {
		KeyMetadata struct{ KeyId, Arn string }
	}
	m.MustAWS(&key, "kms", "create-key", "--description", "disks")
	root := fmt.Sprintf(`[{"DeviceName":"/dev/xvda","Ebs":{"Encrypted":true,"KmsKeyId":%q}}]`, key.KeyMetadata.KeyId)
	a := m.Run("--image-id", ami, "--instance-type", "t3.nano", "--block-device-mappings", root)
	b := m.Run("--image-id", ami, "--instance-type", "t3.nano")
	m.WaitConsole(a, "disk boots=1(?s:.*)MICA-TINY: ready", patience)
	m.WaitConsole(b, "disk boots=1(?s:.*)MICA-TINY: ready", patience)
	zone := m.made("Reservations[0].Instances[0].Placement.AvailabilityZone", "describe-instances", "--instance-ids", a)
	volume := func(args ...string) string {
		return m.made("VolumeId", append([]string{"create-volume", "--availability-zone", zone}, args...)...)
	}
	attach := func(id, to, device string) {
		t.Helper()
		m.MustAWS(nil, "ec2", "wait", "volume-available", "--volume-ids", id)
		m.MustAWS(nil, "ec2", "attach-volume", "--volume-id", id, "--instance-id", to, "--device", device)
		testkit.Wait(t, patience, id+" to be attached", func() bool {
			return m.made("Volumes[0].Attachments[0].State", "describe-volumes", "--volume-ids", id) == "attached"
		})
	}
	detach := func(id string) {
		t.Helper()
		m.MustAWS(nil, "ec2", "detach-volume", "--volume-id", id)
		m.MustAWS(nil, "ec2", "wait", "volume-available", "--volume-ids", id)
	}
	// The guest generates the text itself, because typed input appears in the console log.
	disk := func(id string) string {
		return "/dev/$(cd /sys/class/block && grep -l '^" + strings.ReplaceAll(id, "-", "") + "' */serial | cut -d/ -f1)"
	}
	const words = "readable-42-words"
	write := func(in, id string) {
		t.Helper()
		m.console(t, in, "echo readable-$((6*7))-words | dd of="+disk(id)+" conv=fsync 2>/dev/null && echo wrote-$((1+1)) "+id+"\n")
		m.WaitConsole(in, "wrote-2 "+id, patience)
	}
	read := func(in, id string) {
		t.Helper()
		m.console(t, in, "echo "+id+" has $(head -n 1 "+disk(id)+")\n")
		m.WaitConsole(in, id+" has "+words, patience)
	}
	inClear := func(pattern string) bool {
		t.Helper()
		files, _ := filepath.Glob(filepath.Join(m.Dir, "data", pattern))
		if len(files) == 0 {
			t.Fatalf("there is no %s", pattern)
		}
		for _, f := range files {
			content, err := os.ReadFile(f)
			require.NoError(t, err)
			if bytes.Contains(content, []byte(words)) {
				return true
			}
		}
		return false
	}
	secret, plain := volume("--size", "1", "--encrypted", "--kms-key-id", key.KeyMetadata.Arn), volume("--size", "1")
	attach(secret, a, "/dev/sdf")
	attach(plain, a, "/dev/sdg")
	write(a, secret)
	write(a, plain)
	if !inClear("volumes/" + plain + ".qcow2") {
		t.Error("what is written to a plain volume is not found: the next line says nothing")
	}
	if inClear("volumes/" + secret + ".qcow2") {
		t.Error("what is written to an encrypted volume is in its file in clear")
	}
	snapshot := m.made("SnapshotId", "create-snapshot", "--volume-id", secret)
	m.MustAWS(nil, "ec2", "wait", "snapshot-completed", "--snapshot-ids", snapshot)
	again := volume("--snapshot-id", snapshot)
	detach(secret)
	attach(secret, b, "/dev/sdf")
	attach(again, b, "/dev/sdg")
	read(b, secret)
	read(b, again)
	if inClear("volumes/" + again + ".qcow2") {
		t.Error("a volume of an encrypted snapshot is in clear")
	}

	// The host does not store its part of the key, so it asks the server again after a restart.
	m.Kill()
	m.Up()
	detach(again)
	m.MustAWS(nil, "kms", "disable-key", "--key-id", key.KeyMetadata.KeyId)
	if _, err := m.AWS("ec2", "attach-volume", "--volume-id", again, "--instance-id", a, "--device", "/dev/sdf"); err == nil || !strings.Contains(err.Error(), "InvalidKMSKey.InvalidState") {
		t.Errorf("attached under a disabled key: %v", err)
	}
	read(b, secret)
	m.MustAWS(nil, "kms", "enable-key", "--key-id", key.KeyMetadata.KeyId)
	attach(again, a, "/dev/sdf")
	read(a, again)

	// An instance with an encrypted root volume can start again.
	m.MustAWS(nil, "ec2", "stop-instances", "--instance-ids", a)
	m.WaitState(a, "stopped")
	m.MustAWS(nil, "ec2", "start-instances", "--instance-ids", a)
	m.WaitConsole(a, "disk boots=2(?s:.*)MICA-TINY: ready", patience)
}
