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
		"#!/usr/bin/env bash\na=(1 2)\n":            "",
		"#!/usr/bin/python3\nif (\n":                "",
		"## template: jinja\n#cloud-config\n{{ x":   "",
		"apt install nginx":                         "1 cloud-init ignores",
		"\n#!/bin/sh\n":                             "1 A script runs only",
		"#!/bin/sh\ntrue\nif true; then\n":          "3 ",
		"#!/bin/sh\n\na=(1 2)\n":                    "3 Not every sh",
		"#cloud-config\nusers:\n\t- a\n":            "3 This is not YAML",
		"#cloud-config\n- a\n":                      "2 cloud-config is made of keys",
		"#cloud-config\nwrite-file: []\n":           "2 cloud-init has no key write-file. Did you mean write_files?",
		"#cloud-config\nruncmd: ls\n":               "2 runcmd takes a list",
		"#cloud-config\nruncmd:\n- ls\n- echo a: b": "4 YAML reads a colon",
		"#cloud-config\nruncmd: []\nruncmd: []\n":   "3 runcmd is there twice",
		"#!/bin/sh\n" + strings.Repeat("(", 16000):  "2 ",
		strings.Repeat("#", 16385):                  "1 User data may have",
	} {
		got := ""
		for _, f := range findingsIn(text) {
			got += fmt.Sprintln(f.Line, f.Text)
		}
		if !strings.HasPrefix(got, want) || want == "" && got != "" || strings.Count(got, "\n") > 1 {
			t.Errorf("%.60q: %q, want %q", text, got, want)
		}
	}
}
