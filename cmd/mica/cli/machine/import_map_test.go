package machine

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"testing"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/guest/machine"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestAScanReadsWhatQEMUReads(t *testing.T) {
	testkit.NeedProgram(t, "qemu-nbd")
	const overlay = `; qemu-io -c 'write -P 1 700k 9k' -c 'write -z 1M 128k' -c 'write -P 2 127M 2M' top`
	for name, c := range map[string]struct {
		create   string
		backing  bool // the definition names the backing file, as libvirt's do
		shortcut bool // the first block comes straight from a file
	}{
		"a raw backing file that ends early": {create: `qemu-img create -f qcow2 -o cluster_size=4k -F raw -b raw top 200M`, shortcut: true},
		"a definition's backing file":        {create: `qemu-img create -f qcow2 -u -F raw -b missing top 200M; qemu-img rebase -u -b "" top`, backing: true, shortcut: true},
		"subclusters and a snapshot": {
			create:   `qemu-img create -f qcow2 -o extended_l2=on -F raw -b raw top 200M; qemu-io -c 'write -P 9 0 1M' top; qemu-img snapshot -c s top`,
			shortcut: true,
		},
		"compressed":  {create: `qemu-img convert -c -O qcow2 raw top; qemu-img resize top 200M`},
		"a data file": {create: `qemu-img convert -O qcow2 -o data_file=$PWD/data raw top; qemu-img resize top 200M`},
		"VMDK extents": {
			create: `qemu-img convert -O vmdk -o subformat=monolithicFlat raw base.vmdk; qemu-img create -f qcow2 -F vmdk -b base.vmdk top 200M`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir, ctx := t.TempDir(), t.Context()
			disk, host := machine.Disk{Path: dir + "/top", Format: "qcow2", Bytes: 200 << 20}, &sourceHost{dir: dir}
			if c.backing {
				disk.Backing = &machine.Disk{Path: dir + "/raw", Format: "raw"}
			}
			sh := exec.Command("sh", "-ec", `seq 400000 > raw; `+c.create+overlay+`; qemu-img convert "$0" want`, imageName(disk))
			sh.Dir = dir
			if out, err := sh.CombinedOutput(); err != nil {
				t.Fatalf("%v: %s", err, out)
			}
			chain, err := host.chain(ctx, disk)
			require.NoError(t, err)

			files := host.mapFiles(ctx, disk, chain, 0)
			defer files.close()
			files.advance(0, scanStep)
			if files.readAt(make([]byte, repository.BlockSize), 0) != c.shortcut {
				t.Errorf("the shortcut should be taken: %v", c.shortcut)
			}

			got := make([]byte, disk.Bytes)
			scan := diskScan{host: host, disk: disk, chain: chain, progress: new(diskProgress), block: func(_ context.Context, index int64, b []byte) error {
				copy(got[index*repository.BlockSize:], b)
				return nil
			}}
			require.NoError(t, scan.run(ctx, scanStep)) // as if it was interrupted
			require.NoError(t, scan.run(ctx, disk.Bytes))
			if want, err := os.ReadFile(dir + "/want"); !bytes.Equal(got, want) {
				t.Errorf("the disk has other data (%v)", err)
			}
		})
	}
}
