package policy

import (
	"testing"
)

func TestPublic(t *testing.T) {
	for condition, want := range map[string]bool{
		`"Bool":{"aws:SecureTransport":"true"}`:                             true,
		`"StringEquals":{"aws:PrincipalAccount":"111111111111"}`:            false,
		`"StringNotEquals":{"aws:PrincipalAccount":"111111111111"}`:         true,
		`"StringLike":{"aws:PrincipalAccount":["111111111111","*"]}`:        true,
		`"StringEqualsIfExists":{"aws:SourceVpc":"vpc-1"}`:                  true,
		`"StringEquals":{"aws:PrincipalAccount":"anonymous"}`:               true,
		`"NumericGreaterThan":{"aws:PrincipalAccount":"111111111111"}`:      true,
		`"StringEquals":{"aws:userid":"anonymous"}`:                         true,
		`"Null":{"aws:SourceVpc":"true"}`:                                   true,
		`"ArnLike":{"aws:PrincipalArn":"arn:aws:iam::111111111111:role/*"}`: false,
		`"ArnLike":{"aws:PrincipalArn":"arn:aws:iam::*:role/app"}`:          true,
		`"IpAddress":{"aws:SourceIp":"192.88.99.0/24"}`:                     false,
		`"IpAddress":{"aws:SourceIp":"0.0.0.0/1"}`:                          true,
	} {
		p, err := Parse(Resource, `{"Statement":{"Effect":"Allow","Principal":"*","Action":"*","Resource":"*","Condition":{`+condition+`}}}`)
		if err != nil || p.Public() != want {
			t.Errorf("%s: want %t (error: %v)", condition, want, err)
		}
	}
}
