package ec2_test

import (
	"context"
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// profiles makes instance profiles, each with a role of its name; "bare" has none.
func (c *cloud) profiles(names ...string) {
	c.t.Helper()
	err := c.db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		for _, name := range names {
			p := &model.InstanceProfile{ID: "AIPA" + name, Account: me, Name: name, Path: "/"}
			if name != "bare" {
				p.Role = "AROA" + name
				if err := store.Identities.Put(tx, &model.Identity{ID: p.Role, Account: me, Kind: model.IAMRole, Name: name, Path: "/"}); err != nil {
					return err
				}
			}
			if err := store.InstanceProfiles.Put(tx, p); err != nil {
				return err
			}
		}
		return nil
	})
	require.NoError(c.t, err)
}

func TestInstanceProfiles(t *testing.T) {
	c := newCloud(t)
	c.profiles("web", "db", "bare")
	const web, db = "arn:aws:iam::" + me + ":instance-profile/web", "arn:aws:iam::" + me + ":instance-profile/db"
	launch := []string{"ImageId", c.image, "MinCount", "1", "MaxCount", "1", "InstanceType", "t3.nano"}
	first := ok[gen.Reservation](c, "RunInstances", append(launch, "IamInstanceProfile.Name", "web")...).Instances[0]
	if p := first.IamInstanceProfile; p == nil || *p.Arn != web || *p.Id != "AIPAweb" {
		t.Fatalf("the launch shows %v", p)
	}
	second := *ok[gen.Reservation](c, "RunInstances", launch...).Instances[0].InstanceId
	for _, x := range []struct{ code, text, name, value string }{
		{"InvalidParameterValue", "Invalid IAM Instance Profile name", "Name", "none"},
		{"InvalidParameterValue", "Invalid IAM Instance Profile ARN", "Arn", "arn:aws:iam::210987654321:instance-profile/web"},
		{"InvalidParameterValue", "has no associated IAM Roles", "Name", "bare"},
	} {
		c.fails(x.code, x.text, "RunInstances", append(launch, "IamInstanceProfile."+x.name, x.value)...)
		c.fails(x.code, x.text, "AssociateIamInstanceProfile", "InstanceId", second, "IamInstanceProfile."+x.name, x.value)
	}
	c.fails("IncorrectState", "There is an existing association", "AssociateIamInstanceProfile", "InstanceId", *first.InstanceId, "IamInstanceProfile.Name", "db")
	a := ok[gen.AssociateIamInstanceProfileResult](c, "AssociateIamInstanceProfile", "InstanceId", second, "IamInstanceProfile.Arn", db).IamInstanceProfileAssociation
	shown := func(params ...string) (out []string) {
		for _, a := range ok[gen.DescribeIamInstanceProfileAssociationsResult](c, "DescribeIamInstanceProfileAssociations", params...).IamInstanceProfileAssociations {
			out = append(out, *a.InstanceId+" "+*a.IamInstanceProfile.Arn+" "+*a.State)
		}
		slices.Sort(out)
		return out
	}
	if got := shown("AssociationId.1", *a.AssociationId); !slices.Equal(got, []string{second + " " + db + " associated"}) {
		t.Errorf("the association is %v", got)
	}
	if got := shown(); len(got) != 2 {
		t.Errorf("all associations are %v", got)
	}
	r := ok[gen.ReplaceIamInstanceProfileAssociationResult](c, "ReplaceIamInstanceProfileAssociation", "AssociationId", *a.AssociationId, "IamInstanceProfile.Name", "web").IamInstanceProfileAssociation
	c.fails("InvalidAssociationID.NotFound", *a.AssociationId, "DisassociateIamInstanceProfile", "AssociationId", *a.AssociationId)
	if got := c.ids("Filter.1.Name", "iam-instance-profile.arn", "Filter.1.Value.1", web); len(got) != 2 {
		t.Errorf("instances with the profile: %v", got)
	}
	ok[gen.DisassociateIamInstanceProfileResult](c, "DisassociateIamInstanceProfile", "AssociationId", *r.AssociationId)
	if got := shown("Filter.1.Name", "instance-id", "Filter.1.Value.1", second); len(got) != 0 {
		t.Errorf("after its end: %v", got)
	}

	// Giving a role to an instance requires iam:PassRole on the role.
	for name, params := range map[string][]string{
		"RunInstances":                append(launch, "IamInstanceProfile.Name", "db"),
		"AssociateIamInstanceProfile": {"InstanceId", second, "IamInstanceProfile.Arn", db},
	} {
		if got := arns(c.about(name, params...)); !slices.Contains(got, "iam:PassRole@arn:aws:iam::"+me+":role/db") {
			t.Errorf("%s is about %v", name, got)
		}
	}
}
