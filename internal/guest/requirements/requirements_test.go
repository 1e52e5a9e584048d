package requirements

import (
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	want := Set{CPULevel: 3, MemoryMiB: 1536, DiskGiB: 4, USB: None, GPU: Optional}
	for _, text := range []string{"cpu=x86-64-v3 memory=1.5G, disk=3.5G usb-drivers=none gpu-drivers=optional", want.String()} {
		if got, err := Parse(text); err != nil || got != want {
			t.Errorf("%q: got %+v (%v), want %+v", text, got, err, want)
		}
	}

	for text, says := range map[string]string{
		"cpu=v3": "x86-64-v1", "cpu=x86-64-v5": "x86-64-v1", "memory=512": "512M", "disk=999999999T": "16T",
		"usb-drivers=yes": "included", "usb": "usb-drivers",
	} {
		if got, err := Parse(text); err == nil || !strings.Contains(err.Error(), says) || got != (Set{}) {
			t.Errorf("%q: got %+v (%v), want an error with %q", text, got, err, says)
		}
	}
}

func TestMergeOverridesSingleItems(t *testing.T) {
	got := Merge("cpu=x86-64-v3 usb-drivers=none", "future=1 usb-drivers=included cpu=fast")
	if want := (Set{CPULevel: 3, USB: Included}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
