package permissions

import (
	"encoding/json"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	lists "github.com/micacloud/mica/controlplane/api/wire/gen/members"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
	"github.com/micacloud/mica/internal/test/require"
)

// member is the path from a request to one of its members, such as BlockDeviceMappings.Ebs.KmsKeyId.
type member []string

func (m member) name() string   { return m[len(m)-1] }
func (m member) String() string { return strings.Join(m, ".") }

// members returns all members of a type, also the nested ones.
func members(t reflect.Type, parents ...string) (all []member) {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || len(parents) > maxDepth/2 {
		return nil
	}
	for f := range t.Fields() {
		if f.IsExported() {
			path := append(slices.Clone(parents), f.Name)
			all = append(append(all, path), members(f.Type, path...)...)
		}
	}
	return all
}

// set gives a text member a value. It reports false if the member is no text, or if the request lacks its parent.
func (m member) set(v reflect.Value, text string) bool {
	for (v.Kind() == reflect.Pointer && !v.IsNil()) || (v.Kind() == reflect.Slice && v.Len() > 0) {
		if v.Kind() == reflect.Slice {
			v = v.Index(0)
		} else {
			v = v.Elem()
		}
	}
	if v.Kind() != reflect.Struct {
		return false
	}
	f := v.FieldByName(m[0])
	if len(m) > 1 {
		return m[1:].set(f, text)
	}
	if f.Type() != reflect.TypeFor[*string]() {
		return false
	}
	f.Set(reflect.ValueOf(&text))
	return true
}

// exempt has, by service, the patterns of "Action Member" that look like a role or a key but need no permission, with
// the reason. The fixtures' files fill it.
var exempt = map[string]map[string]string{}

// memberRule says which permission the members of one kind need.
type memberRule struct {
	path *regexp.Regexp
	// value returns what to put into a member.
	value func(*world, member) string
	// needed reports whether a resource is the permission.
	needed func(*world, wire.Resource) bool
	what   string
}

var roleMember = regexp.MustCompile(`(?i)(Role(Arn|Name)?|PermissionArn|InstanceProfile(\.Arn|\.Name)?)$`)

var passRole = memberRule{
	path: roleMember, what: "iam:PassRole with iam:PassedToService",
	value: func(w *world, m member) string {
		switch {
		case strings.HasSuffix(m.name(), "Name"):
			return "fixture" // of the role and of the profile
		case strings.Contains(m.String(), "InstanceProfile"):
			return w.profile
		}
		return w.role
	},
	needed: func(w *world, r wire.Resource) bool {
		return r.Action == "iam:PassRole" && r.ARN == w.role && r.Keys["iam:PassedToService"] != nil
	},
}

var useKey = memberRule{
	path: regexp.MustCompile(`(?i)(KmsKey(Id|Arn|Identifier)?|KmsMasterKeyId|CmkArn|(^|\.|Target|Source|Destination)KeyId)$`), what: "a permission on the key",
	value: func(w *world, _ member) string { return w.key },
	needed: func(w *world, r wire.Resource) bool {
		return r.ARN == w.key && (r.Action == "" || strings.HasPrefix(r.Action, "kms:"))
	},
}

// A service that is given a role could do everything that the role may, so the caller must be allowed to pass it.
func TestRolesNeedPassRole(t *testing.T) { eachService(t, passRole.check) }

// A service that is given a key uses it for the caller, so the caller must be allowed to use it.
func TestKeysNeedPermission(t *testing.T) { eachService(t, useKey.check) }

func (rule memberRule) check(t *testing.T, w *world, s kit.Service, actions []*wire.Action[*action.Call]) {
	for _, a := range actions {
		for _, m := range members(reflect.TypeOf(a.NewInput())) {
			if !rule.path.MatchString(m.String()) || isExempt(s, a.Name, m) || isRefused(t, a, m) {
				continue
			}
			isText, found := false, false
			for _, in := range w.requests(a) {
				in = clone(in)
				if m.set(reflect.ValueOf(in), rule.value(w, m)) {
					isText = true
					found = found || slices.ContainsFunc(w.resources(a, in), func(r wire.Resource) bool { return rule.needed(w, r) })
				}
			}
			if isText && !found {
				t.Errorf("%s: %s does not need %s", a.Name, m, rule.what)
			}
		}
	}
}

// isRefused reports whether the decoder refuses a member or its parent. Such a member has a field if a response has it too.
func isRefused(t *testing.T, a *wire.Action[*action.Call], m member) bool {
	list, err := lists.Read(a.Of.Name)
	require.NoError(t, err)
	of := reflect.TypeOf(a.NewInput())
	return slices.ContainsFunc(m, func(name string) bool {
		for of.Kind() != reflect.Struct {
			of = of.Elem()
		}
		refused := list.Classes()[of.Name()+"."+name].Kind == lists.Refuse
		field, _ := of.FieldByName(name)
		of = field.Type
		return refused
	})
}

func isExempt(s kit.Service, action string, m member) bool {
	for pattern := range exempt[s.API.Name] {
		if authref.Match(pattern, action+" "+m.String()) {
			return true
		}
	}
	return false
}

// clone returns a deep copy of a request.
func clone(in wire.Input) wire.Input {
	out := reflect.New(reflect.TypeOf(in).Elem()).Interface()
	text, _ := json.Marshal(in) // generated types have only what JSON can hold
	_ = json.Unmarshal(text, out)
	return out.(wire.Input)
}

// A request whose resources all belong to other permissions, such as iam:PassRole, would skip its own action.
func TestOwnActionIsAlwaysAuthorized(t *testing.T) {
	r := wire.NewRegistry[*action.Call](wire.EC2)
	wire.Handle(r, wire.Spec{Name: "DeleteVpc"}, func(*action.Call, *gen.DeleteVpcRequest) (*gen.DeleteVpcResult, error) { return nil, nil })
	r.ResourcesOf("ec2", func(*action.Call, string, wire.Input) []wire.Resource {
		return []wire.Resource{kit.PassRole("role", "ec2.amazonaws.com", "")}
	})
	for a := range r.Actions() {
		if got := r.Resources(a, nil, a.NewInput()); len(got) != 2 || got[1].ARN != "*" || got[1].Action != "" {
			t.Errorf("the resources are %v", got)
		}
	}
}
