package conformance

import (
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/micacloud/mica/controlplane/api/wire/gen/members"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	controlplanePath = "github.com/micacloud/mica/controlplane"
	generatedPath    = controlplanePath + "/api/wire/gen"
)

// A member of a request is read by a handler, or the service's list in api/wire/gen/members says what happens to it.
// So no member is silently ignored, including those that a newer model brings.
func TestEveryMemberIsClassified(t *testing.T) {
	read, generated := loadHandlers(t)
	for a := range registry().Actions() {
		if a.Derived {
			request := generated[a.Of.Name].Scope().Lookup(reflect.TypeOf(a.NewInput()).Elem().Name())
			markRead(read[a.Of.Name], structureIn(request.Type()))
		}
	}

	for service := range registry().Services() {
		list, err := members.Read(service.Name)
		require.NoError(t, err)
		c := &memberCheck{
			t: t, service: service.Name, scope: generated[service.Name].Scope(), read: read[service.Name],
			list: list, classes: list.Classes(), visited: map[string]bool{}, whole: map[string]bool{},
		}
		c.run()
	}
}

// markRead adds all members of a structure, and of the structures below it.
func markRead(read map[string]bool, s *types.Named) {
	for f := range s.Underlying().(*types.Struct).Fields() {
		read[s.Obj().Name()+"."+f.Name()] = true
		if below := structureIn(f.Type()); below != nil {
			markRead(read, below)
		}
	}
}

// loadHandlers type-checks the services. It returns, by service, the members that they read, as Structure.Member, and
// the generated package.
func loadHandlers(t *testing.T) (read map[string]map[string]bool, generated map[string]*types.Package) {
	t.Helper()
	mode := packages.NeedName | packages.NeedTypes | packages.NeedSyntax | packages.NeedTypesInfo
	loaded, err := packages.Load(&packages.Config{Mode: mode}, controlplanePath+"/services/...")
	if err != nil || packages.PrintErrors(loaded) > 0 {
		t.Fatalf("load the services: %v", err)
	}
	read, generated = map[string]map[string]bool{}, map[string]*types.Package{}
	for _, p := range loaded {
		if p.Name == "conformance" {
			continue
		}
		for _, imported := range p.Types.Imports() {
			if service := serviceOf(imported); service != "" && generated[service] == nil {
				generated[service], read[service] = imported, map[string]bool{}
			}
		}
		for _, file := range p.Syntax {
			eachFieldRead(p.TypesInfo, file, func(of *types.Named, field string) {
				if names := read[serviceOf(of.Obj().Pkg())]; names != nil {
					names[of.Obj().Name()+"."+field] = true
				}
			})
		}
	}
	return read, generated
}

// serviceOf returns the service whose generated types a package holds, or "".
func serviceOf(p *types.Package) string {
	switch {
	case p.Path() == generatedPath:
		return "ec2"
	case path.Dir(p.Path()) == generatedPath:
		return p.Name()
	}
	return ""
}

// eachFieldRead calls found for each field of a named structure that a file reads. An assignment to a field is no read.
func eachFieldRead(info *types.Info, file *ast.File, found func(of *types.Named, field string)) {
	assigned := map[ast.Expr]bool{}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				assigned[target] = n.Tok == token.ASSIGN
			}
		case *ast.CallExpr:
			eachAccessorCall(info, n, func(request *types.Named, accessor string) { eachAccessed(request, accessor, found) })
		case *ast.SelectorExpr:
			s := info.Selections[n]
			if s == nil || s.Kind() != types.FieldVal || assigned[n] {
				break
			}
			of := s.Recv()
			for _, i := range s.Index()[:len(s.Index())-1] { // through embedded fields
				if p, ok := of.Underlying().(*types.Pointer); ok {
					of = p.Elem()
				}
				of = of.Underlying().(*types.Struct).Field(i).Type()
			}
			if named := structureIn(of); named != nil {
				found(named, n.Sel.Name)
			}
		}
		return true
	})
}

// accessed has the fields that each generated accessor reads, in the request and in the structures below it.
var accessed = map[string][]string{
	"RequestTags":    {"Tags", "TagsList", "TagSpecifications", "ResourceType", "Key", "Value", "TagKey", "TagValue", "BackupPlanTags", "BackupVaultTags"},
	"RemovedTagKeys": {"TagKeys"},
}

// eachAccessorCall calls found if a call is that of a request's method, and for each method of an interface that the call
// passes a request as.
func eachAccessorCall(info *types.Info, call *ast.CallExpr, found func(request *types.Named, method string)) {
	if method, ok := call.Fun.(*ast.SelectorExpr); ok && info.Selections[method] != nil {
		if request := structureIn(info.Selections[method].Recv()); request != nil {
			found(request, method.Sel.Name)
		}
	}
	signature, ok := info.TypeOf(call.Fun).(*types.Signature)
	for i := 0; ok && i < min(len(call.Args), signature.Params().Len()); i++ {
		as, isInterface := signature.Params().At(i).Type().Underlying().(*types.Interface)
		if request := structureIn(info.TypeOf(call.Args[i])); isInterface && request != nil {
			for method := range as.Methods() {
				found(request, method.Name())
			}
		}
	}
}

// eachAccessed calls found for each field that a generated accessor reads.
func eachAccessed(of *types.Named, accessor string, found func(of *types.Named, field string)) {
	for f := range of.Underlying().(*types.Struct).Fields() {
		// The accessor reads the ResourceType of a TagSpecification, but not that of the request.
		if !slices.Contains(accessed[accessor], f.Name()) || (isRequest(of) && !strings.Contains(f.Name(), "Tag")) {
			continue
		}
		found(of, f.Name())
		if below := structureIn(f.Type()); below != nil {
			eachAccessed(below, accessor, found)
		}
	}
}

// isRequest reports whether a generated structure is the request of an action.
func isRequest(s *types.Named) bool {
	return types.NewMethodSet(types.NewPointer(s)).Lookup(nil, "AsksDryRun") != nil
}

// structureIn returns the named structure that a type is, points to, or has as its items. It returns nil for scalars.
func structureIn(t types.Type) *types.Named {
	switch t := types.Unalias(t).(type) {
	case interface{ Elem() types.Type }:
		return structureIn(t.Elem())
	case *types.Named:
		if _, ok := t.Underlying().(*types.Struct); ok && t.Obj().Pkg().Path() != "time" {
			return t
		}
	}
	return nil
}

// memberCheck compares the requests of one service with its handlers and its list.
type memberCheck struct {
	t       *testing.T
	service string
	scope   *types.Scope    // of the generated package
	read    map[string]bool // by Structure.Member
	list    members.List
	classes map[string]members.Rule
	whole   map[string]bool // the members that are copied into one that a handler refuses as a whole
	visited map[string]bool // the structures that requests reach
}

func (c *memberCheck) run() {
	for _, r := range c.list.Of(members.Copied) {
		for _, into := range r.Args {
			from, to := c.scope.Lookup(r.Subject), c.scope.Lookup(into)
			if from == nil || to == nil {
				c.t.Fatalf("%s: %s or %s does not exist", r.Place, r.Subject, into)
			}
			c.copyReads(structureIn(from.Type()), structureIn(to.Type()))
		}
	}
	for _, name := range c.scope.Names() {
		s := structureIn(c.scope.Lookup(name).Type())
		if s == nil || s.Obj().Name() != name || !isRequest(s) {
			continue
		}
		handledByFront := []string{"DryRun", "ClientToken"}
		if s.Obj().Pkg().Name() == "backup" { // its client tokens have other names
			handledByFront = append(handledByFront, "CreatorRequestId", "IdempotencyToken")
		}
		for _, member := range handledByFront {
			c.read[name+"."+member] = true
		}
		c.visit(s)
	}
	for _, name := range slices.Sorted(maps.Keys(c.classes)) {
		r := c.classes[name]
		structure, _, _ := strings.Cut(name, ".")
		if (!c.visited[structure] && !r.Kind.Drops()) || c.scope.Lookup(structure) == nil {
			c.t.Errorf("%s: no request reaches %s. Delete the rule.", r.Place, name)
		}
	}
}

// copyReads counts a member of from as read if the member of the same name in to is read.
func (c *memberCheck) copyReads(from, to *types.Named) {
	for f := range from.Underlying().(*types.Struct).Fields() {
		for g := range to.Underlying().(*types.Struct).Fields() {
			target := to.Obj().Name() + "." + g.Name()
			if !strings.EqualFold(f.Name(), g.Name()) || (!c.read[target] && c.classes[target].Kind != members.Indirect) {
				continue
			}
			if source := from.Obj().Name() + "." + f.Name(); !c.classes[source].Kind.Drops() {
				c.read[source] = true
			}
			if c.classes[target].Kind == members.Whole {
				c.whole[from.Obj().Name()+"."+f.Name()] = true
			} else if a, b := structureIn(f.Type()), structureIn(g.Type()); a != nil && b != nil && a != b {
				c.copyReads(a, b)
			}
		}
	}
}

// visit checks the members of a structure, and those of the structures below it.
func (c *memberCheck) visit(s *types.Named) {
	if c.visited[s.Obj().Name()] {
		return
	}
	c.visited[s.Obj().Name()] = true
	for f := range s.Underlying().(*types.Struct).Fields() {
		name := s.Obj().Name() + "." + f.Name()
		rule, listed := c.classes[name]
		switch {
		case !listed && !c.read[name]:
			c.t.Errorf("%s: no handler reads %s. Implement it, or classify it in api/wire/gen/members/%[1]s.txt.", c.service, name)
			continue
		case rule.Kind == members.Whole && !c.read[name]:
			c.t.Errorf("%s: no handler reads %s, so nothing refuses it.", rule.Place, name)
		case listed && rule.Kind != members.Whole && c.read[name]:
			c.t.Errorf("%s: a handler reads %s. Delete the rule and run make generate.", rule.Place, name)
		}
		if below := structureIn(f.Type()); below != nil && !c.whole[name] && (!listed || rule.Kind == members.Indirect) {
			c.visit(below)
		}
	}
}
