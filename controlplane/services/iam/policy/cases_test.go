package policy

import (
	"fmt"
	"strings"
	"testing"
)

// These rules are paraphrased from the policy reference in the IAM User Guide. The expected results are model-labelled.

func mustParse(t *testing.T, kind Kind, document string) *Policy {
	t.Helper()
	p, err := Parse(kind, document)
	if err != nil {
		t.Fatalf("%s: %v", document, err)
	}
	return p
}

// attached makes policies of statements.
func attached(t *testing.T, kind Kind, statements ...string) (out []Attached) {
	t.Helper()
	for i, s := range statements {
		out = append(out, Attached{fmt.Sprint("p", i), mustParse(t, kind, `{"Version":"2012-10-17","Statement":[`+s+`]}`)})
	}
	return out
}

// contextOf reads "key=value; key=one|two".
func contextOf(s string) Context {
	c := Context{}
	for _, part := range strings.Split(s, ";") {
		if key, value, ok := strings.Cut(strings.TrimSpace(part), "="); ok {
			c.Set(key, strings.Split(value, "|")...)
		}
	}
	return c
}

var amy = Principal{Kind: User, Account: "111111111111", Name: "amy", ID: "AIDAAMYAMYAMYAMYAMY1"}

const instance = "arn:aws:ec2:north-1:111111111111:instance/i-1"

// Each condition is tried in a statement that allows and in one that denies.
func TestConditions(t *testing.T) {
	for _, c := range []struct {
		rule, condition, context string
		met                      bool
	}{
		{"equal text", `"StringEquals":{"aws:ResourceTag/a":"x"}`, "aws:ResourceTag/a=x", true},
		{"text minds case", `"StringEquals":{"aws:ResourceTag/a":"X"}`, "aws:ResourceTag/a=x", false},
		{"a star is a star to StringEquals", `"StringEquals":{"aws:ResourceTag/a":"x*"}`, "aws:ResourceTag/a=xy", false},
		{"a star is a star to StringEquals, also in the request", `"StringEquals":{"aws:ResourceTag/a":"x*"}`, "aws:ResourceTag/a=x*", true},
		{"one of several texts is enough", `"StringEquals":{"aws:ResourceTag/a":["y","x"]}`, "aws:ResourceTag/a=x", true},
		{"a key that is missing equals nothing", `"StringEquals":{"aws:ResourceTag/a":"x"}`, "", false},
		{"names of keys do not mind case", `"StringEquals":{"AWS:resourcetag/A":"x"}`, "aws:ResourceTag/a=x", true},
		{"not equal", `"StringNotEquals":{"aws:ResourceTag/a":"x"}`, "aws:ResourceTag/a=y", true},
		{"not equal to any of several", `"StringNotEquals":{"aws:ResourceTag/a":["x","y"]}`, "aws:ResourceTag/a=y", false},
		{"a missing key is not equal", `"StringNotEquals":{"aws:ResourceTag/a":"x"}`, "", true},
		{"ignoring case", `"StringEqualsIgnoreCase":{"aws:ResourceTag/a":"X"}`, "aws:ResourceTag/a=x", true},
		{"not equal, ignoring case", `"StringNotEqualsIgnoreCase":{"aws:ResourceTag/a":"X"}`, "aws:ResourceTag/a=x", false},
		{"a star stands for any text", `"StringLike":{"aws:ResourceTag/a":"x*z"}`, "aws:ResourceTag/a=x-yy-z", true},
		{"a star stands for nothing, too", `"StringLike":{"aws:ResourceTag/a":"x*z"}`, "aws:ResourceTag/a=xz", true},
		{"a question mark is one character", `"StringLike":{"aws:ResourceTag/a":"x?z"}`, "aws:ResourceTag/a=xyz", true},
		{"a question mark is not none", `"StringLike":{"aws:ResourceTag/a":"xz?"}`, "aws:ResourceTag/a=xz", false},
		{"a question mark is one character, however long", `"StringLike":{"aws:ResourceTag/a":"x?z"}`, "aws:ResourceTag/a=xäz", true},
		{"like minds case", `"StringLike":{"aws:ResourceTag/a":"X*"}`, "aws:ResourceTag/a=xy", false},
		{"without wildcards like is equal", `"StringLike":{"aws:ResourceTag/a":"x"}`, "aws:ResourceTag/a=xy", false},
		{"not like", `"StringNotLike":{"aws:ResourceTag/a":["x*","y*"]}`, "aws:ResourceTag/a=yes", false},
		{"a missing key is like nothing", `"StringNotLike":{"aws:ResourceTag/a":"*"}`, "", true},

		{"numbers are no text", `"NumericLessThan":{"ec2:VolumeSize":"100"}`, "ec2:VolumeSize=20", true},
		{"numbers may be bare", `"NumericEquals":{"ec2:VolumeSize":8}`, "ec2:VolumeSize=8.0", true},
		{"less is not equal", `"NumericLessThan":{"ec2:VolumeSize":"8"}`, "ec2:VolumeSize=8", false},
		{"less or equal", `"NumericLessThanEquals":{"ec2:VolumeSize":"8"}`, "ec2:VolumeSize=8", true},
		{"greater", `"NumericGreaterThan":{"ec2:VolumeSize":"8"}`, "ec2:VolumeSize=8.5", true},
		{"greater or equal", `"NumericGreaterThanEquals":{"ec2:VolumeSize":"8"}`, "ec2:VolumeSize=7", false},
		{"not that number", `"NumericNotEquals":{"ec2:VolumeSize":"8"}`, "ec2:VolumeSize=8", false},
		{"text is no number", `"NumericNotEquals":{"ec2:VolumeSize":"8"}`, "ec2:VolumeSize=many", true},
		{"digits beyond a float count", `"NumericEquals":{"ec2:VolumeSize":"9007199254740993"}`, "ec2:VolumeSize=9007199254740992", false},

		{"before", `"DateLessThan":{"aws:CurrentTime":"2031-05-04T10:00:00Z"}`, "aws:CurrentTime=2031-05-04T09:59:59Z", true},
		{"zones are minded", `"DateLessThan":{"aws:CurrentTime":"2031-05-04T10:00:00+02:00"}`, "aws:CurrentTime=2031-05-04T09:00:00Z", false},
		{"at", `"DateEquals":{"aws:CurrentTime":"2031-05-04T12:00:00+02:00"}`, "aws:CurrentTime=2031-05-04T10:00:00Z", true},
		{"at or before", `"DateLessThanEquals":{"aws:CurrentTime":"2031-05-04T10:00:00Z"}`, "aws:CurrentTime=2031-05-04T10:00:00Z", true},
		{"after, in seconds since 1970", `"DateGreaterThan":{"aws:CurrentTime":"1893456000"}`, "aws:CurrentTime=2031-05-04T10:00:00Z", true},
		{"seconds in the request", `"DateGreaterThanEquals":{"aws:EpochTime":"2030-01-01T00:00:00Z"}`, "aws:EpochTime=1893456000", true},
		{"a date alone begins at midnight", `"DateGreaterThanEquals":{"aws:CurrentTime":"2031-05-04"}`, "aws:CurrentTime=2031-05-04T00:00:00Z", true},
		{"not at", `"DateNotEquals":{"aws:TokenIssueTime":"2031-05-04T10:00:00Z"}`, "", true},

		{"true", `"Bool":{"aws:SecureTransport":"true"}`, "aws:SecureTransport=true", true},
		{"bare booleans", `"Bool":{"aws:SecureTransport":false}`, "aws:SecureTransport=true", false},
		{"neither true nor false if missing", `"Bool":{"aws:MultiFactorAuthPresent":"false"}`, "", false},
		{"unless IfExists", `"BoolIfExists":{"aws:MultiFactorAuthPresent":"false"}`, "", true},

		{"bytes", `"BinaryEquals":{"app:Seal":"AAH/"}`, "app:Seal=AAH/", true},
		{"other bytes", `"BinaryEquals":{"app:Seal":"AAH/"}`, "app:Seal=AAH+", false},

		{"a range", `"IpAddress":{"aws:SourceIp":"203.0.113.0/24"}`, "aws:SourceIp=203.0.113.200", true},
		{"an address alone", `"IpAddress":{"aws:SourceIp":"203.0.113.1"}`, "aws:SourceIp=203.0.113.2", false},
		{"one of two ranges", `"IpAddress":{"aws:SourceIp":["10.0.0.0/8","2001:DB8::/32"]}`, "aws:SourceIp=2001:db8:1::1", true},
		{"a range may be written by any of its addresses", `"IpAddress":{"aws:SourceIp":"203.0.113.77/24"}`, "aws:SourceIp=203.0.113.1", true},
		{"outside", `"NotIpAddress":{"aws:SourceIp":["10.0.0.0/8","192.168.0.0/16"]}`, "aws:SourceIp=192.168.1.1", false},
		{"no address is outside", `"NotIpAddress":{"aws:SourceIp":"10.0.0.0/8"}`, "", true},

		{"ARNs", `"ArnEquals":{"ec2:Vpc":"arn:aws:ec2:*:*:vpc/vpc-1"}`, "ec2:Vpc=arn:aws:ec2:north-1:111111111111:vpc/vpc-1", true},
		{"ArnEquals knows wildcards", `"ArnEquals":{"ec2:Vpc":"arn:aws:ec2:north-?:*:vpc/*"}`, "ec2:Vpc=arn:aws:ec2:north-1:111111111111:vpc/vpc-1", true},
		{"a star goes past no colon", `"ArnLike":{"aws:SourceArn":"arn:aws:sns:*:111111111111:t"}`, "aws:SourceArn=arn:aws:sns:r:222222222222:x:111111111111:t", false},
		{"but in the last part", `"ArnLike":{"aws:SourceArn":"arn:aws:sns:r:2:x*t"}`, "aws:SourceArn=arn:aws:sns:r:2:x:1:t", true},
		{"not that ARN", `"ArnNotEquals":{"ec2:Vpc":"arn:aws:ec2:*:*:vpc/vpc-1"}`, "ec2:Vpc=arn:aws:ec2:north-1:111111111111:vpc/vpc-2", true},
		{"a missing ARN is not like any", `"ArnNotLike":{"ec2:Vpc":"*"}`, "", true},

		{"there", `"Null":{"aws:TokenIssueTime":"false"}`, "aws:TokenIssueTime=2031-05-04T10:00:00Z", true},
		{"not there", `"Null":{"aws:TokenIssueTime":true}`, "", true},
		{"there, though it should not", `"Null":{"aws:TokenIssueTime":"true"}`, "aws:TokenIssueTime=2031-05-04T10:00:00Z", false},

		{"IfExists looks at what is there", `"StringEqualsIfExists":{"ec2:InstanceType":"t3.nano"}`, "ec2:InstanceType=m5.large", false},
		{"IfExists lets pass what is not", `"StringLikeIfExists":{"ec2:InstanceType":"t3.*"}`, "", true},
		{"IfExists of a number", `"NumericLessThanIfExists":{"ec2:VolumeSize":"8"}`, "", true},
		{"IfExists and a negated operator", `"ArnNotLikeIfExists":{"ec2:Vpc":"arn:aws:ec2:*:*:vpc/*"}`, "", true},

		{"all of the request's values", `"ForAllValues:StringEquals":{"aws:TagKeys":["a","b"]}`, "aws:TagKeys=b|a", true},
		{"one too many", `"ForAllValues:StringEquals":{"aws:TagKeys":["a","b"]}`, "aws:TagKeys=a|c", false},
		{"all of none", `"ForAllValues:StringEquals":{"aws:TagKeys":["a"]}`, "", true},
		{"all are another", `"ForAllValues:StringNotEquals":{"aws:TagKeys":["x"]}`, "aws:TagKeys=a|b", true},
		{"not all are another", `"ForAllValues:StringNotEquals":{"aws:TagKeys":["x"]}`, "aws:TagKeys=a|x", false},
		{"any of the request's values", `"ForAnyValue:StringLike":{"aws:TagKeys":["team-*"]}`, "aws:TagKeys=a|team-b", true},
		{"none of them", `"ForAnyValue:StringEquals":{"aws:TagKeys":["x","y"]}`, "aws:TagKeys=a|b", false},
		{"any of none", `"ForAnyValue:StringEquals":{"aws:TagKeys":["a"]}`, "", false},
		{"sets of addresses", `"ForAllValues:IpAddress":{"app:From":"10.0.0.0/8"}`, "app:From=10.1.1.1|11.1.1.1", false},

		{"two keys, both met", `"StringEquals":{"aws:ResourceTag/a":"x","aws:ResourceTag/b":"y"}`, "aws:ResourceTag/a=x; aws:ResourceTag/b=y", true},
		{"two keys, one met", `"StringEquals":{"aws:ResourceTag/a":"x","aws:ResourceTag/b":"y"}`, "aws:ResourceTag/a=x; aws:ResourceTag/b=z", false},
		{"two operators, one met", `"StringEquals":{"aws:ResourceTag/a":"x"},"Bool":{"aws:SecureTransport":"true"}`, "aws:ResourceTag/a=x; aws:SecureTransport=false", false},

		{"variables", `"StringEquals":{"aws:ResourceTag/owner":"${aws:username}"}`, "aws:username=amy; aws:ResourceTag/owner=amy", true},
		{"names of variables do not mind case", `"StringEquals":{"aws:ResourceTag/owner":"${AWS:UserName}"}`, "aws:username=amy; aws:ResourceTag/owner=amy", true},
		{"a variable within a text", `"StringLike":{"aws:ResourceTag/owner":"${aws:username}-*"}`, "aws:username=amy; aws:ResourceTag/owner=amy-2", true},
		{"a value's star is no wildcard", `"StringLike":{"aws:ResourceTag/owner":"${aws:PrincipalTag/a}"}`, "aws:PrincipalTag/a=*; aws:ResourceTag/owner=bob", false},
		{"a value's odd bytes are no wildcards", `"StringLike":{"aws:ResourceTag/owner":"${aws:PrincipalTag/a}"}`, "aws:PrincipalTag/a=\xff; aws:ResourceTag/owner=bob", false},
		{"a default", `"StringEquals":{"aws:ResourceTag/a":"${aws:PrincipalTag/a, 'none'}"}`, "aws:ResourceTag/a=none", true},
		{"no default where there is a value", `"StringEquals":{"aws:ResourceTag/a":"${aws:PrincipalTag/a, 'none'}"}`, "aws:PrincipalTag/a=x; aws:ResourceTag/a=none", false},
		{"a variable without a value matches nothing", `"StringLike":{"aws:ResourceTag/a":"*${aws:PrincipalTag/a}"}`, "aws:ResourceTag/a=x", false},
		{"and so differs from all", `"StringNotEquals":{"aws:ResourceTag/a":"${aws:PrincipalTag/a}"}`, "aws:ResourceTag/a=x", true},
		{"a star that means itself", `"StringLike":{"aws:ResourceTag/a":"x${*}"}`, "aws:ResourceTag/a=xy", false},
		{"a dollar that means itself", `"StringEquals":{"aws:ResourceTag/a":"${$}{a}"}`, "aws:ResourceTag/a=${a}", true},
		{"variables in ARNs", `"ArnEquals":{"ec2:Vpc":"arn:aws:ec2:*:*:vpc/${aws:PrincipalTag/vpc}"}`, "aws:PrincipalTag/vpc=vpc-1; ec2:Vpc=arn:aws:ec2:n:1:vpc/vpc-1", true},
		{"numbers know no variables", `"NumericEquals":{"ec2:VolumeSize":"${aws:PrincipalTag/size}"}`, "aws:PrincipalTag/size=8; ec2:VolumeSize=8", false},
	} {
		allow := `{"Effect":"Allow","Action":"ec2:StopInstances","Resource":"*","Condition":{` + c.condition + `}}`
		deny := `{"Effect":"Allow","Action":"*","Resource":"*"},` + strings.Replace(allow, "Allow", "Deny", 1)
		r := &Request{Principal: amy, Action: "ec2:StopInstances", Resource: instance, Context: contextOf(c.context)}
		for statements, want := range map[string]Effect{allow: pick(c.met, Allowed, ImplicitDeny), deny: pick(c.met, ExplicitDeny, Allowed)} {
			if d := Decide(r, &Policies{Identity: attached(t, Identity, statements)}); d.Effect != want {
				t.Errorf("%s: %s with %s is %s, want %s", c.rule, c.condition, c.context, d.Effect, want)
			}
		}
	}
}

func pick(first bool, a, b Effect) Effect {
	if first {
		return a
	}
	return b
}

func TestActionsAndResources(t *testing.T) {
	for _, c := range []struct {
		rule, statement, action, resource string
		applies                           bool
	}{
		{"by name", `"Action":"ec2:StopInstances","Resource":"*"`, "ec2:StopInstances", instance, true},
		{"names of actions do not mind case", `"Action":"EC2:stopinstances","Resource":"*"`, "ec2:StopInstances", instance, true},
		{"a star in the middle", `"Action":"iam:*AccessKey*","Resource":"*"`, "iam:ListAccessKeys", "*", true},
		{"a service's star ends with it", `"Action":"ec2:*","Resource":"*"`, "ec2x:StopInstances", "*", false},
		{"all but", `"NotAction":["iam:*","sts:*"],"Resource":"*"`, "ec2:StopInstances", instance, true},
		{"all but this", `"NotAction":["iam:*","ec2:Stop*"],"Resource":"*"`, "ec2:StopInstances", instance, false},
		{"by ARN", `"Action":"*","Resource":["` + instance + `"]`, "ec2:StopInstances", instance, true},
		{"another id", `"Action":"*","Resource":"` + instance + `"`, "ec2:StopInstances", instance + "2", false},
		{"all of a type", `"Action":"*","Resource":"arn:aws:ec2:*:*:instance/*"`, "ec2:StopInstances", instance, true},
		{"another type", `"Action":"*","Resource":"arn:aws:ec2:*:*:volume/*"`, "ec2:StopInstances", instance, false},
		{"a star in a part stays in it", `"Action":"*","Resource":"arn:aws:logs:*:1:g"`, "logs:GetLogEvents", "arn:aws:logs:r:2:x:1:g", false},
		{"the last star takes the rest", `"Action":"*","Resource":"arn:aws:ec2:*"`, "ec2:StopInstances", instance, true},
		{"names of resources mind case", `"Action":"*","Resource":"arn:aws:iam::1:user/Amy"`, "iam:GetUser", "arn:aws:iam::1:user/amy", false},
		{"a call without a resource wants a star", `"Action":"*","Resource":"arn:aws:ec2:*:*:instance/*"`, "ec2:DescribeInstances", "*", false},
		{"all resources but", `"Action":"*","NotResource":"arn:aws:ec2:*:*:volume/*"`, "ec2:StopInstances", instance, true},
		{"all resources but this", `"Action":"*","NotResource":["arn:aws:s3:::b","arn:aws:ec2:*:*:instance/*"]`, "ec2:StopInstances", instance, false},
		{"variables in resources", `"Action":"*","Resource":"arn:aws:iam::*:user/${aws:username}"`, "iam:GetUser", "arn:aws:iam::1:user/amy", true},
		{"variables in the last part alone", `"Action":"*","Resource":"arn:aws:iam::${aws:account}:user/amy"`, "iam:GetUser", "arn:aws:iam::1:user/amy", false},
		{"variables without a value", `"Action":"*","Resource":"arn:aws:iam::*:user/${aws:none}"`, "iam:GetUser", "arn:aws:iam::1:user/", false},
	} {
		r := &Request{Principal: amy, Action: c.action, Resource: c.resource, Owner: amy.Account, Context: contextOf("aws:username=amy; aws:account=1")}
		for effect, want := range map[string]Effect{"Allow": pick(c.applies, Allowed, ImplicitDeny), "Deny": pick(c.applies, ExplicitDeny, ImplicitDeny)} {
			if d := Decide(r, &Policies{Identity: attached(t, Identity, `{"Effect":"`+effect+`",`+c.statement+`}`)}); d.Effect != want {
				t.Errorf("%s: %s of %s is %s, want %s", c.rule, effect, c.statement, d.Effect, want)
			}
		}
	}
	// Version 2008-10-17, which is also that of a document without one, has no variables.
	old := mustParse(t, Identity, `{"Statement":{"Effect":"Allow","Action":"*","Resource":"arn:aws:iam::1:user/${aws:username}"}}`)
	for name, want := range map[string]Effect{"amy": ImplicitDeny, "${aws:username}": Allowed} {
		r := &Request{Principal: amy, Action: "iam:GetUser", Resource: "arn:aws:iam::1:user/" + name, Owner: amy.Account, Context: contextOf("aws:username=amy")}
		if d := Decide(r, &Policies{Identity: []Attached{{"old", old}}}); d.Effect != want {
			t.Errorf("a variable in an old version, against %s: %s, want %s", name, d.Effect, want)
		}
	}
}

// This test checks how policies of different types combine.
func TestSorts(t *testing.T) {
	const (
		all, none = `{"Effect":"Allow","Action":"*","Resource":"*"}`, `{"Effect":"Allow","Action":"x:Y","Resource":"*"}`
		no        = `{"Effect":"Deny","Action":"sqs:*","Resource":"*"}`
		queue     = "arn:aws:sqs:r:111111111111:q"
	)
	to := func(principal string) string {
		return `{"Effect":"Allow","Principal":` + principal + `,"Action":"sqs:SendMessage","Resource":"` + queue + `"}`
	}
	but := func(principals string) string {
		return `{"Effect":"Deny","NotPrincipal":{"AWS":[` + principals + `]},"Action":"sqs:*","Resource":"*"}`
	}
	const account, user, role, session = `"111111111111"`, `"arn:aws:iam::111111111111:user/amy"`, `"arn:aws:iam::111111111111:role/ops/deploy"`, `"arn:aws:sts::111111111111:assumed-role/deploy/s1"`
	deploy := Principal{Kind: Session, Account: "111111111111", Name: "deploy", Path: "/ops/", Session: "s1"}
	root := Principal{Kind: Root, Account: "111111111111"}
	bob := Principal{Kind: User, Account: "222222222222", Name: "bob"}
	const hisOwn = `{"AWS":"arn:aws:iam::222222222222:user/bob"}`
	sns := Principal{Kind: Service, Name: "sns.amazonaws.com"}
	for _, c := range []struct {
		rule                                  string
		who                                   Principal
		identity, boundary, session, resource string // statements; empty is no policy
		want                                  Effect
	}{
		{"nothing allows", amy, "", "", "", "", ImplicitDeny},
		{"a denial wins", amy, all + "," + no, "", "", "", ExplicitDeny},
		{"a boundary gives nothing", amy, "", all, "", "", ImplicitDeny},
		{"a boundary takes what it lacks", amy, all, none, "", "", ImplicitDeny},
		{"a boundary may deny", amy, all, all + "," + no, "", "", ExplicitDeny},
		{"all within the boundary", amy, all, all, "", "", Allowed},
		{"a session's policy gives nothing", deploy, "", "", all, "", ImplicitDeny},
		{"a session's policy takes what it lacks", deploy, all, "", none, "", ImplicitDeny},
		{"a session's policy may deny", deploy, all, "", no, "", ExplicitDeny},
		{"role, boundary and session agree", deploy, all, all, all, "", Allowed},
		{"the boundary disagrees", deploy, all, none, all, "", ImplicitDeny},

		{"a resource may name a user", amy, "", "", "", to(`{"AWS":` + user + `}`), Allowed},
		{"whatever the boundary lacks", amy, "", none, "", to(`{"AWS":` + user + `}`), Allowed},
		{"but not what it denies", amy, "", no, "", to(`{"AWS":` + user + `}`), ExplicitDeny},
		{"by the unique id", amy, "", "", "", to(`{"AWS":"AIDAAMYAMYAMYAMYAMY1"}`), Allowed},
		{"somebody else", amy, "", "", "", to(`{"AWS":"arn:aws:iam::111111111111:user/ann"}`), ImplicitDeny},
		{"one's account leaves it to one's policies", amy, "", "", "", to(`{"AWS":` + account + `}`), ImplicitDeny},
		{"everybody", amy, "", "", "", to(`"*"`), Allowed},
		{"everybody, in a list", amy, "", "", "", to(`{"AWS":["*"]}`), Allowed},
		{"a role", deploy, "", "", "", to(`{"AWS":` + role + `}`), Allowed},
		{"a role is named with its path", deploy, "", "", "", to(`{"AWS":"arn:aws:iam::111111111111:role/deploy"}`), ImplicitDeny},
		{"a role within its boundary", deploy, "", none, "", to(`{"AWS":` + role + `}`), ImplicitDeny},
		{"a role within the session's policy", deploy, "", "", none, to(`{"AWS":` + role + `}`), ImplicitDeny},
		{"a session is limited by neither", deploy, "", none, none, to(`{"AWS":` + session + `}`), Allowed},
		{"another session", deploy, "", "", "", to(`{"AWS":"arn:aws:sts::111111111111:assumed-role/deploy/s2"}`), ImplicitDeny},

		{"root may all", root, "", "", "", "", Allowed},
		{"root may not what the resource denies", root, "", "", "", `{"Effect":"Deny","Principal":"*","Action":"*","Resource":"*"}`, ExplicitDeny},

		{"another account's user needs both: the resource lacks", bob, all, "", "", "", ImplicitDeny},
		{"another account's user needs both: the user lacks", bob, "", "", "", to(hisOwn), ImplicitDeny},
		{"another account's user has both", bob, all, "", "", to(hisOwn), Allowed},
		{"the account is enough there", bob, all, "", "", to(`{"AWS":"222222222222"}`), Allowed},
		{"everybody is not enough", bob, "", "", "", to(`"*"`), ImplicitDeny},
		{"a boundary holds abroad", bob, all, none, "", to(hisOwn), ImplicitDeny},
		{"another account's root", Principal{Kind: Root, Account: "222222222222"}, "", "", "", to(`{"AWS":"222222222222"}`), Allowed},
		{"another account's root, without a word", Principal{Kind: Root, Account: "222222222222"}, "", "", "", "", ImplicitDeny},

		{"a deleted user's ID exempts nobody else", amy, all, "", "", but(account + `,"AIDAGONEGONEGONEGONE1"`), ExplicitDeny},

		{"a service", sns, "", "", "", to(`{"Service":"sns.amazonaws.com"}`), Allowed},
		{"another service", sns, "", "", "", to(`{"Service":["ec2.amazonaws.com"]}`), ImplicitDeny},
		{"an account is no service", sns, "", "", "", to(`{"AWS":` + account + `}`), ImplicitDeny},

		{"all but one, who is it", amy, all, "", "", but(user + "," + account), Allowed},
		{"all but one, who is in a boundary", amy, all, all, "", but(user + "," + account), ExplicitDeny},
		{"all but one, without the account", amy, all, "", "", but(user), ExplicitDeny},
		{"all but another of the account", amy, all, "", "", but(`"arn:aws:iam::111111111111:user/ann",` + account), ExplicitDeny},
		{"all but an account", amy, all, "", "", but(account), Allowed},
		{"all but a role", deploy, all, "", "", but(role + "," + account), Allowed},
		{"who is spared is not allowed", amy, "", "", "", but(user + "," + account), ImplicitDeny},
	} {
		p := &Policies{}
		for _, s := range []struct {
			text string
			put  func([]Attached)
		}{
			{c.identity, func(a []Attached) { p.Identity = a }}, {c.boundary, func(a []Attached) { p.Boundary = &a[0] }}, {c.session, func(a []Attached) { p.Session = a }},
		} {
			if s.text != "" {
				s.put(attached(t, Identity, s.text))
			}
		}
		if c.resource != "" {
			p.Resource = &attached(t, Resource, c.resource)[0]
		}
		d := Decide(&Request{Principal: c.who, Action: "sqs:SendMessage", Resource: queue}, p)
		if d.Effect != c.want {
			t.Errorf("%s: %s (%s), want %s", c.rule, d.Effect, d, c.want)
		}
	}
}

// A role can be assumed only if its trust policy allows it, and only by the principals that the policy names.
func TestTrust(t *testing.T) {
	const take = `{"Effect":"Allow","Action":"sts:AssumeRole","Resource":"arn:aws:iam::111111111111:role/deploy"}`
	bob := Principal{Kind: User, Account: "222222222222", Name: "bob"}
	for _, c := range []struct {
		rule               string
		who                Principal
		identity, trust    string
		condition, context string
		want               Effect
	}{
		{"named, and so the caller needs no policy", amy, "", `{"AWS":"arn:aws:iam::111111111111:user/amy"}`, "", "", Allowed},
		{"the account leaves it to one's policies", amy, "", `{"AWS":"111111111111"}`, "", "", ImplicitDeny},
		{"which allow it", amy, take, `{"AWS":"111111111111"}`, "", "", Allowed},
		{"the caller's own policies are not enough", amy, take, `{"Service":"ec2.amazonaws.com"}`, "", "", ImplicitDeny},
		{"from another account both are needed", bob, take, `{"AWS":"arn:aws:iam::222222222222:user/bob"}`, "", "", Allowed},
		{"and one is missing", bob, "", `{"AWS":"arn:aws:iam::222222222222:user/bob"}`, "", "", ImplicitDeny},
		{"an external id", bob, take, `{"AWS":"222222222222"}`, `"StringEquals":{"sts:ExternalId":"n1"}`, "sts:ExternalId=n1", Allowed},
		{"a wrong one", bob, take, `{"AWS":"222222222222"}`, `"StringEquals":{"sts:ExternalId":"n1"}`, "sts:ExternalId=n2", ImplicitDeny},
		{"none", bob, take, `{"AWS":"222222222222"}`, `"StringEquals":{"sts:ExternalId":"n1"}`, "", ImplicitDeny},
		{"a service", Principal{Kind: Service, Name: "ec2.amazonaws.com"}, "", `{"Service":"ec2.amazonaws.com"}`, "", "", Allowed},
		{"roles are not for root", Principal{Kind: Root, Account: "111111111111"}, "", `{"AWS":"111111111111"}`, "", "", ImplicitDeny},
		{"a session of the role itself needs a word, too", Principal{Kind: Session, Account: "111111111111", Name: "deploy", Session: "s"}, take, `{"Service":"ec2.amazonaws.com"}`, "", "", ImplicitDeny},
	} {
		trust := `{"Effect":"Allow","Principal":` + c.trust + `,"Action":"sts:AssumeRole","Condition":{` + c.condition + `}}`
		p := &Policies{Resource: &attached(t, Trust, trust)[0], Required: true}
		if c.identity != "" {
			p.Identity = attached(t, Identity, c.identity)
		}
		d := Decide(&Request{Principal: c.who, Action: "sts:AssumeRole", Resource: "arn:aws:iam::111111111111:role/deploy", Context: contextOf(c.context)}, p)
		if d.Effect != c.want {
			t.Errorf("%s: %s (%s), want %s", c.rule, d.Effect, d, c.want)
		}
	}
}

func TestDecisionsNameTheirStatement(t *testing.T) {
	p := &Policies{Identity: []Attached{{"everything", mustParse(t, Identity, `{"Statement":{"Sid":"All","Effect":"Allow","Action":"*","Resource":"*"}}`)},
		{"but", mustParse(t, Identity, "{\"Statement\":[\n  {\"Effect\":\"Allow\",\"Action\":\"a:b\",\"Resource\":\"*\"},\n  {\"Effect\":\"Deny\",\"Action\":\"ec2:Stop*\",\"Resource\":\"*\"}]}")}}}
	for action, want := range map[string]string{
		"ec2:StartInstances": "allowed by statement 1 (All) of the identity-based policy everything",
		"ec2:StopInstances":  "denied by statement 2 of the identity-based policy but",
	} {
		if got := Decide(&Request{Principal: amy, Action: action, Resource: instance}, p).String(); got != want {
			t.Errorf("%s: %s, want %s", action, got, want)
		}
	}
	d := Decide(&Request{Principal: amy, Action: "ec2:StopInstances", Resource: instance}, p)
	if s := d.By[0].Statement; s.Start != (Position{3, 3}) || s.End != (Position{3, 56}) {
		t.Errorf("the statement is at %v to %v", s.Start, s.End)
	}
}

// Tags that differ only in case cannot be used to gain access.
func TestTagsThatDifferInCase(t *testing.T) {
	c := Context{}
	c.Tags("aws:ResourceTag", map[string]string{"owner": "bob", "Owner": "amy", "a": "x"})
	if len(c) != 1 || c["aws:resourcetag/a"][0] != "x" {
		t.Errorf("the context is %v", c)
	}
}

func TestKeys(t *testing.T) {
	p := mustParse(t, Identity, `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"*","Resource":"arn:aws:s3:::b/${aws:username}","Condition":{"StringEquals":{"aws:ResourceTag/A":["${aws:PrincipalTag/a, 'x'}"]}}}}`)
	if got := strings.Join(p.Keys(), " "); got != "aws:PrincipalTag/a aws:ResourceTag/A aws:username" {
		t.Errorf("the policy's keys are %s", got)
	}
}
