package survey

import (
	"io/fs"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

func TestReadsModelsAndNothingPrivate(t *testing.T) {
	const (
		sata  = "sys/devices/pci0000:00/0000:00:17.0/ata1/host0/target0:0:0/0:0:0:0"
		iscsi = "sys/devices/platform/host3/session1/target3:0:0/3:0:0:0"
		card  = "sys/devices/pci0000:00/0000:00:1f.6"
	)
	root := fstest.MapFS{}
	for name, content := range map[string]string{
		"proc/cpuinfo":                    "processor\t: 0\nmodel\t\t: 158\nmodel name\t: Intel(R) Core(TM) i5-8500T CPU @ 2.10GHz\n",
		"proc/sys/kernel/osrelease":       "6.12.48+deb13-amd64\n",
		"etc/os-release":                  "PRETTY_NAME=\"Debian GNU/Linux 13 (trixie)\"\nNAME=\"Debian GNU/Linux\"\n",
		"sys/class/dmi/id/sys_vendor":     "LENOVO\n",
		"sys/class/dmi/id/product_name":   "10T7004LGE\n",
		"sys/class/dmi/id/product_serial": "PRIVATE\n",
		sata + "/model":                   "Samsung SSD 860 \n",
		sata + "/block/sda/size":          "976773168\n",
		iscsi + "/model":                  "PRIVATE         \n",
		iscsi + "/block/sdb/size":         "209715200\n",
		"sys/block/loop0/size":            "2097152\n",
		card + "/vendor":                  "0x8086\n",
		card + "/device":                  "0x15bc\n",
		card + "/net/eno1/speed":          "1000\n",
		card + "/net/eno1/address":        "PRIVATE\n",
		"sys/class/net/br0/speed":         "1000\n",
	} {
		root[name] = &fstest.MapFile{Data: []byte(content)}
	}
	for name, target := range map[string]string{
		"sys/block/sda":             "../../" + sata + "/block/sda",
		"sys/block/sdb":             "../../" + iscsi + "/block/sdb",
		sata + "/block/sda/device":  "../../../0:0:0:0",
		iscsi + "/block/sdb/device": "../../../3:0:0:0",
		"sys/class/net/eno1":        "../../../" + card + "/net/eno1",
		card + "/net/eno1/device":   "../../../0000:00:1f.6",
		card + "/driver":            "../../../bus/pci/drivers/e1000e",
	} {
		root[name] = &fstest.MapFile{Data: []byte(target), Mode: fs.ModeSymlink}
	}

	want := Models{
		Machine:   "LENOVO 10T7004LGE",
		Processor: "Intel(R) Core(TM) i5-8500T CPU @ 2.10GHz",
		Disks:     []string{"Samsung SSD 860, 500 GB", "network disk, 107 GB"},
		NICs:      []string{"e1000e (8086:15bc), 1000 Mbit/s"},
		System:    "Debian GNU/Linux 13 (trixie)",
		Kernel:    "6.12.48+deb13-amd64",
	}
	if diff := cmp.Diff(want, Read(root)); diff != "" {
		t.Error(diff)
	}
}
