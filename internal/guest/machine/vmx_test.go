package machine

import "testing"

func TestUUIDOfVMX(t *testing.T) {
	const bios = `uuid.bios = "00 11 22 33 44 55 66 77-88 99 aa bb cc dd ee ff"`
	for text, want := range map[string]string{
		"virtualHW.version = \"11\"\n" + bios:                  "00112233-4455-6677-8899-aabbccddeeff",
		"\ufeffvirtualHW.version = \"19\"\r\n" + bios + "\r\n": "33221100-5544-7766-8899-aabbccddeeff",
		"# " + bios: "",
	} {
		if got := UUIDOfVMX([]byte(text)); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
