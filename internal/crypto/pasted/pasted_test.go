package pasted

import (
	"strings"
	"testing"
)

func TestText(t *testing.T) {
	for _, in := range []string{
		"a b\n", "\ufeffa\u00a0b\r\n", "a \ufeffb\r", "\xff\xfea\x00 \x00b\x00\n\x00", "\xfe\xff\x00a\x00 \x00b\x00\n",
		"a\x00 \x00b\x00\n\x00", "\x00a\x00 \x00b\x00\n",
	} {
		if got := Text([]byte(in)); got != "a b\n" {
			t.Errorf("%q: got %q", in, got)
		}
	}
}

func TestPEM(t *testing.T) {
	const block = "-----BEGIN X-----\nYWJj\nZGVm\n-----END X-----"
	for in, want := range map[string]string{
		"text":                                       "",
		block + block:                                "abcdef,abcdef,",
		block + "\nsubject: a\n" + block:             "abcdef,abcdef,",
		strings.ReplaceAll(block, "\n", "\n  "):      "abcdef,",
		strings.ReplaceAll(block, "\n", " "):         "abcdef,",
		strings.ReplaceAll(block, "\n", `\n`):        "abcdef,",
		strings.Replace(block, "\n", "\nA: b\n", 1):  "abcdef,",
		"#" + strings.ReplaceAll(block, "\n", "\n#"): "",
		block + block[:25]:                           "PEM block 2 has no -----END X----- line",
		block[:25] + block:                           "PEM block 1 has no -----END X----- line",
		block + block[8:]:                            "PEM block 2 has no -----BEGIN X----- line",
		strings.ReplaceAll(block, "Y", "?"):          "PEM block 1 is not valid base64",
	} {
		blocks, err := PEM([]byte(in))
		got := ""
		for _, b := range blocks {
			got += string(b.Bytes) + ","
		}
		if err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", in, got, want)
		}
	}
}
