package iam

import (
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ptr"
)

// general are the actions about no single resource: policies can say "*" alone of them.
var general = []string{
	"CreateAccountAlias", "DeleteAccountAlias", "GetAccountAuthorizationDetails", "GetAccountSummary", "GetContextKeysForCustomPolicy", "ListAccountAliases",
	"ListGroups", "ListInstanceProfiles", "ListPolicies", "ListRoles", "ListUsers", "SimulateCustomPolicy",
	"GetAccountPasswordPolicy", "UpdateAccountPasswordPolicy", "DeleteAccountPasswordPolicy", "ListVirtualMFADevices", "ListOpenIDConnectProviders",
}

// asked reads members of a request by their names.
type asked struct{ reflect.Value }

func (r asked) text(name string) string {
	if f := r.FieldByName(name); f.IsValid() {
		if s, ok := f.Interface().(*string); ok {
			return ptr.Val(s)
		}
	}
	return ""
}

// resources returns what a request is about, as policies see it. of has the sort of resource of
// each action.
func resources(of map[string]string) func(*action.Call, string, wire.Input) []wire.Resource {
	return func(c *action.Call, name string, in wire.Input) []wire.Resource {
		if slices.Contains(general, name) {
			return nil
		}
		r := asked{reflect.ValueOf(in).Elem()}
		out := []wire.Resource{{ARN: about(c, r, name, of[name]), Keys: keysOfRequest(r)}}
		if tags := tagsAt(c, out[0].ARN); tags != nil {
			for k, v := range tags {
				out[0].Keys["aws:ResourceTag/"+k], out[0].Keys["iam:ResourceTag/"+k] = []string{v}, []string{v}
			}
		}
		switch name {
		case "UpdateUser", "UpdateGroup": // it must be allowed on what it becomes, too
			if became := r.text("New" + strings.TrimPrefix(name, "Update") + "Name"); became != "" || r.text("NewPath") != "" {
				out = append(out, wire.Resource{ARN: renamed(out[0].ARN, r.text("NewPath"), became), Keys: out[0].Keys})
			}
		case "AddRoleToInstanceProfile":
			out = append(out, wire.Resource{ARN: existing(c, model.IAMRole, r.text("RoleName")), Action: "iam:PassRole", Keys: map[string][]string{"iam:PassedToService": {"ec2.amazonaws.com"}}})
		}
		return out
	}
}

// about returns the ARN of the one resource that a request is about.
func about(c *action.Call, r asked, name, sort string) string {
	switch sort {
	case "mfa":
		if id := r.text("SerialNumber"); strings.HasPrefix(id, "arn:") {
			return id
		}
		path, err := checkPath(ptr.NonZero(r.text("Path")))
		if err != nil {
			path = "/"
		}
		return serial(c.Account, path, r.text("VirtualMFADeviceName"))
	case "oidc-provider":
		if arn := r.text("OpenIDConnectProviderArn"); strings.HasPrefix(arn, "arn:") {
			return arn
		}
		return issuerARN(c.Account, strings.TrimPrefix(r.text("Url"), "https://"))
	}
	if service := r.text("AWSServiceName"); service != "" {
		return "arn:aws:iam::" + c.Account + ":role" + servicePath + service + "/" + serviceRoleName(service, r.text("CustomSuffix"))
	}
	for _, member := range []string{"PolicySourceArn", "PolicyArn"} {
		if arn := r.text(member); arn != "" && (sort == "policy" || member == "PolicySourceArn") {
			return arn
		}
	}
	member := map[string]string{model.IAMUser: "UserName", model.IAMGroup: "GroupName", model.IAMRole: "RoleName", "policy": "PolicyName", "instance-profile": "InstanceProfileName"}[sort]
	called := r.text(member)
	if k := store.AccessKeys.Get(c.Tx, r.text("AccessKeyId")); name == "GetAccessKeyLastUsed" && k != nil && k.Account == c.Account {
		called = k.User
	}
	if strings.HasPrefix(name, "Create") && r.FieldByName("Path").IsValid() {
		path := r.text("Path")
		if path == "" {
			path = "/"
		}
		return "arn:aws:iam::" + c.Account + ":" + sort + path + called
	}
	if called == "" && sort == model.IAMUser { // the caller's own
		if i, err := self(c); err == nil && i != nil {
			return i.ARN()
		}
	}
	return existing(c, sort, called)
}

// existing returns the ARN of what has a name, with its path.
func existing(c *action.Call, sort, name string) string {
	key := store.IAMName(c.Account, sort, name)
	if sort == "instance-profile" {
		if p := store.InstanceProfiles.First(c.Tx, "name", key); p != nil {
			return p.ARN()
		}
	} else if i := store.Identities.First(c.Tx, "name", key); i != nil {
		return i.ARN()
	}
	return "arn:aws:iam::" + c.Account + ":" + sort + "/" + name
}

func renamed(arn, path, name string) string {
	head, rest, _ := strings.Cut(arn, "/")
	at := strings.LastIndexByte("/"+rest, '/') + 1
	if path == "" {
		path = ("/" + rest)[:at]
	}
	if name == "" {
		name = ("/" + rest)[at:]
	}
	return head + path + name
}

// keysOfRequest returns the condition keys that follow from a request's members.
func keysOfRequest(r asked) map[string][]string {
	keys := map[string][]string{}
	for member, key := range map[string]string{"PolicyArn": "iam:PolicyARN", "PermissionsBoundary": "iam:PermissionsBoundary", "AWSServiceName": "iam:AWSServiceName"} {
		if s := r.text(member); s != "" {
			keys[key] = []string{s}
		}
	}
	if f := r.FieldByName("Tags"); f.IsValid() {
		tags, _ := f.Interface().([]*iam.Tag)
		for _, t := range tags {
			if t != nil {
				keys["aws:TagKeys"] = append(keys["aws:TagKeys"], ptr.Val(t.Key))
				keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
			}
		}
	}
	if f := r.FieldByName("TagKeys"); f.IsValid() {
		if names, ok := f.Interface().([]string); ok {
			keys["aws:TagKeys"] = names
		}
	}
	return keys
}

// tagsAt returns the tags of a resource of the account.
func tagsAt(c *action.Call, arn string) model.Tags {
	f := strings.SplitN(arn, ":", 6)
	if len(f) != 6 || f[4] != c.Account {
		return nil
	}
	sort, _, _ := strings.Cut(f[5], "/")
	key := store.IAMName(c.Account, sort, f[5][strings.LastIndexByte(f[5], '/')+1:])
	switch sort {
	case "mfa":
		if d := store.MFADevices.Get(c.Tx, arn); d != nil {
			return d.Tags
		}
	case "oidc-provider":
		if p := store.OIDCProviders.Get(c.Tx, arn); p != nil {
			return p.Tags
		}
	case "policy":
		if p := store.ManagedPolicies.First(c.Tx, "name", key); p != nil {
			return p.Tags
		}
	case "instance-profile":
		if p := store.InstanceProfiles.First(c.Tx, "name", key); p != nil {
			return p.Tags
		}
	default:
		if i := store.Identities.First(c.Tx, "name", key); i != nil {
			return i.Tags
		}
	}
	return nil
}
