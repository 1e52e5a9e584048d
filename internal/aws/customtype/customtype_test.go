package customtype

import "testing"

func TestNames(t *testing.T) {
	for name, size := range map[string]Size{
		"custom.3cpu-6gib":    {3, 6144, "x86_64"},
		"custom.1cpu-1536mib": {1, 1536, "x86_64"},
		"customg.12cpu-1gib":  {12, 1024, "arm64"},
	} {
		if got, ok := Parse(name); !ok || got != size || size.Name() != name {
			t.Errorf("%s: parsed as %+v, %v; named %s", name, got, ok, size.Name())
		}
	}
	if s, ok := Parse("custom.3cpu-6144mib"); !ok || s.Name() != "custom.3cpu-6gib" {
		t.Errorf("whole GiB in MiB: %+v, %v", s, ok)
	}
	for _, name := range []string{
		"", "t3.micro", "custom.0cpu-1gib", "custom.03cpu-1gib", "custom.3cpu-1.5gib", "custom.3cpu-6GiB", "custom.3cpu-6gib\n",
		"custom.3cpu-99999999999999999999gib",
	} {
		if s, ok := Parse(name); ok {
			t.Errorf("%q was parsed as %+v", name, s)
		}
	}
}

func TestLimits(t *testing.T) {
	for size, valid := range map[Size]bool{
		{VCPUs: 1, MemoryMiB: 128}: true, {VCPUs: 192, MemoryMiB: 1536 << 10}: true,
		{VCPUs: 0, MemoryMiB: 128}: false, {VCPUs: 193, MemoryMiB: 128}: false,
		{VCPUs: 1, MemoryMiB: 127}: false, {VCPUs: 1, MemoryMiB: 1536<<10 + 1}: false,
	} {
		if err := size.Check(); (err == nil) != valid {
			t.Errorf("%+v: %v", size, err)
		}
	}
}
