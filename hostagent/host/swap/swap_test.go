package swap

import (
	"io/fs"
	"testing"
	"testing/fstest"
)

func TestRead(t *testing.T) {
	const heading = "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n"
	for name, x := range map[string]struct {
		swaps, zswap string
		want         Swap
	}{
		"none":                     {"", "N", Swap{}},
		"a partition":              {"/dev/sda3 partition 2097152 0 -2", "N", Swap{MiB: 2048, Unencrypted: true}},
		"dm-crypt behind zswap":    {"/dev/dm-0 partition 2097152 0 -2", "Y", Swap{MiB: 2048, Compressed: true}},
		"a file on encrypted LVM":  {"/swapfile file 1048576 0 -2", "N", Swap{MiB: 1024}},
		"a file on another disk":   {"/data/swap file 1048576 0 -2", "N", Swap{MiB: 1024, Unencrypted: true}},
		"a file beside that mount": {"/database.swap file 1048576 0 -2", "N", Swap{MiB: 1024}},
		"a half encrypted mirror":  {"/dev/md0 partition 1048576 0 -2", "N", Swap{MiB: 1024, Unencrypted: true}},
		"zram and a disk":          {"/dev/zram0 partition 2097152 0 100\n/dev/dm-0 partition 1048576 0 -2", "N", Swap{MiB: 2048, Compressed: true}},
	} {
		root := fstest.MapFS{
			"proc/swaps":                          {Data: []byte(heading + x.swaps)},
			"proc/mounts":                         {Data: []byte("/dev/mapper/vg-root / ext4 rw 0 0\n/dev/sdb1 /data xfs rw 0 0\n")},
			"dev/mapper/vg-root":                  {Data: []byte("../dm-1"), Mode: fs.ModeSymlink},
			"sys/module/zswap/parameters/enabled": {Data: []byte(x.zswap + "\n")},
			"sys/class/block/dm-0/dm/uuid":        {Data: []byte("CRYPT-LUKS2-0123-sda3_crypt\n")},
			"sys/class/block/dm-1/dm/uuid":        {Data: []byte("LVM-0123\n")},
			"sys/class/block/dm-1/slaves/dm-0":    {},
			"sys/class/block/md0/slaves/dm-0":     {},
			"sys/class/block/md0/slaves/sdc":      {},
		}
		if got := Read(root); got != x.want {
			t.Errorf("%s: %+v, want %+v", name, got, x.want)
		}
	}
}
