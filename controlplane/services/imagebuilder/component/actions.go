package component

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

// actions return the script for a step's inputs.
var actions = map[string]func(inputs any) (string, error){
	"ExecuteBash": executeBash, "CreateFile": createFile, "UpdateOS": updateOS, "Reboot": reboot,
}

func executeBash(inputs any) (string, error) {
	m, err := object(inputs, "commands")
	if err != nil || len(m.List("commands")) == 0 {
		return "", cmp.Or(err, errors.New("the input commands must be a list"))
	}
	for n, command := range m.List("commands") {
		switch command.(type) {
		case value.Map, []any:
			return "", fmt.Errorf("YAML does not read command %d as text, because of a colon or a bracket; put it in quotes", n+1)
		}
	}
	return "#!/usr/bin/env bash\n" + strings.Join(m.Texts("commands"), "\n"), nil
}

func createFile(inputs any) (string, error) {
	files, _ := inputs.([]any)
	if len(files) == 0 {
		return "", errors.New("the inputs must be a list of files")
	}

	script := []string{"set -e"}
	for _, item := range files {
		f, err := object(item, "path content encoding owner group permissions overwrite")
		if err != nil || f.Text("path") == "" || !slices.Contains([]string{"", "utf8", "utf-8"}, strings.ToLower(f.Text("encoding"))) {
			return "", cmp.Or(err, errors.New("a file needs a path, and its encoding must be utf-8"))
		}

		// A reference is checked when it has been filled in.
		overwrite, err := f.Flag("overwrite")
		if err != nil && !strings.Contains(f.Text("overwrite"), "{{") {
			return "", err
		}

		script = append(script, "file="+guestexec.Quote(f.Text("path")), `mkdir -p -- "$(dirname -- "$file")"`)
		if f.Has("overwrite") && !overwrite {
			script = append(script, `if [ -e "$file" ]; then echo "$file exists." >&2; exit 1; fi`)
		}
		script = append(script, "printf %s "+guestexec.Quote(f.Text("content"))+` >"$file"`)
		for _, change := range [][2]string{{"owner", "chown"}, {"group", "chgrp"}, {"permissions", "chmod"}} {
			if f.Has(change[0]) {
				script = append(script, change[1]+" -- "+guestexec.Quote(f.Text(change[0]))+` "$file"`)
			}
		}
	}
	return strings.Join(script, "\n"), nil
}

//go:embed update.sh
var updateScript string

func updateOS(inputs any) (string, error) {
	_, err := object(inputs, "")
	return updateScript, err
}

func reboot(inputs any) (string, error) {
	m, err := object(inputs, "delaySeconds")
	return "sleep " + guestexec.Quote(cmp.Or(m.Text("delaySeconds"), "0")) + " || exit\n" + guest.RebootScript, err
}
