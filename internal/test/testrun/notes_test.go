package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

func TestNotes(t *testing.T) {
	read := func(comment string) (notes, error) {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p\n"+comment+"\nfunc TestA() {}", parser.ParseComments)
		require.NoError(t, err)
		return notesOf(file.Decls[0].(*ast.FuncDecl))
	}

	got, err := read("// TestA takes 1h.\n//testrun:takes 6m (a remark)\n//testrun:covers a b\n//testrun:covers c")
	require.NoError(t, err)
	if want := (notes{takes: 6 * time.Minute, covers: "a b c"}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}

	for _, wrong := range []string{"//testrun:takes 6", "//testrun:takes", "//testrun:cover a"} {
		if _, err := read(wrong); err == nil {
			t.Errorf("%q is accepted", wrong)
		}
	}
}
