package main

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

func TestCheckCycles(t *testing.T) {
	const cycle = "import cycle: b.ts -> sub/c.ts -> b.ts"
	for statement, want := range map[string]string{
		`import type { B } from "../b.ts";`:   cycle,
		"import {\n  b,\n} from \"../b.ts\";": cycle,
		`export * from "../b.ts";`:            cycle,
		`import "../b.ts";`:                   cycle,
		`export const b = import("../b.ts");`: "<nil>",
	} {
		err := checkCycles(fstest.MapFS{
			"a.ts":     {Data: []byte("import \"./b.ts\";\nimport \"./sub/c.ts\";")},
			"b.ts":     {Data: []byte(`import { c } from "./sub/c.ts";`)},
			"sub/c.ts": {Data: []byte(statement)},
		})
		if fmt.Sprint(err) != want {
			t.Errorf("with %s: got %v, want %s", statement, err, want)
		}
	}
}

func TestCheckCommands(t *testing.T) {
	for source, refused := range map[string]bool{
		"<Command text={`aws ec2 describe-vpcs --vpc-ids ${id}`} />": true,
		"const flags = ` --account ${name}`;":                        true,
		`const command = "mica class show " + name;`:                 true,
		"<Command text={sh`mica host retire ${name}`} />":            false,
		`<Command text="mica doctor" />`:                             false,
		"/** Like `mica snapshot`. */ const path = `a/${id}`;":       false,
	} {
		if err := checkCommands(fstest.MapFS{"a.tsx": {Data: []byte(source)}}); (err != nil) != refused {
			t.Errorf("%s: got %v", source, err)
		}
	}
}

func TestTypeScript(t *testing.T) {
	type embedded struct{ Name, Wait string }
	type row struct {
		embedded
		Wait    time.Duration
		Created time.Time `json:"created,omitempty"`
		Ended   time.Time `json:",omitzero"`
		Parent  *row      `json:",omitempty"`
		Rows    []*row
		Limits  map[string]*int
		Secret  string `json:"-"`
	}
	const want = `export interface Row {
  readonly "Wait": number;
  readonly "created": string;
  readonly "Ended"?: string;
  readonly "Parent"?: Row;
  readonly "Rows": ReadonlyArray<Row> | null;
  readonly "Limits": Readonly<Record<string, number | null>> | null;
  readonly "Name": string;
}
`
	if got := string(typeScript(reflect.TypeFor[struct{ Row row }]())); !strings.HasSuffix(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
