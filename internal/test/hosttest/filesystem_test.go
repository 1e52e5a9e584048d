package hosttest

import (
	"fmt"
	"strings"
	"testing"

	efs "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestFileSystemUnderSystemd covers what `mica lab` lacks: Debian 13's kernel, Ganesha and QEMU, and a server in its own unit.
func TestFileSystemUnderSystemd(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "efs-host")

	// The client is libnfs, inside the mount target's namespace. It cannot wait for a grace period by itself.
	var id, eni string
	client := func(t *testing.T, command string) (out string) {
		testkit.Wait(t, patience, command, func() bool {
			var err error
			out, err = h.try(fmt.Sprintf("sleep 3; ip -n mica-%s link set lo up && ip netns exec mica-%[1]s timeout 60 %s", eni, command))
			return err == nil
		})
		return strings.TrimSpace(out)
	}
	const file = "'nfs://127.0.0.1//a?version=4'"

	h.runSteps(t, []step{
		{"boot", h.boot},
		{"install", h.install},
		{"start", h.startService},
		{"create", func(t *testing.T) {
			h.run(t, "systemctl disable --now nfs-ganesha rpcbind rpcbind.socket; echo hello >/run/hello")
			size := []*efs.Tag{{Key: new("mica:size"), Value: new("1G")}}
			id = *harness.Must(t, h.api(), &efs.CreateFileSystemRequest{CreationToken: new("a"), Encrypted: new(true), Tags: size}).FileSystemId
			subnet := harness.Member(h.ec2(t, "DescribeSubnets"), "subnetId")
			eni = *harness.Must(t, h.api(), &efs.CreateMountTargetRequest{FileSystemId: &id, SubnetId: &subnet}).NetworkInterfaceId
			client(t, "nfs-cp /run/hello "+file)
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
			client(t, "nfs-cp /run/hello 'nfs://127.0.0.1//b?version=4'")
			h.cutPower(t)
			h.start(t)
			h.awaitBoot(t)
			h.awaitService(t)
			expect(t, "the file", client(t, "nfs-cat 'nfs://127.0.0.1//b?version=4'"), "hello")
		}},
		{"down", func(t *testing.T) {
			expect(t, "what is left", h.run(t, "systemctl stop mica; mica down >/dev/null; udevadm settle; losetup -l; pgrep 'ganesha|qemu-storage' || true"), "")
		}},
	})
}
