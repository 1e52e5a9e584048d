package stacktest

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

// aliasImage sends a request of mica image alias.
func (c *Cloud) aliasImage(method, query string, body Map) {
	c.t.Helper()
	mux, w := http.NewServeMux(), httptest.NewRecorder()
	api := &adminapi.API{DB: c.DB, Access: adminapi.Access{Account: Operator}}
	api.Register(func(pattern string, h http.HandlerFunc) { mux.HandleFunc(pattern, h) })

	mux.ServeHTTP(w, httptest.NewRequest(method, adminapi.PathImageAliases+query, strings.NewReader(value.JSON(body))))
	if w.Code != http.StatusOK {
		c.t.Fatalf("alias %v: %s", body, w.Body)
	}
}

func TestImageIDOfAnotherCloud(t *testing.T) {
	const foreign = "ami-0aaaaaaaaaaaaaaaa"
	template := func(size string) string {
		launch := Map{"ImageId": foreign, "InstanceType": size}
		return single("AWS::EC2::Instance", launch, Map{
			"Template":      Map{"Type": "AWS::EC2::LaunchTemplate", "Properties": Map{"LaunchTemplateData": launch}},
			"Configuration": Map{"Type": "AWS::AutoScaling::LaunchConfiguration", "Properties": launch},
		})
	}
	Run(t, func(t *testing.T, c *Cloud) {
		c.aliasImage(http.MethodPost, "", Map{"Image": Image, "ForeignID": foreign})
		s := c.Create("test", template("t3.nano")).Want(model.StackCreated, "Using the image "+Image)
		check := func(newest string) {
			t.Helper()
			wantTexts(t, c.Do("ec2:DescribeInstances", Map{"InstanceIds": s.Physical("It")}), "Reservations.0.Instances.0.ImageId", Image)
			wantTexts(t, c.Do("autoscaling:DescribeLaunchConfigurations", nil), "LaunchConfigurations.0.ImageId", newest)
			versions := c.Do("ec2:DescribeLaunchTemplateVersions", Map{"LaunchTemplateId": s.Physical("Template"), "Versions": "$Latest"})
			wantTexts(t, versions, "LaunchTemplateVersions.0.LaunchTemplateData.ImageId", newest)
			for _, name := range []string{"It", "Template", "Configuration"} {
				drift := s.Do("DetectStackResourceDrift", Map{"LogicalResourceId": name})
				wantTexts(t, drift, "StackResourceDrift.StackResourceDriftStatus", "IN_SYNC")
			}
		}
		check(Image)

		c.aliasImage(http.MethodDelete, "?image="+Image+"&key="+foreign, nil)
		c.Create("unknown", template("t3.nano")).Want(model.StackRolledBack, foreign)

		// Another image does not replace the instance.
		c.aliasImage(http.MethodPost, "", Map{"Image": SecondImage, "ForeignID": foreign})
		s.Update(template("t3.micro")).Want(model.StackUpdated)
		check(SecondImage)
	})
}

func TestPeeringWithAnotherAccount(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		peer, user := c.Root(Operator), c.User("deployer", AllowAll)
		trust := func(account string) Map {
			return Map{"Statement": Map{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": Map{"AWS": account}}}
		}
		template := single("AWS::EC2::VPCPeeringConnection", Map{
			"VpcId":       c.Do("ec2:CreateVpc", Map{"CidrBlock": "10.0.0.0/16"}).Text("Vpc.VpcId"),
			"PeerVpcId":   peer.Do("ec2:CreateVpc", Map{"CidrBlock": "10.1.0.0/16"}).Text("Vpc.VpcId"),
			"PeerRoleArn": peer.Do("iam:CreateRole", Map{"RoleName": "peer", "AssumeRolePolicyDocument": trust(Operator)}).Text("Role.Arn"),
			"PeerOwnerId": Operator,
		})
		user.Create("untrusted", template).Want(model.StackRolledBack, "sts:AssumeRole")

		peer.Do("iam:UpdateAssumeRolePolicy", Map{"RoleName": "peer", "PolicyDocument": trust(Account)})
		user.Create("powerless", template).Want(model.StackRolledBack, "ec2:AcceptVpcPeeringConnection")

		peer.Do("iam:AttachRolePolicy", Map{"RoleName": "peer", "PolicyArn": "arn:aws:iam::aws:policy/AmazonEC2FullAccess"})
		user.Create("test", template).Want(model.StackCreated)
		wantTexts(t, peer.Do("ec2:DescribeVpcPeeringConnections", nil), "VpcPeeringConnections.*.Status.Code", `["active"]`)
	})
}
