package main

import (
	"fmt"
	"go/ast"
	"strings"
	"time"
)

// notes are what a long test declares in its comment:
//
//	//testrun:takes 12m (an optional remark)
//	//testrun:covers controlplane/backup cmd/mica/cli/backup
type notes struct {
	// takes is the estimate on two cores without KVM. Zero means the typical time of the test's group.
	takes time.Duration
	// covers has the paths whose changes select the test. It is one string, because tests are compared with ==.
	covers string
}

func notesOf(fn *ast.FuncDecl) (n notes, err error) {
	if fn.Doc == nil {
		return n, nil
	}

	for _, comment := range fn.Doc.List {
		directive, ok := strings.CutPrefix(comment.Text, "//testrun:")
		if !ok {
			continue
		}

		switch name, arguments, _ := strings.Cut(directive, " "); name {
		case "covers":
			n.covers = strings.TrimSpace(n.covers + " " + arguments)
		case "takes":
			duration, _, _ := strings.Cut(arguments, " ")
			n.takes, err = time.ParseDuration(duration)
			if err != nil {
				return n, fmt.Errorf("read //testrun:takes: %w", err)
			}
		default:
			return n, fmt.Errorf("//testrun:%s is unknown; use takes or covers", name)
		}
	}
	return n, nil
}
