package imagestore

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestImportFillsAnEmptyConfigDrive(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "sfdisk", "blkid", "xorriso")
	s := open(t)
	for name, c := range map[string]struct {
		partition, content string
		opt                Options
		filled             bool
	}{
		"empty":                {"size=1M,name=config-drive", "", Options{Bootable: true}, true},
		"in use":               {"size=1M,name=config-drive", "the owner's", Options{Bootable: true}, false},
		"too small":            {"size=16K,name=config-drive", "", Options{Bootable: true}, false},
		"another name":         {"size=1M,name=data", "", Options{Bootable: true}, false},
		"a copy between hosts": {"size=1M,name=config-drive", "", Options{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			const start = 1 << 20
			dir := t.TempDir()
			raw, stored, drive := filepath.Join(dir, "raw"), filepath.Join(dir, "stored"), filepath.Join(dir, "drive")
			disk := make([]byte, 8<<20)
			copy(disk[start:], c.content)
			copy(disk[4<<20:], "the root file system")
			require.NoError(t, os.WriteFile(raw, disk, 0o600))
			run(t, "sh", "-c", `printf 'label: gpt\n%s\n' "$1" | sfdisk -q "$0"`, raw, "start=1M,type="+freebsdSlice+","+c.partition)
			run(t, "qemu-img", "convert", "-O", "qcow2", raw, raw+".qcow2")
			want, err := os.ReadFile(raw)
			require.NoError(t, err)

			for _, file := range []string{raw, raw + ".qcow2"} {
				info, err := s.ImportFile(t.Context(), file, c.opt)
				require.NoError(t, err)
				run(t, "qemu-img", "convert", "-O", "raw", info.Path, stored)
				got, err := os.ReadFile(stored)
				require.NoError(t, err)
				if c.filled {
					require.NoError(t, os.WriteFile(drive, got[start:2*start], 0o600))
					clear(got[start : 2*start])
					wantNoCloud(t, drive)
				}
				if string(got) != string(want) {
					t.Errorf("the import of %s changed other parts of the disk", filepath.Base(file))
				}
			}
		})
	}
}

func wantNoCloud(t *testing.T, drive string) {
	t.Helper()
	if label := run(t, "blkid", "-p", "-o", "value", "-s", "LABEL", drive); strings.TrimSpace(label) != "cidata" {
		t.Errorf("the label is %q, want cidata", label)
	}
	file := filepath.Join(t.TempDir(), "user-data")
	run(t, "xorriso", "-osirrox", "on", "-indev", drive, "-extract", "/USER-DATA", file)
	if got, err := os.ReadFile(file); string(got) != configDriveUserData {
		t.Errorf("the user data is %q, %v", got, err)
	}
}

func TestConfigDriveInstallsTheInstancesKey(t *testing.T) {
	testkit.NeedProgram(t, "busybox")
	var config struct {
		Files []struct{ Content string } `yaml:"write_files"`
	}
	require.NoError(t, yaml.Unmarshal([]byte(configDriveUserData), &config))

	for _, key := range []string{"ssh-ed25519 AAAA $(name)\n", ""} {
		imds := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch request := r.Method + " " + r.URL.Path; {
			case request == "PUT /latest/api/token" && r.Header.Get("X-aws-ec2-metadata-token-ttl-seconds") != "":
				fmt.Fprint(w, "token")
			case request == "GET /latest/meta-data/public-keys/0/openssh-key" && r.Header.Get("X-aws-ec2-metadata-token") == "token" && key != "":
				fmt.Fprint(w, key)
			default:
				http.NotFound(w, r)
			}
		}))
		defer imds.Close()
		dir := t.TempDir()
		const request = "nc -w 10 169.254.169.254 80"
		if !strings.Contains(config.Files[0].Content, request) {
			t.Fatalf("the script must contain %q, which the test sends to its own server", request)
		}
		script := strings.NewReplacer(request, "busybox nc "+strings.ReplaceAll(imds.Listener.Addr().String(), ":", " "),
			"/root/", dir+"/", "/etc/ssh/", dir+"/", "/etc/", dir+"/").Replace(config.Files[0].Content)
		require.NoError(t, os.WriteFile(filepath.Join(dir, "rc.local"), []byte(script), 0o600))
		run(t, "sh", filepath.Join(dir, "rc.local"))

		keys, _ := os.ReadFile(filepath.Join(dir, ".ssh", "authorized_keys"))
		sshd, _ := os.ReadFile(filepath.Join(dir, "sshd_config"))
		if string(keys) != key || (len(sshd) > 0) != (key != "") {
			t.Errorf("with the key %q, authorized_keys has %q and sshd_config has %q", key, keys, sshd)
		}
	}
}
