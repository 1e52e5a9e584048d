package e2e

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// lvmDisk is a script for guestfish. The Debian guest has no LVM tools, so it gets this disk ready-made.
const lvmDisk = `sparse %s 64M
run
part-disk /dev/sda gpt
pvcreate /dev/sda1
vgcreate data /dev/sda1
lvcreate home data 32
mkfs ext4 /dev/data/home
mount /dev/data/home /
write /note "on LVM"
`

// guestFiles fills the encrypted volume. Its file system stays mounted, so the backup has a journal to replay.
const guestFiles = `disk=/dev/$(lsblk -dnbo NAME,SIZE | awk '$2 == 2147483648 && $1 != "vda" {print $1}')
mkfs.ext4 -q -L secrets $disk && mount $disk /srv && cd /srv
printf 'LABEL=secrets /srv ext4 nofail\n/dev/mapper/data-home /mnt ext4 nofail\nLABEL=gone /media ext4 nofail\n' >> /etc/fstab
mkdir -p docs/deep && echo secret > docs/deep/plan && ln docs/deep/plan docs/hard && ln -s /etc docs/etc && mkfifo docs/pipe
echo odd > "docs/$(printf 'a\n!b\033[2J\377 "|')" && echo markup > 'docs/<img src=x>'
head -c 9000000 /dev/urandom > big && sha256sum < big > sum
sync && echo MICA-TEST: written > /dev/ttyS0
`

// TestFilesFromABackup reads a backup of a running Debian guest with three volumes, with the command and in the console.
//
//testrun:takes 8m
//testrun:covers hostagent/storage/guestfiles
func TestFilesFromABackup(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	env, m, out := guestimg.ApplianceEnv(t), real(t), t.TempDir()
	m.Stop()
	maps.Copy(m.Extra, env)
	m.Up()

	prepare := exec.Command("guestfish")
	prepare.Stdin, prepare.Stderr = strings.NewReader(fmt.Sprintf(lvmDisk, out+"/lvm.raw")), t.Output()
	prepare.Env = append(os.Environ(), "LIBGUESTFS_BACKEND_SETTINGS=force_"+guestimg.Accel(t))
	for name, value := range env {
		prepare.Env = append(prepare.Env, name+"="+value)
	}
	require.NoError(t, prepare.Run())
	image := strings.TrimSpace(m.CLI("image", "import", out+"/lvm.raw", "--name", "lvm", "--root-size", "1"))
	lvm := m.made("Images[0].BlockDeviceMappings[0].Ebs.SnapshotId", "describe-images", "--image-ids", image)

	id := m.Run("--image-id", m.ImportDebian(), "--instance-type", "t2.small", "--user-data", UserData(guestFiles),
		"--tag-specifications", "ResourceType=instance,Tags=[{Key=Name,Value=web}]", "--block-device-mappings",
		"DeviceName=/dev/sdf,Ebs={SnapshotId="+lvm+"}", "DeviceName=/dev/sdg,Ebs={VolumeSize=2,Encrypted=true}")
	m.WaitConsole(id, "MICA-TEST: written", 3*patience)
	encrypted := m.made("Volumes[?Encrypted].VolumeId | [0]", "describe-volumes")
	m.CLI("backup", "on", filepath.Join(m.Dir, "backups"))
	m.CLI("backup", "now")
	m.MustAWS(nil, "ec2", "stop-instances", "--force", "--instance-ids", id)

	files := func(args ...string) string { return m.CLI(append([]string{"backup", "files"}, args...)...) }
	contains := func(got string, want ...string) {
		t.Helper()
		for _, w := range want {
			if !strings.Contains(got, w) {
				t.Errorf("want %q in:\n%s", w, got)
			}
		}
	}
	read := func(name string) string {
		content, err := os.ReadFile(filepath.Join(out, name))
		require.NoError(t, err)
		return string(content)
	}
	appliances := func() string {
		list, _ := exec.Command("pgrep", "-u", "nobody", "-f", m.Dir+".*guestfs").Output()
		return string(list)
	}

	// Paths are as the guest saw them.
	top := files("web")
	t.Log(top)
	contains(top, "etc", "/dev/data/home", encrypted, "/srv")
	first := appliances()
	contains(files("web", "/etc/os-release", "--to", "-"), "Debian")
	contains(files(id, "/mnt/note", "--to", "-"), "on LVM")
	contains(files(id, "/note", "--filesystem", "/dev/data/home", "--to", "-"), "on LVM")
	contains(files(id, "/srv/docs"), "a?!b?[2J")

	files(id, "/srv/big", "--to", out+"/big")
	contains(files(id, "/srv/sum", "--to", "-"), fmt.Sprintf("%x", sha256.Sum256([]byte(read("big")))))
	files(id, "/srv/docs", "--to", out+"/docs")
	contains(read("docs/deep/plan")+read("docs/hard")+read("docs/a\n!b\x1b[2J\xff \"|"), "secret\nsecret\nodd\n")
	contains(files(id, "/srv/docs/a\n!b\x1b[2J\xff \"|", "--to", "-"), "odd")
	files(id, "/srv/docs/etc/default", "--to", out+"/default") // the link leads to the guest's /etc
	contains(read("default/grub"), "GRUB")

	for want, args := range map[string][]string{
		"realpath: /nothing: No such file": {id, "/nothing"},
		"already exists":                   {id, "/srv/sum", "--to", out + "/big"},
		"not a regular file":               {id, "/srv/docs/pipe", "--to", out + "/pipe"},
		"choose from /dev/data":            {id, "--filesystem", "/dev/sdz"},
		"No matching backup":               {id, "--at", "2020-01-01T00:00"},
	} {
		said, _ := m.tryCLI(append([]string{"backup", "files"}, args...)...)
		contains(said, want)
	}

	o := newOwner(t, m)
	downloads := o.Saves()
	open := func(name string) { o.Do(chromedp.Click(`//td/a[.="` + name + `"]`)) }
	o.open("Backups")
	o.Click("Restore…")
	o.ClickInRow(id, "Files")
	open("srv")
	open("docs")
	o.Sees("<img src=x>")
	o.Inspect("page backup files")
	o.ClickInRow("hard", "Download")
	contains(o.downloaded(downloads+"/hard"), "secret")
	o.ClickInRow("deep", "Download")
	contains(o.downloaded(downloads+"/deep.tar"), "./plan")
	o.Click("Parent folder")
	o.Sees("lost+found")
	testkit.Wait(t, patience, "the download in the audit trail", func() bool {
		return strings.Contains(m.MustAWS(nil, "cloudtrail", "lookup-events"), "deep.tar")
	})
	if now := appliances(); now != first || len(strings.Fields(now)) != 1 {
		t.Errorf("the appliances were %q, and are %q", first, now)
	}

	// One volume has no operating system, and its appliance replaces the first.
	var l backup.Listing
	require.NoError(t, json.Unmarshal([]byte(files(encrypted, "--json")), &l))
	if !slices.ContainsFunc(l.Entries, func(f backup.File) bool { return f.Name == "big" && f.Size == 9000000 }) {
		t.Errorf("%+v", l)
	}
	m.Stop()
	testkit.Wait(t, patience, "the appliance to end with the agent", func() bool { return appliances() == "" })

	m.Extra["PATH"] = pathWithout(t, "guestfish")
	m.Up()
	testkit.Wait(t, patience, "the advice to install libguestfs", func() bool {
		said, _ := m.tryCLI("backup", "files", id)
		return strings.Contains(said, "apt install guestfish")
	})
}

// pathWithout returns a directory with links to all programs on the PATH except one.
func pathWithout(t *testing.T, program string) string {
	dir := t.TempDir()
	for _, from := range filepath.SplitList(os.Getenv("PATH")) {
		entries, _ := os.ReadDir(from)
		for _, e := range entries {
			_ = os.Symlink(filepath.Join(from, e.Name()), filepath.Join(dir, e.Name())) // the first of a name wins
		}
	}
	require.NoError(t, os.Remove(filepath.Join(dir, program)))
	return dir
}
