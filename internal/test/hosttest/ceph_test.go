package hosttest

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	cephHost = "ceph-host"
	osdDisk  = "/dev/disk/by-id/virtio-OSD"

	spareUnits = "ceph-osd@1 ceph-osd@2 ceph-mgr@hosttest"
)

// TestCephUnderSystemd covers what `mica lab` lacks: Debian 13's Ceph, its units, ceph-volume and AppArmor.
//
//testrun:takes 58m
func TestCephUnderSystemd(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, cephHost)
	h.runSteps(t, []step{
		{"boot", h.boot},
		{"install", h.install},
		{"start", func(t *testing.T) {
			h.run(t, "systemctl disable --now ceph-crash") // posting the manager's failed modules would take much of the one CPU
			h.run(t, `printf '%%s\n' 'cluster-listen: 10.0.2.15:7443' 'host-lease: 5m' >> /etc/mica/mica.yaml`)
			h.startService(t)
		}},
		{"disks", h.addOSDs},
		{"services", h.startCephServices},
		{"shrink", h.shrinkCeph},
		{"launch", h.launch},
		{"reboot", h.rebootWithCeph},
		{"terminate", h.terminate},
		{"bucket", func(t *testing.T) { expect(t, "the object", h.s3(t, "GET", "/photos/one", ""), "a photo") }},
		{"remove", h.removeCeph},
	})
}

// cephHardware replaces the spare hardware with three disks and more memory.
func (m *machine) cephHardware(t *testing.T) []string {
	args := []string{"-m", "7G"}
	for n := range 3 {
		f, err := os.OpenFile(m.path(fmt.Sprint("osd", n)), os.O_CREATE|os.O_WRONLY, 0o600)
		check(t, err)
		check(t, f.Truncate(10<<30))
		check(t, f.Close())
		args = append(args, "-drive", fmt.Sprintf("if=none,id=osd%d,format=raw,file=%s", n, f.Name()),
			"-device", fmt.Sprintf("virtio-blk-pci,drive=osd%d,serial=OSD%[1]d,bus=pcie.0,addr=0x1%[1]d", n))
	}
	return args
}

func (h *host) addOSDs(t *testing.T) {
	h.run(t, "echo , | sfdisk -q %s0; udevadm settle; mkswap -L old %[1]s0-part1", osdDisk)
	for disk, reason := range map[string]string{"/dev/vda": "is mounted at /", osdDisk + "0": `partition 1 has swap with the label "old"`} {
		if out, err := h.try("mica storage ceph add --yes hosttest " + disk); err == nil || !strings.Contains(out, reason) {
			t.Fatalf("%s: %v: %s", disk, err, out)
		}
	}
	t.Log(h.run(t, "mica storage ceph add --yes --erase hosttest %s0", osdDisk))

	// Mica is killed while ceph-volume runs.
	h.run(t, `mica storage ceph add --yes --wait=false hosttest %s1
		until [ -e /var/lib/ceph/osd/ceph-1/keyring ]; do sleep 1; done
		systemctl kill --signal=KILL mica; sleep 5; systemctl start mica`, osdDisk)
	for _, command := range []string{"add --yes hosttest %s1", "remove --yes hosttest %s1", "add --yes --erase hosttest %s1", "add --yes hosttest %s2"} {
		t.Log(h.run(t, "mica storage ceph "+command, osdDisk))
	}
	expect(t, "the OSDs and the volume groups", h.run(t, "ceph osd ls | wc -l; vgs --noheadings | wc -l"), "3\n3")
}

// startCephServices tells Ceph that the disks are on three hosts.
func (h *host) startCephServices(t *testing.T) {
	h.run(t, `ceph config set osd osd_crush_update_on_start false; ceph config set global osd_heartbeat_grace 300
		for n in 1 2; do ceph osd crush move osd.$n root=default host=other$n; done`)
	pause := time.Tick(30 * time.Second)
	testkit.Wait(t, 3*patience, "the host to use Ceph", func() bool {
		<-pause
		return strings.Contains(h.run(t, "mica storage ceph status --json"), `"in_ceph": true`)
	})
	h.s3(t, "PUT", "/photos", "<CreateBucketConfiguration><LocationConstraint>"+region+"</LocationConstraint></CreateBucketConfiguration>")
	h.s3(t, "PUT", "/photos/one", "a photo")
	h.run(t, "rados -p default.rgw.buckets.data ls | grep one")
}

// shrinkCeph leaves one OSD and no manager. Even idle, all of Ceph's daemons would leave a guest nothing of one emulated CPU.
func (h *host) shrinkCeph(t *testing.T) {
	h.run(t, `systemctl stop mica
		rados lspools | sed 's/.*/osd pool set & min_size 1/' | ceph
		(cd /etc/systemd/system/multi-user.target.wants; systemctl disable ceph-volume@lvm-[12]-*)
		systemctl mask --now %s
		ceph osd down 1 2
		systemctl start mica`, spareUnits)
}

func (h *host) s3(t *testing.T, method, path, body string) string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, path, nil)
	check(t, err)
	r.Header.Set("X-Amz-Content-Sha256", "UNSIGNED-PAYLOAD")
	resp, err := h.api().Send(r, "s3", []byte(body))
	check(t, err)
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode >= 300 {
		t.Fatalf("%s %s: %s, %v: %s", method, path, resp.Status, err, answer)
	}
	return string(answer)
}

func (h *host) rebootWithCeph(t *testing.T) {
	boots := h.bootCount(t)
	root := h.run(t, "rbd ls mica-volumes | grep -o 'vol-.*'")
	h.awaitSnapshot(t, h.createSnapshot(t, root))
	expect(t, "snapshots without rbd diff", h.run(t, "journalctl -u mica | sed -n '/comparing the whole/p'"), "")

	_, _ = h.try("systemctl disable mica; systemctl reboot") // sshd can stop before it reports the exit status
	h.awaitPowerOff(t)
	h.start(t)
	h.awaitBoot(t)
	h.run(t, "until [ -d /run/mica-cephfs/volumes ]; do sleep 5; done; rbd ls mica-volumes; [ $(systemctl is-active mica) = inactive ]")
	h.expectStopOrder(t, map[string]string{"CephFS": "mica-cephfs.service", "an OSD": "ceph-osd@0.service", "the monitor": "ceph-mon@hosttest.service"})

	// Beside Ceph on one emulated CPU, Mica can miss its minute to become ready. systemd then starts it again.
	h.run(t, "systemctl enable --now --no-block mica; until systemctl -q is-active mica; do sleep 10; done")
	h.awaitGuest(t)
	expect(t, "the guest's boots", h.bootCount(t), boots+1)
}

func (h *host) removeCeph(t *testing.T) {
	h.run(t, "systemctl unmask %s", spareUnits)
	h.s3(t, "DELETE", "/photos/one", "")
	h.s3(t, "DELETE", "/photos", "")
	t.Log(h.run(t, "until mica storage ceph remove --all --dry-run; do sleep 10; done > /dev/null; mica storage ceph remove --all --yes"))
	expect(t, "what is left of Ceph", h.run(t, `vgs --noheadings; sed -n /ceph/p /proc/mounts; find /etc/ceph /var/lib/ceph -type f ! -name rbdmap ! -path '*/crash/*'
		find /etc/systemd/system /run/systemd/system -name 'ceph*@*' -o -name 'mica-ceph*'`), "")
}
