package imds

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestDeviceTable(t *testing.T) {
	for _, c := range []struct {
		reason  string
		root    string
		volumes []string
		store   []string
		want    string
	}{
		{"both spellings", "/dev/xvda", []string{"/dev/sdf", "xvdba"}, nil, "volr xvda sda\nvol0 sdf xvdf\nvol1 xvdba sdba\n"},
		{"the root is a whole disk", "/dev/sda1", nil, nil, "volr sda xvda\n"},
		{"a volume has the root's other name", "/dev/sda1", []string{"/dev/xvda"}, nil, "volr sda\nvol0 xvda\n"},
		{"a volume has the name of the root's partition", "/dev/xvda", []string{"/dev/sda1"}, nil, "volr xvda\nvol0 sda1\n"},
		{"a CD has its own name", "/dev/xvda", []string{"/dev/sr0"}, nil, "volr xvda sda\n"},
		{"a path is no name", "/dev/xvda", []string{"/dev/../etc/passwd"}, nil, "volr xvda sda\n"},
		{"the type has two scratch disks", "/dev/xvda", nil, []string{"", "/dev/sdc", "/dev/sdd"}, "volr xvda sda\nephemeral1 sdc xvdc\n"},
		{"a volume has a scratch disk's name", "/dev/xvda", []string{"/dev/xvdb"}, []string{"/dev/sdb"}, "volr xvda sda\nvol0 xvdb sdb\n"},
	} {
		b := &agentpb.Boot{RootVolume: "vol-r", RootDevice: c.root, StoreDisks: 2, StoreDevices: c.store}
		for n, device := range c.volumes {
			b.Disks = append(b.Disks, &agentpb.Disk{VolumeId: "vol-" + string(rune('0'+n)), Device: device})
		}

		if got := string(deviceTable(b)); got != c.want {
			t.Errorf("%s: got %q, want %q", c.reason, got, c.want)
		}
	}
}

func TestOnlyTheInstallerNeedsNoToken(t *testing.T) {
	s, g := newServer(t)
	g.set(testVPC, bootA(required))

	if code, _ := ask(s, addrA, "GET", "/"+devicesPath); code != 401 {
		t.Errorf("the devices without a token: %d", code)
	}
	_, token := ask(s, addrA, "PUT", tokenPath, headerTTL, "60")
	if _, body := ask(s, addrA, "GET", "/"+devicesPath, headerToken, token); body != "vol0123456789abcdef0 sdf xvdf\n" {
		t.Errorf("the devices are %q", body)
	}
	if code, body := ask(s, addrA, "GET", "/"+installerPath); body != string(installer) {
		t.Errorf("the installer without a token: %d", code)
	}
}

func TestTheServersListTheBlockDevices(t *testing.T) {
	s, g := newServer(t)
	g.set(testVPC, bootA(func(m *agentpb.Metadata) { m.Notices = map[string]string{"block-device-mapping/root": "/dev/xvda"} }))

	if _, body := ask(s, addrA, "GET", "/latest/meta-data/block-device-mapping/"); body != "ami\nroot" {
		t.Errorf("the host adds to the servers' list: %q", body)
	}
}

func TestMicasImageHasTheInstaller(t *testing.T) {
	const inImage = "../../../deploy/guests/debian-guest/device-names.sh"
	copied, err := os.ReadFile(inImage)
	require.NoError(t, err)
	if !bytes.Equal(copied, installer) {
		t.Fatalf("%s differs from the installer; run go generate in this package", inImage)
	}

	root := t.TempDir()
	for _, args := range [][]string{{inImage, root}, {"-n", filepath.Join(root, "usr/local/sbin/mica-device-names")}} {
		if out, err := exec.CommandContext(t.Context(), "sh", args...).CombinedOutput(); err != nil {
			t.Fatalf("sh %v: %v: %s", args, err, out)
		}
	}
}
