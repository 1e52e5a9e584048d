package conformance

import (
	"maps"
	"net/http"
	"net/url"
	"testing"
)

// foreignProfile is the part of Foreign for instance profiles.
var foreignProfile = map[string][]string{
	"AssociateIamInstanceProfile": {
		"InvalidInstanceID.NotFound InstanceId={i}&IamInstanceProfile.Name=" + profileName,
		"InvalidParameterValue InstanceId={own:i}&IamInstanceProfile.Name=" + profileName,
		"InvalidParameterValue InstanceId={own:i}&IamInstanceProfile.Arn=arn:aws:iam::{account}:instance-profile/" + profileName,
	},
	"DescribeIamInstanceProfileAssociations": {"InvalidAssociationID.NotFound AssociationId.1=iip-{assoc}"},
	"DisassociateIamInstanceProfile":         {"InvalidAssociationID.NotFound AssociationId=iip-{assoc}"},
	"ReplaceIamInstanceProfileAssociation":   {"InvalidAssociationID.NotFound AssociationId=iip-{assoc}&IamInstanceProfile.Name=" + profileName},
}

func init() { maps.Copy(Foreign, foreignProfile) }

// profileName is the name of the first account's role and instance profile.
const profileName = "keeper"

// profile gives an instance of the first account a role.
func (w World) profile(t *testing.T) {
	t.Helper()
	instance := someID.FindAllString(w.First("DescribeInstanceStatus", url.Values{"IncludeAllInstances": {"true"}}).Text, -1)
	if len(instance) == 0 {
		t.Fatal("the first account has no instance")
	}
	name := url.Values{"InstanceProfileName": {profileName}, "RoleName": {profileName}}
	for _, step := range []struct {
		action string
		form   url.Values
	}{
		{"CreateRole", url.Values{"RoleName": {profileName}, "AssumeRolePolicyDocument": {`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole"}}`}}},
		{"CreateInstanceProfile", url.Values{"InstanceProfileName": {profileName}}},
		{"AddRoleToInstanceProfile", name},
		{"AssociateIamInstanceProfile", url.Values{"InstanceId": {instance[0]}, "IamInstanceProfile.Name": {profileName}}},
	} {
		if got := w.First(step.action, step.form); got.Status != http.StatusOK {
			t.Fatal(got.Text)
		}
	}
}
