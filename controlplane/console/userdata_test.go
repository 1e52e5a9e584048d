package console

import (
	"fmt"
	"strings"
	"testing"
)

func TestFindingsInUserData(t *testing.T) {
	for text, want := range map[string]string{
		"":                "",
		"#cloud-config\n": "",
		"#cloud-config\r\npackages: [a]\r\nansible: {}\r\nruncmd:\r\n- 'echo a: b'\r\n- [ls]\r\n": "",
		"#!/usr/bin/env bash\na=(1 2)\n":             "",
		"#!/usr/bin/python3\nif (\n":                 "",
		"## template: jinja\n#cloud-config\n{{ x":    "",
		"apt install nginx":                          "1 cloud-init ignores",
		"\n#!/bin/sh\n":                              "1 A script runs only",
		"#!/bin/sh\ntrue\nif true; then\n":           "3 ",
		"#!/bin/sh\n\na=(1 2)\n":                     "3 Not every sh supports",
		"#cloud-config\nusers:\n\t- a\n":             "3 Invalid YAML",
		"#cloud-config\n- a\n":                       "2 cloud-config must be a mapping",
		"#cloud-config\nwrite-file: []\n":            "2 Unknown cloud-config key write-file. Did you mean write_files?",
		"#cloud-config\npacakge_update: true\n":      "2 Unknown cloud-config key pacakge_update. Did you mean package_update?",
		"#cloud-config\nruncmnd: []\n":               "2 Unknown cloud-config key runcmnd. Did you mean runcmd?",
		"#cloud-config\ntimezon: UTC\n":              "2 Unknown cloud-config key timezon. Did you mean timezone?",
		"#cloud-config\napt_update: true\nlxd: {}\n": "",
		"#cloud-config\nruncmd: ls\n":                "2 runcmd must be a list",
		"#cloud-config\nruncmd:\n- ls\n- echo a: b":  "4 YAML treats a colon",
		"#cloud-config\nruncmd: []\nruncmd: []\n":    "3 runcmd appears more than once",
		"#!/bin/sh\n" + strings.Repeat("(", 16000):   "2 ",
		strings.Repeat("#", 16385):                   "1 User data is limited",
	} {
		got := ""
		for _, f := range findingsIn(text) {
			got += fmt.Sprintln(f.Line, f.Text)
		}
		if !strings.HasPrefix(got, want) || (want == "" && got != "") || strings.Count(got, "\n") > 1 {
			t.Errorf("%.60q: %q, want %q", text, got, want)
		}
	}
}
