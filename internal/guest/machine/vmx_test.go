package machine

import (
	"strings"
	"testing"
)

func TestUUIDOfVMX(t *testing.T) {
	const bios = `uuid.bios = "00 11 22 33 44 55 66 77-88 99 aa bb cc dd ee ff"`
	for text, want := range map[string]string{
		"virtualHW.version = \"11\"\n" + bios:                  "00112233-4455-6677-8899-aabbccddeeff",
		"\ufeffvirtualHW.version = \"19\"\r\n" + bios + "\r\n": "33221100-5544-7766-8899-aabbccddeeff",
		"# " + bios: "",
		strings.Replace(bios, " = ", "\u00a0=\u00a0", 1):                    "00112233-4455-6677-8899-aabbccddeeff",
		"\xff\xfe" + strings.Join(strings.Split(bios, ""), "\x00") + "\x00": "00112233-4455-6677-8899-aabbccddeeff", // UTF-16
	} {
		got, err := UUIDOfVMX([]byte(text))
		if got != want || err != nil {
			t.Errorf("%q: got %q and %v, want %q", text, got, err, want)
		}
	}

	for text, setting := range map[string]string{
		`uuid.bios = "00 11 22"`:              "uuid.bios",
		"virtualHW.version = \"l9\"\n" + bios: "virtualHW.version",
	} {
		_, err := UUIDOfVMX([]byte(text))
		if err == nil || !strings.Contains(err.Error(), setting) {
			t.Errorf("%q: got %v, want an error about %s", text, err, setting)
		}
	}
}
