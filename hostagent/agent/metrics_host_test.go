package agent

import (
	"maps"
	"testing"
	"testing/fstest"
)

func TestHostValues(t *testing.T) {
	machine := func(cpu, disk, received string) fstest.MapFS {
		files := fstest.MapFS{}
		for name, text := range map[string]string{
			"proc/stat":            cpu + "\ncpu0 1 1 1 1 1 1 1 1 0 0\n",
			"proc/meminfo":         "MemTotal:        8000000 kB\nMemFree:          100000 kB\nMemAvailable:    6000000 kB\n",
			"sys/block/vda/device": "", "sys/block/vda/stat": disk, "sys/block/dm-0/stat": disk,
			"sys/class/net/eth0/device": "", "sys/class/net/eth0/statistics/rx_bytes": received, "sys/class/net/eth0/statistics/tx_bytes": "7\n",
			"sys/class/net/br0/statistics/rx_bytes": received, "sys/class/net/br0/statistics/tx_bytes": "7\n",
		} {
			files[name] = &fstest.MapFile{Data: []byte(text)}
		}
		return files
	}
	m := &meter{last: map[[2]string]reading{}}
	got := m.hostValues(machine("cpu  4750774 1288 1332023 2101651 31599 0 38461 128756 11 0",
		"    8620      152   803340     3847   140167   103496  6697872   195372        0   108912   272483\n", "1000\n"))
	if want := map[string]float64{"MemoryUtilization": 25}; !maps.Equal(got, want) {
		t.Errorf("the first reading is %v, want %v", got, want)
	}
	got = m.hostValues(machine("cpu  4750794 1288 1332033 2101711 31609 0 38461 128756 16 0",
		"    8621      152   803342     3847   140168   103496  6697880   195372        0   108912   272483\n", "1500\n"))
	want := map[string]float64{
		"CPUUtilization": 30, "IOWait": 10, "MemoryUtilization": 25,
		"DiskReadBytes": 1024, "DiskWriteBytes": 4096, "NetworkIn": 500, "NetworkOut": 0,
	}
	if !maps.Equal(got, want) {
		t.Errorf("the second reading is %v, want %v", got, want)
	}
}
