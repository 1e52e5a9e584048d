package hosttest

import (
	"testing"

	efs "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestFileSystemUnderSystemd covers what `mica lab` lacks: Debian 13's kernel, Ganesha and QEMU, and a server in its own unit.
//
//testrun:takes 12m
func TestFileSystemUnderSystemd(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "efs-host")

	// The client is the host's own kernel, inside the mount target's namespace.
	var id, eni string
	mount := func(t *testing.T) {
		h.run(t, `until ip -n mica-%s link set lo up; do sleep 3; done; mkdir -p /run/files
			nsenter --net=/run/netns/mica-%[1]s mount -t nfs4 -o nfsvers=4.1,noresvport,retry=10 127.0.0.1:/ /run/files`, eni)
	}

	h.runSteps(t, []step{
		{"boot", h.boot},
		{"install", h.install},
		{"start", h.startService},
		{"create", func(t *testing.T) {
			h.run(t, "systemctl disable --now nfs-ganesha rpcbind rpcbind.socket")
			size := []*efs.Tag{{Key: new("mica:size"), Value: new("1G")}}
			id = *harness.Must(t, h.api(), &efs.CreateFileSystemRequest{CreationToken: new("a"), Encrypted: new(true), Tags: size}).FileSystemId
			subnet := harness.Member(h.ec2(t, "DescribeSubnets"), "subnetId")
			eni = *harness.Must(t, h.api(), &efs.CreateMountTargetRequest{FileSystemId: &id, SubnetId: &subnet}).NetworkInterfaceId
			mount(t)
			const use = "cd /run/files; mkdir d; echo a >d/a; chown 1234:99 d/a; chmod 640 d/a; ln -s d/a link; stat -Lc '%%u:%%g %%a' link"
			expect(t, "the owner and the mode", h.run(t, use), "1234:99 640")
		}},
		{"crash", func(t *testing.T) {
			const crash = `cd /run/files; exec 3>log; flock 3; echo a >&3; kill -9 $(pidof ganesha.nfsd); echo b >&3; sync log
				flock -n log true || cat log`
			expect(t, "the locked file", h.run(t, crash), "a\nb")
		}},
		{"restart", func(t *testing.T) {
			before := h.run(t, "pidof ganesha.nfsd")
			expect(t, "Ganesha's process", h.run(t, "systemctl restart mica; pidof ganesha.nfsd"), before)
		}},
		{"backup", func(t *testing.T) {
			h.run(t, "mica backup on /srv/backups; mica backup now; mica backup now")
			expect(t, "failed backup jobs", h.run(t, "journalctl -u mica | sed -n '/backup job\\|retrying a snapshot/p'"), "")
		}},
		{"power cut", func(t *testing.T) {
			h.run(t, "echo hello >/run/files/b; mv /run/files/b /run/files/c")
			h.cutPower(t)
			h.start(t)
			h.awaitBoot(t)
			h.awaitService(t)
			mount(t)
			expect(t, "the file", h.run(t, "cat /run/files/c; umount /run/files"), "hello")
		}},
		{"down", func(t *testing.T) {
			expect(t, "what is left", h.run(t, "systemctl stop mica; mica down >/dev/null 2>&1; udevadm settle; losetup -l; pgrep 'ganesha|qemu-storage' || true"), "")
		}},
	})
}
