package stacktest

import "testing"

func TestFastLaunchObeysPoliciesOnInstanceTypes(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		student := c.User("student", `{"Effect": "Allow", "Action": "ec2:*", "Resource": "*"}`,
			`{"Effect": "Deny", "Action": "ec2:RunInstances", "Resource": "arn:aws:ec2:*:*:instance/*",
			"Condition": {"StringNotLike": {"ec2:InstanceType": ["*.nano", "*.micro"]}}}`)
		c.Do("ec2:CreateLaunchTemplate", Map{"LaunchTemplateName": "large", "LaunchTemplateData": Map{"InstanceType": "t3.large"}})

		request := Map{"ImageId": Image}
		student.Refused("UnauthorizedOperation", "ec2:EnableFastLaunch", request.With(Map{"LaunchTemplate": Map{"LaunchTemplateName": "large", "Version": "1"}}))
		student.Do("ec2:EnableFastLaunch", request)
	})
}
