package ec2_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/internal/aws/ids"
)

// onlyReferredTo has the nested members that name a resource without acting on it.
var onlyReferredTo = []string{
	"IpPermissions.UserIdGroupPairs.GroupId",
	"SecurityGroupRules.SecurityGroupRule.ReferencedGroupId",
	"InstanceSpecification.ExcludeDataVolumeIds",
	"BlockDeviceMappings.Ebs.VolumeId", // the device's name chooses the volume, and mappedVolumes finds it
}

// textMembers returns the paths of the text members of a structure, and of the structures below it.
func textMembers(structure reflect.Type) (paths [][]string) {
	for f := range structure.Fields() {
		t := f.Type
		for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
			t = t.Elem()
		}

		switch {
		case !f.IsExported():
		case t.Kind() == reflect.String:
			paths = append(paths, []string{f.Name})
		case t.Kind() == reflect.Struct:
			for _, below := range textMembers(t) {
				paths = append(paths, append([]string{f.Name}, below...))
			}
		}
	}
	return paths
}

// setMember sets a text member, and creates the structures and lists above it.
func setMember(v reflect.Value, path []string, text string) {
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		setMember(v.Elem(), path, text)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		setMember(v.Index(0), path, text)
	case reflect.Struct:
		setMember(v.FieldByName(path[0]), path[1:], text)
	default:
		v.SetString(text)
	}
}

// holdsIDOf reports whether a member is named like an ID of the type, as DefaultRouteTableId is for route-table.
func holdsIDOf(member, resourceType string) bool {
	noun := resourceType[strings.LastIndexByte(resourceType, '-')+1:]
	return strings.HasSuffix(strings.TrimSuffix(strings.ToLower(member), "s"), noun+"id")
}

// Only the top-level members of a request are found by themselves. The others need a case in indirectIDs.
func TestNestedIDsAreAuthorized(t *testing.T) {
	c := newCloud(t)
	call := &action.Call{Tx: c.db.Stale().ReadOnly(), Account: c.account, Region: c.region}

	for a := range c.reg.Actions() {
		for _, kind := range resource.Taggables() {
			if a.Of != wire.EC2 || !slices.Contains(strings.Fields(a.Resource), kind.ResourceType) {
				continue
			}

			for _, path := range textMembers(reflect.TypeOf(a.NewInput()).Elem()) {
				if len(path) == 1 || !holdsIDOf(path[len(path)-1], kind.ResourceType) {
					continue
				}

				in, id := a.NewInput(), ids.New(kind.Kind.Prefix)
				setMember(reflect.ValueOf(in).Elem(), path, id)
				isNamed := func(r wire.Resource) bool { return strings.HasSuffix(r.ARN, "/"+id) }
				authorized := slices.ContainsFunc(c.reg.Resources(a, call, in), isNamed)

				member := strings.Join(path, ".")
				if !authorized && !slices.Contains(onlyReferredTo, member) {
					t.Errorf("%s: %s is not authorized as a %s", a.Name, member, kind.ResourceType)
				}
			}
		}
	}
}
