package e2e

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// twoDisks describes a Windows machine whose boot disk is the second file.
const twoDisks = `<?xml version="1.0" encoding="UTF-8"?>
<Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1" xmlns:vmw="http://www.vmware.com/schema/ovf"
    xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData">
  <References><File ovf:href="data.vmdk" ovf:id="file1"/><File ovf:href="system.vmdk" ovf:id="file2"/></References>
  <DiskSection><Disk ovf:diskId="vmdisk1" ovf:fileRef="file1"/><Disk ovf:diskId="vmdisk2" ovf:fileRef="file2"/></DiskSection>
  <VirtualSystem ovf:id="server">
    <OperatingSystemSection ovf:id="1" vmw:osType="windows9Server64Guest"/>
    <VirtualHardwareSection>
      <Item><rasd:InstanceID>3</rasd:InstanceID><rasd:ResourceSubType>lsilogicsas</rasd:ResourceSubType><rasd:ResourceType>6</rasd:ResourceType></Item>
      <Item><rasd:AddressOnParent>1</rasd:AddressOnParent><rasd:HostResource>ovf:/disk/vmdisk1</rasd:HostResource><rasd:Parent>3</rasd:Parent><rasd:ResourceType>17</rasd:ResourceType></Item>
      <Item><rasd:AddressOnParent>0</rasd:AddressOnParent><rasd:HostResource>ovf:/disk/vmdisk2</rasd:HostResource><rasd:Parent>3</rasd:Parent><rasd:ResourceType>17</rasd:ResourceType></Item>
      <vmw:Config ovf:required="false" vmw:key="firmware" vmw:value="bios"/>
    </VirtualHardwareSection>
  </VirtualSystem>
</Envelope>`

const dataDiskText = "the-second-disk"

// windowsOVA packs a qcow2 disk and a data disk that begins with dataDiskText, and returns the file.
func windowsOVA(t *testing.T, system string) string {
	t.Helper()
	testkit.NeedProgram(t, "qemu-img", "tar")
	dir := t.TempDir()
	data := make([]byte, 4<<20)
	copy(data, dataDiskText)
	// One partition, because the guest waits for /dev/sda1, and Linux may name either disk sda.
	copy(data[446:], "\x00\x00\x00\x00\x83\x00\x00\x00\x00\x08\x00\x00\x00\x08\x00\x00")
	copy(data[510:], "\x55\xaa")
	require.NoError(t, os.WriteFile(filepath.Join(dir, "data.raw"), data, 0o600))
	build := exec.Command("sh", "-ec", `printf %s "$1" > server.ovf
		qemu-img convert -f raw -O vmdk -o subformat=streamOptimized data.raw data.vmdk
		qemu-img convert -f qcow2 -O vmdk -o subformat=streamOptimized "$0" system.vmdk
		tar -cf server.ova server.ovf data.vmdk system.vmdk`, system, twoDisks)
	build.Dir = dir
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return filepath.Join(dir, "server.ova")
}

// passwordBlock is what a guest prints to publish a password to the owner of a key.
func passwordBlock(t *testing.T, key *rsa.PublicKey, password string) string {
	t.Helper()
	//lint:ignore SA1019 EC2 defines the padding
	encrypted, err := rsa.EncryptPKCS1v15(rand.Reader, key, []byte(password))
	require.NoError(t, err)
	return "Password: <Password>\r\n" + base64.StdEncoding.EncodeToString(encrypted) + "\r\n</Password>\r\n"
}

func writePEM(t *testing.T, block *pem.Block) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "key.pem")
	require.NoError(t, os.WriteFile(file, pem.EncodeToMemory(block), 0o600))
	return file
}

// createRSAKey creates the key pair "windows", and returns its private key and a file with it.
func (m *Mica) createRSAKey(t *testing.T) (*rsa.PrivateKey, string) {
	t.Helper()
	var pair struct{ KeyMaterial string }
	m.MustAWS(&pair, "ec2", "create-key-pair", "--key-name", "windows")
	block, _ := pem.Decode([]byte(pair.KeyMaterial))
	key, err := x509.ParsePKCS1PrivateKey(block.Bytes)
	require.NoError(t, err)
	return key, writePEM(t, block)
}

// userOutput runs a mica command that uses the API, and returns its standard output.
func (m *Mica) userOutput(t *testing.T, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), m.Bin, args...)
	var stderr strings.Builder
	cmd.Env, cmd.Stderr = append(m.Env(), "HOME="+m.Dir, "XDG_CACHE_HOME="+m.Dir, "SUDO_USER="), &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("mica %s: %v\n%s", strings.Join(args, " "), err, &stderr)
	}
	return strings.TrimSpace(string(out))
}

// The guest is Linux, which plays Windows' part: it has the drivers for compatible hardware, and prints a password.
//
//testrun:covers internal/test/diskfile
func TestAWindowsOVAWithTwoDisks(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	testkit.NeedRoot(t)
	ova := windowsOVA(t, guestimg.TinyGeneric(t))
	web := httptest.NewServer(http.FileServer(http.Dir(filepath.Dir(ova))))
	defer web.Close()
	m := Start(t, Options{Flags: []string{"--accel", guestimg.Accel(t), "--image-reach", "127.0.0.1"}})

	m.MustAWS(nil, "ec2", "import-image", "--disk-containers", "Format=OVA,Url="+web.URL+"/server.ova",
		"--tag-specifications", "ResourceType=import-image-task,Tags=[{Key=mica:image-name,Value=by-api}]")
	byCommand := strings.TrimSpace(m.CLI("image", "import", ova))
	images := []string{m.awaitImage("by-api").ID, byCommand, m.userOutput(t, "image", "upload", ova, "--name", "uploaded")}
	for _, id := range images {
		if i := m.image(id); i.State != "available" || i.Platform != "windows" || len(i.Devices) != 1 || i.HardwareSet() != "compatible" {
			t.Errorf("the imported image: %+v", i)
		}
	}

	const password = "correct-horse-7"
	key, keyFile := m.createRSAKey(t)
	script := UserData(fmt.Sprintf(`on_port() { until ls -l /sys/block | grep -q "/ata$1/"; do sleep 1; done; ls -l /sys/block | sed -n "s,.*/ata$1/.*/,,p"; }
		echo "first disk: $(($(cat /sys/block/$(on_port 1)/size) * 512)), second disk: $(head -c %d /dev/$(on_port 2))"
		printf %%s '%s'`, len(dataDiskText), passwordBlock(t, &key.PublicKey, password)))
	var id string
	for n, image := range images {
		mac := fmt.Sprintf("00:50:56:00:00:%02x", n)
		id = m.Run("--image-id", image, "--instance-type", "t3.nano", "--key-name", "windows", "--user-data", script,
			"--cpu-options", "CoreCount=1,ThreadsPerCore=1",
			"--tag-specifications", "ResourceType=network-interface,Tags=[{Key=mica:mac,Value="+mac+"}]")
		m.WaitConsole(id, `(?s)nic=e1000e.*mac `+mac+`.*first disk: 8589934592, second disk: `+dataDiskText, 8*patience)
	}
	decrypted := func() string {
		return m.query("PasswordData", "ec2", "get-password-data", "--instance-id", id, "--priv-launch-key", keyFile)
	}
	if got := m.userOutput(t, "password", id, "-i", keyFile, "--wait"); got != password || decrypted() != password {
		t.Errorf("mica decrypted %q and the AWS CLI %q, want %q", got, decrypted(), password)
	}

	m.MustAWS(nil, "ec2", "stop-instances", "--instance-ids", id, "--force")
	m.WaitState(id, "stopped")
	m.must("ModifyInstanceAttribute", "InstanceId", id, "UserData.Value", base64.StdEncoding.EncodeToString([]byte(UserData("true"))))
	logs, _ := filepath.Glob(filepath.Join(m.Dir, "data", "instances", id, "console.log*"))
	for _, log := range logs {
		_ = os.Remove(log)
	}
	m.Stop()
	m.Up()
	m.MustAWS(nil, "ec2", "start-instances", "--instance-ids", id)
	m.WaitState(id, "running")
	if got := decrypted(); got != password {
		t.Errorf("after a restart without the console's log, the password is %q", got)
	}
}
